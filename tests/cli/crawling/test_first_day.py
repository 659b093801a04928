"""What the commands say about sites that give whole stories, headlines or nothing, and what the user can do."""

import json
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import project as projects
from aggregator.demo.outlets import DemoOutlets
from tests.support.cli import CliResult, CliRunner, run_in_subprocess
from tests.support.mock_blog import Post, add_rss_feed
from tests.support.mock_site import MockResponse, MockSite
from tests.support.pages import make_article

SPEC = (
    "from aggregator.spiders.base import NewsSpider\n\nclass Site(NewsSpider):\n    name = {!r}\n    feeds = ({!r},)\n"
)
SUMMARY = """
4 sites: 1 with whole stories, 1 with headlines only, 2 with nothing
whole stories: whole
headlines only, because the pages could not be read: walled (http 403)
  > no action needed: the headlines from their feeds are stored, and the pages will be retried
nothing, because the site blocks crawlers: shut (http 402)
  > ask them for access, or disable them: `aggregator sites disable shut`
nothing, because the site lists only links that its spec rejects: moved (1 link)
  > correct `scope`, `sections`, `allow` or `deny`; see the links: `aggregator sites check moved`
"""


class Project:
    """A project without the shipped sites, whose commands may reach one host."""

    def __init__(self, folder: Path, host: str) -> None:
        projects.write(folder, ())
        self.folder = folder
        self._settings = {"DOWNLOAD_DELAY": "0", "AUTOTHROTTLE_ENABLED": "0", "ALLOWED_PRIVATE_HOSTS": host}

    def add_site(self, name: str, feed: str, more: str = "") -> None:
        (self.folder / "spiders" / f"{name}.py").write_text(f"{SPEC.format(name, feed)}    {more}\n")

    def run(self, *arguments: str) -> CliResult:
        result = run_in_subprocess(self.folder, *arguments, READ_PROCESSES="1", **self._settings)
        return CliResult(result.returncode, result.stdout, result.stderr)


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        yield site


