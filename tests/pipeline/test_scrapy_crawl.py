"""`scrapy crawl` gets what `aggregator crawl` gets, or says what is missing. The recipes are from docs/scrapy.md."""

import json
import os
import re
import signal

import pytest

from aggregator.config.project import write as write_project
from tests.support import forked
from tests.support.articles import make_article_html
from tests.support.closed_port import reserve_closed_port
from tests.support.mock_site import MockResponse, MockSite
from tests.support.project import Project, wait_until
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.slow
STORY = "/story/zora-quill-opens-a-bakery"
HTML = make_article_html("Zora Quill opens a bakery")
WALL = "<title>Privacy</title><script>ask()</script><p>We and our partners use cookies. Accept them to continue.</p>"
PRINT_STATS = """
    def closed(self, reason):
        import json
        print(json.dumps(self.crawler.stats.get_stats(), default=str))
"""
PLAIN_SPIDER = """
import scrapy
from aggregator.stage import Item

class Plain(scrapy.Spider):
    name = "whisper"

    async def start(self):
        for url in {urls!r}:
            yield scrapy.Request(url)

    def parse(self, response):
        yield {item}
"""
CRAWL_SPIDER = """
from scrapy import spiders
from aggregator.stage import Item

class Links(spiders.CrawlSpider):
    name = "whisper"
    start_urls = [{url!r}]
    rules = [spiders.Rule(callback="story")]

    def story(self, response):
        yield Item.from_response(response, site="quay")
"""
OLD_PACKAGE = {
    "items": "import scrapy\nclass Article(scrapy.Item):\n    headline = scrapy.Field()",
    "middlewares": "class Edition:\n    def process_request(self, request):\n        request.headers['Edition'] = 'uk'",
    "pipelines": "class SaveArticles:\n    def process_item(self, item):\n        print(item['headline']); return item",
}


@pytest.fixture
def project(tmp_path, site):
    """A new project whose site "whisper" has one story, and prints the stats that its spider sees at the end."""
    write_project(tmp_path, (), contact="ada@example.org")
    project = Project(tmp_path, site.address)
    site.put(STORY, HTML)
    add_site(project, feeds=(site.add_feed("/feed", STORY),))
    return project


def append(path, text):
    with path.open("a", encoding="utf-8") as file:
        file.write(text)


def add_site(project, **spec):
    project.add_site("whisper", **spec)
    append(project.sites_dir / "whisper.py", PRINT_STATS)


def add_plain_spider(project, *urls, item="Item.from_response(response)"):
    (project.sites_dir / "whisper.py").write_text(PLAIN_SPIDER.format(urls=urls, item=item) + PRINT_STATS)


def crawl(project, *options, program="scrapy", **settings):
    environment = project.environment(READ_PROCESSES="1", **settings)
    return forked.run(["crawl", "whisper", *options], project.folder, environment, program=program)


def follow_recipe(project, heading, replacements):
    """Write the files that a section of the guide shows."""
    guide = (forked.ROOT / "docs" / "scrapy.md").read_text(encoding="utf-8")
    section = guide.split(f"\n## {heading}")[1].split("\n## ")[0]
    for example, actual in replacements.items():
        section = section.replace(example, actual)
    for name, source in re.findall(r"```python\n# (?:append to )?(\S+)\n(.*?)```", section, re.DOTALL):
        append(project.folder / name, source)


def test_a_backfill_prints_its_report_and_puts_it_into_the_stats(project):
    result = crawl(project, "-a", "backfill_since=2000-01-01")
    assert "whisper: that is short of 2000-01-01" in result.stderr
    assert json.loads(result.stdout)["aggregator/backfill"]["since"] == "2000-01-01"
    assert len(project.stories()) == 1


def test_a_good_crawl_is_quiet_with_and_without_news(project):
    for new in (1, 0):
        result = crawl(project)
        stats = json.loads(result.stdout)
        assert result.stderr == ""
        assert [stats[f"aggregator/{name}"] for name in ("new", "changed", "dropped", "failed")] == [new, 0, 0, 0]
        assert "aggregator/error" not in stats


