"""What is remembered of a site's sources."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from aggregator.spiders.discovery.links import Link
from aggregator.spiders.discovery.site import Source
from aggregator.spiders.discovery.state import SEARCH_AFTER, DiscoveryState, hash_feed_items

NOW = datetime(2026, 11, 20, 12, tzinfo=UTC)
HOUR = timedelta(hours=1)
FEED = "https://news.example.com/feed"
SPEC = (Source("feed", FEED),)


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    """An empty index."""
    opened = open_index(f"embedded:{tmp_path}")
    yield opened
    opened.close()


def links(*numbers: int) -> list[Link]:
    """Items of a feed, with the trackers of the day."""
    return [Link(f"https://news.example.com/story/{number}?utm_source={len(numbers)}") for number in numbers]


def test_it_is_kept_until_the_spec_names_other_sources(index: Index) -> None:
    memory = DiscoveryState.load(index, "news", SPEC)
    DiscoveryState(memory.spec, found=(Source("sitemap", "https://news.example.com/map.xml"),), worked=NOW).save(
        index, "news"
    )
    assert DiscoveryState.load(index, "news", SPEC).worked == NOW
    assert DiscoveryState.load(index, "news", SPEC).found[0].kind == "sitemap"
    assert DiscoveryState.load(index, "news", ()).found == ()


def test_other_sources_are_looked_for_at_once_if_none_ever_worked_else_after_a_day() -> None:
    assert DiscoveryState().may_search(NOW)
    assert not DiscoveryState(worked=NOW - HOUR).may_search(NOW)
    assert DiscoveryState(worked=NOW - SEARCH_AFTER).may_search(NOW)
    assert not DiscoveryState(worked=NOW - 2 * SEARCH_AFTER, sought=NOW - HOUR).may_search(NOW)


def test_two_looks_at_a_feed_that_share_no_item_have_missed_stories() -> None:
    memory = DiscoveryState(seen=hash_feed_items({FEED: links(1, 2, 3)}))
    assert not memory.has_gap(FEED, links(3, 4, 5, 6))
    assert memory.has_gap(FEED, links(4, 5))
    assert not memory.has_gap(FEED, [])
    assert not memory.has_gap("https://news.example.com/other", links(4, 5))


def test_the_pause_is_halved_when_stories_were_missed_and_then_grows_until_it_is_none() -> None:
    memory = DiscoveryState(looked=NOW - 4 * HOUR).with_next_pause(NOW, has_missed=True)
    assert memory.pause_s == 2 * 3600
    longer = memory.with_next_pause(NOW, has_missed=False)
    assert longer.pause_s == pytest.approx(2.5 * 3600)
    for _ in range(20):
        longer = longer.with_next_pause(NOW, has_missed=False)
    assert longer.pause_s is None


def test_of_very_long_feeds_so_much_is_remembered_that_it_fits_the_register(index: Index) -> None:
    feeds = {f"{FEED}/{number}": links(*range(500)) for number in range(20)}
    DiscoveryState(seen=hash_feed_items(feeds)).save(index, "news")
    assert index.get_entry("sources", "news") is not None
