"""Reads the events of an index during one round. Each is read once, however many watches ask for it."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, tzinfo
from functools import cached_property
from hashlib import blake2b

from aggregator.attribution import Outlets, load
from aggregator.clusters.coverage import Coverage, cover
from aggregator.dedupe.assignments import story_time
from aggregator.index import Index
from aggregator.model import Fetch, Story
from aggregator.query.nodes import Exact, any_of
from aggregator.search.sites import kept, named
from aggregator.watch.facts import Fact, facts, short

# Of an event, the first stories that came out and those that were seen last are compared. More would take seconds.
EARLIEST, LATEST = 20, 60
AT_ONCE = 50  # clusters that are read with one query


@dataclass(frozen=True)
class Event:
    """The coverage of one cluster. stories: those that are compared, by id. told: who broke it, who follows."""

    cluster: str
    stories: Mapping[str, Story]
    told: Coverage
    facts: tuple[Fact, ...]

    @classmethod
    def of(cls, cluster: str, stories: Sequence[Story], outlets: Outlets, zone: tzinfo) -> "Event":
        """The event of these stories. There must be at least one. zone: of the times in sentences."""
        by_id = {story.id: story for story in stories}
        told = cover(cluster, stories, outlets, zone)
        return cls(cluster, by_id, told, facts(told, by_id))

    @property
    def short_ids(self) -> tuple[str, ...]:
        """The shortened ids of its stories."""
        return tuple(map(short, self.stories))


@dataclass
class Events:
    """Reads events, and keeps them as long as this object lives. zone: of the times in sentences."""

    index: Index
    zone: tzinfo = UTC
    _stories: dict[str, tuple[Story, ...]] = field(default_factory=dict)
    _events: dict[tuple[str, frozenset[str]], Event] = field(default_factory=dict)

    @cached_property
    def outlets(self) -> Outlets:
        """The shipped outlets."""
        return load()

    def read(self, clusters: Collection[str]) -> None:
        """Read the stories of many clusters at once. One by one, each would take 3 ms."""
        unread = [cluster for cluster in sorted(clusters) if cluster not in self._stories]
        for start in range(0, len(unread), AT_ONCE):
            some = unread[start : start + AT_ONCE]
            found: dict[str, list[Story]] = {cluster: [] for cluster in some}
            for story in named(
                self.index.scan(any_of(Exact("cluster", cluster) for cluster in some)), kept(self.index)
            ):
                found.setdefault(place(story), []).append(story)
            self._stories |= {cluster: _weighed(stories) for cluster, stories in found.items()}

    def stories(self, cluster: str) -> tuple[Story, ...]:
        """The stories of a cluster in the order in which they came out.

        Of a large cluster, the first and the last ones.
        """
        self.read([cluster])
        return self._stories[cluster]

    def event(self, cluster: str, stories: Sequence[Story]) -> Event:
        """The event that these stories of a cluster tell of."""
        key = cluster, frozenset(story.id for story in stories)
        if key not in self._events:
            self._events[key] = Event.of(cluster, stories, self.outlets, self.zone)
        return self._events[key]

    def state(self, cluster: str) -> str:
        """A short text that changes whenever anything in the cluster does."""
        told = sorted(
            f"{one.id} {one.text_hash} {one.duplicate_of} {one.removed} {sum(map(_notices, one.fetches))}"
            for one in self.stories(cluster)
        )
        return blake2b("\n".join(told).encode(), digest_size=6).hexdigest()

    def clusters(self, stories: Collection[str]) -> frozenset[str]:
        """The clusters in which these stories are now. A story that was taken down is in none."""
        found = self.index.get(sorted(stories)) if stories else ()
        return frozenset(place(story) for story in found if story)


def place(story: Story) -> str:
    """The cluster that a story is in."""
    return story.cluster or story.duplicate_of or story.id


def _weighed(stories: Sequence[Story]) -> tuple[Story, ...]:
    told = sorted(stories, key=lambda one: (story_time(one), one.id))
    last = sorted(told[EARLIEST:], key=lambda one: (one.first_seen, one.id))[-LATEST:]
    return (*told[:EARLIEST], *last)


def _notices(fetch: Fetch) -> int:
    return len(fetch.notices)
