"""Checks sites over loopback, each time in a new process, because Scrapy can run only once."""

import multiprocessing
import warnings
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from datetime import UTC, datetime

import pytest

import settings
from aggregator.config import Config
from aggregator.demo.outlets import DemoOutlets
from aggregator.errors import BadInput
from aggregator.model import Story
from aggregator.sites.check import Finding, SiteCheck, SiteInspection, check_sites, inspect_site
from aggregator.sites.spec import generate_spider
from aggregator.spiders.base import NewsSpider
from aggregator.text.urls import story_id
from tests.servers import HostileServer
from tests.spiders.blog import Post, publish
from tests.spiders.paper import Paper, Sheet

NOW = datetime(2026, 11, 20, 12, tzinfo=UTC)


@pytest.fixture(scope="module")
def outlets() -> Iterator[DemoOutlets]:
    with DemoOutlets() as all_of_them:
        yield all_of_them


def config(*hosts: str) -> Config:
    """Quick settings that allow some hosts of loopback."""
    values = {name: value for name, value in vars(settings).items() if name.isupper()}
    stages = ("pipelines.extract.Extract", "pipelines.date.Date", "pipelines.kind.Kind")
    quick = {"DOWNLOAD_DELAY": 0, "AUTOTHROTTLE_ENABLED": False, "RETRY_TIMES": 0, "DOWNLOAD_TIMEOUT": 20}
    return Config.load({**values, **quick, "READ_STAGES": stages, "ALLOWED_PRIVATE_HOSTS": hosts})


def check_in_subprocess(sites: list[dict[str, tuple[str, ...]]], *hosts: str) -> tuple[SiteCheck, ...]:
    """The checks of sites given by their attributes, made in another process."""
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(_check, sites, hosts).result(60)


def inspect_in_subprocess(url: str, *hosts: str) -> SiteInspection:
    """Inspect a site in another process."""
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(_look, url, hosts).result(60)


def _check(sites: list[dict[str, tuple[str, ...]]], hosts: tuple[str, ...]) -> tuple[SiteCheck, ...]:
    warnings.simplefilter("error")
    specs: list[type[NewsSpider]] = [
        type("Site", (NewsSpider,), {"name": f"site{n}", **site}) for n, site in enumerate(sites)
    ]
    return check_sites(config(*hosts), specs)


def _look(url: str, hosts: tuple[str, ...]) -> SiteInspection:
    warnings.simplefilter("error")
    return inspect_site(config(*hosts), url)


def problems(result: SiteCheck) -> dict[str, str]:
    """What is missing, by field."""
    return {finding.field: finding.problem for finding in result.findings if finding.problem}


def test_sites_are_checked_field_by_field_side_by_side(outlets: DemoOutlets) -> None:
    with Paper() as paper, Paper() as away:
        dead = away.address
        paper.feed("/empty-feed")
        paper.put("/page", "<html><body>No feed</body></html>")
        paper.sheets["/secret"] = Sheet(b"no", 403)
        paper.feed("/wall", "/story/1")
        paper.feed("/theirs", "https://example.com/story/1")
        sites: list[dict[str, tuple[str, ...]]] = [
            {
                "feeds": (outlets.url("dispatch", "/atom.xml"),),
                "sitemaps": (outlets.url("dispatch", "/sitemap-index.xml"),),
            },
            {"feeds": (paper.url("/empty-feed"), paper.url("/page"), paper.url("/secret"), paper.url("/theirs"))},
            {"feeds": (paper.url("/wall"),)},
        ]
        good, bad, wall = check_in_subprocess(sites, outlets.addresses["dispatch"], paper.address, dead)
    assert good.is_good
    assert good.story is not None
    details = {finding.field: finding.detail for finding in good.findings}
    assert details["title"] == good.story.title
    assert details[f"feed {outlets.url('dispatch', '/atom.xml')}"].startswith("12 links, newest 20")
    assert "words" in details["body"]
    assert "UTC, from json-ld" in details["published"]
    assert problems(good) == {"people": "missing"}
    assert not bad.is_good
    assert problems(bad) == {
        f"feed {paper.url('/empty-feed')}": "no links found",
        f"feed {paper.url('/page')}": problems(bad)[f"feed {paper.url('/page')}"],
        f"feed {paper.url('/secret')}": "http 403",
        f"feed {paper.url('/theirs')}": (
            "none of its 1 links is a story on this site; check the spider's allowed_domains"
        ),
        "story": "no story link to fetch",
    }
    assert "is not a feed" in problems(bad)[f"feed {paper.url('/page')}"]
    assert not wall.is_good
    assert "/story/1" in problems(wall)["story"]


