"""With `refetch_days`, a backfill applies a new selector to the stories that it has."""

import pytest

from tests.support.archive_site import days_ago
from tests.support.mock_site import MockResponse

pytestmark = pytest.mark.slow


def add_selector(project, field, value):
    with (project.sites_dir / "quay.py").open("a", encoding="utf-8") as spec:
        spec.write(f"    refetch_days = 1\n    def edit_item(self, item, response): item[{field!r}] = {value!r}\n")


def test_the_stories_of_the_period_are_fetched_once_even_if_unlisted_and_keep_their_state(site, project, backfill):
    posts = site.add_posts([2, 40, 50, 90])
    project.add_site("quay", sitemaps=(site.put_sitemap("/sitemap.xml", posts),))
    backfill()
    add_selector(project, "section", "Stage")
    site.put_sitemap("/sitemap.xml", posts[:2])
    backfill(days=60)
    states = {story.title: (story.section, story.is_history) for story in project.stories().values()}
    assert [states[post.title] for post in posts] == [("Stage", False), ("Stage", True), ("Stage", True), (None, True)]
    assert [site.list_requested().count(post) for post in posts] == [2, 2, 2, 1]


def test_a_stored_story_gets_a_date_from_before_the_day(site, project, backfill):
    project.add_site("quay", sitemaps=(site.put_sitemap("/sitemap.xml", site.add_posts([40], is_dated=False)),))
    backfill()
    date = days_ago(300).replace(second=0)
    add_selector(project, "published", date.isoformat())
    backfill()
    assert [story.published for story in project.stories().values()] == [date]


def test_pages_that_now_fail_are_reported_keep_their_stories_and_are_not_due(site, project, backfill, stored):
    posts = site.add_posts([40, 50, 60])
    project.add_site("quay", sitemaps=(site.put_sitemap("/sitemap.xml", posts),))
    backfill()
    add_selector(project, "section", "Stage")
    site.responses[posts[0].path] = MockResponse(b"", 500)
    site.put(posts[1].path, "<html><title>Page not found</title><h1>Page not found</h1></html>")
    assert backfill(status=3)["failed"] == {"http 500": 1, "not found": 1}
    assert stored() == posts
    assert not any(project.page_record(site.url(post.path)).next_due for post in posts)
