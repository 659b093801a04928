"""Checking and inspecting sites on loopback. Each check runs in a new process, because Scrapy can start only once."""

from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from aggregator.crawl.pages.single_fetch import PageUnavailable
from aggregator.demo.outlets import DemoOutlets
from aggregator.errors import BadInput
from aggregator.operations.sites.check import Finding, SiteCheck, explain_error
from aggregator.operations.sites.inspection import inspect_site
from aggregator.operations.sites.spec import generate_spider
from tests.support.forbidden_targets import FORBIDDEN_FILE_URL, FORBIDDEN_PORT
from tests.support.hostile_server import HostileServer
from tests.support.mock_blog import Post, publish
from tests.support.mock_site import MockResponse, MockSite
from tests.support.site_checks import check_in_subprocess, inspect_in_subprocess, make_check_config
from tests.support.stories import make_story


@pytest.fixture(scope="module")
def outlets() -> Iterator[DemoOutlets]:
    with DemoOutlets() as outlets:
        yield outlets


def get_problems(result: SiteCheck) -> dict[str, str]:
    """Return the problems of a check, by field."""
    return {finding.field: finding.problem for finding in result.findings if finding.problem}


def test_several_sites_are_checked_field_by_field(outlets: DemoOutlets) -> None:
    with MockSite() as site:
        site.add_feed("/empty-feed")
        site.put("/page", "<html><body>No feed</body></html>")
        site.responses["/secret"] = MockResponse(b"no", 403)
        site.add_feed("/wall", "/story/1")
        site.add_feed("/theirs", f"http://127.0.0.1:{FORBIDDEN_PORT}/story/1")
        specs = [
            {
                "feeds": (outlets.url("dispatch", "/atom.xml"),),
                "sitemaps": (outlets.url("dispatch", "/sitemap-index.xml"),),
            },
            {"feeds": (site.url("/empty-feed"), site.url("/page"), site.url("/secret"), site.url("/theirs"))},
            {"feeds": (site.url("/wall"),)},
        ]
        good, bad, no_story = check_in_subprocess(specs, outlets.addresses["dispatch"], site.address)
    assert good.is_good
    assert good.story is not None
    details = {finding.field: finding.detail for finding in good.findings}
    assert details["title"] == good.story.title
    assert details[f"feed {outlets.url('dispatch', '/atom.xml')}"].startswith("12 links, newest 20")
    assert "words" in details["body"]
    assert "UTC, from json-ld" in details["published"]
    assert get_problems(good) == {"people": "missing"}
    assert not bad.is_good
    assert get_problems(bad) == {
        f"feed {site.url('/empty-feed')}": "no links found",
        f"feed {site.url('/page')}": get_problems(bad)[f"feed {site.url('/page')}"],
        f"feed {site.url('/secret')}": "http 403",
        f"feed {site.url('/theirs')}": (
            "its only link is not a story on this site; check the spider's allowed_domains"
        ),
        "story": "no story link to fetch",
    }
    assert "is not a feed" in get_problems(bad)[f"feed {site.url('/page')}"]
    assert not no_story.is_good
    assert "/story/1" in get_problems(no_story)["story"]


def test_inspecting_a_home_page_finds_working_sources_and_extracts_a_story(outlets: DemoOutlets) -> None:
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
    with MockSite() as blocking, MockSite() as challenging:
        feeds = [publish(site, "/feed", [post]) for site in (blocking, challenging)]
        blocking.responses[post.path] = MockResponse(b"Forbidden", 403)
        challenging.put(post.path, "<html><h1>Help us verify you as a real visitor</h1></html>")
        specs = [{"feeds": (feed,)} for feed in feeds]
        blocked, challenged = check_in_subprocess(specs, blocking.address, challenging.address)
    assert blocked.is_good is True
    assert blocked.story.kind == "headline"
    assert Finding("story", "headlines only, because the page could not be read (http 403)") in blocked.findings
    assert not challenged.is_good
    assert "bot challenge" in get_problems(challenged)["story"]


def test_a_section_without_a_feed_uses_the_main_feed_limited_to_its_folder() -> None:
    stories = [f"/stars/nova-vale-story-{number}" for number in range(3)]
    with MockSite() as site:
        feed = site.add_feed("/feed/", "/sport/rovers-lose-again", *stories)
        site.add_feed("/sport/rss", "/sport/rovers-lose-again")
        page = site.add_listing("/showbiz/", *stories, extra_html='<a href="/sport/rss">Sport</a>')
        result = inspect_in_subprocess(page, site.address)
    assert result.sources.feeds == (feed,)
    assert result.sources.sections == ("stars",)
    assert 'sections = ("stars",)' in generate_spider("quay", result.sources)


