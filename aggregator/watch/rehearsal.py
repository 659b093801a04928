"""What a watch would have told last week, so that its owner sees at once whether it looks for the right thing."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from aggregator.index import Index
from aggregator.index.base import MAX_BUCKETS
from aggregator.query.nodes import Between, Node, all_of
from aggregator.text.printable import sanitize

WEEK = timedelta(days=7)
SHOWN = 3  # headlines


@dataclass(frozen=True, slots=True)
class Rehearsal:
    """events: how many there were. titles: the headlines of those that most outlets told of."""

    events: int
    titles: tuple[str, ...]

    def __str__(self) -> str:
        if not self.events:
            return "last week it would have told nothing"
        count = f"{self.events}{'+' * (self.events >= MAX_BUCKETS)} event{'s' * (self.events > 1)}"
        return f"last week it would have told of {count}: {'; '.join(self.titles)}{' …' * (self.events > SHOWN)}"


def last_week(index: Index, node: Node, now: datetime) -> Rehearsal:
    """The events of the last seven days that match. node: the query of a watch."""
    events = index.spread(all_of(node, Between(now - WEEK, now)), MAX_BUCKETS)
    stories = index.get([one.cluster for one in events[:SHOWN]])
    return Rehearsal(len(events), tuple(sanitize(story.title) for story in stories if story and not story.removed))
