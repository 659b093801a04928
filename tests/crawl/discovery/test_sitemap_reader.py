"""Which sitemaps of an index a poll reads."""

from datetime import timedelta
from string import ascii_lowercase

import pytest

from aggregator.crawl.discovery.sitemaps import MAX_SITEMAPS
from tests.support.clock import NOON
from tests.support.polled_site import HOME, Entry

DAY = timedelta(days=1)
LAST_YEAR = NOON - 365 * DAY


@pytest.fixture(autouse=True)
def one_sitemap(site):
    site.spec = {"sitemaps": (f"{HOME}/index.xml",)}


def test_a_new_story_in_a_child_is_found_although_the_index_never_changes(site):
    site.put_sitemap_index("/index.xml", {"/posts.xml": None})
    site.put_sitemap("/posts.xml", "a")
    assert site.poll() == {"a"}
    site.put_sitemap("/posts.xml", "b", "a")
    assert site.poll() == {"b"}


def test_the_children_that_changed_recently_are_read(site):
    site.put_sitemap_index("/index.xml", {"/c.xml": LAST_YEAR, "/b.xml": NOON - DAY, "/a.xml": NOON})
    for name in "abc":
        site.put_sitemap(f"/{name}.xml", name)
    assert site.poll() == {"a", "b"}


def test_the_newest_child_is_read_however_old_its_date_is(site):
    site.put_sitemap_index("/index.xml", {"/b.xml": LAST_YEAR - DAY, "/a.xml": LAST_YEAR})
    for name in "ab":
        site.put_sitemap(f"/{name}.xml", name)
    assert site.poll() == {"a"}


@pytest.mark.parametrize("bad_answer", [404, "<html><body>Sorry</body></html>"])
def test_a_bad_child_does_not_stop_the_others(site, bad_answer):
    site.put_sitemap_index("/index.xml", {"/bad.xml": NOON, "/good.xml": NOON - DAY})
    site.put("/bad.xml", bad_answer)
    site.put_sitemap("/good.xml", "a")
    assert site.poll() == {"a"}


def test_a_long_series_is_read_from_its_empty_end_back_to_a_sitemap_without_recent_stories(site):
    site.put_sitemap_index("/index.xml", {f"/posts-{number}.xml": None for number in range(1, 21)})
    site.put_sitemap("/posts-20.xml")
    site.put_sitemap("/posts-19.xml", "a")
    site.put_sitemap("/posts-18.xml", "b")
    site.put_sitemap("/posts-17.xml", Entry("old", LAST_YEAR))
    site.put_sitemap("/posts-16.xml", "older")
    assert site.poll() == {"a", "b"}


def test_a_poll_reads_as_many_sitemaps_as_the_limit_allows(site):
    site.put_sitemap_index("/index.xml", {f"/posts-{number}.xml": NOON - number * DAY for number in range(20)})
    site.poll()
    assert len([path for path in site.requested_paths if path.startswith("/posts")]) == MAX_SITEMAPS - 1


def test_a_sitemap_that_redirects_to_a_new_domain_is_followed_there(site):
    site.redirect("/index.xml", "https://moved.example/index.xml")
    site.put_sitemap("https://moved.example/index.xml", Entry("a", folder="https://moved.example/news"))
    assert site.poll() == {"a"}


def test_the_last_of_many_undated_and_unnumbered_sitemaps_is_read(site):
    site.put_sitemap_index("/index.xml", {f"/{letter}.xml": None for letter in ascii_lowercase})
    site.put_sitemap("/z.xml", "a")
    assert site.poll() == {"a"}
