"""The label "Denial reported": a sentence says that the person or a representative denies the main claim."""

import re
from collections.abc import Iterator

from aggregator.claims.accusations import is_accusation
from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.hearsay import credits_unnamed_source, is_hearsay
from aggregator.claims.labelled import LabelledSentence
from aggregator.claims.quotable import Article, Sentence
from aggregator.claims.subjects import Subject, SubjectKind, find_subject, is_full_name, starts_with_person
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
_CLAIM = re.compile(rf"{_RUMOUR.pattern}|\b(?:charges|lawsuit|story|suit)\b")
_VERDICT = re.compile(
    rf"{cue_pattern('denials', 'verdicts')}"
    rf"(?= (?:\S+ ){{0,5}}(?:{_CLAIM.pattern}) (?:\S+ ){{0,3}}\W?{_FALSEHOOD.pattern})"
)
_SOURCE_OR_COURT = re.compile(rf"{cue_pattern('speakers', 'sources')}|\b(?:court|judge)\b")
_SEVERAL_SUBJECTS = re.compile(r",|&|\band\b")
_PERFECT_TENSE = re.compile(r"\bha(?:s|ve|d) (?:\w+ly )?$")
_OWN_ACT = re.compile(r"den(?:y|ies) \w+ing\b")
# Ida Umber apologises, denies theft; Ida Umber posts video denying theft
_SECOND_VERB = re.compile(r"(?:[,&!]|\band|\bbut|--|\bas s?he|\b(?:statement|video)) (?:\w+ly )?$")
# Otto Vane accused of fraud, his firm denies it
_CLOSING_DENIAL = re.compile(r"(?:,|;| --?) (?:[\w'-]+ ){1,4}den(?:ies|y)(?: it)?\W*$")
_ANY_DISPUTE = re.compile(rf"{_DENIAL_VERB.pattern}|{_FALSEHOOD.pattern}|\bdenied by\b")
_ANY_DENIAL_WORD = compile_cues("denials", "verbs", "rebuttals", "falsehoods")
_REFERENCE = compile_cues("denials", "references")
_REPORTING_VERB = compile_cues("speakers", "reporting verbs")
_NEGATION = re.compile(r"\b(?:not|no|never)\b|n't\b")
_GUESS = re.compile(r"\b(?:seemingly|apparently|subtly)\b")
_NO_ANSWER = re.compile(r"\b(?:comment\w*|whether|respond\w*|get back)\b")
_REPRESENTATIVE = compile_cues("speakers", "representatives")


def find_denial(article: Article) -> LabelledSentence | None:
    """Return the sentence that reports a denial of the main claim, with its label, or None if there is none.

    That is the headline if it reports a denial, or else the first sentence that denies what the headline claims.
    """
    headline = article.headline
    subject = _find_headline_denier(headline)
    if subject and headline.is_quotable and not headline.is_question and not _GUESS.search(headline.narration):
        return _label(headline, subject)
    is_contested = _is_contested(article)
    for position, sentence in enumerate(article.body):
        if not _may_report_denial(sentence):
            continue
        subject = _find_denier(sentence) or _find_contradicting_speaker(article, sentence)
        if subject and _is_about_main_claim(article, sentence, subject, position, is_contested=is_contested):
            return _label(sentence, subject)
    return None


def is_disputed(sentence: Sentence) -> bool:
    """Return whether somebody may be disputing something in this sentence.

    Any label other than a denial could then mislead.
    """
    if _REPRESENTATIVE.search(sentence.narration) and not _NO_ANSWER.search(sentence.lower):
        return bool(_NEGATION.search(sentence.lower) or _ANY_DISPUTE.search(sentence.lower))
    return bool(_ANY_DISPUTE.search(sentence.narration)) and not credits_unnamed_source(sentence)


def may_deny_claim(sentence: Sentence) -> bool:
    """Return whether anybody denies something in this sentence, or calls a claim false."""
    return any(_denial_verbs(sentence)) or _calls_claim_false(sentence)


