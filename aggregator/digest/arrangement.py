"""Arranges the items of a digest for printing. That is not stored, so it follows takedowns and corrections."""

from aggregator.digest.clip_parts import arrange_clips
from aggregator.digest.edition import Edition
from aggregator.digest.event_parts import arrange_events
from aggregator.digest.parts import Arrangement


def arrange(edition: Edition) -> Arrangement:
    """Return the parts of an edition in their order, with our own words in the current language."""
    return arrange_clips(edition) if edition.is_complete else arrange_events(edition)
