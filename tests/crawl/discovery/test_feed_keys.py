"""The key in the URL of a private feed is recognised."""

import pytest

from aggregator.crawl.discovery.feed_keys import find_feed_keys

KEY = "x7Kq2VbN9sLw4TzR"


@pytest.mark.parametrize(
    ("path", "secrets"),
    [
        ("/feed?api_key=42&lang=en", {"api_key=42"}),
        ("/feed?token=ab%2Fcdef", {"token=ab%2Fcdef", "ab%2Fcdef", "ab/cdef"}),
        (f"/feed?u={KEY}", {KEY}),
        (f"/private/{KEY}.rss", {KEY}),
        ("/celebrity-news-2026/rss?keyword=wedding&author=ada", set()),
    ],
)
def test_a_key_is_known_by_its_name_or_its_look(path: str, secrets: set[str]) -> None:
    assert set(find_feed_keys([f"https://quay.example{path}"])) == secrets
