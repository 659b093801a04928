"""The User-Agent header."""

import pytest

from aggregator import __version__
from aggregator.errors import BadSetting
from aggregator.fetch.identity import robots_name, user_agent


def test_the_user_agent_names_product_version_and_contact() -> None:
    assert user_agent(" https://news.example/bot ") == f"CelebrityAggregator/{__version__} (+https://news.example/bot)"


def test_without_a_contact_the_user_agent_has_only_product_and_version() -> None:
    assert user_agent("") == f"CelebrityAggregator/{__version__}"


@pytest.mark.parametrize("contact", ["a\r\nX-Evil: 1", "a\nb", "x) Mozilla/5.0 (", "café@news.example", "x" * 500])
def test_a_contact_that_is_invalid_in_a_header_is_rejected(contact: str) -> None:
    with pytest.raises(BadSetting, match="CONTACT"):
        user_agent(contact)


def test_a_mail_address_is_sent_unchanged() -> None:
    assert user_agent("desk@news.example").endswith(" (desk@news.example)")


def test_the_default_contact_of_earlier_releases_is_not_sent() -> None:
    assert user_agent("https://github.com/celebrity-aggregator") == f"CelebrityAggregator/{__version__}"


@pytest.mark.parametrize(
    "agent",
    [
        "GossipDesk",
        "GossipDesk/1.0 (compatible; OtherBot/2.1)",
        "GossipDesk (+https://news.example/bot)",
        "Mozilla/5.0 (compatible; GossipDesk/1.0; +https://news.example/bot)",
        "Mozilla/5.0 AppleWebKit/537.36 (KHTML, like Gecko; compatible; GossipDesk) Chrome/120.0 Safari/537.36",
        "Mozilla/5.0 (X11; Linux x86_64) Gecko/20100101 Firefox/128.0 GossipDesk/1.0",
        "Mozilla/5.0 (compatible; MSIE 10.0; Windows NT 6.1; Trident/6.0) GossipDesk/1.0",
        "Mozilla/5.0 HeadlessChrome/120.0 Safari/537.36 Edg/120.0 OPR/106.0 GossipDesk/1.0",
    ],
)
def test_the_crawlers_own_name_is_found_in_a_user_agent(agent: str) -> None:
    assert robots_name(agent) == robots_name(None, agent) == "GossipDesk"


def test_the_user_agent_of_a_browser_has_no_other_name() -> None:
    assert robots_name("Mozilla/5.0 (X11; Linux x86_64) Gecko/20100101 Firefox/128.0") == "Mozilla"
