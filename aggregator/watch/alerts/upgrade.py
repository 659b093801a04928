"""Keeps a watch from sending the headlines that an earlier release had checked and passed over.

These are the follow-ups before 0.10, and the turns before 0.15. Those releases stored no time of the last check. But
the fingerprint of an event shows which stories they had seen.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import NamedTuple, Self

from aggregator.index.query.nodes import Between
from aggregator.model import Story
from aggregator.watch.alerts.detection import MAX_DELAY
from aggregator.watch.alerts.event_loader import EventLoader, fingerprint_stories
from aggregator.watch.alerts.rewrites import news_time
from aggregator.watch.state import WatchState

NEVER_CHECKED = datetime.fromtimestamp(0, UTC)


class UpgradeLimits(NamedTuple):
    """The fields of `WatchState` with these names. They are computed at the first check by this release."""

    follow_ups_after: datetime
    turns_after: datetime

    @classmethod
    def from_state(cls, events: EventLoader, state: WatchState, now: datetime) -> Self:
        turns_after = state.turns_after or _find_last_checked(events, state, now)
        return cls(find_follow_up_limit(events, state, now), turns_after)

    def add_to(self, state: WatchState) -> WatchState:
        return replace(state, follow_ups_after=self.follow_ups_after, turns_after=self.turns_after)


def find_follow_up_limit(events: EventLoader, state: WatchState, now: datetime) -> datetime:
    """Return the value for `WatchState.follow_ups_after`: the time of the last headline that such a release checked."""
    return state.follow_ups_after or _find_last_checked(events, state, now)


def _find_last_checked(events: EventLoader, state: WatchState, now: datetime) -> datetime:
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
