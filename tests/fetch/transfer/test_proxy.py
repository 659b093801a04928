"""The one proxy that a user trusts."""

import pytest

from aggregator.errors import BadSetting
from aggregator.fetch.transfer.sessions import parse_proxy
from tests.fetch.crawls import Crawls
from tests.spiders.paper import Paper

STORY = "http://news.example/story"  # a name that nobody can resolve: only the proxy knows it


def test_all_requests_go_through_the_proxy_which_resolves_the_names(crawls: Crawls) -> None:
    with Paper() as trusted:
        trusted.story(STORY)
        crawl = crawls.crawl(STORY, PROXY=f"http://{trusted.address}")
        assert [path for path, _ in trusted.asked] == ["http://news.example/robots.txt", STORY]
    assert crawl.outcomes[STORY].reason is None


def test_a_private_address_that_is_written_as_a_number_is_refused_here(crawls: Crawls) -> None:
    with Paper() as private, Paper() as trusted:
        url = private.url("/story")
        crawl = crawls.crawl(url, PROXY=f"http://{trusted.address}")
        assert crawl.outcomes[url].reason == "forbidden address"
        assert private.asked == []
        assert trusted.asked == []


def test_an_allowed_private_host_is_asked_directly(crawls: Crawls) -> None:
    with Paper() as own, Paper() as trusted:
        url = own.url(own.story("/story"))
        crawl = crawls.crawl(url, PROXY=f"http://{trusted.address}", ALLOWED_PRIVATE_HOSTS=[own.address])
        assert crawl.outcomes[url].reason is None
        assert trusted.asked == []


@pytest.mark.parametrize("text", ["proxy", "socks5://a.example:1", "http://", "http://a.example/path", "http://["])
def test_what_is_no_proxy_is_a_named_error(text: str) -> None:
    with pytest.raises(BadSetting, match="PROXY"):
        parse_proxy(text)
