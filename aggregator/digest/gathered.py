"""Chooses the stories of a digest, so that each story is in only one digest."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import cached_property
from types import MappingProxyType

from aggregator.index.base import Index
from aggregator.model import Story
from aggregator.query.nodes import And, Between, Everything, Exact, Node, Not, Or, all_of, any_of
from aggregator.revisions.marks import first_notice
from aggregator.search.sites import kept, named
from aggregator.text.days import Clock

LATE_DAYS = 7  # days after which a story that is seen late is no news any more
WESTERNMOST = timedelta(hours=12)  # a day begins there this long after it does in UTC
EVERYTHING = Everything()
NOTHING: Mapping[date, Collection[str]] = MappingProxyType({})


@dataclass(frozen=True, slots=True)
class Leading:
    """The events of a day that its digest may tell of.

    clusters: their ids. left: how many further events the day has.
    """

    clusters: tuple[str, ...]
    left: int


@dataclass(frozen=True)
class Gathered:
    """The stories of a day's digest. stories: without copies, by id. copies: the copies.

    people: ids that the digest was asked for; empty means everybody. watch, query: the name and query of the watch that
    the digest is for. written: by day, the ids that other written digests told of. left: how many events of the day
    were not gathered; None if all were.
    """

    day: date
    clock: Clock
    people: tuple[str, ...] = ()
    watch: str = ""
    query: Node = EVERYTHING
    written: Mapping[date, Collection[str]] = field(default_factory=dict)
    stories: tuple[Story, ...] = ()
    copies: tuple[Story, ...] = ()
    left: int | None = None

    @property
    def start(self) -> datetime:
        """The first moment of the day."""
        return self.clock.span(self.day)[0]

    @property
    def end(self) -> datetime:
        """The first moment after the day."""
        return self.clock.span(self.day)[1]

    @property
    def is_chosen(self) -> bool:
        """Whether the digest is for some people or for a watch only."""
        return bool(self.people or self.watch)

    @property
    def asked(self) -> Node:
        """The stories that the digest was asked for, of any day."""
        return all_of(self.query, naming(self.people)) if self.people else self.query

    @property
    def told(self) -> frozenset[str]:
        """The ids of all its stories."""
        return frozenset(story.id for story in (*self.stories, *self.copies))

    @cached_property
    def spans(self) -> tuple[tuple[datetime, datetime], ...]:
        """The day itself, and the earlier days with a written digest, of which late stories are still told."""
        late = (day for day in self.written if self.day - timedelta(days=LATE_DAYS) <= day < self.day)
        return tuple(map(self.clock.span, (*sorted(late), self.day)))

    @cached_property
    def known(self) -> frozenset[str]:
        """The ids that other digests told of."""
        return frozenset(id for ids in self.written.values() for id in ids)

    def is_news(self, id: str, at: datetime) -> bool:
        """Whether this digest must tell of something from this moment."""
        return id not in self.known and any(start <= at < end for start, end in self.spans)


def gather(
    index: Index,
    day: date,
    clock: Clock,
    people: Collection[str] = (),
    written: Mapping[date, Collection[str]] = NOTHING,
    *,
    watch: str = "",
    query: Node = EVERYTHING,
    leading: Leading | None = None,
) -> Gathered:
    """The stories of the day: those published on it and, if the time of publication is not known, those first seen on
    it.

    people: ids; if there are any, only stories that name one of them. watch, query: the name and query of a watch, if
    the digest is for one. A story that came too late for the digest of its day is told by the next one, for LATE_DAYS.
    A removed or retracted story is told only among the changes. leading: if it is given, only its events are gathered.
    """
    empty = Gathered(day, clock, tuple(sorted(people)), watch, query, written, left=leading.left if leading else None)
    wanted = all_of(published(empty.spans[0][0] - WESTERNMOST, empty.end), empty.asked)
    if leading:
        wanted = all_of(wanted, any_of([Exact("cluster", one) for one in leading.clusters]))
    found = [
        story
        for story in named(index.scan(wanted), kept(index))
        if empty.is_news(story.id, moment(story, clock)) and not is_gone(story)
    ]
    found.sort(key=lambda story: story.id)
    stories = tuple(story for story in found if not story.duplicate_of)
    return replace(empty, stories=stories, copies=tuple(story for story in found if story.duplicate_of))


def moment(story: Story, clock: Clock) -> datetime:
    """When a story was published, else when it was first seen. A day without a time counts from its midnight here."""
    if story.published and story.published_precision == "day":
        return clock.span(story.published.date())[0]
    return story.published or story.first_seen


def naming(people: Iterable[str]) -> Node:
    """The stories that name at least one of these people, given by id."""
    return any_of(Exact("celebrity", person) for person in sorted(people))


def published(start: datetime, end: datetime) -> Node:
    """Stories published in this time, and stories without a date that may have been first seen in it."""
    undated = And((Not(Between()), Between(start, None, "fetched")))
    return Or((Between(start, end), undated))


def is_gone(story: Story) -> bool:
    """Whether a story is removed or retracted, so that nothing of it may be shown."""
    return story.removed is not None or first_notice(story, ("retraction",)) is not None
