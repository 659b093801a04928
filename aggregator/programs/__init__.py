"""The Python interface. `import aggregator` offers the same names."""

from aggregator.errors import AggregatorError
from aggregator.programs.news import Celebrity, Event, NewsIndex, open
from aggregator.programs.reading import Tag, read, tag
from aggregator.programs.story import Change, Stories, Story, frame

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
