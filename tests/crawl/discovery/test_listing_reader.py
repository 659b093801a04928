"""Which pages of a listing a poll reads, and which of their stories count as news."""

import pytest

from tests.support.polled_site import HOME, Entry

ARCHIVE_LINK = '<a href="/archive/">All posts</a>'


@pytest.fixture(autouse=True)
def one_listing(site):
    site.spec = {"listings": (f"{HOME}/",), "listing_depth": 3}


def put_pages(site, *pages):
    """Serve the listing with these pages, each of which is a list of entries."""
    for number, entries in enumerate(pages, start=1):
        path = "/" if number == 1 else f"/page/{number}"
        site.put_listing(path, *entries, older=f"/page/{number + 1}" if number < len(pages) else "")


def list_old_posts(site):
    return {url for url, record in site.records.items() if record.is_history}


def test_the_first_poll_reads_as_many_pages_as_the_spec_allows(site):
    put_pages(site, ["a"], ["b"], ["c"], ["d"])
    assert site.poll() == {"a", "b", "c"}


def test_a_later_poll_reads_on_until_a_page_has_no_new_story(site):
    site.spec["listing_depth"] = 5
    put_pages(site, ["b", "a"])
    site.poll()
    put_pages(site, ["e", "d"], ["c", "b"], ["a"], ["before"])
    assert site.poll() == {"c", "d", "e"}


def test_a_page_that_failed_is_read_by_the_next_poll(site):
    site.put_listing("/", "a", older="/page/2")
    site.put("/page/2", 503)
    assert site.poll() == {"a"}
    assert not site.counts.discovery_failed
    site.put_listing("/page/2", "b")
    assert site.poll() == {"b"}


def test_a_sidebar_that_names_the_stories_of_the_next_page_does_not_end_the_listing(site):
    put_pages(site, ["a", "b", "c"], ["b", "c"], ["d"])
    assert site.poll() == {"a", "b", "c", "d"}


def test_a_listing_without_stories_is_reported(site):
    site.put_listing("/", extra='<a href="/about/">About us</a>')
    site.poll()
    assert site.counts.discovery_failed == {"no stories": 1}


def test_the_list_of_all_posts_is_read_although_the_home_page_never_changes(site):
    site.spec["listing_depth"] = 2
    site.put_listing("/", "pinned", extra=ARCHIVE_LINK)
    site.put_listing("/archive/", "a")
    assert site.poll() == {"pinned", "a"}
    site.put_listing("/archive/", "b", "a")
    assert site.poll() == {"b"}


@pytest.mark.parametrize(
    ("home", "archive", "old_posts"),
    [
        (["new", "b"], ["new", "b", "between", "a", "old"], ["old"]),
        (["b"], ["b", "a", "old", "older"], ["old", "older"]),
        (["b"], ["oldest", "a", "b", "newest"], []),
        (["a", "new"], ["a", "new", "other"], []),
        (["new"], ["new", "other"], []),
    ],
    ids=["below the last known post", "no new post", "oldest first", "pinned post", "no known post"],
)
def test_a_post_is_old_only_if_its_place_in_the_list_of_all_posts_shows_that(site, home, archive, old_posts):
    site.put_listing("/", "b", "a")
    site.poll()
    site.put_listing("/", *home, extra=ARCHIVE_LINK)
    site.put_listing("/archive/", *archive)
    site.poll()
    assert list_old_posts(site) == {Entry(name).url for name in old_posts}


def test_a_post_that_is_added_at_the_end_of_a_known_list_is_news(site):
    site.put_listing("/", "a", extra=ARCHIVE_LINK)
    site.put_listing("/archive/", "a")
    site.poll()
    site.put_listing("/archive/", "a", "b")
    assert site.poll() == {"b"}
    assert not list_old_posts(site)


def test_a_listing_that_redirects_to_a_new_domain_is_followed_there(site):
    site.redirect("/", "https://moved.example/")
    site.put_listing("https://moved.example/", Entry("a", folder="https://moved.example/news"))
    assert site.poll() == {"a"}
