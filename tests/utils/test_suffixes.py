"""Registered domains."""

import pytest

from aggregator.utils.suffixes import registered_domain


@pytest.mark.parametrize(
    ("host", "domain"),
    [
        ("www.bbc.co.uk", "bbc.co.uk"),
        ("co.uk", "co.uk"),
        ("gossip.blogspot.com", "gossip.blogspot.com"),
        ("127.0.0.1", ""),
        ("::1", ""),
        ("localhost", ""),
        ("www.news.example", ""),
        ("", ""),
    ],
)
def test_the_registered_domain_is_extracted_from_a_host(host: str, domain: str) -> None:
    assert registered_domain(host) == domain