@pytest.fixture
def newsroom(site: MockSite, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Project:
    monkeypatch.setenv("COLUMNS", "120")
    newsroom = Project(tmp_path / "newsroom", site.address)
    whole, walled, moved = (Post(number, datetime.now(UTC)) for number in range(3))
    newsroom.add_site("whole", add_rss_feed(site, "/whole", whole.to_feed_item(whole.add_page(site))))
    site.responses[walled.path] = MockResponse(b"Forbidden", 403)
    video = moved.to_feed_item(site.url("/videos/c4gz9"), "<description>She talks about the tour.</description>")
    newsroom.add_site("walled", add_rss_feed(site, "/walled", video, walled.to_feed_item(site.url(walled.path))))
    site.responses["/shut"] = MockResponse(b"Payment Required", 402)
    newsroom.add_site("shut", site.url("/shut"))
    feed = add_rss_feed(site, "/moved", moved.to_feed_item(moved.add_page(site)))
    newsroom.add_site("moved", feed, 'sections = ("stars",)')
    return newsroom


def test_all_commands_agree_on_the_sites_and_a_disabled_site_is_left_alone(newsroom: Project, site: MockSite) -> None:
    """The steps are in one test because each depends on the previous one."""
    check = newsroom.run("sites", "check")
    assert check.returncode == 3
    assert sorted(line.partition(":")[0] for line in check.stdout.splitlines()) == ["moved", "shut", "walled", "whole"]
    assert f"{SUMMARY}2 of 4 sites passed; failed: moved, shut\n" in check.stderr

    crawl = newsroom.run("crawl")
    assert crawl.stderr.endswith(SUMMARY)
    assert "] walled: headlines only, because the pages could not be read (http 403); 2 new\n" in crawl.stderr
    assert newsroom.run("health").stderr.endswith(SUMMARY)
    assert f"warn sites      {SUMMARY.splitlines()[1]}; run `aggregator health`" in newsroom.run("doctor").stdout

    assert newsroom.run("sites", "disable", "shut", "moved").returncode == 0
    site.requests.clear()
    second = newsroom.run("crawl")
    assert second.returncode == 0
    assert {path for path, _ in site.requests} == {"/robots.txt", "/whole", "/walled"}
    assert "\n2 sites: 1 with whole stories, 1 with headlines only\n" in second.stderr  # although no page was due
    assert "shut" not in newsroom.run("schedule").stdout

    assert newsroom.run("sites", "enable", "shut").returncode == 0
    assert "shut" in newsroom.run("schedule").stdout
    site.responses["/moved"] = MockResponse(site.responses["/moved"].body, has_validators=False)
    assert json.loads(newsroom.run("crawl", "moved", "--format", "json").stdout)["moved"]["rejected"] == 1


def test_the_suns_are_disabled_until_they_are_enabled(run: CliRunner) -> None:
    def list_disabled() -> list[str]:
        return [site["name"] for site in run("sites", "list", "--format", "json").records if site["disabled"]]

    assert list_disabled() == ["thesun", "thesunus"]
    assert "its robots.txt forbids all crawlers" in run("sites", "list").stdout
    assert "thesun" not in run("schedule").stdout
    run("sites", "enable", "thesun")
    assert list_disabled() == ["thesunus"]
    assert "thesun" in run("schedule").stdout


def test_init_takes_a_sun_only_by_name(run: CliRunner, tmp_path: Path) -> None:
    run("init", str(tmp_path / "new"), "--language", "en", "--site", "thesunus")
    listed = run_in_subprocess(tmp_path / "new", "sites", "list", "--format", "json").stdout.splitlines()
    sites = {site["name"]: site for site in map(json.loads, listed)}
    assert "thesun" not in sites
    assert not sites["thesunus"]["disabled"]


def test_an_empty_project_has_no_shipped_site(run: CliRunner, tmp_path: Path) -> None:
    assert run("init", str(tmp_path / "new"), "--empty", "--site", "tmz").returncode == 1
    run("init", str(tmp_path / "new"), "--empty")
    assert run_in_subprocess(tmp_path / "new", "sites", "list").stderr.startswith("0 sites")


def test_no_site_is_disabled_if_one_name_is_unknown(run: CliRunner) -> None:
    assert "did you mean pagesix" in run("sites", "disable", "tmz", "pagesixx").stderr
    assert ", 2 disabled" in run("sites", "list").stderr


def test_a_closed_site_cannot_be_enabled(run: CliRunner) -> None:
    assert "intouch has stopped publishing" in run("sites", "enable", "intouch").stderr


def test_a_saved_check_gives_the_same_result_after_the_outlet_has_stopped(tmp_path: Path) -> None:
    with DemoOutlets() as outlets:
        newsroom = Project(tmp_path / "newsroom", outlets.addresses["glimmer"])
        newsroom.add_site("glimmer", outlets.url("glimmer", "/feed/"))
        live = newsroom.run("sites", "check", "glimmer", "--save", "glimmer.warc.gz")
    (newsroom.folder / "var" / "sites.json").unlink()
    repeated = newsroom.run("sites", "check", "glimmer", "--from", "glimmer.warc.gz")
    assert "ok   body: " in live.stdout
    assert (repeated.returncode, repeated.stdout) == (0, live.stdout)
    assert not (newsroom.folder / "var" / "sites.json").exists()


def test_a_saved_check_keeps_redirects_and_failures_but_no_secrets(site: MockSite, tmp_path: Path) -> None:
    newsroom = Project(tmp_path / "newsroom", site.address)
    feed = site.url("/feed").replace("://", "://ada:open-sesame@")
    site.put("/robots.txt", "User-agent: *\nDisallow: /private")
    site.responses["/feed"] = MockResponse(b"", 302, {"Location": "/new", "Set-Cookie": "visitor=ginger-nut"})
    site.add_feed("/new", "/story/1", "/story/2")
    site.put("/story/1", f"<p>Hello, {feed} with open-sesame", **{"x-vercel-mitigated": "challenge"})
    site.put("/story/2", "x" * 9_000_000)
    newsroom.add_site("quay", feed, f"sitemaps = ({site.url('/private')!r},)")
    live = newsroom.run("sites", "check", "quay", "--save", "quay.warc")
    site.requests.clear()
    repeated = newsroom.run("sites", "check", "quay", "--from", "quay.warc")
    assert "robots.txt forbids it" in live.stdout
    assert "too large" in live.stdout
    assert (repeated.returncode, repeated.stdout) == (3, live.stdout)
    assert repeated.stderr == live.stderr.replace("wrote quay.warc\n", "")
    assert site.requests == []
    saved = (newsroom.folder / "quay.warc").read_text().lower()
    assert [word for word in ("hello", "sesame", "ginger", "cookie", "authorization") if word in saved] == ["hello"]


def test_a_saved_check_has_no_key_and_can_be_repeated(site: MockSite, tmp_path: Path) -> None:
    key = "x7Kq2VbN9sLw4TzR"
    newsroom = Project(tmp_path / "newsroom", site.address)
    site.responses[f"/feed?key={key}"] = MockResponse(b"", 302, {"Location": f"/new/{key}"})
    site.add_feed(f"/new/{key}", f"/story/1?member={key}")
    site.put(f"/story/1?member={key}", make_article())
    newsroom.add_site("quay", site.url(f"/feed?key={key}"))
    live = newsroom.run("sites", "check", "quay", "--save", "quay.warc")
    repeated = newsroom.run("sites", "check", "quay", "--from", "quay.warc")
    assert "ok   body: " in live.stdout
    assert repeated.stdout == live.stdout
    assert key not in (newsroom.folder / "quay.warc").read_text() + live.stdout + live.stderr


@pytest.mark.parametrize("arguments", [("--save", "a.warc"), ("tmz", "--save", "a.warc", "--from", "b.warc")])
def test_saving_needs_a_name_and_no_saved_check(run: CliRunner, arguments: tuple[str, ...]) -> None:
    assert "give the name of a site" in run("sites", "check", *arguments).stderr


def test_a_forbidden_address_names_the_setting(site: MockSite, tmp_path: Path) -> None:
    result = Project(tmp_path / "newsroom", "").run("sites", "add", site.url("/"))
    assert f"add {site.address} to the setting ALLOWED_PRIVATE_HOSTS" in result.stderr
