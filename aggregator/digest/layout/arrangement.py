"""Arranges the items of a digest for printing. That is not stored, so it follows takedowns and corrections."""

from dataclasses import replace

from aggregator.digest.building.unread_outlets import describe_unread_outlets
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.parts import Arrangement
from aggregator.digest.layout.clip_parts import arrange_clips
from aggregator.digest.layout.event_parts import arrange_events


def arrange(edition: Edition) -> Arrangement:
    """Return the parts of an edition in their order, with our own words in the current language."""
    arrangement = arrange_clips(edition) if edition.is_complete else arrange_events(edition)
    if sentence := describe_unread_outlets(edition):
        return replace(arrangement, closing=(*arrangement.closing, sentence))
    return arrangement
