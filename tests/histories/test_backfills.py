"""What ordinary crawls, watches and digests make of the stories of a backfill."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.crawl.pages.refetching import find_pages_to_refetch
from aggregator.runs import ProjectRun
from tests.support.backfilled_pages import backfill_outlet
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import START, open_history

pytestmark = [pytest.mark.usefixtures("small_gazetteer"), pytest.mark.slow]

DAY = timedelta(days=1)
YEAR_AGO = START - 365 * DAY


class OutletWithArchive(ChangingOutlet):
    """Its sitemap has all posts, and says that each has just changed. requested: the URLs since it was cleared."""

    def __init__(self):
        super().__init__()
        self.requested = []

    def publish_earlier(self, days, *, is_in_feed=False):
        post = self.publish()
        post.published -= days * DAY
        post.is_in_feed = is_in_feed
        return post

    def respond(self, url):
        self.requested.append(url)
        return super().respond(url)

    def _render_sitemap(self):
        now = datetime.now(UTC).isoformat()
        urls = "".join(f"<url><loc>{post.urls[-1]}</loc><lastmod>{now}</lastmod></url>" for post in self.online)
        return f'<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">{urls}</urlset>'


@pytest.fixture
def outlet():
    return OutletWithArchive()


@pytest.fixture
def history(tmp_path, outlet):
    """A project that has crawled the outlet for a while."""
    with open_history(tmp_path, outlet) as history:
        outlet.publish()
        history.crawl()
        history.wait(10 * 24 * 60)
        yield history


def backfill(history, since=YEAR_AGO):
    backfill_outlet(history.config, history.outlet, since)
    history.outlet.requested.clear()


def count_alerts(history, post):
    return sum(alert.title == post.title for alert in history.alerts())


def test_crawls_leave_history_alone_although_it_is_listed(history, outlet):
    posts = [outlet.publish_earlier(20), outlet.publish_earlier(9, is_in_feed=True)]
    backfill(history)
    history.crawl()
    outlet.edit(posts[1])
    history.crawl(3 * 24 * 60)
    history.replay()
    history.rebuild()
    for post in posts:
        assert post.urls[-1] not in outlet.requested
        assert [story.is_history for story in history.stories(post)] == [True]
        assert count_alerts(history, post) == 0


def test_a_recent_story_is_sent_once_and_rechecked(history, outlet):
    post = outlet.publish_earlier(0.5, is_in_feed=True)
    backfill(history)
    assert count_alerts(history, post) == 1
    history.crawl(24 * 60)
    assert post.urls[-1] in outlet.requested
    assert count_alerts(history, post) == 1


def test_an_undated_story_is_history_until_a_feed_lists_it(history, outlet):
    outlet.prints_dates = False
    post = outlet.publish_earlier(0)
    backfill(history)
    history.crawl()
    assert [story.is_history for story in history.stories(post)] == [True]
    assert count_alerts(history, post) == 0

    post.is_in_feed = True
    history.crawl()
    history.replay()
    assert [(story.is_history, story.published) for story in history.stories(post)] == [(False, post.published)]
    assert count_alerts(history, post) == 1


def test_a_crawl_gets_recent_news_from_before_the_day_of_a_backfill_but_nothing_older(history, outlet):
    recent, old = outlet.publish_earlier(3), outlet.publish_earlier(20)
    backfill(history, datetime.now(UTC) - DAY)
    outlet.served.clear()
    history.crawl()
    assert [story.is_history for story in history.stories(recent)] == [False]
    assert history.stories(old) == []


def test_a_crawl_gets_a_page_that_the_backfill_was_refused(history, outlet):
    post = outlet.publish_earlier(0)
    outlet.is_blocking = True
    backfill(history)
    outlet.is_blocking = False
    history.crawl()
    assert count_alerts(history, post) == 1


def test_a_new_post_at_the_url_of_history_is_news(history, outlet):
    old = outlet.publish_earlier(20)
    backfill(history)
    history.wait(60)
    new = outlet.reuse_url(old)
    history.crawl()
    assert count_alerts(history, new) == 1
    assert [story.is_history for story in history.stories(old)] == [True]


def test_history_with_the_text_of_a_stored_story_does_not_replace_it(history, outlet):
    (first,) = outlet.posts
    (before,) = history.stories()
    old = outlet.publish_earlier(200)
    old.news, old.title, old.paragraphs = "none", first.title, first.paragraphs
    backfill(history)
    assert history.index.get([before.id]) == (before,)
    assert sorted(story.is_history for story in history.stories()) == [False, True]


def test_refetch_days_leaves_history_out_and_says_so(history, outlet, caplog):
    outlet.publish_earlier(20)
    recent = outlet.publish_earlier(1)
    backfill(history)
    with ProjectRun(history.config) as run:
        records = find_pages_to_refetch(run, "quay", 1)
    assert [record.published for record in records.values()] == [recent.published]
    assert "leaves out 1 story of history" in caplog.text
