"""Which of the links in a source become due in the page log."""

from dataclasses import replace
from datetime import timedelta

import pytest

from tests.support.clock import NOON
from tests.support.polled_site import HOME, Entry

DAY = timedelta(days=1)


@pytest.fixture(autouse=True)
def feed_and_sitemap(site):
    site.spec = {"feeds": (f"{HOME}/rss.xml",), "sitemaps": (f"{HOME}/index.xml",)}
    site.put_feed("/rss.xml")
    site.put_sitemap("/index.xml")


def test_a_link_that_is_skipped_does_not_hide_those_after_it(site):
    site.spec |= {"deny": ("denied",), "max_age_days": 3}
    site.put_sitemap("/index.xml", Entry("denied", NOON), Entry("a", NOON - 2 * DAY), Entry("old", NOON - 4 * DAY), "b")
    assert site.poll() == {"a", "b"}


def test_the_record_of_a_new_story_has_what_its_fetch_needs(site):
    entry = Entry("a/", NOON)  # its canonical URL lacks the slash
    site.put_feed("/rss.xml", entry)
    site.poll()
    record = site.records[Entry("a").url]
    assert (record.site, record.address, record.first_seen) == ("news", entry.url, site.clock())
    assert (record.published, record.listed) == (NOON, NOON)


def test_a_known_page_is_due_once_for_each_new_headline(site):
    due_names = []
    for title in ("A bakery opens", "A bakery closes", "A bakery opens"):
        site.put_feed("/rss.xml", Entry("a", title=title))
        due_names.append(site.poll())
    assert due_names == [{"a"}, {"a"}, set()]


def test_a_page_with_a_new_headline_is_fetched_unconditionally(site):
    site.put_feed("/rss.xml", "a")
    site.poll()
    url = Entry("a").url
    site.records[url] = replace(site.records[url], etag="1", last_modified="Wed, 25 Nov 2026 12:00:00 GMT")
    site.put_feed("/rss.xml", Entry("a", title="A bakery closes"))
    site.poll()
    assert (site.records[url].etag, site.records[url].last_modified) == (None, None)


def test_an_old_page_is_news_again_if_a_feed_dates_it_after_its_last_fetch(site):
    site.put_sitemap("/index.xml", "a")
    site.poll()
    url = Entry("a").url
    fetched = replace(site.records[url], story="a", published=NOON - 400 * DAY, checked=NOON - DAY, etag="1")
    site.records[url] = replace(fetched, is_history=True, next_due=None)
    site.put_sitemap("/index.xml", Entry("a", NOON))
    assert site.poll() == set()
    site.put_feed("/rss.xml", Entry("a", NOON))
    assert site.poll() == {"a"}
    assert (site.records[url].is_history, site.records[url].etag) == (False, None)
