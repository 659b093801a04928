"""A site's stories are still found when its feed fails, goes quiet or has a gap."""

from datetime import timedelta

import pytest

from tests.support.clock import NOON
from tests.support.polled_site import HOME, Entry

HOUR = timedelta(hours=1)
DAY = timedelta(days=1)
FEED_LINK = '<link rel="alternate" type="application/rss+xml" href="/latest.xml">'


@pytest.fixture(autouse=True)
def one_feed(site):
    site.spec = {"feeds": (f"{HOME}/old.xml",)}


@pytest.mark.parametrize("declaring_path", ["/", "/old.xml"])
def test_a_feed_that_a_page_declares_replaces_a_dead_one_in_later_polls_too(site, declaring_path):
    site.put_listing(declaring_path, extra=FEED_LINK)
    site.put_feed("/latest.xml", "a")
    assert site.poll() == {"a"}
    site.put_feed("/latest.xml", "b", "a")
    assert site.poll() == {"b"}
    site.put_feed("/latest.xml", "c", "b")
    assert site.poll() == {"c"}


@pytest.mark.parametrize("path", ["/feed/", "/rss.xml", "/sitemap.xml", "/named.xml"])
def test_the_usual_urls_and_those_in_robots_txt_are_tried_if_the_home_page_is_blocked(site, path):
    site.put("/", 403)
    site.put("/robots.txt", f"Sitemap: {HOME}/named.xml")
    site.put_feed(path, "a")
    assert site.poll() == {"a"}


def test_the_home_page_is_read_if_nothing_else_lists_the_stories(site):
    site.put_listing("/", "a", "b", "c")
    assert site.poll() == {"a", "b", "c"}


def test_a_search_that_found_nothing_is_repeated_after_a_day(site):
    site.poll()
    site.put_feed("/feed/", "a")
    assert site.poll(after=23 * HOUR) == set()
    assert site.poll() == {"a"}


def test_the_feed_of_the_spec_is_read_again_when_its_replacement_has_failed_for_a_day(site):
    site.put_feed("/feed/", "a")
    site.poll()
    site.put("/feed/", 404)
    site.put_feed("/old.xml", "b")
    assert site.poll(after=DAY) == {"b"}
    site.put_feed("/old.xml", "c", "b")
    assert site.poll() == {"c"}


def test_a_repaired_feed_is_read_beside_its_replacement_if_the_user_asks_for_all_again(site):
    site.put_feed("/feed/", "a")
    site.poll()
    site.put_feed("/old.xml", "b")
    assert site.poll(again=True) == {"b"}


def test_a_gap_in_a_feed_is_filled_with_the_sitemaps_stories_of_that_time(site):
    site.put_feed("/old.xml", Entry("a", NOON))
    site.poll()
    site.put_feed("/old.xml", Entry("c", NOON + 2 * HOUR))
    site.put("/robots.txt", f"Sitemap: {HOME}/missing.xml\nSitemap: {HOME}/index.xml")
    site.put_sitemap_index("/index.xml", {"/posts.xml": None})
    site.put_sitemap("/posts.xml", Entry("b", NOON + HOUR), Entry("before", NOON - DAY), "undated")
    assert site.poll() == {"b", "c"}
    assert site.state.unfilled_gap is None


def test_a_gap_that_stays_is_recorded_and_halves_the_time_until_the_next_poll(site):
    site.put_feed("/old.xml", "a")
    site.poll()
    first_poll = site.clock()
    site.put_feed("/old.xml", "c")
    site.poll()
    assert site.state.unfilled_gap == (first_poll, site.clock())
    assert site.counts.pause_s == 1800


def test_a_gap_is_noticed_after_a_poll_at_which_the_feed_was_unchanged(site):
    site.put_feed("/old.xml", "a")
    site.poll()
    site.poll()
    site.put_feed("/old.xml", "c")
    site.put_sitemap("/sitemap.xml", Entry("b", site.clock()))
    assert site.poll() == {"b", "c"}


def test_a_feed_with_newer_stories_is_read_beside_one_that_went_quiet(site):
    site.put_feed("/old.xml", Entry("a", NOON))
    site.poll()
    site.put_listing("/", extra=FEED_LINK)
    site.put_feed("/latest.xml", Entry("c", NOON + 2 * DAY))
    site.put_sitemap("/sitemap.xml", Entry("b", NOON + DAY))
    assert site.poll(after=3 * DAY) == {"b", "c"}
    site.put_feed("/latest.xml", Entry("d", site.clock()), Entry("c", NOON + 2 * DAY))
    assert site.poll() == {"d"}
    assert f"{HOME}/latest.xml" in site.state.stale


def test_the_home_page_is_read_beside_a_quiet_feed_once_it_has_two_new_links(site):
    site.put_feed("/old.xml", Entry("a", NOON))
    site.poll()
    site.put_listing("/", "a")
    assert site.poll(after=3 * DAY) == set()
    site.put_listing("/", "b", "a")
    assert site.poll(after=DAY) == set()
    site.put_listing("/", "c", "b", "a")
    assert site.poll(after=DAY) == {"b", "c"}


def test_a_feed_that_falls_behind_the_others_is_reported(site):
    site.spec = {"feeds": (f"{HOME}/old.xml", f"{HOME}/latest.xml")}
    site.put_feed("/old.xml", Entry("a", NOON - 5 * DAY))
    site.put_feed("/latest.xml", Entry("b", NOON))
    site.poll()
    assert site.state.stale.startswith(f"{HOME}/old.xml has listed no new story since 2026-11-20")


def test_a_sitemap_that_has_not_changed_since_the_last_search_can_still_replace_a_dead_feed(site):
    site.put_feed("/old.xml", Entry("a", NOON))
    site.put_sitemap("/sitemap.xml", Entry("a", NOON))
    site.poll()
    site.put_feed("/old.xml", Entry("b", NOON))
    site.poll()  # it reads the sitemap to fill the gap
    site.put("/old.xml", 404)
    site.poll(after=DAY)
    assert [source.url for source in site.state.found] == [f"{HOME}/sitemap.xml"]


def test_a_source_whose_stories_are_older_than_those_of_a_quiet_feed_does_not_succeed_it(site):
    site.put_feed("/old.xml", Entry("a", NOON))
    site.poll()
    site.put_feed("/feed/", Entry("other", NOON - HOUR / 2))
    assert site.poll(after=3 * DAY) == set()
    assert site.state.successor is None


def test_after_a_poll_that_left_no_time_for_pages_one_crawl_skips_the_sources(site):
    site.put_feed("/old.xml", "a")
    site.is_out_of_time = True
    site.poll()
    site.put_feed("/old.xml", "b", "a")
    assert site.poll() == set()
    assert site.poll() == {"b"}
