"""What crawls record about the polls of a site's sources."""

from contextlib import closing
from datetime import timedelta

from aggregator.crawl.discovery.site import Source
from aggregator.crawl.discovery.state import MAX_EARLIER_GAPS, DiscoveryState
from aggregator.index import open_index
from aggregator.index.poll_history import PollHistory, load_poll_histories
from tests.support.crawl_runner import CrawlRunner
from tests.support.mock_site import MockResponse, MockSite
from tests.support.newsroom import NOON

GONE = MockResponse(b"", 404)


def crawl(runner: CrawlRunner, site: MockSite, *paths: str) -> PollHistory:
    runner.crawl({"feeds": tuple(map(site.url, paths))}, [site.address])
    with closing(open_index(runner.index)) as index:
        return load_poll_histories(index)["site"]


def test_a_poll_with_one_failing_feed_has_not_read_everything(runner: CrawlRunner, site: MockSite) -> None:
    site.add_feed("/a.xml", "/story/1")
    site.add_feed("/b.xml", "/story/2")
    first = crawl(runner, site, "/a.xml", "/b.xml")
    assert first.all_worked == first.looked
    site.responses["/b.xml"] = GONE
    second = crawl(runner, site, "/a.xml", "/b.xml")
    assert (second.worked, second.all_worked, second.failing_since) == (second.looked, first.looked, None)


def test_the_gap_of_a_feed_begins_when_it_was_last_read(runner: CrawlRunner, site: MockSite) -> None:
    site.add_feed("/a.xml", "/story/1")
    site.add_feed("/b.xml", "/story/2")
    first = crawl(runner, site, "/a.xml", "/b.xml")
    site.responses["/b.xml"] = GONE
    crawl(runner, site, "/a.xml", "/b.xml")
    site.add_feed("/b.xml", "/story/9")
    last = crawl(runner, site, "/a.xml", "/b.xml")
    assert last.unfilled_gap == (first.looked, last.looked)


def test_a_site_is_failing_from_its_first_failed_poll_until_one_works(runner: CrawlRunner, site: MockSite) -> None:
    first = crawl(runner, site, "/a.xml")
    assert crawl(runner, site, "/a.xml").failing_since == first.looked
    site.add_feed("/a.xml", "/story/1")
    assert crawl(runner, site, "/a.xml").failing_since is None


def test_gaps_outlast_later_ones_and_a_change_of_the_sources(runner: CrawlRunner) -> None:
    hour, day = timedelta(hours=1), timedelta(days=1)
    state = DiscoveryState().with_unfilled_gap(NOON, NOON + hour).with_unfilled_gap(NOON + day, NOON + day + hour)
    with closing(open_index(runner.index)) as index:
        state.save(index, "site")
        DiscoveryState.load(index, "site", [Source("feed", "https://news.example/new.xml")]).save(index, "site")
        history = load_poll_histories(index)["site"]
    assert history.has_gap(NOON, NOON + hour)
    assert not history.has_gap(NOON + hour, NOON + day)


def test_the_number_of_stored_gaps_is_bounded() -> None:
    state = DiscoveryState()
    for _ in range(MAX_EARLIER_GAPS + 5):
        state = state.with_unfilled_gap(NOON, NOON)
    assert len(state.earlier_gaps) == MAX_EARLIER_GAPS
