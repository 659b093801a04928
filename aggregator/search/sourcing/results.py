"""The result of analysing an event's coverage: its origin, a timeline and a graph of credits."""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from aggregator.model import Stance
from aggregator.revisions.marks import Mark

Role = Literal["broke", "reports", "follows", "repeats", "undecided"]


@dataclass(frozen=True, slots=True)
class OutletCredit:
    """An outlet that a story credits.

    outlet: its id, or its normalised name if it is not in the table of outlets.
    kinds: the kinds of source behind the credit, as in `Attribution.kind`.
    stance: what the story says became of the credited claim. For programs; never shown to readers.
    leads: it is a news outlet, and is credited for the news itself, not for background.
    is_platform: it is a place where people post, such as Instagram.
    is_news_outlet: it reports news, unlike a streaming service or a talk show, which a story may name as its subject.
    """

    outlet: str
    name: str
    kinds: tuple[str, ...]
    stance: Stance | None = None
    leads: bool = True
    is_platform: bool = False
    is_news_outlet: bool = True


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """A story in the timeline of an event.

    outlet, name: its publisher, as in `OutletCredit`.
    at: the time by which it was certainly out. seen: its earliest fetch.
    dated: its own date; None if it has no reliable one. is_day: that date has no time of day.
    doubt: why its own date was rejected, if it was.
    role: a rough estimate of its part in the coverage. For programs; never shown to readers.
    reason: whom it credits, cites or copies, as a phrase that follows the outlet's name. Often empty.
    fresh: 0..1, a rough estimate of the share of its text that is neither credited to others nor found in an earlier
        story. For programs; never shown to readers.
    news: the outlets that it is the first to credit, as phrases ("credits TMZ").
    copy_of: the id of the story that it duplicates.
    marks: warnings about its text, such as `retracted`.
    """

    story: str
    title: str
    url: str
    outlet: str
    name: str
    at: datetime
    seen: datetime
    dated: datetime | None
    is_day: bool
    doubt: str
    role: Role
    reason: str
    fresh: float
    credits: tuple[OutletCredit, ...] = ()
    news: tuple[str, ...] = ()
    copy_of: str | None = None
    marks: tuple[Mark, ...] = ()


@dataclass(frozen=True, slots=True)
class Origin:
    """Where the news came from. An outlet counts as first only if another credits it or links to it as the original.

    reason: a sentence for readers, without a full stop.
    outlet, name: the outlet that others credit or link to; None without such evidence.
    story: the id of that outlet's story; None if it is not in the cluster.
    rivals: the ids of the stories that may have been first, when there is no such evidence.
    is_post: the stories cite a post. `outlet` and `name` are then the platform.
    earliest: the id of the earliest story that we saw, when only the times say anything.
    is_established: at least two outlets credit `outlet`. Only then are readers told that it "had it first".
    """

    reason: str
    story: str | None = None
    outlet: str | None = None
    name: str | None = None
    rivals: tuple[str, ...] = ()
    is_post: bool = False
    earliest: str | None = None
    is_established: bool = False

    @property
    def shown_reason(self) -> str:
        """The reason as readers see it. Empty if it names no outlet as the origin or the earliest."""
        return self.reason if self.name or self.earliest else ""


@dataclass(frozen=True, slots=True)
class GraphNode:
    """A story or an outlet. id: the story's id, or "outlet:" followed by the outlet's."""

    id: str
    kind: Literal["story", "outlet"]
    name: str


@dataclass(frozen=True, slots=True)
class GraphEdge:
    """The story `source` credits or duplicates the node `target`. kinds, stance: as in `OutletCredit`."""

    source: str
    target: str
    kind: Literal["credits", "copies"]
    kinds: tuple[str, ...] = ()
    stance: Stance | None = None


@dataclass(frozen=True, slots=True)
class Coverage:
    """How outlets covered one event.

    first_seen: the id of the story that was fetched first.
    first_dated: the id of the earliest story by its own date; None if no story has a reliable date.
    """

    cluster: str
    origin: Origin
    first_seen: str
    first_dated: str | None
    timeline: tuple[TimelineEntry, ...]
    nodes: tuple[GraphNode, ...]
    edges: tuple[GraphEdge, ...]

    @property
    def origin_note(self) -> str:
        """The origin's shown reason, unless it only orders one outlet's stories, or contradicts the timeline."""
        if self.origin.rivals and len({entry.outlet for entry in self.timeline}) == 1:
            return ""
        return self.origin.shown_reason if self.origin.earliest in (None, self.timeline[0].story) else ""
