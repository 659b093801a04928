"""Decides which alerts can't wait for the daily message: grave news about a watched person, and spikes in coverage."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from aggregator.index import Index
from aggregator.index.query.nodes import Between, Everything, Exact, Node, all_of, wanted_values
from aggregator.index.query.unknown_names import match_subject
from aggregator.model import Story
from aggregator.people.unlisted import tag_unlisted, unlisted_id
from aggregator.watch.bulletin import Alert, AlertHistory
from aggregator.watch.query.scope import WatchScope

SPIKE = "spike"
# A spike is at least this many stories from this many sites within the window, and several times the usual share.
SPIKE_WINDOW = timedelta(hours=6)
MIN_SPIKE_STORIES = 5
MIN_SPIKE_SITES = 3
MIN_SPIKE_FACTOR = 4
USUAL_PERIOD = timedelta(days=28)
SPIKE_INTERVAL = timedelta(days=1)  # after an urgent alert about a person, their spike is no news for this long


@dataclass(frozen=True, slots=True)
class RatedStory:
    """urgency: the kind of its grave news, SPIKE, or empty. at: when it was sent, or would be."""

    story: Story
    urgency: str
    at: datetime


def is_spike(index: Index, query: Node, now: datetime) -> bool:
    """Return whether a query suddenly has far more stories than usual.

    It compares shares of all stories, so a new index, new sites or a busy day don't cause a spike.
    """
    borders = (now - SPIKE_WINDOW - USUAL_PERIOD, now - SPIKE_WINDOW, now + timedelta(seconds=1))
    before, recent = index.timeline(query, borders)
    if recent < MIN_SPIKE_STORIES:
        return False
    all_before, all_recent = index.timeline(Everything(), borders)
    if recent / all_recent < MIN_SPIKE_FACTOR * (before + 1) / (all_before + 1):
        return False
    sites = index.top_values(all_of(query, Between(*borders[1:])), "site", MIN_SPIKE_SITES)
    return len(sites) == MIN_SPIKE_SITES


def choose_urgent(
    index: Index, scope: WatchScope, pending: Sequence[RatedStory], sent: Sequence[RatedStory], now: datetime
) -> list[RatedStory]:
    """Return the pending stories to send at once: the urgent ones, or else the first that is part of a spike.

    pending: a story for each event that is waiting. sent: the urgent ones that were sent before.
    """
    if urgent := [new for new in pending if new.urgency]:
        return urgent
    checked = {*_spike_queries(scope, old.story) for old in sent if now - old.at < SPIKE_INTERVAL}
    for new in pending:
        if new.story.time < now - SPIKE_WINDOW:
            continue
        queries = set(_spike_queries(scope, new.story)) - checked
        if any(is_spike(index, query, now) for query in queries):
            return [replace(new, urgency=SPIKE)]
        checked |= queries
    return []


def select_urgent(
    index: Index, scope: WatchScope, alerts: Sequence[Alert], history: AlertHistory, now: datetime
) -> tuple[Alert, ...]:
    """Return the alerts to send at once, because their news is grave or is part of a spike in coverage."""

    def rate(timed: Sequence[tuple[datetime, Alert]]) -> list[RatedStory]:
        stories = index.get([alert.story for _, alert in timed]) if timed else ()
        return [
            RatedStory(story, alert.urgency, at) for (at, alert), story in zip(timed, stories, strict=True) if story
        ]

    sent = rate([(at, alert) for at, alert in history.alerts if alert.urgency and now - SPIKE_INTERVAL < at <= now])
    chosen = choose_urgent(index, scope, rate([(now, alert) for alert in alerts]), sent, now)
    urgencies = {rated.story.id: rated.urgency for rated in chosen}
    return tuple(replace(alert, urgency=urgencies[alert.story]) for alert in alerts if alert.story in urgencies)


def _spike_queries(scope: WatchScope, story: Story) -> Iterator[Node]:
    """Yield the queries to check for a spike: one for each watched person whom the story is about.

    Each person is measured separately, so that one who is always in the news doesn't hide the others. For a watch
    without people, its own query is checked.
    """
    if not scope.watched:
        yield scope.reportable
    for name in wanted_values(scope.query, "name"):
        if unlisted_id(name) in tag_unlisted(story, [unlisted_id(name)]).subject_ids:
            yield all_of(scope.reportable, match_subject(name))
    for person in story.people:
        if person.id in scope.people and person.role == "about":
            yield all_of(scope.reportable, Exact("about", person.id))
