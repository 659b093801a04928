"""Gives a command its search context."""

from aggregator.config import Config
from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.search.context import SearchContext
from aggregator.utils.days import Clock


def make_context(config: Config, index: Index, gazetteer: Gazetteer | None = None) -> SearchContext:
    """Return a context that knows the rosters, and whose clock stands still. gazetteer: if it is loaded already."""
    clock = Clock.of(config.timezone)
    return SearchContext(config, index, gazetteer, lambda: clock, takes_rosters=True)