def _calls_claim_false(sentence: Sentence) -> bool:
    return bool(_CLAIM.search(sentence.lower) and _FALSEHOOD.search(sentence.lower))


def _label(sentence: Sentence, subject: Subject) -> LabelledSentence:
    return LabelledSentence("denial", sentence, denier=_DENIERS.get(subject.kind), speaker=subject.speaker)


def _is_contested(article: Article) -> bool:
    """Return whether the main claim is a rumour or an accusation, which "denied the claims" can refer to."""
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
    refers_to_claim = bool(_REFERENCE.search(sentence.narration)) or _calls_claim_false(sentence)
    return is_contested and (bool(shared_words) or refers_to_claim)


def _denial_verbs(sentence: Sentence) -> Iterator[re.Match[str]]:
    """Yield the verbs of denial in the outlet's own words, such as "denies" and "shuts down rumours"."""
    for verb in _DENIAL_VERB.finditer(sentence.narration):
        before, after = sentence.narration[: verb.start()], sentence.narration[verb.end() :]
        last_words = sentence.text[: verb.end()].split()[-2:]
        is_surname = verb[0] == "deny" and is_full_name(last_words) and not _SEVERAL_SUBJECTS.search(before)
        # Headlines use the present tense, so "Umber denied parking permit" is passive.
        is_headline_passive = verb[0] == "denied" and sentence.field == "title" and not _PERFECT_TENSE.search(before)
        if not is_surname and not (is_headline_passive and not _RUMOUR.search(after)):
            yield verb
    for verb in _VERDICT.finditer(sentence.lower):
        if sentence.narration.startswith(verb[0], verb.start()):
            yield verb


def _find_denier(sentence: Sentence) -> Subject | None:
    subjects = (find_subject(sentence, verb.start()) for verb in _denial_verbs(sentence))
    return next((subject for subject in subjects if subject and subject.kind in _DENIERS), None)


def _find_headline_denier(headline: Sentence) -> Subject | None:
    """Return the subject who denies something in the headline, or None if there is none.

    The denial must be in the main clause, or in a clause of equal rank that follows it.
    """
    for verb in _denial_verbs(headline):
        subject = find_subject(headline, verb.start())
        is_main_verb = verb.start() < len(headline.main_clause)
        if subject and is_main_verb and subject.kind in _DENIERS:
            return subject
        if _SECOND_VERB.search(headline.narration, 0, verb.start()) and starts_with_person(headline):
            return Subject("pronoun", "")
        # Whoever denies an act of their own, or answers the accusation just made, is the person concerned.
        denies_own_act = is_main_verb and _OWN_ACT.match(headline.narration, verb.start())
        if subject and (denies_own_act or _CLOSING_DENIAL.search(headline.narration)):
            return None if _SOURCE_OR_COURT.search(subject.text.lower()) else subject
    return None


def _may_report_denial(sentence: Sentence) -> bool:
    if not _ANY_DENIAL_WORD.search(sentence.lower) and not _REPRESENTATIVE.search(sentence.lower):
        return False
    if _NO_ANSWER.search(sentence.lower) or _GUESS.search(sentence.narration):
        return False
    return sentence.is_quotable and not sentence.is_background


def _find_contradicting_speaker(article: Article, sentence: Sentence) -> Subject | None:
    """Return the speaker who calls the main claim false in this sentence, or None if there is none.

    An example of such a sentence is: "It is not true," her rep told us.
    """
    calls_it_false = bool(_FALSEHOOD.search(sentence.lower))
    for verb in _REPORTING_VERB.finditer(sentence.narration):
        subject = find_subject(sentence, verb.start())
        if subject is None or subject.kind not in _DENIERS:
            continue
        if subject.kind == "representative" and calls_it_false:
            return subject
        if calls_it_false and _RUMOUR.search(article.headline.narration):
            return subject
        if is_accusation(article) and _calls_claim_false(sentence):
            return subject
    return None
