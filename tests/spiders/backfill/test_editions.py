"""A copy of a post in another edition changes no story's URL."""

from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.archive import runs
from aggregator.config import Config
from aggregator.pipeline.reprocess.replay import replay
from tests.support.archived_pages import FETCHED, list_stored_stories
from tests.support.backfilled_pages import get_record, make_backfilled_page, make_dated_page, process_pages
from tests.support.inline_crawl import inline_workers

pytestmark = pytest.mark.slow
HOUR = timedelta(hours=1)


@pytest.fixture
def config(tmp_path):
    return Config.load().model_copy(update={"index": f"embedded:{tmp_path}/index", "archive_dir": tmp_path / "archive"})


def copy_page(page, hours, edition="ca"):
    url = page.url.replace("/news/", f"/{edition}/news/")
    return replace(page, url=url, fetched=page.fetched + hours * HOUR, is_backfill=True)


def assert_urls(config, urls):
    """Check the stored URLs, also after a replay into this index and into an empty one."""
    assert sorted(story.url for story in list_stored_stories(config)) == urls
    for target in (config, config.model_copy(update={"index": f"{config.index}-new"})):
        with inline_workers(target):
            replay(target, runs.list_files(config.archive_dir, runs.DONE))
        assert sorted(story.url for story in list_stored_stories(target)) == urls


@pytest.mark.parametrize("turn_size", ["2", "200"])
def test_each_post_is_stored_and_counted_once(site, project, backfill, turn_size):
    posts = site.add_posts([1, 30, 50, 70])
    copies = [replace(post, path=f"/ca{post.path}") for post in posts]
    site.responses.update({f"/ca{post.path}": site.responses[post.path] for post in posts})
    sitemaps = site.put_sitemap("/ca.xml", copies), site.put_sitemap("/us.xml", posts)
    project.add_site("quay", feeds=(site.put_feed("/rss", posts[:1]),), sitemaps=sitemaps)
    assert backfill(MAX_STORIES_PER_CRAWL=turn_size)["stories"] == 4
    assert {story.url for story in project.stories().values()} == {site.url(post.path) for post in posts}
    assert backfill()["stories"] == 4


def test_no_copy_changes_a_url_or_is_rechecked(config, rng):
    pages = [
        make_backfilled_page(n, FETCHED - rng.choice([1, 900]) * HOUR, fetched=FETCHED + n * HOUR / 60)
        for n in range(6)
    ]
    process_pages(config, *pages)
    for hours, edition in ((1, "ca"), (30, "uk"), (900, "au")):
        copies = [copy_page(page, hours, edition) for page in rng.sample(pages, 4)]
        process_pages(config, *copies)
        assert not any(get_record(config, page).next_due for page in copies)
    assert_urls(config, [page.url for page in pages])


def test_a_redirect_changes_the_url(config):
    page = make_backfilled_page(0, FETCHED - 900 * HOUR)
    moved = replace(copy_page(page, 1), requested=page.url)
    process_pages(config, page)
    process_pages(config, moved)
    assert_urls(config, [moved.url])


@pytest.mark.parametrize("hours", [2, 30])
def test_a_story_whose_url_is_gone_moves_to_its_copy(config, hours):
    page = make_dated_page(0, FETCHED - HOUR)
    copy = copy_page(page, hours)
    for step in (page, replace(page, status=404, body=b"", fetched=FETCHED + HOUR), copy):
        process_pages(config, step)
    assert_urls(config, [copy.url])


def test_a_copy_is_rechecked_if_its_story_goes_missing_later(config):
    page = make_dated_page(0, FETCHED - HOUR)
    copy = copy_page(page, 1)
    for step in (page, copy, replace(page, status=404, body=b"", fetched=FETCHED + 2 * HOUR)):
        process_pages(config, step)
    assert get_record(config, copy).next_due
    process_pages(config, replace(copy_page(page, 3), is_backfill=False))
    assert_urls(config, [copy.url])
