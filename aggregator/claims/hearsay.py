"""The labels "Unnamed source" and "Reportedly"."""

import re

from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.labelled import LabelledSentence
from aggregator.claims.quotable import Article, Sentence
from aggregator.claims.subjects import find_subject

MAX_SOURCE_POSITION = 14  # sentences; a source that first appears later speaks about something else

_VERB = cue_pattern("speakers", "reporting verbs")
_SOURCE = rf"(?<!business )(?<!'s ){cue_pattern('speakers', 'sources')}(?! ?:| of| material)"
_ACQUAINTANCE = (
    rf"(?:^|(?<=, )|\b(?:an?|one|another|the|close|say) )(?:\w+ )?{cue_pattern('speakers', 'acquaintances')}"
)
_CONNECTION = r"(?: (?:close|near|at|with|in|inside|on|of|from|familiar|connected|who)\b[^.,]{0,60}?)?"
_ADVERBS = r"(?: (?:\w+ly|has|have|had|is|are|now|also|then|went on to)){0,2}"
_CREDITED_SOURCE = re.compile(
    rf"(?:{_SOURCE}|{_ACQUAINTANCE}){_CONNECTION}{_ADVERBS} {_VERB}"  # a source close to her tells us
    rf"|(?:\baccording to|\bper|\bciting|(?<=[,\"] ){_VERB}) (?:[\w!'.-]+ ){{0,3}}?{_SOURCE}"  # says one insider
    rf"|(?:\baccording to|(?<=[,\"] ){_VERB}) {_ACQUAINTANCE}(?=[.,]| of| close)"
    r"|[:(] ?(?:sources?|insiders?)\)?$|, we're told\.$"
)
_CLAUSE_BOUNDARY = re.compile(r'[,:;("]|\.\.\.| [-–—]+ ')
_SUBORDINATOR = compile_cues("grammar", "subordinators")
_SOURCE_NOUN = re.compile(_SOURCE)
_ANY_SOURCE = re.compile(rf"{cue_pattern('speakers', 'sources', 'acquaintances')}|we're told")
_HEDGE = compile_cues("hearsay", "hedges")
_REPORT_TAG = re.compile(r"[:(–—-] ?reports?\)?$|^reports?:")
_DOUBT = compile_cues("hearsay", "hedges", "doubts")
_SIGHTING = re.compile(rf"(?<!n't )(?<!not ){cue_pattern('hearsay', 'sightings')}")
_HEADLINE_VERB = compile_cues("speakers", "headline verbs", "criticisms")
_STATEMENT_VERB = compile_cues("speakers", "statement verbs")
_OCCASION = compile_cues("speakers", "occasions")


def find_unnamed_source(article: Article) -> LabelledSentence | None:
    """Return the first sentence that credits an unnamed source, with its label, or None if there is none.

    The result is also None if the claim was made on the record before that sentence.
    """
    headline = article.headline
    if headline.is_quotable and _rests_on_unnamed_source(headline):
        return LabelledSentence("unnamed_source", headline, "insider")
    if _has_firsthand_opening(article):
        return None
    for sentence in article.body[:MAX_SOURCE_POSITION]:
        if sentence.is_background:
            continue
        if sentence.is_quotable and _rests_on_unnamed_source(sentence) and _is_on_topic(article, sentence):
            return LabelledSentence("unnamed_source", sentence, "insider")
        if _reports_statement(article, sentence):
            return None
    return None


def find_hedge(article: Article) -> LabelledSentence | None:
    """Return the sentence that hedges the main claim with "reportedly" or the like, with its label, or else None.

    That is the headline or a sentence of the lead that restates it. The hedge must belong to the main clause.
    """
    headline = article.headline
    if headline.is_quotable and (_is_hedged(headline) or _REPORT_TAG.search(headline.narration)):
        return LabelledSentence("reportedly", headline, "outlet")
    if _has_firsthand_opening(article) or any(_reports_statement(article, sentence) for sentence in article.lead):
        return None
    for sentence in article.lead:
        if not sentence.is_quotable or sentence.is_background or sentence.is_question or not article.restates(sentence):
            continue
        if _is_hedged(sentence):
            return LabelledSentence("reportedly", sentence, "outlet")
    return None


def credits_unnamed_source(sentence: Sentence) -> bool:
    """Return whether the outlet credits a source, an insider or an unnamed friend in this sentence."""
    return bool(_ANY_SOURCE.search(sentence.narration) and _CREDITED_SOURCE.search(sentence.narration))


def is_hearsay(sentence: Sentence) -> bool:
    """Return whether any part of the sentence is hedged or credited to an unnamed source."""
    narration = sentence.narration
    return bool(_DOUBT.search(narration) or _REPORT_TAG.search(narration)) or credits_unnamed_source(sentence)


def _rests_on_unnamed_source(sentence: Sentence) -> bool:
    """Return whether an unnamed source is credited in the main clause, or in its own clause like ", insiders say"."""
    if not _ANY_SOURCE.search(sentence.narration):
        return False
    credit = _CREDITED_SOURCE.search(sentence.narration)
    if credit is None:
        return False
    clause = _CLAUSE_BOUNDARY.split(sentence.narration[: credit.start() + 1])[-1]
    return not _SUBORDINATOR.search(clause)


def _is_on_topic(article: Article, sentence: Sentence) -> bool:
    """Return whether a sentence that credits an unnamed source is probably about the main claim.

    It is if it has a word such as "source", shares a word with the headline, or has a quotation. A story cites its
    sources for the main claim, but "friends said" may be about anything.
    """
    return bool(
        _SOURCE_NOUN.search(sentence.narration) or sentence.stems & article.headline.stems or '"' in sentence.lower
    )


def _is_hedged(sentence: Sentence) -> bool:
    """Return whether a hedge such as "reportedly" qualifies the main verb of the sentence.

    A hedge in an introductory phrase, or in what somebody says, does not count.
    """
    hedge = _HEDGE.search(sentence.main_clause)
    if hedge is None:
        return False
    before = sentence.narration[: hedge.start()]
    return not before.startswith("with ") and not _HEADLINE_VERB.search(before)


def _has_firsthand_opening(article: Article) -> bool:
    """Return whether the main claim seems to rest on a statement or on pictures, so that hearsay only adds to it."""
    headline = article.headline
    if _HEADLINE_VERB.search(headline.narration) and not credits_unnamed_source(headline):
        return True
    return any(_SIGHTING.search(sentence.main_clause) for sentence in (headline, *article.body[:1]))


def _reports_statement(article: Article, sentence: Sentence) -> bool:
    """Return whether somebody in this sentence speaks on the record about what the headline says."""
    if not article.count_shared_words(sentence) or is_hearsay(sentence):
        return False
    if _OCCASION.search(sentence.narration):
        return True
    subjects = (find_subject(sentence, verb.start()) for verb in _STATEMENT_VERB.finditer(sentence.narration))
    return any(subject and subject.kind != "other" for subject in subjects)
