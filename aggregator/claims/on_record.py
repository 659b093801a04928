"""The label "On the record": a named person or a representative is quoted for the main claim."""

import re
from collections.abc import Iterable

from aggregator.claims.accusations import mentions_wrongdoing
from aggregator.claims.cues import compile_cues
from aggregator.claims.finding import LabelledSentence
from aggregator.claims.hearsay import is_hearsay
from aggregator.claims.quotable import Article, Sentence
from aggregator.claims.subjects import Subject, SubjectKind, find_subject
from aggregator.model import Attribution, ClaimBasis

MIN_SHARED_WORDS = 1

_BASES: dict[SubjectKind, ClaimBasis] = {
    "name": "own_word",
    "pronoun": "own_word",
    "relative": "witness",
    "representative": "spokesperson",
    "lawyer": "spokesperson",
}
_HEADLINE_VERB = compile_cues("speakers", "headline verbs")
_STATEMENT_VERB = compile_cues("speakers", "statement verbs")
_RUMOUR = compile_cues("hearsay", "rumours")
_RESPONSE = compile_cues("denials", "responses")
# "A says B locked her out" may accuse B, whatever the verb is.
_ACT_OF_ANOTHER = re.compile(
    r" (?:that )?(?!(?:s?he|they|why|how|what)\b)(?:\S+ ){1,5}?\w+ed (?:him|her|them|me|his)\b"
)


def find_statement(article: Article, credits: Iterable[Attribution]) -> LabelledSentence | None:
    """The headline or a sentence of the lead, if somebody who is named in it states the main claim."""
    headline = article.headline
    opening = (headline, *article.lead)
    if headline.is_question or _RUMOUR.search(headline.lower):
        return None
    if any(mentions_wrongdoing(sentence) or is_hearsay(sentence) for sentence in opening):
        return None
    outlets = {credit.text for credit in credits if credit.kind == "outlet_itself"}
    for sentence in opening:
        if sentence is not headline and not _restates_headline(article, sentence):
            continue
        subject = _find_speaker(sentence)
        if subject and subject.text not in outlets:
            return LabelledSentence("on_record", sentence, _BASES[subject.kind], speaker=subject.speaker)
    return None


def _restates_headline(article: Article, sentence: Sentence) -> bool:
    if not sentence.is_quotable or sentence.is_background or _RUMOUR.search(sentence.narration):
        return False
    return article.count_shared_words(sentence) >= MIN_SHARED_WORDS


def _find_speaker(sentence: Sentence) -> Subject | None:
    verbs = _HEADLINE_VERB if sentence.field == "title" else _STATEMENT_VERB
    verb = verbs.search(sentence.main_clause)
    if verb is None or _ACT_OF_ANOTHER.match(sentence.lower, verb.end()):
        return None
    subject = find_subject(sentence, verb.start())
    return subject if subject and subject.kind in _BASES else None
