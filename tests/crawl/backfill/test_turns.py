"""A backfill shares its site, survives failures, and resumes."""

import json
from contextlib import closing
from datetime import UTC, datetime

import pytest

from aggregator.crawl.schedule.scheduler_state import SchedulerState, save_state
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.index import open_index
from aggregator.pipeline.archive.runs import DONE, INCOMING, list_files
from aggregator.pipeline.stats.history import load_histories
from tests.support.mock_site import MockResponse
from tests.support.project import wait_until

FILL_DISK = """
    def edit_item(self, item, response):
        import shutil, types
        shutil.disk_usage = lambda path: types.SimpleNamespace(total=100 << 30, free=1 << 30)
"""
SHORT_PAUSES = """
from aggregator.crawl.backfill import round_taker
round_taker.OUTAGE_PAUSES_S = (0.0, 0.0)
"""
ONE_SLOT = """
from aggregator.pipeline import backfill_rounds
backfill_rounds.MAX_SITES_AT_ONCE = 1
"""
LOWER_LIMITS = """
from aggregator.crawl.backfill import sitemap_tree
sitemap_tree.BATCH_SIZE = sitemap_tree.MAX_OLD_IN_A_ROW = 2
"""


@pytest.fixture
def posts(site, project):
    posts = site.add_posts([40, 50, 60, 70])
    project.add_site("quay", sitemaps=(site.put_sitemap("/sitemap.xml", posts),))
    return posts


def test_each_turn_has_its_own_file_and_records_no_run(project, backfill, posts):
    backfill(MAX_STORIES_PER_CRAWL="2")
    assert (len(list_files(project.archive, DONE)), list_files(project.archive, INCOMING)) == (2, ())
    assert all(story.cluster for story in project.stories().values())
    with closing(open_index(project.index)) as index:
        assert not load_histories(index)
        assert not JobHistory(index).all()


def test_a_failed_page_is_counted_and_retried_by_the_next_backfill_alone(site, project, backfill, stored, posts):
    page = site.responses[posts[1].path]
    site.responses[posts[1].path] = MockResponse(b"", 500)
    assert backfill(status=3)["failed"] == {"http 500": 1}
    assert project.page_record(site.url(posts[1].path)).next_due is None
    site.responses[posts[1].path] = page
    assert backfill()["failed"] == {}
    assert stored() == posts


def test_a_site_that_fails_is_left_alone_and_its_failures_do_not_block_the_next_run(site, project, backfill, stored):
    broken, good = site.add_posts(range(10, 40)), site.add_posts([60])
    site.responses.update({post.path: MockResponse(b"", 500) for post in broken})
    project.add_site("quay", sitemaps=(site.put_sitemap("/sitemap.xml", site.posts),))
    assert "30 pages in a row have failed" in backfill(status=3, MAX_STORIES_PER_CRAWL="30")["why_short"]
    assert stored() == []
    assert backfill(status=3, MAX_STORIES_PER_CRAWL="30")["failed"] == {"http 500": 30}
    assert stored() == good


def test_a_few_locked_pages_do_not_cost_the_later_ones(site, backfill, stored, posts):
    site.responses.update({post.path: MockResponse(b"", 403) for post in posts[:3]})
    assert backfill(status=3, CONCURRENT_REQUESTS_PER_DOMAIN="1", DOWNLOAD_DELAY="0.1")["failed"] == {"http 403": 3}
    assert stored() == posts[3:]


def test_neither_an_imported_story_nor_one_that_was_taken_down_is_fetched(site, project, backfill, posts):
    file = project.folder / "stories.jsonl"
    file.write_text(json.dumps({"url": site.url(posts[0].path), "title": posts[0].title, "body": "A text."}))
    project.run("index", "add", str(file))
    project.run("forget", site.url(posts[1].path), "--yes")
    backfill()
    assert set(site.list_requested()) == set(posts[2:])


def test_the_pages_that_a_crawl_has_left_over_are_fetched(site, project, backfill, stored, posts):
    site.put_sitemap("/sitemap.xml", posts, is_dated=False)
    project.crawl(MAX_STORIES_PER_CRAWL="1")
    backfill()
    assert stored() == posts
    assert len(site.list_requested()) == 4


def test_after_ctrl_c_the_same_command_fetches_only_the_rest(site, project, backfill, stored, posts):
    site.stories_released.clear()
    running = project.start("crawl", "--since", "100 days ago", MAX_STORIES_PER_CRAWL="1", DOWNLOAD_DELAY="0.2")
    wait_until(site.list_requested)
    running.interrupt()
    site.stories_released.set()
    result = running.wait()
    assert result.status == 130
    assert "the same command goes on" in result.err
    assert list_files(project.archive, INCOMING) == ()
    backfill()
    assert stored() == posts
    assert len(site.list_requested()) == 4


def test_a_due_crawl_runs_before_a_turn_if_work_is_scheduled(project, backfill, posts):
    with closing(open_index(project.index)) as index:
        save_state(index, SchedulerState(datetime.now(UTC), datetime.now(UTC)))
    backfill()
    with closing(open_index(project.index)) as index:
        assert JobHistory(index).get("crawl quay").ended


def test_a_plain_spider_is_skipped_and_named(project, stored, posts):
    (project.sites_dir / "plain.py").write_text("import scrapy\nclass Plain(scrapy.Spider):\n    name = 'plain'\n")
    result = project.run("crawl", "--since", "100 days ago")
    assert "plain: skipped, because it is a plain Scrapy spider" in result.err
    assert (result.status, stored()) == (0, posts)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["soonish"], "not a date"),
        ([""], "not a date"),
        (["2099-01-01"], "not in the past"),
        (["2020", "--due"], "--due"),
    ],
)
def test_a_bad_day_is_rejected_before_any_request(site, project, posts, arguments, message):
    result = project.run("crawl", "--since", *arguments)
    assert result.status
    assert message in result.err
    assert not site.requests


