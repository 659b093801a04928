"""Keeps watches from reporting stories that look new only because of an upgrade, or of an editor's correction."""

from collections.abc import Collection, Iterable, Iterator
from datetime import UTC, datetime

from aggregator.config import Config
from aggregator.errors import AggregatorError, BadInput
from aggregator.index import Index
from aggregator.index.query.nodes import Between, Exact, Node, all_of, any_of, wanted_values
from aggregator.model import Story
from aggregator.watch.alerts.detection import MAX_DELAY
from aggregator.watch.alerts.event_loader import ALL_WATCHES, MUTED, EventLoader
from aggregator.watch.alerts.facts import news_key
from aggregator.watch.alerts.rewrites import news_time
from aggregator.watch.query.parsing import WatchQueryParser
from aggregator.watch.query.scope import WatchScope
from aggregator.watch.state import ClaimedWatch, load_state
from aggregator.watch.store import list_watches

MAX_MUTED = 3_000  # an entry holds 64 KiB


class WatchBusy(AggregatorError):
    """Another process is checking a watch. Try again in a moment."""


def mute_events(index: Index, config: Config, stories: Collection[Story], now: datetime) -> None:
    """Mark the events of these stories as checked, for each watch that they don't match yet. Raises WatchBusy.

    Call this before the stories get their new tags. Alerts that were due anyway are still sent, and a muted event is
    checked again when it gains a story.
    """
    clusters = {story.event_id for story in stories if story.first_seen >= now - MAX_DELAY}
    if not clusters:
        return
    events = EventLoader(index)
    recent = all_of(
        any_of(Exact("cluster", cluster) for cluster in clusters), Between(now - MAX_DELAY, None, "fetched")
    )
    for name, query in _parse_watches(index, config, now):
        events.prefetch(clusters)
        unmatched = clusters - _find_events(index, all_of(query, recent))
        _mark_checked(index, name, {cluster: events.fingerprint(cluster) for cluster in sorted(unmatched)}, now)


def mute_new_matches(index: Index, config: Config, story: Story, topics: Collection[str] = ()) -> None:
    """Mute a stored story for each watch that it doesn't match yet. Call this before it gains further pages or topics.

    topics: mute it only for the watches that ask for one of these.
    """
    now = datetime.now(UTC)
    if news_time(story) < now - MAX_DELAY:
        return
    for name, query in _parse_watches(index, config, now):
        if topics and set(topics).isdisjoint(wanted_values(query, "happening")):
            continue
        if not _find_events(index, all_of(query, Exact("cluster", story.event_id))):
            mute_stories(index, [story], now, name)


def mute_checked_stories(index: Index, now: datetime, *conditions: Node) -> None:
    """Mute, for each watch, the stories that it has finished with. Call this before their events may fall apart.

    conditions: mute only the events of the stories that meet these.
    """
    recent = _find_events(index, all_of(Between(now - MAX_DELAY, None, "fetched"), *conditions))
    events = EventLoader(index)
    for watch in list_watches(index):
        fingerprints = load_state(index, watch.name).states
        clusters = sorted(recent.intersection(fingerprints))
        checked = (cluster for cluster in clusters if events.fingerprint(cluster) == fingerprints[cluster])
        mute_stories(index, (story for cluster in checked for story in events.stories(cluster)), now, watch.name)


def mute_stories(index: Index, stories: Iterable[Story], now: datetime, watch: str = ALL_WATCHES) -> None:
    """Keep a watch from reporting the news that these stories have now, whichever events they move into."""
    if new := [news_key(story) for story in stories if news_time(story) >= now - MAX_DELAY]:
        MUTED.update(index, watch, lambda old: [*old, *new][-MAX_MUTED:], [])


def _parse_watches(index: Index, config: Config, now: datetime) -> Iterator[tuple[str, Node]]:
    """Yield the name of each watch, and the query for the stories that it reports."""
    parser = WatchQueryParser.from_config(config, now, index)
    for watch in list_watches(index):
        try:
            query = WatchScope.from_query(parser.parse_watch(watch).node).reportable
        except BadInput:  # such a watch sends nothing
            continue
        yield watch.name, query


def _find_events(index: Index, query: Node) -> set[str]:
    return {story.event_id for story in index.scan(query)}


def _mark_checked(index: Index, name: str, fingerprints: dict[str, str], now: datetime) -> None:
    claimed = ClaimedWatch.claim(index, name, now)
    if claimed is None:
        raise WatchBusy(f"another process is checking the watch {name!r}")
    try:
        # An event that the watch has checked before may have an update waiting, so it keeps its fingerprint.
        known = claimed.state.states
        new = {cluster: fingerprint for cluster, fingerprint in fingerprints.items() if cluster not in known}
        claimed.update_state(lambda state: state.with_fingerprints(new))
    finally:
        claimed.release()
