"""A source is requested conditionally only while that can't hide a story, and its failures are counted."""

from datetime import timedelta

import pytest

from aggregator.fetch.failures import OutOfTime, TooLarge
from tests.support.polled_site import HOME


@pytest.fixture(autouse=True)
def polled_feed(site):
    site.spec = {"feeds": (f"{HOME}/rss.xml",)}
    site.put_feed("/rss.xml", "a")
    site.poll()


def is_conditional(site):
    return "If-None-Match" in site.requests[0].headers


@pytest.mark.parametrize(("hours", "again", "expected"), [(23, False, True), (25, False, False), (1, True, False)])
def test_a_feed_is_requested_in_full_once_a_day_and_when_the_user_asks(site, hours, again, expected):
    site.poll(after=timedelta(hours=hours), again=again)
    assert is_conditional(site) is expected


def test_an_unchanged_feed_counts_as_read(site):
    site.poll()
    assert (site.counts.sources, site.counts.discovery_failed) == (1, {})


@pytest.mark.parametrize("failure", [500, "Sorry", TimeoutError(), TooLarge("It is too large")])
def test_a_feed_that_failed_is_counted_and_then_requested_in_full(site, failure):
    site.put("/rss.xml", failure)
    site.poll()
    assert (site.counts.sources, site.counts.discovery_failed.total()) == (0, 1)
    site.poll()
    assert not is_conditional(site)


def test_a_source_that_fails_does_not_stop_the_next(site):
    site.spec = {"feeds": ("https://[broken/rss.xml", f"{HOME}/slow.xml", f"{HOME}/rss.xml")}
    site.put("/slow.xml", TimeoutError())
    site.put_feed("/rss.xml", "b", "a")
    assert site.poll() == {"b"}


def test_a_private_feed_is_requested_with_its_password(site):
    site.spec = {"feeds": ("https://editor:secret@news.example/rss.xml",)}
    site.poll()
    assert site.requests[0].headers["Authorization"] == b"Basic ZWRpdG9yOnNlY3JldA=="


def test_a_sitemap_for_which_a_long_crawl_delay_leaves_no_time_is_read_by_the_next_poll(site):
    site.spec = {"sitemaps": (f"{HOME}/index.xml",)}
    site.put_sitemap_index("/index.xml", {"/posts.xml": None})
    site.put("/posts.xml", OutOfTime("No time is left"))
    site.poll()
    assert site.counts.discovery_failed == {"long Crawl-delay": 1}
    site.put_sitemap("/posts.xml", "b")
    assert site.poll() == {"b"}
    assert site.requested_paths == ["/posts.xml"]


@pytest.mark.parametrize(("status", "expected"), [(202, {"b"}), (404, {"b"}), (403, set())])
def test_a_complete_feed_is_read_despite_its_status_unless_we_are_blocked(site, status, expected):
    site.put_feed("/rss.xml", "b", "a")
    site.document_status = status
    assert site.poll() == expected
