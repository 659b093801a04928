"""What a watch would have reported last week, so that its owner sees at once whether the query is right."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from aggregator.index import Index
from aggregator.index.base import MAX_BUCKETS
from aggregator.query.nodes import Between, Node, all_of
from aggregator.text.printable import sanitize

WEEK = timedelta(days=7)
MAX_TITLES = 3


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
    events = index.top_clusters(all_of(query, Between(now - WEEK, now)), MAX_BUCKETS)
    stories = index.get([event.cluster for event in events[:MAX_TITLES]])
    return Backtest(len(events), tuple(sanitize(story.title) for story in stories if story and not story.removed))
