"""The Python interface. `import aggregator` offers the same names."""

from aggregator.errors import AggregatorError
from aggregator.python_api.news import Celebrity, Event, NewsIndex, open
from aggregator.python_api.reading import Tag, read, tag
from aggregator.python_api.story import Change, Stories, Story, frame

__all__ = [
    "AggregatorError",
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
