"""The label "Denial reported": a sentence says that the person or a representative denies the main claim."""

import re

from aggregator.claims.accusations import is_accusation
from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.hearsay import credits_unnamed_source, is_hearsay
from aggregator.claims.labelled import LabelledSentence
from aggregator.claims.quotable import Article, Sentence
from aggregator.claims.subjects import Subject, SubjectKind, find_subject
from aggregator.model import Denier

_DENIERS: dict[SubjectKind, Denier] = {
    "name": "own_word",
    "capitalised": "own_word",
    "pronoun": "own_word",
    "representative": "spokesperson",
    "lawyer": "spokesperson",
}
_RUMOUR = compile_cues("hearsay", "rumours")
_OBJECT_WORD = r"(?!(?:over|after|amid|for|as|in|with|who)\b)\S+"
_DENIAL_VERB = re.compile(
    rf"{cue_pattern('denials', 'verbs')}(?! (?:\S+ ){{0,2}}{cue_pattern('denials', 'refusals')})"
    rf"|\bdenied(?= (?:\w+ing\b|{cue_pattern('denials', 'complements')}))"
    rf"|{cue_pattern('denials', 'rebuttals')}(?= (?:{_OBJECT_WORD} ){{0,4}}{_RUMOUR.pattern}(?! (?:by|with) ))"
    r"|\bissue[sd] (?:\S+ ){0,2}denial\b"
)
_FALSEHOOD = compile_cues("denials", "falsehoods")
_ANY_DISPUTE = re.compile(rf"{_DENIAL_VERB.pattern}|{_FALSEHOOD.pattern}|\bdenied by\b")
_ANY_DENIAL_WORD = compile_cues("denials", "verbs", "rebuttals", "falsehoods")
_REFERENCE = compile_cues("denials", "references")
_REPORTING_VERB = compile_cues("speakers", "reporting verbs")
_NEGATION = re.compile(r"\b(?:not|no|never)\b|n't\b")
_GUESS = re.compile(r"\b(?:seemingly|apparently|subtly)\b")
_NO_ANSWER = re.compile(r"\b(?:comment\w*|whether|respond\w*|get back)\b")
_REPRESENTATIVE = compile_cues("speakers", "representatives")


def find_denial(article: Article) -> LabelledSentence | None:
    """The headline if it reports a denial, otherwise the first sentence that denies what the headline claims."""
    headline = article.headline
    subject = _find_denier(headline, headline.main_clause)
    if subject and headline.is_quotable and not headline.is_question and not _GUESS.search(headline.narration):
        return _label(headline, subject)
    is_contested = _is_contested(article)
    for position, sentence in enumerate(article.body):
        if not _may_report_denial(sentence):
            continue
        subject = _find_denier(sentence, sentence.narration) or _find_contradicting_speaker(article, sentence)
        if subject and _is_about_main_claim(article, sentence, subject, position, is_contested=is_contested):
            return _label(sentence, subject)
    return None


def is_disputed(sentence: Sentence) -> bool:
    """Whether somebody may be disputing something in this sentence. Any label but a denial could then mislead."""
    if _REPRESENTATIVE.search(sentence.narration) and not _NO_ANSWER.search(sentence.lower):
        return bool(_NEGATION.search(sentence.lower) or _ANY_DISPUTE.search(sentence.lower))
    return bool(_ANY_DISPUTE.search(sentence.narration)) and not credits_unnamed_source(sentence)


def _label(sentence: Sentence, subject: Subject) -> LabelledSentence:
    return LabelledSentence("denial", sentence, denier=_DENIERS[subject.kind], speaker=subject.speaker)


def _is_contested(article: Article) -> bool:
    """Whether the main claim is a rumour or an accusation, which "denied the claims" can refer to."""
    headline = article.headline
    if headline.is_question or _RUMOUR.search(headline.narration) or is_accusation(article):
        return True
    return any(map(is_hearsay, (headline, *article.lead)))


def _is_about_main_claim(
    article: Article, sentence: Sentence, subject: Subject, position: int, *, is_contested: bool
) -> bool:
    shared_words = article.count_shared_words(sentence)
    if position == 0 and shared_words:
        return True
    if subject.kind == "representative":
        return is_contested or bool(shared_words) or any(map(is_hearsay, article.body[:position]))
    return is_contested and bool(shared_words or _REFERENCE.search(sentence.narration))


def _find_denier(sentence: Sentence, clause: str) -> Subject | None:
    """The subject of "denies" or "shuts down rumours" in a clause that starts the sentence."""
    for verb in _DENIAL_VERB.finditer(sentence.narration):
        subject = find_subject(sentence, verb.start()) if verb.start() < len(clause) else None
        if subject and subject.kind in _DENIERS:
            return subject
    return None


def _may_report_denial(sentence: Sentence) -> bool:
    if not _ANY_DENIAL_WORD.search(sentence.lower) and not _REPRESENTATIVE.search(sentence.lower):
        return False
    if _NO_ANSWER.search(sentence.lower) or _GUESS.search(sentence.narration):
        return False
    return sentence.is_quotable and not sentence.is_background


def _find_contradicting_speaker(article: Article, sentence: Sentence) -> Subject | None:
    """The speaker of a sentence such as: "It is not true," her rep told us."""
    calls_it_false = bool(_FALSEHOOD.search(sentence.lower))
    negates_headline = (
        bool(_NEGATION.search(sentence.lower))
        and not _NEGATION.search(article.headline.lower)
        and article.count_shared_words(sentence) > 0
        and any(map(is_hearsay, article.body))
    )
    for verb in _REPORTING_VERB.finditer(sentence.narration):
        subject = find_subject(sentence, verb.start())
        if subject is None or subject.kind not in _DENIERS:
            continue
        if subject.kind == "representative" and (calls_it_false or negates_headline):
            return subject
        if calls_it_false and _RUMOUR.search(article.headline.narration):
            return subject
    return None
