"""Finds the claim that is credited to an outlet, and whether the story says that it was denied or confirmed."""

import re

from aggregator.attribution.cue import Cue, Surroundings
from aggregator.attribution.english import speakers
from aggregator.attribution.passage import Passage
from aggregator.model import Span, Stance

MAX_QUOTATION_GAP = 3  # most characters between a quotation and the words that credit it
MAX_DENIAL_DISTANCE = 25  # characters after the verb in which the outlet may call a claim false
SENTENCES_AFTER = 2  # sentences after a claim that may deny or confirm it


def find_claim(around: Surroundings, cue: Cue) -> Span:
    """Return the span of the claim that is credited to the outlet.

    That is the quotation nearest to the cue. If the sentence has none, it is the quotation or sentence that its
    closing colon introduces, or else the sentence itself.
    """
    passage, sentence = around.passage, around.sentence
    quotations = [
        span
        for span in passage.quotations_near(sentence.start, sentence.end, 0)
        if span.end > sentence.start and span.start < sentence.end and _is_speech(passage, span)
    ]
    if quotations:
        return min(quotations, key=lambda span: _distance(span, cue))
    following = passage.after(sentence)
    if passage.original[sentence.start : sentence.end].rstrip()[-1:] == ":" and following:
        opening = passage.quotations_near(following.start, following.start, MAX_QUOTATION_GAP)
        return opening[-1] if opening else following
    return _strip_span(passage, sentence)


def _is_speech(passage: Passage, span: Span) -> bool:
    """Return whether a quotation has more than two words, and so is probably speech and not a term or a title."""
    return len(passage.original[span.start : span.end].split()) > 2


def _distance(span: Span, cue: Cue) -> int:
    return max(span.start - cue.end, cue.start - span.end, 0)


def _strip_span(passage: Passage, span: Span) -> Span:
    text = passage.original[span.start : span.end]
    return Span(span.start + len(text) - len(text.lstrip()), span.start + len(text.rstrip()))


def find_stance(around: Surroundings, cue: Cue, others: tuple[Span, ...]) -> Stance | None:
    """Return "denied" or "confirmed" if the claim's sentence or the text right after it says so, or else None.

    others: where other outlets are named. After the next one, the text is about that outlet's claim.
    """
    passage, sentence = around.passage, around.sentence
    last = sentence
    for _ in range(SENTENCES_AFTER):
        last = passage.after(last) or last
    following = passage.original[sentence.end : last.end].partition("\n\n")[0]
    stop = min((other.start for other in others if other.start >= sentence.end), default=last.end)
    following = following[: max(0, stop - sentence.end)]
    if _outlet_denies(around, cue):
        return None
    for text in (passage.original[sentence.start : sentence.end], following):
        if _has_unnegated_match(speakers.DENIED, speakers.NOT_DENIED, text):
            return "denied"
    for text in (passage.original[sentence.start : sentence.end], following):
        if _has_unnegated_match(speakers.CONFIRMED, speakers.NOT_CONFIRMED, text):
            return "confirmed"
    return None


def _outlet_denies(around: Surroundings, cue: Cue) -> bool:
    """Return whether the denial comes from the outlet itself, or from a representative who speaks to it.

    Examples are "Gossip Cop debunked it" and "her rep denied it to People".
    """
    text, sentence = around.passage.original, around.sentence
    if cue.how in ("told", "interview"):
        return bool(speakers.REPRESENTATIVE.search(text, sentence.start, sentence.end)) and _has_unnegated_match(
            speakers.DENIED, speakers.NOT_DENIED, text[sentence.start : sentence.end]
        )
    is_verb = cue.start >= around.sighting.end
    return is_verb and bool(speakers.DENIED.search(text, cue.start, min(cue.end + MAX_DENIAL_DISTANCE, sentence.end)))


def _has_unnegated_match(pattern: re.Pattern[str], negated: re.Pattern[str], text: str) -> bool:
    return any(not negated.search(text, max(0, match.start() - 40), match.start()) for match in pattern.finditer(text))