def test_a_raised_limit_points_to_the_command_once(site, project, posts):
    assert "--since" not in project.crawl().err
    project.add_site("quay", sitemaps=(site.url("/sitemap.xml"),), max_age_days=365)
    assert "aggregator crawl quay --since" in project.crawl().err
    assert "--since" not in project.crawl().err


def add_to_spider(project, code):
    with (project.sites_dir / "quay.py").open("a") as file:
        file.write(code)


def test_a_failing_list_is_tried_again_after_each_pause(site, project, backfill, posts):
    site.put_index("/sitemap.xml", {"/posts.xml": None})
    site.responses["/posts.xml"] = MockResponse(b"", 500)
    add_to_spider(project, SHORT_PAUSES)
    assert backfill(status=3)["unread_lists"] == {site.url("/posts.xml"): "http 500"}
    assert site.statuses("/posts.xml") == [500] * 3


@pytest.mark.parametrize(
    ("notice", "reason", "status"), [("Site maintenance", "soft_404", 3), ("Page not found", "not found", 0)]
)
def test_an_error_page_with_status_200_asks_for_another_run_unless_the_link_is_dead(
    site, backfill, posts, notice, reason, status
):
    site.put(posts[-1].path, f"<title>{notice}</title><h1>{notice}</h1><p>Please try our front page.</p>")
    assert backfill(status=status)["failed"] == {reason: 1}


def test_a_site_that_is_down_is_reported_without_the_lists_that_were_only_guessed(site, backfill, posts):
    site.responses["/robots.txt"] = MockResponse(b"", 500)
    report = backfill(status=3)
    assert "no list could be read" in report["why_short"]
    assert list(report["unread_lists"]) == [site.url("/sitemap.xml")]


def test_a_nearly_full_disk_stops_it_in_good_order(project, backfill, stored, posts):
    add_to_spider(project, FILL_DISK)
    assert "nearly full" in backfill(status=3, MAX_STORIES_PER_CRAWL="1")["why_short"]
    assert stored() == posts[:1]
    assert list_files(project.archive, INCOMING) == ()


def test_links_behind_many_old_ones_are_counted_and_the_next_run_goes_on_there(site, project, backfill, stored, posts):
    site.put_sitemap("/sitemap.xml", site.add_posts([200, 300, 400]) + posts, is_dated=False)
    add_to_spider(project, LOWER_LIMITS)
    assert backfill(status=3)["unchecked"] == 5
    assert backfill()["unchecked"] == 0
    assert stored() == posts


def test_a_short_post_that_a_crawl_has_dropped_is_stored_with_its_entry_in_the_feed(site, project, backfill, stored):
    (post,) = site.add_posts([50])
    site.put(post.path, f"<title>{post.title}</title><article><h1>{post.title}</h1><p>More soon.</p></article>")
    project.add_site("quay", sitemaps=(site.put_sitemap("/sitemap.xml", [post], is_dated=False),))
    assert project.crawl().stats["quay"]["dropped"] == {"no_text": 1}
    site.put_feed("/feed/?paged=2", [post])
    project.add_site("quay", feeds=(site.put_feed("/feed/", site.add_posts([1])),))
    backfill()
    assert stored() == site.posts


def test_a_headline_that_stands_in_for_a_failed_page_gets_its_text_in_the_next_run(site, project, backfill):
    (post,) = site.add_posts([50])
    project.add_site("quay", feeds=(site.put_feed("/rss", [post]),))
    page, site.responses[post.path] = site.responses[post.path], MockResponse(b"", 403)
    assert backfill(status=3)["failed"] == {"refused_programs": 1}
    del site.responses[post.path]
    assert backfill()["failed"] == {"http 404": 1}
    assert project.page_record(site.url(post.path)).next_due is None
    site.responses[post.path] = page
    assert backfill()["failed"] == {}
    (story,) = project.stories().values()
    assert (bool(story.body), story.is_history, story.revision) == (True, True, 1)


def test_expired_stories_are_fetched_again(project, backfill, stored, posts):
    backfill()
    with closing(open_index(project.index)) as index:
        index.delete([story.id for story in project.stories().values()])
    backfill()
    assert stored() == posts


def test_history_stays_history_through_an_export(project, backfill, posts):
    backfill()
    file, other = project.folder / "stories.jsonl", f"embedded:{project.folder / 'other'}"
    file.write_text(project.run("export").out)
    project.run("index", "add", str(file), INDEX=other)
    assert [story.is_history for story in project.stories(other).values()] == [True] * 4


@pytest.mark.slow
def test_a_waiting_site_begins_when_the_other_is_done(site, project, stored):
    for name in ("quay", "pier"):
        posts = site.add_posts([10, 20, 30, 40], folder=name)
        project.add_site(name, sitemaps=tuple(site.put_sitemap(f"{post.path}map.xml", [post]) for post in posts))
    add_to_spider(project, ONE_SLOT)
    project.crawl("--since", "100 days ago", MAX_STORIES_PER_CRAWL="1")
    assert len({post.path.split("/")[1] for post in site.list_requested()[:4]}) == 1
    assert stored() == site.posts


@pytest.mark.slow
def test_a_turn_waits_for_a_page_that_passes_the_scheduler_again(site, backfill, posts):
    for post in posts:
        site.responses[f"/new{post.path}"] = site.responses[post.path]
        site.responses[post.path] = MockResponse(b"", 301, {"Location": f"/new{post.path}"})
    report = backfill(MAX_STORIES_PER_CRAWL="1")
    assert (report["stories"], report["failed"]) == (4, {})
