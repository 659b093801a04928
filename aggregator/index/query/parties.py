"""The keywords that say whose happening a story has. Both backends index them in the field `party`."""

from collections.abc import Iterator

from aggregator.happenings.news import news_happenings, own_happenings
from aggregator.index.query.nodes import Exact, Node
from aggregator.model import Story

_ANYBODY = "*"


def party_terms(story: Story) -> Iterator[str]:
    """Yield a keyword for each happening that is the news of somebody, and for each person's own happenings."""
    if not story.happenings:
        return
    if story.people or story.names:
        yield from (f"{_ANYBODY}:{kind}" for kind in news_happenings(story))
    for person in story.people:
        yield from (f"{person.id}:{kind}" for kind in own_happenings(story, [person.id]))


def match_news(kind: str) -> Node:
    """Return a query for the stories whose headline reports a happening of this kind as somebody's news."""
    return Exact("party", f"{_ANYBODY}:{kind}")
