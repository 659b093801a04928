"""Keeps a watch from sending, as follow-ups, the headlines that a release before 0.10 had checked and passed over.

Those releases stored no time of the last check. But the fingerprint of an event shows which stories they had seen.
"""

from collections.abc import Sequence
from datetime import UTC, datetime

from aggregator.model import Story
from aggregator.query.nodes import Between
from aggregator.watch.detection import MAX_DELAY
from aggregator.watch.events import EventLoader, fingerprint_stories
from aggregator.watch.rewrites import news_time
from aggregator.watch.state import WatchState

NEVER_CHECKED = datetime.fromtimestamp(0, UTC)


def find_follow_up_limit(events: EventLoader, state: WatchState, now: datetime) -> datetime:
    """Return the value for `WatchState.follow_ups_after`: the time of the last headline that such a release checked."""
    if state.follow_ups_after:
        return state.follow_ups_after
    if not state.states:
        return NEVER_CHECKED
    recent = events.index.scan_fields(Between(now - MAX_DELAY, None, "fetched"), ["id", "cluster"])
    clusters = state.states.keys() & {fields.get("cluster") or fields["id"] for fields in recent}
    events.prefetch(clusters)
    checked = (story for id in clusters for story in _checked_stories(events.stories(id), state.states[id]))
    return max(map(news_time, checked), default=NEVER_CHECKED)


def _checked_stories(stories: Sequence[Story], stored_fingerprint: str) -> Sequence[Story]:
    """Return the stories that an event had when its fingerprint was stored. If an edit hides that, return all."""
    by_arrival = sorted(stories, key=lambda story: story.first_seen)
    for count in range(len(by_arrival), 0, -1):
        # The fingerprint of an event that waits for the morning has a suffix.
        if stored_fingerprint.startswith(fingerprint_stories(by_arrival[:count])):
            return by_arrival[:count]
    return by_arrival
