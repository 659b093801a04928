"""What stands around an unknown name: what makes it a person's, and what makes it none of the story's people."""

import re
from collections.abc import Iterator

from aggregator.people import english
from aggregator.people.matching.matcher import Hit
from aggregator.people.resolving.passage import Passage
from aggregator.people.resolving.reading import LONGER
from aggregator.people.unknown import english_names

_AGE = re.compile(r",? \(?(?:aged? )?[1-9]\d[,).;:](?!\d)|,? aged? [1-9]\d\b")
PLACE = "perhaps a place"
# What stands behind a character: who plays it, in words or in brackets.
_CAST = re.compile(r",? \(?(?:played|portrayed) by\b| \((?:[\w’']+[’']s )?[A-Z][\w.’'-]+ (?:[A-Z][\w.’'-]+ ?){1,2}\)")
_QUOTES = "\"“”'‘’"


def refusal(where: Passage, hit: Hit) -> str | None:
    """Why the name at *hit* counts for nothing there; None if it does."""
    if aside := where.aside_at(hit.start):
        return aside
    text = where.text
    before, gap = _before(where, hit)
    after, follows = _after(where, hit)
    first, last = text.span(hit.start, hit.end)
    if _CAST.match(text.original, last) and before not in english.STAR_OF_WORK:
        return "a character"
    if before in english_names.BIRTH_NAME_WORDS:
        return "an earlier name"
    if before in ("a", "an", "the") and gap == " " and after not in english.WORKS:
        return "with an article"
    if (before in where.rules.PLACE_PREFIXES and gap == " ") or hit.name.partition(" ")[
        0
    ] in where.rules.PLACE_PREFIXES:
        return "a prize or a street"  # "premio Jane Doe"
    is_signed = text.original[first - 1 : first] == "(" and follows == "/"  # "(Jane Doe/The Daily Moor)"
    is_agency = after in english_names.AGENCIES and follows.strip() in ("/", "for", "via", "|")
    if is_signed or is_agency or _is_credited(where, hit, before, gap):
        return "a credit"
    if text.original.startswith(" (@", last):
        return "the author of a post"
    if text.original[first - 1 : first] in tuple(_QUOTES) and text.original[last : last + 1] in tuple(_QUOTES + ","):
        return "in quotation marks"
    if text.original[last : last + 1] == "@" or text.original[max(0, first - 1) : first] in ("/", "#", "@"):
        return LONGER
    return None


def _is_credited(where: Passage, hit: Hit, before: str, gap: str) -> bool:
    """Whether somebody is named there who made the page: "By Jane Doe", "Photo: Jane Doe", "styled by Jane Doe"."""
    if before == "by" and gap == " ":
        begin, _ = where.word_before(hit.start)
        earlier = where.word_before(begin)
        return where.starts_sentence(begin) or where.text.words[slice(*earlier)] in english_names.CREDIT_WORDS
    return before in english_names.CREDIT_WORDS and (gap.strip() in (":", "/", "©", "-") or gap == " ")


def evidence(where: Passage, hit: Hit) -> Iterator[tuple[str, float]]:
    """What speaks for (> 0) or against (< 0) a person at *hit*, with its weight."""
    before, gap = _before(where, hit)
    after, follows = _after(where, hit)
    _, last = where.text.span(hit.start, hit.end)
    original = where.text.original
    if _AGE.match(original, last):
        yield "age", 2.0
    if _is_introduced(where, hit, before, gap):
        yield "occupation or kinship", 2.0
    if gap == " (" and original[last : last + 1] == ")" and where.is_capital(where.word_before(hit.start)[0]):
        yield "a player", 2.0
    if gap == " " and _is_union(where, hit, before):
        yield "a partner", 2.0
    if follows == ", " and after in english_names.APPOSITION_WORDS:
        yield "apposition", 0.5
    if (after in english_names.SPEECH_VERBS and follows == " ") or (
        before in english_names.SPEECH_VERBS and gap == " "
    ):
        yield "speech", 1.5
    if where.rules.LANGUAGE != "en" and after in where.rules.PERSON_VERBS and follows == " ":
        yield "what people do", 0.5
    yield from _doubts(where, hit)


def _doubts(where: Passage, hit: Hit) -> Iterator[tuple[str, float]]:
    """What makes a place, a character, a work or a brand of the name, with its weight."""
    before, gap = _before(where, hit)
    after, follows = _after(where, hit)
    if before in english_names.PLACE_PREPOSITIONS and gap == " ":
        yield PLACE, -0.5
    is_owner = after == "s" and follows in ("'", "’")
    is_cast = before == "as" and bool(_near(where, hit) & english_names.CASTING_WORDS)
    if is_cast or (before in english_names.PORTRAYAL_WORDS and not is_owner):
        yield "a part", -1.5
    is_star = after in english.STAR_OF_WORK and follows == " "
    if is_star and where.is_name(where.name_after(where.word_after(hit.end)[1])):
        yield "a title", -3.0  # "JANE DOE star Al Fenn"
    if follows == ": " and where.rules.LANGUAGE == "en" and not where.starts_sentence(hit.start):
        yield "a title", -1.5  # in other languages the headline is about them: "Nuevo disco de Jane Doe: así suena"
    if (before in english.WEARING - {"in"} and gap == " ") or (after in english.GOODS and follows == " "):
        yield "a brand", -1.5


def _is_introduced(where: Passage, hit: Hit, before: str, gap: str) -> bool:
    """Whether the word in front says what the person does, or whose relative they are: "l'actrice Jane Doe"."""
    if before in english.PARTICLES and gap == " ":  # "hijo de Jane Doe"
        begin, _ = where.word_before(hit.start)
        return where.text.words[slice(*where.word_before(begin))] in where.rules.KINSHIP
    known = (english_names.OCCUPATIONS, english.KINSHIP, where.rules.HONORIFICS, where.rules.KINSHIP)
    return any(before in words for words in known) and gap in (" ", ", ") and _is_told(where, hit, before)


def _is_told(where: Passage, hit: Hit, before: str) -> bool:
    """Whether the word in front is not itself a part of a longer name ("Star Trek Nemesis")."""
    begin, _ = where.word_before(hit.start)
    is_noun = before in english_names.RANKS or where.rules.NOUNS_HAVE_CAPITALS
    return is_noun or not where.is_capital(begin) or where.starts_sentence(begin)


def _is_union(where: Passage, hit: Hit, before: str) -> bool:
    """Whether somebody is told to be the partner of the name: "dating Jane Doe", "married to Jane Doe"."""
    if before != "to":
        return before in english_names.PARTNER_VERBS
    begin, _ = where.word_before(hit.start)
    return where.text.words[slice(*where.word_before(begin))] in english_names.PARTNER_WORDS_BEFORE_TO


def _near(where: Passage, hit: Hit) -> frozenset[str]:
    return frozenset(where.text.words[max(0, hit.start - 60) : hit.start].split())


def _before(where: Passage, hit: Hit) -> tuple[str, str]:
    """The word in front, and what lies between."""
    begin, end = where.word_before(hit.start)
    return (where.text.words[begin:end], where.gap(end, hit.start)) if begin < end else ("", "\n")


def _after(where: Passage, hit: Hit) -> tuple[str, str]:
    """The word behind, and what lies between."""
    begin, end = where.word_after(hit.end)
    return (where.text.words[begin:end], where.gap(hit.end, begin)) if begin < end else ("", "\n")