@pytest.mark.parametrize("is_plain", [False, True])
@pytest.mark.parametrize("broken", ["site", "index"])
def test_an_outage_gives_one_line_and_an_error_in_the_stats(project, site, broken, is_plain):
    if is_plain:
        add_plain_spider(project, site.url(STORY), site.url(site.add_story("/story/island")))
    with reserve_closed_port() as port:
        if broken == "site":
            site.responses["/robots.txt"] = MockResponse(b"down", 503)
            result = crawl(project)
        else:
            result = crawl(project, INDEX=f"http://127.0.0.1:{port}/stories")
    error = json.loads(result.stdout)["aggregator/error"]
    (line,) = result.stderr.splitlines()
    assert line.endswith(f"ERROR: the crawl of whisper failed: {error}")
    assert result.returncode == 0


def test_the_documented_script_tells_a_failed_crawl_from_a_good_one(project, site):
    follow_recipe(project, "`scrapy crawl` and", {"glimmer": "whisper"})
    good = crawl(project, program="crawl")
    assert (good.returncode, good.stdout.splitlines()[-1]) == (0, "1 new")
    site.responses["/robots.txt"] = MockResponse(b"down", 503)
    assert crawl(project, program="crawl").returncode == 1


@pytest.mark.parametrize("program", ["scrapy", "aggregator"])
def test_the_failed_requests_of_a_plain_spider_are_reported(project, site, program):
    site.responses["/story/busy"] = MockResponse(b"busy", 500)
    listing = site.add_listing("/", STORY, "/story/busy")
    (project.sites_dir / "whisper.py").write_text(CRAWL_SPIDER.format(url=listing) + PRINT_STATS)
    result = crawl(project, program=program)
    stats = json.loads(result.stdout)
    assert (result.returncode, stats["aggregator/new"], stats["aggregator/failed"]) == (0, 1, 1)
    assert "1 http 500" in result.stderr


@pytest.mark.parametrize("program", ["scrapy", "aggregator"])
@pytest.mark.parametrize(
    "spec",
    [
        {"allow": "/story/", "sitemaps": None, "deny": None},
        {"deny": "/sport/", "allowed_domains": "127.0.0.1"},
        {"sections": "story", "max_age_days": "7", "listing_depth": None, "every": 30},
    ],
)
def test_both_commands_crawl_an_odd_spec_beside_a_broken_file(project, site, spec, program):
    add_site(project, feeds=site.add_feed("/feed", STORY, "/sport/regatta"), **spec)
    (project.sites_dir / "broken.py").write_text("class Broken(")
    result = crawl(project, program=program)
    assert [story.url for story in project.stories().values()] == [site.url(STORY)]
    assert "'project_sites.broken' cannot be imported" in result.stderr


def test_a_class_that_no_loader_has_seen_is_repaired(project, site):
    add_site(project, feeds=site.url("/feed"))
    file = (project.sites_dir / "whisper.py").rename(project.folder / "whisper.py")
    forked.run(["runspider", str(file)], project.folder, project.environment(), program="scrapy")
    assert len(project.stories()) == 1


def test_scrapy_tries_a_spec_with_an_invalid_value_that_the_crawl_does_not_need(project, site):
    add_site(project, feeds=(site.url("/feed"),), allow=("/story/", "("))
    assert "is not a regular expression" in crawl(project).stderr
    assert len(project.stories()) == 1


def test_a_paused_plain_spider_sends_no_waiting_request_and_resumes_with_all_of_them(project, site):
    paths = [site.add_story(f"/story/{number}") for number in range(6)]
    add_plain_spider(project, *map(site.url, paths), item="{}")
    site.put("/robots.txt", "User-agent: *\nCrawl-delay: 3600")
    environment = project.environment(CRAWL_DELAY_MAX_S="3600")
    with open(os.devnull, "wb") as devnull:
        command = ["crawl", "whisper", "-s", "JOBDIR=job"]
        process = forked.ForkedProcess(command, project.folder, environment, devnull, devnull, program="scrapy")
    try:
        wait_until(lambda: site.requests)
        process.send_signal(signal.SIGINT)
        process.wait(WAIT_LIMIT_S)
    finally:
        process.kill()
    assert site.requests == [("/robots.txt", 200)]
    site.put("/robots.txt", "")
    crawl(project, "-s", "JOBDIR=job")
    assert [site.statuses(path) for path in paths] == [[200]] * len(paths)


