"""`aggregator sites check --save` leaves out the key of a feed."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.spiders.discovery.feed_keys import find_feed_keys
from tests.support.mock_site import MockResponse, MockSite
from tests.support.pages import make_article
from tests.support.project import Project

KEY = "x7Kq2VbN9sLw4TzR"


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        yield site


def test_a_saved_check_has_no_key_and_can_be_repeated(site: MockSite, tmp_path: Path) -> None:
    newsroom = Project(tmp_path, site.address)
    site.responses[f"/feed?key={KEY}"] = MockResponse(b"", 302, {"Location": f"/new/{KEY}"})
    site.add_feed(f"/new/{KEY}", f"/story/1?member={KEY}")
    site.put(f"/story/1?member={KEY}", make_article())
    newsroom.add_site("quay", site.url(f"/feed?key={KEY}"))
    live = newsroom.run("sites", "check", "quay", "--save", "quay.warc")
    repeated = newsroom.run("sites", "check", "quay", "--from", "quay.warc")
    assert "ok   body: " in live.stdout
    assert repeated.stdout == live.stdout
    assert KEY not in (newsroom.folder / "quay.warc").read_text() + live.stdout + live.stderr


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
