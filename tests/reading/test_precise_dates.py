"""A precise time beats a vague one, and a day is not given a time."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.model import Page, Story
from aggregator.reading import Reading
from aggregator.reading.dates.dates import extract_dates
from aggregator.reading.headline import reading_from_headline
from aggregator.revisions.merge import merge_story

NOW = datetime(2026, 11, 5, 20, 10, tzinfo=UTC)
URL = "https://quay.example/nova-vale-leaves"
TEXT = "<p>Nova Vale has left the island after six years, and she took both of her dogs with her on the ferry.</p>" * 30


def read(above: str, below: str = "", url: str = URL, at: datetime = NOW, listed: datetime | None = None) -> Story:
    markup = f"<title>Nova Vale leaves</title><article><h1>Nova Vale leaves</h1>{above}{TEXT}{below}</article>"
    return extract_dates(Reading.open(Page(url, markup.encode(), "quay", at, listed=listed)))


def test_a_time_below_the_text_beats_the_day_in_the_url() -> None:
    below = '<footer><time datetime="2026-11-05T12:10:00-08:00">November 5, 2026</time></footer>'
    assert read("", below, "https://quay.example/2026/11/05/nova-vale-leaves").published == NOW


@pytest.mark.parametrize(
    ("on_page", "in_feed", "expected"),
    [
        ("11:07Z", "19:07", "19:07"),
        ("11:07Z", "19:09", "11:07"),
        ("19:07Z", "22:07", "19:07"),
        ("11:07-08:00", "11:07", "19:07"),
    ],
)
def test_a_feed_corrects_only_the_zone_of_a_page(on_page: str, in_feed: str, expected: str) -> None:
    meta = f'<meta property="article:published_time" content="2026-11-05T{on_page}">'
    assert f"{read(meta, listed=datetime.fromisoformat(f'2026-11-05T{in_feed}Z')).published:%H:%M}" == expected


def test_a_feed_that_gives_the_time_of_the_update_does_not_correct_the_zone() -> None:
    published = '<meta property="article:published_time" content="2026-11-05T11:07Z">'
    updated = '<meta property="article:modified_time" content="2026-11-05T14:07Z">'
    story = read(published + updated, listed=datetime(2026, 11, 5, 14, 7, tzinfo=UTC))
    assert story.published == datetime(2026, 11, 5, 11, 7, tzinfo=UTC)


@pytest.mark.parametrize(("hours", "age"), [(6.5, "6 hours"), (80, "3 days"), (200, "1 week")])
def test_a_greater_age_does_not_replace_the_stored_minute(hours: float, age: str) -> None:
    first = read('<span class="date">10 minutes ago</span>')
    later = read(f'<span class="date">{age} ago</span>', at=NOW + timedelta(hours=hours))
    for one, other in ((first, later), (later, first)):
        assert merge_story(merge_story(None, one), other).published == NOW - timedelta(minutes=10)


@pytest.mark.parametrize(("date", "precision"), [("2026-11-05", "day"), ("Wed, 04 Nov 2026 19:00:00 -0500", "minute")])
def test_a_headline_has_the_precision_of_its_feed(date: str, precision: str) -> None:
    item = f"<item><title>Nova Vale leaves</title><link>{URL}</link><pubDate>{date}</pubDate></item>"
    (link,) = parse_feed(f'<rss version="2.0"><channel>{item}</channel></rss>'.encode(), "https://quay.example/feed")
    assert link.headline
    assert reading_from_headline(Page(URL, b"", "quay", NOW), link.headline).story.published_precision == precision
