"""Finds the notices in which a page reports updates, corrections and retractions of its story."""

import re
from collections.abc import Iterable

from aggregator.model import Notice, NoticeKind

MAX_NOTICE_CHARS = 600  # an editor's note has two or three sentences
MAX_NOTICES = 20  # a live blog may say "updated" hundreds of times

# Every notice contains one of these. Checking for them first is ten times as fast as the patterns.
_STEMS = (
    "updat", "orre", "orrig", "versi", "editor", "retract", "withdr", "clarif", "errat", "error", "amend", "mistak",
    "misst", "missp", "misid", "wrongly", "reda", "rédac", "ectific", "aclara", "richtig", "fassung", "rettif", "tuali",
    "jour", "aggiorn", "rétract", "ritratt", "retir", "ritir", "zurückgez",
)  # fmt: skip
_STORY = r"(?:article|story|report|post|piece|column|headline|review|recap|gallery|page)"
_STORY_IN_SPANISH = r"(?:art[ií]culo|noticia|nota|informaci[oó]n|texto)"
# "This story has been" in other languages. The next word says whether it was updated, corrected or retracted.
THIS_STORY_HAS_BEEN = (
    rf"est[ae] {_STORY_IN_SPANISH} (?:ha sido|fue)|dieser (?:artikel|beitrag|text) wurde|cet article a été|"
    r"questo articolo è stato"
)
_THIS_STORY_WAS = (
    rf"\b(?:this (?:developing |breaking )?{_STORY} (?:has been|was|is being)|{THIS_STORY_HAS_BEEN}) (?:\w+ )?"
)
_CORRECTION_LABEL = re.compile(
    r"^\W*(?:corrections?(?: (?:and|&) clarifications?)?|clarifications?|erratum|errata|"
    r"correcci[oó]n|fe de (?:erratas?|errores)|rectificaci[oó]n|aclaraci[oó]n|korrektur|richtigstellung|berichtigung|"
    r"rectificatif|rectification|correzione|errata corrige|rettifica|corre[cç][aã]o)"
    r"(?:\s*\([^()]{0,40}\)|,? [^:!?]{0,25}\d[^:!?]{0,25})?\s*[:—–]",
)
_CORRECTION_SENTENCE = re.compile(
    rf"\b(?:an?|the) (?:earlier|previous|prior|original) version of (?:this|our) {_STORY}\b|"
    rf"{_THIS_STORY_WAS}(?:corrected|amended|corregid[oa]|korrigiert|berichtigt|corrigé|corretto)\b|"
    rf"\bthis {_STORY} (?:\w+ ){{0,3}}"
    r"(?:incorrectly|mistakenly|erroneously|wrongly|misstated|misidentified|misspelled)\b|"
    r"\bwe (?:regret|apologi[sz]e for) (?:the|this|any) errors?\b|"
    rf"\buna versi[oó]n anterior de est[ae] {_STORY_IN_SPANISH}\b|"
    r"\bin einer (?:früheren|vorherigen|ersten) (?:version|fassung) (?:dieses|des) (?:artikels|textes|beitrags)\b|"
    r"\bune (?:première |précédente )?version (?:antérieure |précédente )?de cet article\b|"
    r"\buna (?:precedente versione|versione precedente) di quest[o'’] ?articolo\b",
)
_EDITORS_NOTE = re.compile(
    r"^\W*(?:editor(?:['’]?s|s['’])? note|nota (?:del editor|de (?:la )?redacci[oó]n|della redazione|da redação)|"
    r"anmerkung der redaktion|note de la rédaction)\b",
)
_ERROR_WORD = re.compile(
    r"\b(?:correct(?:ed|ion|s)?|incorrect(?:ly)?|clarif\w+|amended|inaccura\w+|misstat\w+|misidentif\w+|errors?|"
    r"mistak\w+|corregid[oa]|correcci[oó]n|error(?:es)?|korrigiert|fehler\w*|corrigé\w*|erreurs?|corretto|errore)\b",
)
_RETRACTION = re.compile(
    rf"^\W*(?:retraction|retractaci[oó]n|rétractation|ritrattazione)\s*[:—–]|"
    rf"{_THIS_STORY_WAS}(?:retracted|withdrawn|retirad[oa]|zurückgezogen|retiré|ritirato)\b|"
    rf"\bwe (?:have |are )?(?:retract(?:ed|ing)?|withdrawn?) (?:this|the) {_STORY}\b",
)
_UPDATE = re.compile(
    r"^\W*(?:updated?|actualizaci[oó]n|actualizado|aktualisiert|aktualisierung|mise à jour|mis à jour|aggiornamento|"
    r"aggiornato|atualiza[cç][aã]o|atualizado)"
    r"(?:\s*\([^()]{0,40}\)|,? [^:!?]{0,25}\d(?:[^!?]{0,25}\d)?[^:!?]{0,15})?\s*[:—–]|"
    r"^\W*(?:last |article |story )?(?:updated|actualizado|aktualisiert|mis à jour) (?:on |at |am |el |le )?"
    r"(?=.{0,20}\d)(?!.*\bago\b)(?!hace|vor|il y a).{4,60}$|"  # "2 hours ago" changes with each fetch
    rf"{_THIS_STORY_WAS}(?:updated|actualizad[oa]|aktualisiert|mis à jour|aggiornato)\b",
)


def find_notices(lines: Iterable[str]) -> tuple[Notice, ...]:
    """The distinct notices among the lines of a page, in order."""
    notices: dict[Notice, None] = {}
    texts = [line[:MAX_NOTICE_CHARS].strip() for line in dict.fromkeys(lines)]
    lower_text = "\n".join(texts).lower()
    stems = [stem for stem in _STEMS if stem in lower_text]
    for text, lower_line in zip(texts, lower_text.split("\n"), strict=False):
        if any(map(lower_line.__contains__, stems)) and (kind := _notice_kind(lower_line)):
            notices[Notice(kind, text)] = None
            if len(notices) == MAX_NOTICES:
                break
    return tuple(notices)


def _notice_kind(line: str) -> NoticeKind | None:
    """The kind of notice in a lower-case line. An editor's note only counts if it mentions an error."""
    if _RETRACTION.search(line):
        return "retraction"
    if _CORRECTION_LABEL.search(line) or _CORRECTION_SENTENCE.search(line):
        return "correction"
    if _EDITORS_NOTE.search(line) and _ERROR_WORD.search(line):
        return "correction"
    return "update" if _UPDATE.search(line) else None
