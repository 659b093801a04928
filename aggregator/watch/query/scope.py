"""What the query of a watch asks for, beyond the stories that it matches."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Self

from aggregator.index.query.nodes import Exact, Node, Not, Preferring, all_of, conditions, wanted_leaves, wanted_values
from aggregator.index.query.states import HISTORY, PROMOTION
from aggregator.model import Story
from aggregator.people.unlisted import unlisted_id

required_values = wanted_values


@dataclass(frozen=True, slots=True)
class WatchScope:
    """people: the ids of those whom the query looks for, in its order. wants_promotions: it has `is:promotion`."""

    query: Node
    people: tuple[str, ...]
    wants_promotions: bool

    @classmethod
    def from_query(cls, query: Node) -> Self:
        people = tuple(dict.fromkeys(wanted_values(query, "celebrity", "about")))
        return cls(query, people, PROMOTION in wanted_values(query, "is"))

    @property
    def watched(self) -> tuple[str, ...]:
        """`people`, and the `unlisted_id` of those who are not in the gazetteer."""
        return (*self.people, *map(unlisted_id, wanted_values(self.query, "name")))

    @property
    def is_for_event(self) -> bool:
        """Whether the query is limited to a particular event or thread."""
        query = self.query.part if isinstance(self.query, Preferring) else self.query
        return any(all(map(_names_event, wanted_leaves(part))) for part in conditions(query))

    @property
    def reportable(self) -> Node:
        """The query without the stories that are never in an alert."""
        excluded = (HISTORY,) if self.wants_promotions else (HISTORY, PROMOTION)
        return all_of(self.query, *(Not(Exact("is", state)) for state in excluded))

    @property
    def exclusions(self) -> Node:
        """Matches the stories that no NOT of the query rules out."""
        query = self.query.part if isinstance(self.query, Preferring) else self.query
        return all_of(*(part for part in conditions(query) if isinstance(part, Not)))

    def allows(self, story: Story) -> bool:
        """Return whether a story may be in an alert."""
        return not story.is_history if self.wants_promotions else story.is_news


def _names_event(condition: Node) -> bool:
    return isinstance(condition, Exact) and condition.field in ("cluster", "thread")


def people_in_query(node: Node) -> Iterator[str]:
    """Yield the ids of the people whom a query looks for, without those whom it excludes."""
    return wanted_values(node, "celebrity", "about")
