"""What a crawl concludes from the results of reading a site's sources."""

import asyncio
from dataclasses import replace
from datetime import timedelta
from unittest.mock import AsyncMock, Mock

import pytest

from aggregator.crawl.discovery.activity import SourceActivity
from aggregator.crawl.discovery.fetcher import SourcePoll
from aggregator.crawl.discovery.polling import SourcePoller
from aggregator.crawl.discovery.site import Source
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.spiders.base import NewsSpider
from tests.support.clock import NOON
from tests.support.stories import make_page_record

HOME = "https://news.example"
FEED = Source("feed", f"{HOME}/life/showbiz/feed")
SITEMAP = Source("sitemap", f"{HOME}/sitemap.xml")
DAY = timedelta(days=1)
FAILURE = SourcePoll(is_complete=False, reason="http 404")


class Showbiz(NewsSpider):
    name = "showbiz"
    feeds = (FEED.url,)


class ShowbizWithOwnHome(Showbiz):
    home_url = f"{HOME}/"


@pytest.fixture
def counts():
    return CrawlCounts()


@pytest.fixture
def make_poller(index, counts, monkeypatch):
    """Return a function that makes a poller whose reads have these results. Its keywords are the last crawl's state."""
    monkeypatch.setattr("aggregator.crawl.discovery.polling.SourceFetcher", Mock(return_value=AsyncMock()))

    def make(*results, spider=Showbiz, **state):
        reader = Mock(read=AsyncMock(side_effect=results))
        monkeypatch.setattr("aggregator.crawl.discovery.polling.SourceReader", Mock(return_value=reader))
        run = Mock(index=index, error=None, counts_for=lambda name: counts)
        poller = SourcePoller(spider(), run, Mock(), NOON, unconditional=False)
        asyncio.run(poller.load_state())
        poller.previous = replace(poller.previous, **state)
        return poller

    return make


def list_story(published=NOON, folder="stars", **fields):
    """Return the result of reading a source that has one story."""
    urls = [f"{HOME}/{folder}/odessa-quill-opens-a-bakery"]
    return SourcePoll(stories=1, urls=urls, dates=[published], documents=[make_page_record(FEED.url)], **fields)


@pytest.mark.parametrize(("second", "works", "unread"), [(list_story(), True, 1), (FAILURE, False, 2)])
def test_a_site_works_while_one_of_its_sources_does(make_poller, counts, second, works, unread):
    poller = make_poller(FAILURE, second)
    assert asyncio.run(poller.poll_all([FEED, SITEMAP])) is works
    assert counts.unread == unread
    assert poller.failure_reasons == {"http 404"}


@pytest.mark.parametrize(
    ("source", "result", "expected"),
    [(SITEMAP, list_story(), True), (SITEMAP, SourcePoll(), False), (FEED, list_story(), False)],
)
def test_only_a_sitemap_with_stories_counts_as_read(make_poller, source, result, expected):
    poller = make_poller(result, FAILURE)
    asyncio.run(poller.poll_all([source, FEED]))
    assert poller.has_read_sitemap is expected


@pytest.mark.parametrize(
    ("result", "seen", "expected"),
    [
        (SourcePoll(), ("item",), True),
        (SourcePoll(), (), False),
        (list_story(), ("item",), False),
        (FAILURE, ("item",), False),
    ],
)
def test_an_unchanged_feed_is_a_sign_of_health_unless_it_was_empty(make_poller, counts, result, seen, expected):
    asyncio.run(make_poller(result, FAILURE, seen={FEED.url: seen}).poll_all([FEED, SITEMAP]))
    assert counts.has_same_source is expected


@pytest.mark.parametrize(
    ("result", "newest"), [(list_story(), NOON), (list_story(NOON - 2 * DAY), NOON - DAY), (SourcePoll(), NOON - DAY)]
)
def test_the_time_of_a_sources_latest_story_moves_only_with_a_newer_story(make_poller, result, newest):
    poller = make_poller(result, activity={FEED.url: SourceActivity(NOON - DAY)})
    asyncio.run(poller.poll(FEED))
    assert poller.activity[FEED.url].newest == newest


@pytest.mark.parametrize(("result", "is_trial"), [(FAILURE, False), (list_story(), True)])
def test_a_source_that_failed_or_was_only_tried_is_not_watched_for_silence(make_poller, result, is_trial):
    poller = make_poller(result)
    asyncio.run(poller.poll(FEED, is_trial=is_trial))
    assert poller.activity == {}


@pytest.mark.parametrize(("is_widened", "folder"), [(False, "politics"), (True, "stars")])
def test_a_feed_keeps_its_folders_if_it_redirects_to_that_of_the_whole_site(make_poller, is_widened, folder):
    activity = {FEED.url: SourceActivity(NOON, folders=("stars",))}
    poller = make_poller(list_story(folder="politics", is_widened=is_widened), activity=activity)
    asyncio.run(poller.poll(FEED))
    assert poller.activity[FEED.url].folders == (folder,)


def test_a_source_that_was_found_is_limited_to_the_sections_of_the_sites_feed(make_poller):
    poller = make_poller(activity={FEED.url: SourceActivity(NOON, folders=("life", "news", "stars"))})
    assert poller.scope_for(SITEMAP).sections == {"showbiz", "stars"}
    assert poller.scope_for(SITEMAP, is_successor=True).sections == {"showbiz", "stars", "news"}


def test_the_sources_of_the_section_itself_are_not_limited(make_poller):
    poller = make_poller()
    assert poller.scope_for(FEED) is None
    assert poller.scope_for(Source("listing", f"{HOME}/showbiz/")) is None


def test_the_home_page_is_limited_unless_the_spiders_code_names_it(make_poller):
    home = Source("listing", f"{HOME}/")
    assert make_poller().scope_for(home).sections == {"showbiz"}
    assert make_poller(spider=ShowbizWithOwnHome).scope_for(home) is None


def test_only_a_successor_may_take_stories_from_a_general_folder(make_poller):
    poller = make_poller(FAILURE, FAILURE, activity={FEED.url: SourceActivity(NOON, folders=("news",))})
    asyncio.run(poller.poll_all([SITEMAP]))
    asyncio.run(poller.poll(SITEMAP))
    assert [call.kwargs["scope"].sections for call in poller.reader.read.call_args_list] == [{"showbiz"}] * 2
