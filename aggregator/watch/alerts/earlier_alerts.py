"""After a change of a watch's query, tells the news that was waiting from the past of whatever was added."""

from datetime import datetime

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.query.nodes import Between, Node, Not, all_of
from aggregator.model import Story
from aggregator.watch.alerts.detection import MAX_DELAY
from aggregator.watch.alerts.rewrites import news_time
from aggregator.watch.query.parsing import WatchQueryParser
from aggregator.watch.store import list_earlier_versions
from aggregator.watch.watch import Watch


def find_added_past(index: Index, parser: WatchQueryParser, watch: Watch, query: Node, now: datetime) -> list[Story]:
    """Return the recent matches of a watch's query that it did not look for when they came. They are no news to it."""
    start = max(watch.since, now - MAX_DELAY)
    end = watch.query_since
    if end <= start:
        return []
    stories: list[Story] = []
    for version in reversed(list_earlier_versions(index, watch)):
        if end <= start:
            break
        try:
            added = all_of(query, Not(parser.parse_watch(version).node), Between(start, None, "fetched"))
        except BadInput:  # nothing tells what was waiting, and an old story is better than a lost one
            pass
        else:
            stories += (story for story in index.scan(added) if version.query_since <= news_time(story) < end)
        end = version.query_since
    return stories
