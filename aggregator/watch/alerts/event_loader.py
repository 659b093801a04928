"""Loads and analyses events during one check, each only once however many watches need it."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, time, timedelta, tzinfo
from functools import cached_property
from hashlib import blake2b
from itertools import batched

from aggregator.attribution import Outlets, load
from aggregator.digest.contents.changes import story_changes
from aggregator.digest.selection import MAX_UTC_LAG
from aggregator.index import Index
from aggregator.index.query.nodes import Between, Exact, all_of, any_of
from aggregator.index.settling import without_held
from aggregator.model import Story
from aggregator.search.sites import add_publishers, load_site_names
from aggregator.search.sourcing import Coverage, analyse_coverage
from aggregator.utils.store.table import EntryTable
from aggregator.watch.alerts.facts import Fact, extract_facts, news_key, short_id
from aggregator.watch.alerts.rewrites import find_rewrite

# Of a large event, only the first published and the last seen stories are analysed. All of them would take seconds.
MAX_FIRST_STORIES, MAX_LAST_STORIES = 20, 60
CLUSTERS_PER_QUERY = 50
MUTED = EntryTable[list[str]].of_field("muted", "keys")  # by the name of a watch, the `news_key` of each muted story
ALL_WATCHES = "*"  # instead of such a name


@dataclass(frozen=True, slots=True)
class SkippedNews:
    """What `aggregator watch skip` has declared to be sent already."""

    published_before: datetime
    seen_before: datetime

    def covers(self, story: Story) -> bool:
        """Return whether the story had its present news before the lost index stopped. In doubt, it is sent again."""
        rewrite = find_rewrite(story)
        if (rewrite.at if rewrite else story.first_seen) < self.published_before:
            return True
        if rewrite and not (story.updated and story.updated > rewrite.before.fetched):  # the page doesn't say when
            return False
        dates = [at for at in (story.published, story.updated) if at]
        return bool(dates) and all(_latest_meaning(at) < self.published_before for at in dates)


SKIPPED_NEWS, SKIPPED_KEY = EntryTable.of_dataclass("skipped", SkippedNews), "news"


@dataclass(frozen=True)
class AnalysedEvent:
    """An event and the facts that a watch may report about it.

    stories: the analysed stories of the cluster, by id.
    facts: those for every watch.
    new_words: the further follow-ups for a watch of this event or its thread.
    """

    cluster: str
    stories: Mapping[str, Story]
    coverage: Coverage
    facts: tuple[Fact, ...]
    new_words: tuple[Fact, ...] = ()

    @classmethod
    def from_stories(cls, cluster: str, stories: Sequence[Story], outlets: Outlets, zone: tzinfo) -> AnalysedEvent:
        """Analyse the coverage of an event, and extract the facts from its stories.

        stories: at least one. zone: the time zone for the times in sentences.
        """
        by_id = {story.id: story for story in stories}
        coverage = analyse_coverage(cluster, stories, outlets, zone)
        facts = extract_facts(coverage, by_id, with_new_words=True)
        common = tuple(fact for fact in facts if fact.follow_up != "new words")
        new_words = tuple(fact for fact in facts if fact.follow_up == "new words")
        return cls(cluster, by_id, coverage, common, new_words)

    @property
    def short_ids(self) -> tuple[str, ...]:
        return tuple(map(short_id, self.stories))


@dataclass
class EventLoader:
    """Loads events and caches them for its own lifetime. zone: for the times in sentences."""

    index: Index
    zone: tzinfo = UTC
    _stories: dict[str, tuple[Story, ...]] = field(default_factory=dict)
    _events: dict[tuple[str, frozenset[str]], AnalysedEvent] = field(default_factory=dict)
    _changed: dict[datetime, list[Story]] = field(default_factory=dict)
    _first_crawls: dict[str, datetime | None] = field(default_factory=dict)

    @cached_property
    def outlets(self) -> Outlets:
        return load()

    @cached_property
    def muted(self) -> dict[str, frozenset[str]]:
        """The `news_key` of each story that is no news, by the name of a watch or for ALL_WATCHES."""
        return {watch: frozenset(keys) for watch, keys in MUTED.read(self.index).items()}

    def mute(self, watch: str, stories: Iterable[Story]) -> None:
        """Add stories to `muted` for the watch with this name. That is not stored."""
        self.muted[watch] = self.muted.get(watch, frozenset()).union(map(news_key, stories))

    @cached_property
    def skipped(self) -> SkippedNews | None:
        return SKIPPED_NEWS.get(self.index, SKIPPED_KEY)

    def prefetch(self, clusters: Collection[str]) -> None:
        """Load the stories of many clusters in few queries. One by one, each would take 3 ms."""
        missing = [cluster for cluster in sorted(clusters) if cluster not in self._stories]
        for batch in batched(missing, CLUSTERS_PER_QUERY):
            query = any_of(Exact("cluster", cluster) for cluster in batch)
            by_cluster: dict[str, list[Story]] = {cluster: [] for cluster in batch}
            for story in add_publishers(without_held(self.index, self.index.scan(query)), load_site_names(self.index)):
                by_cluster.setdefault(story.event_id, []).append(story)
            self._stories |= {cluster: _first_and_last(stories) for cluster, stories in by_cluster.items()}

    def stories(self, cluster: str) -> tuple[Story, ...]:
        """Return the stories of a cluster, oldest first. For a large cluster, return only the first and last ones."""
        self.prefetch([cluster])
        return self._stories[cluster]

    def event(self, cluster: str, stories: Sequence[Story]) -> AnalysedEvent:
        """Return the analysis of these stories of a cluster, computing it only once."""
        key = cluster, frozenset(story.id for story in stories)
        if key not in self._events:
            self._events[key] = AnalysedEvent.from_stories(cluster, stories, self.outlets, self.zone)
        return self._events[key]

    def fingerprint(self, cluster: str) -> str:
        """Return the fingerprint of the stories of a cluster."""
        return fingerprint_stories(self.stories(cluster))

    def clusters(self, stories: Collection[str]) -> frozenset[str]:
        """Return the current clusters of the stories with these ids. Stories that were taken down are skipped."""
        if not stories:
            return frozenset()
        return frozenset(story.event_id for story in self.index.get(sorted(stories)) if story)

    def changed_since(self, since: datetime) -> list[Story]:
        """Return the stories whose correction or retraction was first seen since this time.

        All watches share one search.
        """
        if since not in self._changed:
            has_notice = any_of((Exact("is", "retracted"), Exact("is", "corrected")))
            stories = self.index.scan(all_of(has_notice, Between(since, None, "fetched")))
            self._changed[since] = [story for story in stories if _has_change_since(story, since)]
        return self._changed[since]

    def first_crawl(self, site: str, horizon: datetime) -> datetime | None:
        """Return when a site was first crawled, or None if it never was.

        If that was before *horizon*, the result may be any time before *horizon*.
        """
        if site not in self._first_crawls:
            first = None
            for page in self.index.scan_pages(site):
                first = min(first or page.first_seen, page.first_seen)
                if first < horizon:
                    break
            self._first_crawls[site] = first
        return self._first_crawls[site]


def fingerprint_stories(stories: Sequence[Story]) -> str:
    """Return a hash that changes when a story is added, edited or removed, but not when it is only labelled again."""
    lines = []
    for story in stories:
        notices = sum(len(fetch.notices) for fetch in story.fetches)
        if not story.is_history:  # it is added when it becomes an ordinary story
            lines.append(f"{story.id} {story.text_hash} {story.duplicate_of} {story.removed} {notices}")
    return blake2b("\n".join(sorted(lines)).encode(), digest_size=6).hexdigest()


def _has_change_since(story: Story, since: datetime) -> bool:
    return any(change.at >= since for change in story_changes(story))


def _latest_meaning(at: datetime) -> datetime:
    """Return the latest time that a page may mean. A bare date is stored as midnight, and may be of any time zone."""
    is_bare_date = at.astimezone(UTC).time() == time.min
    return at + timedelta(days=1) + MAX_UTC_LAG if is_bare_date else at


def _first_and_last(stories: Sequence[Story]) -> tuple[Story, ...]:
    """Return the stories of an event that were published first, and those that were seen last.

    History was seen late, but must not take the place of the latest news, so it is left out first.
    """
    by_publication = sorted(stories, key=lambda story: (story.time, story.id))
    later = by_publication[MAX_FIRST_STORIES:]
    rest = sorted(later, key=lambda story: (not story.is_history, story.first_seen, story.id))
    return (*by_publication[:MAX_FIRST_STORIES], *rest[-MAX_LAST_STORIES:])