def test_a_section_uses_its_own_feed_and_not_the_main_sitemap() -> None:
    stories = [f"/2026/11/nova-vale-story-{number}" for number in range(3)]
    with MockSite() as site:
        site.add_feed("/feed/", "/2026/11/rovers-lose-again", *stories)
        own_feed = site.add_feed("/rss/79", *stories)
        site.put("/sitemap.xml", f"<urlset><url><loc>{site.url(stories[0])}</loc></url></urlset>")
        page = site.add_listing("/showbiz/", *stories, extra_html='<a href="/feed/">All</a><a href="/rss/79">Ours</a>')
        sources = inspect_in_subprocess(page, site.address).sources
    assert sources.feeds == (own_feed,)
    assert sources.sitemaps == ()
    assert sources.sections == ()


def test_a_missing_section_does_not_fall_back_to_the_home_page() -> None:
    with MockSite() as site:
        stories = [f"/sport/rovers-lose-game-{number}" for number in range(3)]
        site.add_feed("/feed/", *stories)
        site.add_listing("/", *stories)
        result = inspect_in_subprocess(site.url("/showbiz/"), site.address)
    assert get_problems(result.check)[f"page {site.url('/showbiz/')}"]
    assert not result.sources.feeds + result.sources.listings


def test_inspecting_a_feed_that_robots_txt_forbids_reports_it() -> None:
    with MockSite() as site:
        site.put("/robots.txt", "User-agent: *\nDisallow: /rss/")
        site.add_feed("/feed/", "/story/1")
        result = inspect_in_subprocess(site.url("/rss/news"), site.address)
    assert "robots.txt forbids it" in get_problems(result.check)[f"page {site.url('/rss/news')}"]


def test_inspecting_a_feed_takes_the_feed(outlets: DemoOutlets) -> None:
    url = outlets.url("farandula", "/feed.json")
    result = inspect_in_subprocess(url, outlets.addresses["farandula"])
    assert result.sources.feeds == (url,)
    assert result.check.story is not None


def test_inspecting_a_feed_that_has_moved_takes_the_new_one() -> None:
    with MockSite() as site:
        new = site.add_feed("/new.xml", "/story/1")
        site.put("/old.xml", f"<rss><channel><itunes:new-feed-url>{new}</itunes:new-feed-url></channel></rss>")
        result = inspect_in_subprocess(site.url("/old.xml"), site.address)
    assert result.sources.feeds == (new,)


def test_the_default_feed_url_is_tried_if_the_home_page_is_blocked() -> None:
    with MockSite() as site:
        site.responses["/"] = MockResponse(b"Forbidden", 403)
        site.add_feed("/feed/", "/story/1")
        result = inspect_in_subprocess(site.url("/"), site.address)
    assert result.sources.feeds == (site.url("/feed/"),)


def test_the_spec_of_a_site_whose_feed_is_hosted_elsewhere_has_its_home_page() -> None:
    with MockSite() as site, MockSite() as feed_host:
        feed = feed_host.add_feed("/gazette", site.url(site.add_story("/story/1")))
        site.put("/", f'<link rel="alternate" type="application/rss+xml" href="{feed}">')
        result = inspect_in_subprocess(site.url("/"), site.address, feed_host.address)
    assert result.sources.feeds == (feed,)
    assert result.sources.home == site.url("/")
    assert f'home = "{site.url("/")}"' in generate_spider("gazette", result.sources)


@pytest.mark.parametrize("path", ["/empty", "/status?code=404", "/reset"])
def test_inspecting_a_broken_site_reports_a_problem(path: str) -> None:
    with HostileServer() as server:
        result = inspect_in_subprocess(server.url(path), server.address)
    assert not result.check.is_good
    assert get_problems(result.check)


def test_inspecting_a_forbidden_address_makes_no_request() -> None:
    with MockSite() as site:
        result = inspect_in_subprocess(site.url("/"))
    assert site.requests == []
    assert get_problems(result.check)[f"page {site.url('/')}"] == "forbidden address"


def test_inspecting_an_invalid_url_raises_bad_input() -> None:
    with pytest.raises(BadInput):
        inspect_site(make_check_config(), FORBIDDEN_FILE_URL)


def test_a_check_passes_without_authors_but_not_without_a_date_feed_or_story() -> None:
    story = make_story()
    assert SiteCheck("site", [Finding("authors", "", "missing")], story).is_good
    assert not SiteCheck("site", [Finding("published", "", "missing")], story).is_good
    assert not SiteCheck("site", [Finding("feed https://example.com/feed", "", "http 404")], story).is_good
    assert not SiteCheck("site", []).is_good


def test_a_failed_tls_connection_is_explained_by_the_certificate() -> None:
    assert "certificate" in explain_error(PageUnavailable("tls"))
