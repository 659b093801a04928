"""What a watch would have reported last week, so that its owner sees at once whether the query is right."""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import islice

from aggregator.index import Index
from aggregator.index.base import MAX_BUCKETS
from aggregator.index.query.nodes import Between, Node, all_of
from aggregator.model import Story
from aggregator.search.ranking.describe import choose_headline
from aggregator.utils.printable import sanitize
from aggregator.watch.alerts.grave_news import UrgencyJudge
from aggregator.watch.alerts.urgency import SPIKE, RatedStory, choose_urgent
from aggregator.watch.query.scope import WatchScope
from aggregator.watch.watch import Watch

WEEK = timedelta(days=7)
MAX_TITLES = 3
MAX_SIMULATED_STORIES = 1_000
CHECK_INTERVAL = timedelta(minutes=15)


@dataclass(frozen=True, slots=True)
class Backtest:
    """events: the number of matching events. titles: the headlines of those with the most outlets."""

    events: int
    titles: tuple[str, ...]

    def __str__(self) -> str:
        if not self.events:
            return "last week it would have reported nothing"
        count = f"{self.events}+" if self.events >= MAX_BUCKETS else str(self.events)
        noun = "event" if self.events == 1 else "events"
        ellipsis = " …" if self.events > MAX_TITLES else ""
        return f"last week it would have reported {count} {noun}: {'; '.join(self.titles)}{ellipsis}"


def backtest_last_week(index: Index, query: Node, now: datetime) -> Backtest:
    events = index.top_clusters(all_of(WatchScope.from_query(query).reportable, Between(now - WEEK, now)), MAX_BUCKETS)
    stories = index.get([event.cluster for event in events[:MAX_TITLES]])
    return Backtest(len(events), tuple(sanitize(story.title) for story in stories if story and not story.is_withdrawn))


@dataclass(frozen=True, slots=True)
class SimulatedMessage:
    """at: in the watch's time zone. stories: one for each event, those with the most stories first."""

    at: datetime
    stories: tuple[Story, ...]
    is_urgent: bool = False
    is_spike: bool = False


@dataclass(frozen=True, slots=True)
class SimulatedWeek:
    """messages: oldest first. is_cut: the stories after the first MAX_SIMULATED_STORIES were left out."""

    messages: tuple[SimulatedMessage, ...]
    is_cut: bool

    @property
    def events(self) -> int:
        return sum(len(message.stories) for message in self.messages)


def simulate_last_week(index: Index, watch: Watch, query: Node, now: datetime) -> SimulatedWeek:
    """Return the messages that a watch would have sent for last week's events, without updates.

    Each story is treated as if it had arrived when it was published. The last message may be in the future, because
    the pace holds its events back.
    """
    scope = WatchScope.from_query(query)
    start = (now - WEEK).replace(minute=0, second=0, microsecond=0)
    matches = index.scan(all_of(scope.reportable, Between(now - WEEK, now)))
    stories = list(islice(matches, MAX_SIMULATED_STORIES + 1))
    arriving = deque(story for story in stories[:MAX_SIMULATED_STORIES] if not story.is_withdrawn)
    simulation = _Simulation(index, watch, scope, last_daily=start)
    at = start
    while arriving or simulation.pending:
        at += CHECK_INTERVAL
        while arriving and (arriving[0].published or at) <= at:
            simulation.add(arriving.popleft())
        simulation.check(at)
    return SimulatedWeek(tuple(simulation.messages), len(stories) > MAX_SIMULATED_STORIES)


@dataclass
class _Simulation:
    """pending: the stories of each event that is not reported yet. has_new_stories: since the last check."""

    index: Index
    watch: Watch
    scope: WatchScope
    last_daily: datetime
    messages: list[SimulatedMessage] = field(default_factory=list)
    pending: dict[str, list[Story]] = field(default_factory=dict)
    reported: set[str] = field(default_factory=set)
    sent_urgent: list[RatedStory] = field(default_factory=list)
    has_new_stories: bool = False
    judge: UrgencyJudge = field(init=False)

    def __post_init__(self) -> None:
        self.judge = UrgencyJudge(self.scope.watched)

    def add(self, story: Story) -> None:
        if story.event_id not in self.reported:
            self.pending.setdefault(story.event_id, []).append(story)
            self.has_new_stories = True

    def check(self, now: datetime) -> None:
        if self.watch.is_quiet(now):
            return
        if self.watch.pace not in ("urgent", "digest"):
            if self.watch.may_send(now, self.messages[-1].at if self.messages else None):
                self._send(now, self._leads())
        elif self.last_daily < self.watch.last_morning(now):
            self.last_daily = now
            self._send(now, self._leads())
        elif self.watch.pace == "urgent":
            urgent = self._urgent_stories(now)
            self._send(now, [rated.story for rated in urgent], urgent[0].urgency if urgent else "")
        self.has_new_stories = False

    def _leads(self) -> list[Story]:
        return [choose_headline(stories) for stories in sorted(self.pending.values(), key=len, reverse=True)]

    def _urgent_stories(self, now: datetime) -> list[RatedStory]:
        pending = []
        for stories in sorted(self.pending.values(), key=len, reverse=True):
            story, urgency = self.judge.choose(stories) or (stories[-1], "")
            if urgency:
                self.judge.add([story], is_urgent=True)
            if urgency or self.has_new_stories:  # only a new story can start a spike
                pending.append(RatedStory(story, urgency, now))
        chosen = choose_urgent(self.index, self.scope, pending, self.sent_urgent, now)
        self.sent_urgent += chosen
        return chosen

    def _send(self, now: datetime, stories: Sequence[Story], urgency: str = "") -> None:
        for cluster in (story.event_id for story in stories):
            self.reported.add(cluster)
            self.judge.add(self.pending.pop(cluster), is_urgent=bool(urgency))
        if stories:
            at = now.astimezone(self.watch.zone)
            self.messages.append(SimulatedMessage(at, tuple(stories), bool(urgency), urgency == SPIKE))
