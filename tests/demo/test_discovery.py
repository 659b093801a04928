"""The feeds, sitemaps, listings and robots.txt of the demo's outlets."""

import gzip
import json
import re
from urllib.parse import urljoin, urlsplit

import feedparser
import pytest
from lxml import etree
from protego import Protego

from aggregator.demo import dispatch, glimmer
from aggregator.demo.drafts import Draft
from aggregator.demo.outlets import DemoOutlets
from tests.support.demo_client import STORY_PATHS, fetch, fetch_text, xpath_strings
from tests.support.paging import follow_pages

LISTINGS = {
    "glimmer": "/category/celebrity/",
    "dispatch": "/celebrity",
    "scoopster": "/showbiz/",
    "farandula": "/famosos/",
}


def list_story_paths(drafts: tuple[Draft, ...], outlet: str) -> list[str]:
    return [STORY_PATHS[outlet](draft) for draft in drafts if draft.outlet == outlet]


def list_sitemap_paths(body: bytes) -> list[str]:
    return [urlsplit(url).path for url in re.findall(r"<loc>([^<]+)</loc>", body.decode())]


@pytest.mark.parametrize("outlet", sorted(LISTINGS))
def test_paginating_a_listing_finds_every_story(outlets: DemoOutlets, drafts: tuple[Draft, ...], outlet: str) -> None:
    linked_paths = set()

    def read_page(path: str | None) -> str:
        """Collect the links of a page, and return the path of the next one."""
        path = path or LISTINGS[outlet]
        page = fetch_text(outlets, outlet, path)
        links = xpath_strings(page, "//a/@href")
        linked_paths.update(urlsplit(urljoin(outlets.url(outlet, path), link)).path for link in links)
        next_links = xpath_strings(page, "//a[contains(@class, 'next') or @rel='next']/@href")
        return "".join(urljoin(path, link).removeprefix(outlets.url(outlet, "")) for link in next_links)

    page_count = len(list(follow_pages(read_page, find_next=str)))
    assert linked_paths >= set(list_story_paths(drafts, outlet))
    assert page_count >= 2


def test_the_magazine_has_rss_with_tracking_parameters(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    feed = feedparser.parse(fetch(outlets, "glimmer", "/feed/")[1])
    assert not feed.bozo
    assert feed.version == "rss20"
    assert [urlsplit(entry.link).path for entry in feed.entries] == list_story_paths(drafts, "glimmer")[:10]
    assert all("utm_source=rss" in entry.link and entry.author and entry.published_parsed for entry in feed.entries)


def test_the_news_site_has_atom_with_relative_links(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    raw = fetch(outlets, "dispatch", "/atom.xml")[1]
    feed = feedparser.parse(raw)
    assert not feed.bozo
    assert feed.version == "atom10"
    assert [urlsplit(entry.link).path for entry in feed.entries] == list_story_paths(drafts, "dispatch")[:12]
    assert b'href="/news/' in raw


def test_the_spanish_site_has_a_json_feed_of_all_stories(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    response, body = fetch(outlets, "farandula", "/feed.json")
    feed = json.loads(body)
    assert response.headers.get_content_type() == "application/feed+json"
    assert [urlsplit(item["url"]).path for item in feed["items"]] == list_story_paths(drafts, "farandula")
    assert all(item["date_published"].endswith("-06:00") for item in feed["items"])


def test_the_magazines_sitemap_index_leads_to_every_story(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    posts, pages = list_sitemap_paths(fetch(outlets, "glimmer", "/wp-sitemap.xml")[1])
    assert list_sitemap_paths(fetch(outlets, "glimmer", posts)[1]) == list_story_paths(drafts, "glimmer")
    assert list_sitemap_paths(fetch(outlets, "glimmer", pages)[1]) == ["/about/"]


def test_the_news_sitemap_lists_recent_stories_and_the_archive_lists_all(
    outlets: DemoOutlets, drafts: tuple[Draft, ...]
) -> None:
    news, archive = list_sitemap_paths(fetch(outlets, "dispatch", "/sitemap-index.xml")[1])
    tree = etree.fromstring(fetch(outlets, "dispatch", news)[1])
    recent_dates = tree.findall(".//{http://www.google.com/schemas/sitemap-news/0.9}publication_date")
    all_paths = list_story_paths(drafts, "dispatch")
    assert 5 < len(recent_dates) < len(all_paths)
    response, body = fetch(outlets, "dispatch", archive)
    assert "Content-Encoding" not in response.headers
    assert list_sitemap_paths(gzip.decompress(body)) == [
        *all_paths,
        dispatch.TEXTLESS_GALLERY_PATH,
        dispatch.LOGIN_WALL_PATH,
    ]


def test_only_the_spanish_site_has_a_crawl_delay(outlets: DemoOutlets) -> None:
    robots = {name: Protego.parse(fetch_text(outlets, name, "/robots.txt")) for name in outlets.addresses}
    assert {name: rules.crawl_delay("any") for name, rules in robots.items()} == {
        "glimmer": None,
        "dispatch": None,
        "scoopster": None,
        "farandula": 0.2,
    }
    assert list(robots["glimmer"].sitemaps) == [outlets.url("glimmer", "/wp-sitemap.xml")]
    assert list(robots["dispatch"].sitemaps) == [outlets.url("dispatch", "/sitemap-index.xml")]


def test_robots_txt_allows_every_story(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    for draft in drafts:
        rules = Protego.parse(fetch_text(outlets, draft.outlet, "/robots.txt"))
        assert rules.can_fetch(outlets.url(draft.outlet, STORY_PATHS[draft.outlet](draft)), "any")


def test_every_story_has_a_unique_path(drafts: tuple[Draft, ...]) -> None:
    addresses = [(draft.outlet, STORY_PATHS[draft.outlet](draft)) for draft in drafts]
    numbers = [(draft.outlet, draft.number) for draft in drafts]
    assert len(set(addresses)) == len(addresses)
    assert len(set(numbers)) == len(numbers)
    assert glimmer.story_path(drafts[0]).startswith("/celebrity/")
