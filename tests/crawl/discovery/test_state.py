"""The stored discovery state of a site."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.site import Source
from aggregator.crawl.discovery.state import MAX_SEEN_ITEMS, SEARCH_AFTER, DiscoveryState, hash_feed_items
from aggregator.index import Index

NOW = datetime(2026, 11, 20, 12, tzinfo=UTC)
HOUR = timedelta(hours=1)
FEED = "https://news.example.com/feed"
SPEC = (Source("feed", FEED),)


def make_links(*numbers: int) -> list[Link]:
    """Return feed links whose tracking parameter depends on the length of the feed."""
    return [Link(f"https://news.example.com/story/{number}?utm_source={len(numbers)}") for number in numbers]


def test_the_state_is_reset_when_the_configured_sources_change(index: Index) -> None:
    state = DiscoveryState.load(index, "news", SPEC)
    DiscoveryState(state.spec, found=(Source("sitemap", "https://news.example.com/map.xml"),), worked=NOW).save(
        index, "news"
    )
    assert DiscoveryState.load(index, "news", SPEC).worked == NOW
    assert DiscoveryState.load(index, "news", SPEC).found[0].kind == "sitemap"
    assert DiscoveryState.load(index, "news", ()).found == ()


def test_discovery_runs_at_once_if_no_source_ever_worked_and_otherwise_after_a_day() -> None:
    assert DiscoveryState().may_search(NOW)
    assert not DiscoveryState(worked=NOW - HOUR).may_search(NOW)
    assert DiscoveryState(worked=NOW - SEARCH_AFTER).may_search(NOW)
    assert not DiscoveryState(worked=NOW - 2 * SEARCH_AFTER, sought=NOW - HOUR).may_search(NOW)


def test_a_feed_has_a_gap_if_it_shares_no_item_with_the_previous_fetch() -> None:
    state = DiscoveryState(seen=hash_feed_items({FEED: make_links(1, 2, 3)}))
    assert not state.has_gap(FEED, make_links(3, 4, 5, 6))
    assert state.has_gap(FEED, make_links(4, 5))
    assert not state.has_gap(FEED, [])
    assert not state.has_gap("https://news.example.com/other", make_links(4, 5))


def test_the_pause_is_halved_after_a_gap_and_then_grows_until_it_is_removed() -> None:
    state = DiscoveryState(looked=NOW - 4 * HOUR).with_next_pause(NOW, has_missed=True)
    assert state.pause_s == 2 * 3600
    longer = state.with_next_pause(NOW, has_missed=False)
    assert longer.pause_s == pytest.approx(2.5 * 3600)
    for _ in range(20):
        longer = longer.with_next_pause(NOW, has_missed=False)
    assert longer.pause_s is None


def test_the_state_of_very_long_feeds_fits_into_the_key_value_store(index: Index) -> None:
    feeds = {f"{FEED}/{number}": make_links(*range(500)) for number in range(20)}
    DiscoveryState(seen=hash_feed_items(feeds)).save(index, "news")
    assert index.get_entry("sources", "news") is not None


def test_only_the_first_items_of_a_very_long_feed_are_compared() -> None:
    state = DiscoveryState(seen=hash_feed_items({FEED: make_links(0)}))
    assert not state.has_gap(FEED, make_links(*range(1, MAX_SEEN_ITEMS), 0))
    assert state.has_gap(FEED, make_links(*range(1, MAX_SEEN_ITEMS + 1), 0))
