"""Which stories the polls of a feed find, also on its older pages."""

from datetime import timedelta

import pytest

from tests.support.clock import NOON
from tests.support.polled_site import HOME, Entry

HOUR = timedelta(hours=1)
LAST_YEAR = NOON - timedelta(days=365)


@pytest.fixture(autouse=True)
def one_feed(site):
    site.spec = {"feeds": (f"{HOME}/rss.xml",)}


def put_pages(site, *pages):
    """Serve the feed with these pages, each of which is a list of entries."""
    paths = ["/rss.xml", *(f"/rss-{number}.xml" for number in range(2, len(pages) + 1))]
    for path, older, entries in zip(paths, [*paths[1:], ""], pages, strict=True):
        site.put_feed(path, *entries, older=older)


def test_the_first_poll_reads_as_many_pages_as_the_spec_allows(site):
    site.spec["listing_depth"] = 3
    put_pages(site, ["a"], ["b"], ["c"], ["d"])
    assert site.poll() == {"a", "b", "c"}


@pytest.mark.parametrize(("again", "expected"), [(False, {"new"}), (True, {"new", "b"})])
def test_a_page_with_a_known_story_is_the_last_unless_the_user_asks_for_all_again(site, again, expected):
    put_pages(site, ["a"])
    site.poll()
    put_pages(site, ["new", "a"], ["b"])
    assert site.poll(again=again) == expected


def test_a_missing_older_page_is_no_failure_of_the_feed(site):
    site.put_feed("/rss.xml", "a", older="/missing.xml")
    assert site.poll() == {"a"}
    assert not site.counts.discovery_failed


def test_the_new_url_of_a_feed_is_read_although_the_old_one_never_changes(site):
    site.put_feed("/rss.xml", "a", extra="<itunes:new-feed-url>/moved.xml</itunes:new-feed-url>")
    site.put_feed("/moved.xml", "b")
    assert site.poll() == {"a", "b"}
    site.put_feed("/moved.xml", "c", "b")
    assert site.poll() == {"c"}


def test_an_old_date_that_all_entries_share_is_ignored(site):
    site.put_feed("/rss.xml", Entry("a", LAST_YEAR), Entry("b", LAST_YEAR))
    assert site.poll() == {"a", "b"}
    headline = site.found[Entry("a").url].link.headline
    assert (headline.title, headline.published) == (Entry("a").title, None)


def test_an_entry_with_an_old_date_is_fetched_only_if_it_is_new_in_the_feed(site):
    entries = Entry("recent", NOON), Entry("old", LAST_YEAR)
    site.put_feed("/rss.xml", *entries)
    assert site.poll() == {"recent"}
    site.put_feed("/rss.xml", Entry("misdated", LAST_YEAR - HOUR), *entries)
    assert site.poll() == {"misdated"}


def test_after_a_gap_older_pages_are_read_back_to_a_known_story(site):
    site.spec["listing_depth"] = 1
    put_pages(site, ["a"])
    site.poll()
    put_pages(site, ["e"], ["d"], ["c"], ["b", "a"], ["before"])
    assert site.poll() == {"b", "c", "d", "e"}
    assert site.state.unfilled_gap is None


def test_catching_up_ends_at_a_page_that_is_over_an_hour_older_than_the_last_known_story(site):
    put_pages(site, [Entry("deleted", NOON)])
    site.poll()
    ages_h = {"new": -1, "backdated": 0.5, "last": 2, "before": 3}
    put_pages(site, *([Entry(name, NOON - age_h * HOUR)] for name, age_h in ages_h.items()))
    assert site.poll() == {"new", "backdated", "last"}


def test_the_pages_of_a_wordpress_feed_are_read_after_a_gap_although_it_links_to_none(site):
    site.spec = {"feeds": (f"{HOME}/feed/",)}
    site.put_feed("/feed/", "a")
    site.poll()
    site.put_feed("/feed/", "d")
    site.put_feed("/feed/?paged=2", "c")
    site.put_feed("/feed/?paged=3", "b", "a")
    assert site.poll() == {"b", "c", "d"}


def test_catching_up_goes_on_at_the_next_poll_if_an_older_page_was_busy(site):
    put_pages(site, ["a"])
    site.poll()
    site.put_feed("/rss.xml", "c", older="/rss-2.xml")
    site.put("/rss-2.xml", 503)
    assert site.poll() == {"c"}
    site.put_feed("/rss-2.xml", "b", "a")
    assert site.poll() == {"b"}
    assert site.state.unfilled_gap is None


def test_a_feed_that_redirects_to_a_new_domain_is_followed_there(site):
    site.spec["allowed_domains"] = ("news.example",)
    site.put_feed("/rss.xml", "a")
    site.poll()
    site.redirect("/rss.xml", "https://moved.example/rss.xml")
    entries = [Entry(name, folder="https://moved.example/news") for name in ("b", "a")]
    site.put_feed("https://moved.example/rss.xml", *entries)
    assert site.poll() == {"b"}


def test_a_feed_whose_stories_are_all_on_another_site_is_reported(site):
    site.spec["allowed_domains"] = ("news.example",)
    site.put_feed("/rss.xml", Entry("a", folder="https://other.example/news"))
    site.poll()
    assert site.counts.discovery_failed == {"off site": 1}


def test_a_feed_that_collects_the_stories_of_other_outlets_is_followed_to_them(site):
    site.put_feed(
        "/rss.xml", Entry("a", NOON, "https://one.example/news"), Entry("b", NOON, "https://two.example/news")
    )
    assert site.poll() == {"a", "b"}


@pytest.mark.parametrize(("target", "expected"), [("/rss.xml", {"b"}), ("/stars/rss.xml", {"b", "other"})])
def test_a_sections_feed_is_limited_to_its_folders_only_if_it_redirects_to_the_whole_site(site, target, expected):
    site.spec = {"feeds": (f"{HOME}/showbiz/rss.xml",)}
    known = Entry("a", folder=f"{HOME}/people")
    site.put_feed("/showbiz/rss.xml", known)
    site.poll()
    site.redirect("/showbiz/rss.xml", target)
    site.put_feed(target, Entry("b", folder=f"{HOME}/people"), Entry("other", folder=f"{HOME}/music"), known)
    assert site.poll() == expected