def test_inspecting_a_home_page_keeps_the_sources_that_answer_and_reads_a_story(outlets: DemoOutlets) -> None:
    result = inspect_in_subprocess(outlets.url("glimmer", "/"), outlets.addresses["glimmer"])
    assert result.sources.feeds == (outlets.url("glimmer", "/feed/"),)
    assert result.sources.sitemaps == (outlets.url("glimmer", "/wp-sitemap.xml"),)
    assert result.sources.listings == ()
    assert result.check.is_good


def test_inspecting_a_site_without_feed_and_sitemap_takes_its_listing(outlets: DemoOutlets) -> None:
    url = outlets.url("scoopster", "/showbiz/")
    result = inspect_in_subprocess(url, outlets.addresses["scoopster"])
    assert result.sources.feeds == ()
    assert result.sources.sitemaps == ()
    assert result.sources.listings == (url,)
    assert result.check.story is not None


def test_a_site_that_blocks_its_pages_works_with_headlines_unless_it_sends_a_challenge() -> None:
    post = Post(1, datetime.now(UTC))
    with Paper() as blocking, Paper() as challenging:
        feeds = [publish(paper, "/feed", [post]) for paper in (blocking, challenging)]
        blocking.sheets[post.path] = Sheet(b"Forbidden", 403)
        challenging.put(post.path, "<html><h1>Help us verify you as a real visitor</h1></html>")
        sites: list[dict[str, tuple[str, ...]]] = [{"feeds": (feed,)} for feed in feeds]
        blocked, challenged = check_in_subprocess(sites, blocking.address, challenging.address)
    assert blocked.is_good is True
    assert blocked.has_headlines_only is True
    assert Finding("story", "headlines only, because its pages are blocked (http 403)") in blocked.findings
    assert not challenged.is_good
    assert "bot challenge" in problems(challenged)["story"]


def test_a_section_without_a_feed_limits_the_papers_feed_to_its_folder() -> None:
    stories = [f"/stars/nova-vale-story-{number}" for number in range(3)]
    with Paper() as paper:
        feed = paper.feed("/feed/", "/sport/rovers-lose-again", *stories)
        paper.feed("/sport/rss", "/sport/rovers-lose-again")
        page = paper.listing("/showbiz/", *stories, more='<a href="/sport/rss">Sport</a>')
        result = inspect_in_subprocess(page, paper.address)
    assert result.sources.feeds == (feed,)
    assert result.sources.sections == ("stars",)
    assert 'sections = ("stars",)' in generate_spider("quay", result.sources)


def test_a_section_takes_its_own_feed_and_not_the_papers_sitemap() -> None:
    stories = [f"/2026/11/nova-vale-story-{number}" for number in range(3)]
    with Paper() as paper:
        paper.feed("/feed/", "/2026/11/rovers-lose-again", *stories)
        own_feed = paper.feed("/rss/79", *stories)
        paper.put("/sitemap.xml", f"<urlset><url><loc>{paper.url(stories[0])}</loc></url></urlset>")
        page = paper.listing("/showbiz/", *stories, more='<a href="/feed/">All</a><a href="/rss/79">Ours</a>')
        sources = inspect_in_subprocess(page, paper.address).sources
    assert sources.feeds == (own_feed,)
    assert sources.sitemaps == ()
    assert sources.sections == ()