def test_items_that_are_not_indexed_are_in_the_report_but_not_in_the_mail_of_cron(project, site):
    add_plain_spider(project, site.url(STORY), item="{'headline': 'A bakery'}")
    assert crawl(project, "--due", program="aggregator").stderr == ""
    assert crawl(project).stderr == ""
    result = crawl(project, program="aggregator")
    assert result.returncode == 0
    assert "1 item of its own, which is not indexed" in result.stderr
    assert "`yield Item.from_response(response)`" in result.stderr


@pytest.mark.parametrize("program", ["scrapy", "aggregator"])
def test_an_existing_package_is_used_where_it_is(project, site, tmp_path_factory, program):
    package = tmp_path_factory.mktemp("old") / "oldnews"
    package.mkdir()
    spider = PLAIN_SPIDER.format(urls=[site.url(STORY)], item="Article(headline='A new bakery')")
    for name, source in (OLD_PACKAGE | {"spiders": f"from oldnews.items import Article{spider}"}).items():
        (package / f"{name}.py").write_text(source)
    follow_recipe(project, "Using an existing", {"/srv/oldnews": str(package.parent)})
    environment = project.environment()
    del environment["AGGREGATOR_SPIDER_MODULES"]
    result = forked.run(["crawl", "whisper"], project.folder, environment, program=program)
    assert [story.title for story in project.stories().values()] == ["A new bakery"]
    assert result.stdout == "A new bakery\n"
    assert site.request_headers[STORY]["Edition"] == "uk"
    assert "not indexed" not in result.stderr


@pytest.mark.parametrize("program", ["scrapy", "aggregator"])
def test_a_consent_wall_is_named_and_the_documented_cookie_goes_only_to_its_site(project, site, program):
    site.put(STORY, WALL)
    report = " ".join(crawl(project, program=program).stderr.split())
    assert "(consent wall)" in report
    assert "send the site's cookie" in report
    assert "Cookie" not in site.request_headers[STORY]

    follow_recipe(project, "Sending a cookie", {"whisper.example": site.address})
    site.put(STORY, HTML)
    with MockSite() as other:
        feed = other.add_feed("/feed", site.url(STORY))
        site.responses["/feed"] = MockResponse(b"", 302, {"Location": feed})
        crawl(project, "-a", "refetch_days=7", ALLOWED_PRIVATE_HOSTS=f"{site.address},{other.address}")
    assert site.request_headers[STORY]["Cookie"] == "consent=yes"
    assert other.request_headers["/feed"].keys().isdisjoint({"Cookie", "X-Edition"})
    assert [story.kind for story in project.stories().values()] == ["story"]


def test_an_export_gets_one_line_and_keeps_its_file_if_the_index_is_down(project):
    export = project.folder / "out.json"
    export.write_text("yesterday")
    with reserve_closed_port() as port:
        result = crawl(project, "-O", "out.json", INDEX=f"http://127.0.0.1:{port}/stories")
    (line,) = result.stderr.splitlines()
    assert f"Elasticsearch at http://127.0.0.1:{port}: connection refused; is it running? Start it" in line
    assert (result.returncode, export.read_text()) == (0, "yesterday")


def test_an_export_is_called_partial_only_if_it_lacks_a_stored_story(project, site):
    crawl(project)
    assert crawl(project, "-O", "out.json", "-a", "refetch_days=7").stderr == ""
    site.put("/story/boat", make_article_html("Nova Vale buys a boat"))
    site.add_feed("/feed", "/story/boat")
    assert "exported 1 story. To write all stored stories" in crawl(project, "-O", "out.json").stderr


def test_a_backfill_with_an_export_leaves_no_failed_page_for_ordinary_crawls(project, site):
    site.responses[STORY] = MockResponse(b"down", 500)
    crawl(project, "-O", "out.json", "-a", "backfill_since=2000-01-01", RETRY_TIMES="0")
    assert project.page_record(site.url(STORY)).next_due is None


def test_scrapy_warns_of_a_misspelt_setting(project, site):
    site.add_feed("/feed")
    append(project.folder / "settings" / "crawl.py", 'TIMEZOME = "UTC"')
    assert crawl(project).stderr.count("did you mean TIMEZONE?") == 1
