"""Repairs what earlier versions stored wrongly in a story. Both backends do this to every story that they read."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from aggregator.model import Story
from aggregator.reading.declared_publisher import is_copyright_notice
from aggregator.serialization import to_dict
lazy from aggregator.claims.stage import refresh_claim  # loads the extraction stack, which a search does not need

CLAIM_FIELDS = frozenset({"main_claim", "evidence"})
LABEL_FIELDS = CLAIM_FIELDS | {"happenings", "promotion"}  # their stored values may be outdated or missing


def upgrade_stored_story(story: Story) -> Story:
    """Return the story without an old verdict and without a copyright notice as its publisher.

    A story that has neither is returned as the same object.
    """
    story = without_old_verdict(story)
    if story.publisher and is_copyright_notice(story.publisher):
        return replace(story, publisher=None)
    return story


def without_old_verdict(story: Story) -> Story:
    """Return the story with a recomputed claim if it has an old verdict, otherwise the same object.

    An old verdict is a status (rumour, confirmed, denied) without a supporting sentence. Both backends also pass the
    stories that they write through here, so none is returned even while the stored data is being migrated.
    """
    if story.evidence is not None or story.main_claim is None or story.main_claim.status is None:
        return story
    return refresh_claim(story)


def select_fields(stories: Iterable[Story], fields: Sequence[str]) -> Iterator[dict[str, Any]]:
    """Serialise some fields of each story. Used for LABEL_FIELDS."""
    for story in stories:
        values = to_dict(story)
        yield {name: values.get(name) for name in fields}
