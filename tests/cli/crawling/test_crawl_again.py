"""`aggregator crawl --again`, and the line of an idle crawl that names it."""

from collections import Counter
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.cli.crawling.crawl import crawl_sites
from aggregator.cli.terminal.progress import explain_idle_crawl
from aggregator.errors import BadInput
from aggregator.index import open_index
from aggregator.model import PageRecord
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.utils.urls import canonical
from tests.support.articles import make_article_html
from tests.support.mock_site import MockResponse, MockSite
from tests.support.project import Project
from tests.support.stories import make_story

STORY = "/story/zora-quill-opens-a-bakery"
OTHER = "/story/zora-quill-buys-a-boat"


@pytest.fixture
def site():
    with MockSite() as site:
        site.put(STORY, make_article_html("Zora Quill opens a bakery"))
        yield site


@pytest.fixture
def project(tmp_path, site):
    project = Project(tmp_path, site.address)
    project.add_site("quay", feeds=(site.add_feed("/feed", STORY),))
    return project


def crawl(project, *options, **settings):
    return project.run("crawl", *options, READ_PROCESSES="1", RETRY_TIMES="0", **settings)


def add_record(project, url, age_days=0, **fields):
    now = datetime.now(UTC)
    record = PageRecord(canonical(url), "quay", now - timedelta(days=age_days), now, address=url, outcome="new")
    with closing(open_index(project.index)) as index:
        index.put_pages([replace(record, **fields)])


@pytest.mark.slow
def test_an_idle_crawl_names_the_option_that_fetches_an_edited_page(project, site):
    assert "--again" not in crawl(project).err
    site.put(STORY, make_article_html("Zora Quill opens a second bakery"))
    assert crawl(project, "quay").err.count("`aggregator crawl --again quay`") == 1
    assert crawl(project, "--again").status == 0
    assert [story.title for story in project.stories().values()] == ["Zora Quill opens a second bakery"]
    assert site.statuses("/feed") == [200, 304, 200]
    assert "If-None-Match" not in site.request_headers[STORY]


def test_a_scheduled_crawl_does_not_say_that_it_is_idle(project, site):
    add_record(project, site.url(STORY))
    result = crawl(project, "--due", "--format", "json")
    assert result.stats["quay"]["not_due"] == 1
    assert "--again" not in result.err


@pytest.mark.slow
def test_failed_and_dropped_pages_are_fetched_but_no_old_or_forbidden_ones(project, site):
    video = replace(make_story("video"), kind="video")
    with closing(open_index(project.index)) as index:
        index.put([video])
    wanted = {STORY: {"outcome": None, "failures": 6, "dead": "http 500"}, "/dropped": {"outcome": "no text"}}
    unwanted = {
        "/old": {"age_days": 8},
        "/history": {"is_history": True},
        "/former-feed": {"outcome": None},
        "/video": {"story": video.id},
        "/private": {},
        "/forgotten": {},
    }
    project.run("forget", site.url("/forgotten"), "--reason", "asked", "--yes")
    for path, fields in (wanted | unwanted).items():
        add_record(project, site.url(path), **fields)
    site.put("/robots.txt", "User-agent: *\nDisallow: /private")
    crawl(project, "--again")
    assert {path for path, _ in site.requests} == {"/robots.txt", "/feed", *wanted}
    assert project.page_record(site.url(STORY)).dead is None


@pytest.mark.slow
def test_only_a_page_that_was_due_uses_up_a_retry(project, site):
    site.responses[STORY] = site.responses["/waiting"] = MockResponse(b"down", 500)
    later = datetime.now(UTC) + timedelta(hours=5)
    add_record(project, site.url("/waiting"), outcome=None, failures=5, next_due=later)
    add_record(project, site.url("/gone"), story="a" * 32, next_due=later)
    crawl(project, "--again")
    records = [project.page_record(site.url(path)) for path in ("/waiting", "/gone")]
    assert site.statuses("/waiting") + site.statuses("/gone") == [500, 404]
    assert [(record.failures, record.next_due) for record in records] == [(5, later), (0, later)]
    assert project.page_record(site.url(STORY)).failures == 1


@pytest.mark.slow
def test_a_new_story_behind_known_ones_is_found_and_comes_first_within_the_limit(project, site):
    listing = site.add_listing("/news/", STORY, extra_html='<a rel="next" href="/news/page/2/">Next</a>')
    project.add_site("quay", listings=(listing,))
    crawl(project)
    add_record(project, site.url(STORY), published=datetime.now(UTC) + timedelta(hours=1))
    site.add_listing("/news/page/2/", OTHER)
    result = crawl(project, "--again", MAX_STORIES_PER_CRAWL="1")
    assert (site.statuses(STORY), site.statuses(OTHER)) == ([200], [200])
    assert "1 left out; raise MAX_STORIES_PER_CRAWL" in result.err


@pytest.mark.parametrize("option", [{"due": True}, {"since": "2026-01-01"}])
def test_it_cannot_be_combined_with_due_or_since(option):
    with pytest.raises(BadInput, match="--again and --"):
        crawl_sites(again=True, **option)


@pytest.mark.parametrize(
    ("other_site", "reason"),
    [
        (CrawlCounts(sources=1), "no new story was found and no page is due for a recheck"),
        (CrawlCounts(failed=Counter(["timeout"])), "every attempt failed"),
        (CrawlCounts(is_again=True), "--again found none from the last 7 days"),
        (CrawlCounts(fetched=1), ""),
    ],
)
def test_an_idle_crawl_gives_one_reason_for_all_sites(other_site, reason):
    line = explain_idle_crawl([CrawlCounts(sources=1), other_site], ())
    assert line.removeprefix("no page was fetched, because ").partition(";")[0] == reason
