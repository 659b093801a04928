"""Tells whether a sentence that a reprint adds may contradict the story."""

from aggregator.claims.denials import is_disputed, may_deny_claim
from aggregator.claims.quotable import Sentence
from aggregator.clusters.words import is_negated
from aggregator.model import Story, is_english_or_unknown
from aggregator.reading.notices import find_notices


def may_dispute(text: str, story: Story) -> bool:
    """Return whether a sentence of a story may be a denial or a correction. In doubt it is, so that none is hidden."""
    if not is_english_or_unknown(story.language):  # only English denials are recognised
        return True
    if story.evidence and story.evidence.label == "denial" and text in story.evidence.sentence:
        return True
    if any(notice.kind != "update" for notice in find_notices([text])):
        return True
    sentence = Sentence(text, "body")
    return is_negated(text) or may_deny_claim(sentence) or is_disputed(sentence)
