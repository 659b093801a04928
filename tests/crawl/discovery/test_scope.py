"""The scope of a site: what its spec implies, and which site a URL belongs to."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.crawl.discovery.scope import Scope, common_folders, outlet_host, section_of
from aggregator.crawl.specs.loading import scan_sites
from aggregator.pipeline.archive.foreign_pages import SiteFinder
from aggregator.spiders.base import NewsSpider
from tests.support.fuzzing import fuzz_settings

HOME = "https://www.quaypost.com"


def make_site(name: str = "site", /, **attributes: object) -> type[NewsSpider]:
    return type("Site", (NewsSpider,), {"name": name, **attributes})


@pytest.mark.parametrize(
    ("path", "section"),
    [
        ("/", ""),
        ("/feed/", ""),
        ("/news/rss2.xml", ""),
        ("/google-news-sitemap.xml", ""),
        ("/feeds/quaypost.xml", ""),
        ("/?service=rss", ""),
        ("/feed?token=secret", ""),
        ("/wp-json/wp/v2/posts", ""),
        ("/Showbiz/", "showbiz"),
        ("/category/celebrity/feed/", "celebrity"),
        ("/rss/gente.xml", "gente"),
        ("/posts/rss/79/showbiznews", "showbiznews"),
        ("/rss/79", "79"),
        ("/?cat=5&feed=rss2", "5"),
    ],
)
def test_the_url_of_a_source_names_its_section(path: str, section: str) -> None:
    assert section_of(HOME + path) == section


@pytest.mark.parametrize(
    ("url", "host"),
    [
        (f"{HOME}/feed", "quaypost.com"),
        ("https://qp-feeds.quaypost.com/top", "quaypost.com"),
        ("https://stars.quaypost.com/feed", "stars.quaypost.com"),
        ("https://rss.stars.quaypost.com/", "stars.quaypost.com"),
        ("https://feed.substack.com/feed", "feed.substack.com"),
        ("not a URL", ""),
    ],
)
def test_a_subdomain_is_an_outlet_unless_it_serves_feeds(url: str, host: str) -> None:
    assert outlet_host(url) == host


@pytest.mark.parametrize(
    ("paths", "folders"),
    [
        (["/life/stars/1/a", "/life/stars/2/b"], ("stars",)),
        (["/stars/news/a", "/stars/news/b"], ("stars",)),
        (["/2026/11/stars/a", "/2026/11/royals/b"], ("royals", "stars")),
        (["/stars/a", "/stars/b", "/stars/c", "/stars/d", "/politics/e"], ("stars",)),
        (["/news/articles/a", "/news/articles/b"], ("news",)),
        (["/2026/11/a", "/b"], ()),
    ],
)
def test_common_folders_returns_the_folders_that_stories_share(paths: list[str], folders: tuple[str, ...]) -> None:
    assert common_folders([HOME + path for path in paths]) == folders


@pytest.mark.parametrize(
    ("attributes", "inside", "outside"),
    [
        ({"feeds": (f"{HOME}/feed",)}, "https://m.quaypost.com/sport/a", "https://notquaypost.com/sport/a"),
        ({"feeds": (f"{HOME}/stars/feed",)}, f"{HOME}/stars/a", f"{HOME}/sport/a"),
        ({"feeds": ("https://stars.quaypost.com/feed",)}, "https://stars.quaypost.com/a", f"{HOME}/a"),
        ({"feeds": ("https://tv.quaypost.com/feed",)}, "https://tv.quaypost.com/a", "https://mtv.quaypost.com/a"),
        ({"feeds": (f"{HOME}/rss/79",), "sections": ("stars",)}, f"{HOME}/stars/a", f"{HOME}/sport/a"),
        ({"feeds": (f"{HOME}/rss/79",), "scope": ("quaypost.com/tv",)}, f"{HOME}/TV/a", f"{HOME}/tv-sport/a"),
        ({"feeds": ("https://feeds.feedburner.com/qp",), "home": HOME}, f"{HOME}/a", "https://feedburner.com/a"),
        ({"feeds": ("https://medium.com/feed/@nova",)}, "https://medium.com/@nova/a", "https://medium.com/@vale/a"),
    ],
)
def test_a_spec_implies_its_scope(attributes: dict[str, object], inside: str, outside: str) -> None:
    site = make_site(**attributes)()
    assert site.is_in_scope(inside) is True
    assert site.is_in_scope(outside) is False


def test_a_section_feed_may_list_stories_in_any_folder() -> None:
    assert make_site(feeds=(f"{HOME}/stars/feed",))().is_story(f"{HOME}/2026/11/a")


def test_a_declared_scope_also_limits_the_sites_own_sources() -> None:
    assert not make_site(feeds=(f"{HOME}/feed",), scope=("quaypost.com/stars/",))().is_story(f"{HOME}/sport/a")


def test_a_declared_scope_follows_a_site_that_has_moved() -> None:
    site = make_site(feeds=(f"{HOME}/feed",), scope=("quaypost.com/stars/",))()
    site.moved_to.add("quay.com")
    assert site.is_story("https://quay.com/stars/a") is True
    assert site.is_story("https://quay.com/sport/a") is False


def test_an_override_of_is_story_defines_the_scope() -> None:
    site = make_site(feeds=(f"{HOME}/rss/79",), is_story=lambda self, url: "/stars/" in url)()
    assert site.is_in_scope(f"{HOME}/stars/a") is True
    assert site.is_in_scope(f"{HOME}/sport/a") is False


def test_a_url_belongs_to_the_site_with_the_narrowest_scope() -> None:
    finder = SiteFinder(
        [
            make_site("paper", feeds=(f"{HOME}/feed",)),
            make_site("section", feeds=(f"{HOME}/stars/feed",)),
            make_site("subdomain", feeds=("https://tv.quaypost.com/feed",)),
        ]
    )
    urls = (f"{HOME}/sport/a", f"{HOME}/stars/a", "https://tv.quaypost.com/stars/a")
    assert [finder.find(url) for url in urls] == ["paper", "section", "subdomain"]


def test_shipped_sites_claim_only_their_own_section_of_a_newspaper() -> None:
    finder = SiteFinder(scan_sites(["aggregator.spiders"], on_fault="raise").spiders.values())
    sites = {
        "https://www.bbc.com/sport/cricket/articles/a": "",
        "https://www.bbc.com/news/articles/a": "",
        "https://metro.co.uk/2026/11/18/a": "",
        "https://elpais.com/deportes/a.html": "",
        "https://elpais.com/gente/a.html": "elpaisgente",
        "https://www.express.co.uk/finance/1/a": "",
        "https://www.express.co.uk/celebrity-news/1/a": "express",
        "https://www.nine.com.au/property/a.html": "",
        "https://www.nine.com.au/entertainment/celebrity/a.html": "ninehoney",
        "https://www.nine.com.au/lifestyle/royals/a.html": "ninehoney",
        "https://economia.uol.com.br/a.htm": "",
        "https://hugogloss.uol.com.br/tv/a": "hugogloss",
        "https://noticiasdatv.uol.com.br/noticia/a": "noticiasdatv",
        "https://ew.com/a": "ew",
    }
    assert {url: finder.find(url) for url in sites} == sites


@fuzz_settings()
@given(st.text(), st.text())
def test_scope_functions_accept_any_text(path: str, prefix: str) -> None:
    url = f"{HOME}/{path}"
    assert "https://elsewhere.example/a" not in Scope.from_sources([url, f"{HOME}/{prefix}"], home=HOME)
    assert (url in Scope.from_prefixes([prefix])) in (True, False)
    assert all(folder for folder in common_folders([url, prefix]))
