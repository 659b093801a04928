"""The feeds and sitemaps that a home page and robots.txt lead to."""

import pytest

from aggregator.crawl.discovery import candidates

HOME = "https://news.example"
ROBOTS = "Sitemap: /stories.xml"


@pytest.mark.parametrize(
    "link",
    [
        '<link rel="alternate" type="application/rss+xml" href="/latest">',
        '<a href="/latest">RSS</a>',
        '<a href="/latest" title="RSS feed"></a>',
        '<a href="/latest" aria-label="Feed"></a>',
        '<a href="/latest" type="application/atom+xml">Subscribe</a>',
    ],
)
def test_a_feed_that_the_page_links_to_comes_first(link):
    page = f'<html><body><a href="/about">About us</a>{link}</body></html>'
    assert candidates.discover(page.encode(), f"{HOME}/").feeds[0] == f"{HOME}/latest"


def test_the_feed_of_a_section_comes_before_that_of_the_whole_site():
    page = b'<html><body><a href="/rss.xml">RSS</a><a href="/showbiz/rss.xml">RSS</a></body></html>'
    assert candidates.discover(page, f"{HOME}/showbiz/").feeds[0] == f"{HOME}/showbiz/rss.xml"


def test_the_sitemaps_in_robots_txt_are_found_with_or_without_a_home_page():
    expected = (f"{HOME}/stories.xml", f"{HOME}/sitemap.xml")
    assert candidates.discover(b"<html><body>News</body></html>", f"{HOME}/", ROBOTS).sitemaps == expected
    assert candidates.default_candidates(ROBOTS, f"{HOME}/").sitemaps == expected
    assert candidates.list_named_sitemaps(ROBOTS, f"{HOME}/") == [f"{HOME}/stories.xml"]
