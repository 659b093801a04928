"""The Python interface, whose names `import aggregator` offers, and the MCP server."""

from aggregator.errors import AggregatorError
from aggregator.python_api.news import Celebrity, Event, NewsIndex, open
from aggregator.python_api.reading import Tag, read, tag
from aggregator.python_api.story import Change, Stories, Story, frame
from aggregator.search.ranking.caveats import Caveat, Caveats

__all__ = [
    "AggregatorError",
    "Caveat",
    "Caveats",
    "Celebrity",
    "Change",
    "Event",
    "NewsIndex",
    "Stories",
    "Story",
    "Tag",
    "frame",
    "open",
    "read",
    "tag",
]