def test_the_home_page_does_not_stand_in_for_a_section() -> None:
    with Paper() as paper:
        stories = [f"/sport/rovers-lose-game-{number}" for number in range(3)]
        paper.feed("/feed/", *stories)
        paper.listing("/", *stories)
        result = inspect_in_subprocess(paper.url("/showbiz/"), paper.address)
    assert problems(result.check)[f"page {paper.url('/showbiz/')}"]
    assert not result.sources.feeds + result.sources.listings


def test_inspecting_a_feed_that_robots_txt_forbids_says_so() -> None:
    with Paper() as paper:
        paper.put("/robots.txt", "User-agent: *\nDisallow: /rss/")
        paper.feed("/feed/", "/story/1")
        result = inspect_in_subprocess(paper.url("/rss/news"), paper.address)
    assert "robots.txt forbids it" in problems(result.check)[f"page {paper.url('/rss/news')}"]


def test_inspecting_a_feed_takes_the_feed(outlets: DemoOutlets) -> None:
    url = outlets.url("farandula", "/feed.json")
    result = inspect_in_subprocess(url, outlets.addresses["farandula"])
    assert result.sources.feeds == (url,)
    assert result.check.story is not None


def test_inspecting_a_feed_that_has_moved_takes_the_new_one() -> None:
    with Paper() as paper:
        new = paper.feed("/new.xml", "/story/1")
        paper.put("/old.xml", f"<rss><channel><itunes:new-feed-url>{new}</itunes:new-feed-url></channel></rss>")
        result = inspect_in_subprocess(paper.url("/old.xml"), paper.address)
    assert result.sources.feeds == (new,)


def test_a_site_that_refuses_its_home_page_is_known_by_its_feed() -> None:
    with Paper() as paper:
        paper.sheets["/"] = Sheet(b"Forbidden", 403)
        paper.feed("/feed/", "/story/1")
        result = inspect_in_subprocess(paper.url("/"), paper.address)
    assert result.sources.feeds == (paper.url("/feed/"),)


def test_the_spec_of_a_site_whose_feed_is_hosted_elsewhere_has_its_home_page() -> None:
    with Paper() as paper, Paper() as feed_host:
        feed = feed_host.feed("/gazette", paper.url(paper.story("/story/1")))
        paper.put("/", f'<link rel="alternate" type="application/rss+xml" href="{feed}">')
        result = inspect_in_subprocess(paper.url("/"), paper.address, feed_host.address)
    assert result.sources.feeds == (feed,)
    assert result.sources.home == paper.url("/")
    assert f'home = "{paper.url("/")}"' in generate_spider("gazette", result.sources)


@pytest.mark.parametrize("path", ["/empty", "/status?code=404", "/reset"])
def test_inspecting_a_broken_site_reports_a_problem(path: str) -> None:
    with HostileServer() as server:
        result = inspect_in_subprocess(server.url(path), server.address)
    assert not result.check.is_good
    assert problems(result.check)


def test_inspecting_a_forbidden_address_makes_no_request() -> None:
    with Paper() as paper:
        result = inspect_in_subprocess(paper.url("/"))
    assert paper.asked == []
    assert problems(result.check)[f"page {paper.url('/')}"] == "forbidden address"


def test_inspecting_an_invalid_url_raises_bad_input() -> None:
    with pytest.raises(BadInput):
        inspect_site(config(), "file:///etc/passwd")


def test_a_site_without_a_byline_is_live_and_one_without_a_date_is_not() -> None:
    url = "https://example.com/a"
    story = Story(story_id(url), url, url, "site", NOW, NOW)
    assert SiteCheck("site", [Finding("authors", "", "missing")], story).is_good
    assert not SiteCheck("site", [Finding("published", "", "missing")], story).is_good
    assert not SiteCheck("site", [Finding("feed https://example.com/feed", "", "http 404")], story).is_good
    assert not SiteCheck("site", []).is_good
