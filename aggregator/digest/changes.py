"""The corrections, retractions and removals that were seen on a day, whenever the stories were published."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from textwrap import shorten

from aggregator.digest.gathered import Gathered
from aggregator.digest.outlets import outlet
from aggregator.index.base import Index
from aggregator.model import Story
from aggregator.query.nodes import Exact, Or, all_of
from aggregator.revisions.marks import first_notice
from aggregator.search.sites import kept, named

WHATS = ("removed", "retracted", "corrected")  # marks of `aggregator.index.texts.marks`
MAX_CHARS = 200  # characters of a notice that are shown


@dataclass(frozen=True, slots=True)
class Change:
    """A story that was corrected, retracted or removed. at: when that was first seen. note: the page's own words."""

    id: str
    title: str
    url: str
    outlet: str
    what: str
    at: datetime
    note: str

    @property
    def key(self) -> str:
        """Identifies the change, so that only one digest tells of it."""
        return f"{self.id} {self.what}"


def changes(index: Index, gathered: Gathered) -> tuple[Change, ...]:
    """The changes seen on the day, and those that earlier digests could not know of, in order of time.

    Copies are left out.
    """
    marked = Or(tuple(Exact("is", what) for what in WHATS))
    found = (
        change
        for story in named(index.scan(all_of(marked, gathered.asked)), kept(index))
        if not story.duplicate_of
        for change in of(story)
    )
    news = (change for change in found if gathered.is_news(change.key, change.at))
    return tuple(sorted(news, key=lambda one: (one.at, one.id, one.what)))


def of(story: Story) -> Iterator[Change]:
    """The changes of one story."""
    told = {
        "removed": (story.removed, "") if story.removed else None,
        "retracted": first_notice(story, ("retraction",)),
        "corrected": first_notice(story, ("correction",)),
    }
    title = " ".join(story.title.split()) or story.url
    for what, seen in told.items():
        if seen:
            at, note = seen
            yield Change(
                story.id, title, story.url, outlet(story), what, at, shorten(note, MAX_CHARS, placeholder=" …")
            )
