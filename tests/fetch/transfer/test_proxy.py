"""The PROXY setting."""

import pytest

from aggregator.errors import BadSetting
from aggregator.fetch.transfer.sessions import parse_proxy
from tests.support.fetcher import Fetcher
from tests.support.mock_site import MockSite

STORY_URL = "http://news.example/story"  # not in DNS, so only the proxy can serve it


def test_all_requests_go_through_the_proxy_which_resolves_the_names(fetcher: Fetcher) -> None:
    with MockSite() as proxy:
        proxy.add_story(STORY_URL)
        result = fetcher.fetch(STORY_URL, PROXY=f"http://{proxy.address}")
        assert [path for path, _ in proxy.requests] == ["http://news.example/robots.txt", STORY_URL]
    assert result.outcomes[STORY_URL].reason is None


def test_a_private_ip_address_is_rejected_before_it_reaches_the_proxy(fetcher: Fetcher) -> None:
    with MockSite() as private_site, MockSite() as proxy:
        url = private_site.url("/story")
        result = fetcher.fetch(url, PROXY=f"http://{proxy.address}")
        assert result.outcomes[url].reason == "forbidden address"
        assert private_site.requests == []
        assert proxy.requests == []


def test_an_allowed_private_host_is_requested_directly(fetcher: Fetcher) -> None:
    with MockSite() as allowed_site, MockSite() as proxy:
        url = allowed_site.url(allowed_site.add_story("/story"))
        result = fetcher.fetch(url, PROXY=f"http://{proxy.address}", ALLOWED_PRIVATE_HOSTS=[allowed_site.address])
        assert result.outcomes[url].reason is None
        assert proxy.requests == []


@pytest.mark.parametrize("text", ["proxy", "socks5://a.example:1", "http://", "http://a.example/path", "http://["])
def test_an_invalid_proxy_raises_bad_setting(text: str) -> None:
    with pytest.raises(BadSetting, match="PROXY"):
        parse_proxy(text)
