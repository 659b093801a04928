"""Chooses the retraction that must stand beneath a headline, on pages and in digests."""

from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple

from aggregator.model import Story
from aggregator.revisions.marks import first_notice, shorten_notice

OWN_RETRACTION_HEADING = "Retracted by its outlet"
OTHER_RETRACTION_HEADING = "Another report was retracted"


class Retraction(NamedTuple):
    """at: when it was first seen. note: the start of the outlet's notice."""

    story: Story
    at: datetime
    note: str


def find_retraction(shown: Story, stories: Iterable[Story]) -> Retraction | None:
    """Return the retraction of a story, or else the latest in its event, because the news may rest on that report."""
    if own := _read_retraction(shown):
        return own
    others = (story for story in stories if story.event_id == shown.event_id and not story.is_hidden)
    retractions = filter(None, map(_read_retraction, others))
    return max(retractions, key=lambda retraction: (retraction.at, retraction.story.id), default=None)


def _read_retraction(story: Story) -> Retraction | None:
    notice = first_notice(story, ("retraction",))
    if notice is None:
        return None
    at, text = notice
    return Retraction(story, at, shorten_notice(text))
