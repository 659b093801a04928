"""The corrections, retractions and removals that were seen on a day, whenever their stories were published."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from aggregator.attribution.outlet_names import outlet_name
from aggregator.digest.selection import DayStories
from aggregator.index.base import Index
from aggregator.index.query.nodes import Between, Exact, Or, all_of
from aggregator.index.query.visibility import NOT_HISTORY
from aggregator.model import Story
from aggregator.revisions.marks import first_notice, shorten_notice, text_before_retraction
from aggregator.search.sites import add_stored_publishers

CHANGE_KINDS = ("removed", "retracted", "corrected")  # also values of the `is:` filter


@dataclass(frozen=True, slots=True)
class StoryChange:
    """The correction, retraction or removal of a story.

    `what` is one of CHANGE_KINDS. `at` is when the change was first seen. `note` is the outlet's own notice, if any.
    """

    id: str
    title: str
    url: str
    outlet: str
    what: str
    at: datetime
    note: str

    @property
    def key(self) -> str:
        """Return a key that identifies the change, so that only one digest reports it."""
        return f"{self.id} {self.what}"


def find_changes(index: Index, day: DayStories) -> tuple[StoryChange, ...]:
    """Return the changes seen on the day, and those that came too late for earlier digests, oldest first."""
    states = tuple(Exact("is", kind) for kind in CHANGE_KINDS)
    changed_stories = {story.id: story for story in index.scan(all_of(Or(states), day.scope, NOT_HISTORY))}
    changed_stories |= {story.id: story for story in _find_replaced(index, day)}
    changes: list[StoryChange] = []
    for story in add_stored_publishers(index, changed_stories.values()):
        if not story.duplicate_of:
            changes += [change for change in story_changes(story) if day.is_news(change.key, change.at)]
    changes.sort(key=lambda change: (change.at, change.id, change.what))
    return tuple(changes)


def _find_replaced(index: Index, day: DayStories) -> Iterator[Story]:
    """Yield the retracted stories that earlier digests have reported. A notice may lack the words that they matched."""
    if not day.is_filtered or not day.reported_ids:
        return
    first_start, _ = day.spans[0]
    for story in index.scan(all_of(Exact("is", "retracted"), Between(first_start, None, "fetched"), NOT_HISTORY)):
        if story.id in day.reported_ids:
            yield story


def story_changes(story: Story) -> Iterator[StoryChange]:
    """Yield the removal, the first retraction and the first correction of a story, as far as it has them."""
    notices = {
        "removed": (story.removed, "") if story.removed else None,
        "retracted": first_notice(story, ("retraction",)),
        "corrected": first_notice(story, ("correction",)),
    }
    title = " ".join(text_before_retraction(story).title.split()) or story.url  # and not that of an apology
    for kind, notice in notices.items():
        if notice:
            at, text = notice
            yield StoryChange(story.id, title, story.url, outlet_name(story), kind, at, shorten_notice(text))
