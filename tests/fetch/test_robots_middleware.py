"""Which requests a crawl may send, given the answer to its request for robots.txt."""

import asyncio
from unittest.mock import AsyncMock, Mock

import pytest
from scrapy.exceptions import DownloadTimeoutError, IgnoreRequest
from scrapy.http import Request, Response
from scrapy.settings import Settings

from aggregator.fetch.failures import RobotsForbidden, RobotsUnreachable, SearchForbidden, Stopped
from aggregator.fetch.identity import PRODUCT, user_agent
from aggregator.fetch.robots import Robots, RobotsRules
from aggregator.fetch.throttle import HostThrottles

HOME = "https://news.example"
SLOT = "news.example:443"
DISALLOW_ALL = "User-agent: *\nDisallow: /"


@pytest.fixture(autouse=True)
def throttles(monkeypatch):
    throttles = HostThrottles(2, 100, lambda: False)
    monkeypatch.setattr("aggregator.fetch.robots.get_throttles", lambda crawler: throttles)
    return throttles


def make_crawler(text="", status=200, error=None, **overrides):
    """Return a crawler whose downloads all give this response, or raise *error*."""
    settings = Settings({"ROBOTSTXT_OBEY": True, "USER_AGENT": user_agent(""), "CRAWL_DELAY_MAX_S": 30, **overrides})
    response = Response(f"{HOME}/robots.txt", status, body=text.encode())
    return Mock(settings=settings, engine=Mock(download_async=AsyncMock(return_value=response, side_effect=error)))


def find_refusals(crawler, *urls, **meta):
    """Return the class of the error with which each URL is refused, or None if it is allowed."""

    async def process():
        robots = Robots.from_crawler(crawler)
        requests = [Request(url, meta={"download_slot": SLOT, **meta}) for url in urls]
        return await asyncio.gather(*map(robots.process_request, requests), return_exceptions=True)

    return [type(error) if error else None for error in asyncio.run(process())]


@pytest.mark.parametrize(("name", "setting"), [(PRODUCT, None), ("DeskBot", "DeskBot/2.0 (https://desk.example/)")])
def test_the_group_for_our_own_name_is_obeyed(name, setting):
    text = f"User-agent: {name}\nDisallow: /closed\n\nUser-agent: *\nAllow: /\n"
    crawler = make_crawler(text, ROBOTSTXT_USER_AGENT=setting)
    assert find_refusals(crawler, f"{HOME}/open", f"{HOME}/closed") == [None, RobotsForbidden]


@pytest.mark.parametrize("status", [429, 500, 503])
def test_a_busy_or_broken_server_disallows_everything(status):
    assert find_refusals(make_crawler(status=status), HOME) == [RobotsUnreachable]
    assert not RobotsRules.from_response(status, b"", PRODUCT).allow(HOME)


@pytest.mark.parametrize("status", [403, 404])
def test_the_text_of_an_error_page_is_not_obeyed(status):
    assert find_refusals(make_crawler(DISALLOW_ALL, status), HOME) == [None]


@pytest.mark.parametrize(
    ("error", "refusal"),
    [
        (DownloadTimeoutError(), RobotsUnreachable),
        (Stopped("stopped"), Stopped),
        (IgnoreRequest("redirect loop"), None),
    ],
)
def test_a_failed_download_disallows_everything_unless_the_file_itself_is_broken(error, refusal):
    assert find_refusals(make_crawler(error=error), HOME) == [refusal]


def test_each_host_is_asked_once_even_outside_the_domains_of_the_site():
    crawler = make_crawler()
    find_refusals(crawler, f"{HOME}/a", f"{HOME}/b", "https://feeds.example/a")
    requests = [call.args[0] for call in crawler.engine.download_async.call_args_list]
    assert [request.url for request in requests] == [f"{HOME}/robots.txt", "https://feeds.example/robots.txt"]
    assert all(request.meta["allow_offsite"] and request.meta["dont_obey_robotstxt"] for request in requests)


@pytest.mark.parametrize("delay_s", [7, 9000])
def test_the_whole_crawl_delay_slows_down_the_host(throttles, delay_s):
    find_refusals(make_crawler(f"User-agent: *\nCrawl-delay: {delay_s}"), HOME)
    assert throttles.get(SLOT).delay_s == delay_s


@pytest.mark.parametrize(("delay_s", "is_announced"), [(7, False), (600, True)])
def test_a_long_wait_is_announced(caplog, delay_s, is_announced):
    find_refusals(make_crawler(f"User-agent: *\nCrawl-delay: {delay_s}"), HOME)
    assert (f"a wait of {delay_s} s" in caplog.text) == is_announced


@pytest.mark.parametrize("status", [200, 201, 203, 206])
def test_the_rules_count_with_any_successful_status(status):
    assert find_refusals(make_crawler(DISALLOW_ALL, status), f"{HOME}/story") == [RobotsForbidden]


def test_a_signal_against_search_applies_to_pages_but_not_to_their_resources():
    crawler = make_crawler("User-agent: *\nContent-Signal: search=no\nAllow: /")
    assert find_refusals(crawler, f"{HOME}/story") == [SearchForbidden]
    assert find_refusals(crawler, f"{HOME}/script.js", is_resource=True) == [None]


class RefusingParser:
    @classmethod
    def from_crawler(cls, crawler, body):
        return cls()

    def allowed(self, url, agent):
        return False


@pytest.mark.parametrize(("status", "refusal"), [(200, RobotsForbidden), (404, None)])
def test_a_projects_own_parser_decides_if_there_is_a_file(status, refusal):
    assert find_refusals(make_crawler(status=status, ROBOTSTXT_PARSER=RefusingParser), HOME) == [refusal]


@pytest.mark.parametrize(("error", "cause"), [(None, ""), (DownloadTimeoutError(), "timeout")])
def test_a_failure_of_the_network_is_told_from_an_error_of_the_server(error, cause):
    robots = Robots.from_crawler(make_crawler(status=503, error=error))
    with pytest.raises(RobotsUnreachable) as raised:
        asyncio.run(robots.process_request(Request(HOME, meta={"download_slot": SLOT})))
    assert raised.value.cause == cause
