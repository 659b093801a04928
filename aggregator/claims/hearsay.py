"""The labels "Unnamed source" and "Reportedly"."""

import re

from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.finding import LabelledSentence
from aggregator.claims.quotable import Article, Sentence
from aggregator.claims.subjects import find_subject

MAX_SOURCE_POSITION = 14  # sentences; a source that first appears later speaks about something else

_VERB = cue_pattern("speakers", "reporting verbs")
_SOURCE = rf"(?<!business ){cue_pattern('speakers', 'sources')}(?! ?:| of| material)"
_ACQUAINTANCE = (
    rf"(?:^|(?<=, )|\b(?:an?|one|another|the|close|say) )(?:\w+ )?{cue_pattern('speakers', 'acquaintances')}"
)
_CONNECTION = r"(?: (?:close|near|at|with|in|inside|on|of|from|familiar|connected|who)\b[^.,\"]{0,60}?)?"
_ADVERBS = r"(?: (?:\w+ly|has|have|had|is|are|now|also|then|went on to)){0,2}"
_CREDITED_SOURCE = re.compile(
    rf"(?:{_SOURCE}|{_ACQUAINTANCE}){_CONNECTION}{_ADVERBS} {_VERB}"  # a source close to her tells us
    rf"|(?:\baccording to|\bper|\bciting|(?<=[,\"] ){_VERB}) (?:[\w!'.-]+ ){{0,3}}?{_SOURCE}"  # says one insider
    rf"|(?:\baccording to|(?<=[,\"] ){_VERB}) {_ACQUAINTANCE}(?=[.,]| of| close)"
    r"|[:(] ?(?:sources?|insiders?)\)?$"
)
_ANY_SOURCE = compile_cues("speakers", "sources", "acquaintances")
_HEDGE = compile_cues("hearsay", "hedges")
_REPORT_TAG = re.compile(r"[:(–—-] ?reports?\)?$|^reports?:")
_DOUBT = compile_cues("hearsay", "hedges", "doubts")
_SIGHTING = compile_cues("hearsay", "sightings")
_HEADLINE_VERB = compile_cues("speakers", "headline verbs")
_STATEMENT_VERB = compile_cues("speakers", "statement verbs")
_OCCASION = compile_cues("speakers", "occasions")


def find_unnamed_source(article: Article) -> LabelledSentence | None:
    """The first sentence that credits an unnamed source, unless somebody speaks on the record before it."""
    headline = article.headline
    if credits_unnamed_source(headline):
        return LabelledSentence("unnamed_source", headline, "insider")
    if _has_firsthand_opening(article):
        return None
    for sentence in article.body[:MAX_SOURCE_POSITION]:
        if sentence.is_background:
            continue
        if credits_unnamed_source(sentence):
            if sentence.is_quotable:
                return LabelledSentence("unnamed_source", sentence, "insider")
        elif _reports_statement(sentence):
            return None
    return None


def find_hedge(article: Article) -> LabelledSentence | None:
    """The headline or the first sentence, if its main clause says "reportedly" or the like."""
    headline = article.headline
    if _HEDGE.search(headline.main_clause) or _REPORT_TAG.search(headline.narration):
        return LabelledSentence("reportedly", headline, "outlet")
    if _has_firsthand_opening(article) or any(map(_reports_statement, article.lead)):
        return None
    for sentence in article.body[:2]:
        is_hedged = _HEDGE.search(sentence.main_clause) and not sentence.is_background
        if is_hedged and sentence.is_quotable and article.count_shared_words(sentence):
            return LabelledSentence("reportedly", sentence, "outlet")
    return None


def credits_unnamed_source(sentence: Sentence) -> bool:
    """Whether the outlet credits a source, an insider or an unnamed friend in this sentence."""
    return bool(_ANY_SOURCE.search(sentence.narration) and _CREDITED_SOURCE.search(sentence.narration))


def is_hearsay(sentence: Sentence) -> bool:
    """Whether any part of the sentence is hedged or credited to an unnamed source."""
    narration = sentence.narration
    return bool(_DOUBT.search(narration) or _REPORT_TAG.search(narration)) or credits_unnamed_source(sentence)


def _has_firsthand_opening(article: Article) -> bool:
    """Whether the main claim seems to rest on a statement or on pictures, so that a source only adds to it."""
    headline = article.headline
    if _HEADLINE_VERB.search(headline.main_clause):
        return True
    return any(_SIGHTING.search(sentence.narration) for sentence in (headline, *article.body[:2]))


def _reports_statement(sentence: Sentence) -> bool:
    if _OCCASION.search(sentence.narration):
        return True
    subjects = (find_subject(sentence, verb.start()) for verb in _STATEMENT_VERB.finditer(sentence.narration))
    return any(subject and subject.kind != "other" for subject in subjects)
