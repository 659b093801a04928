"""What a printed date leaves out comes from the feed, or else from the outlet's clock."""

from dataclasses import replace
from datetime import datetime, timedelta
from random import Random
from zoneinfo import ZoneInfo

import pytest

from aggregator.reading import Reading
from aggregator.reading.dates.dates import extract_dates
from tests.support.pages import make_article, make_page, utc

NOW = utc(2027, 1, 3, 13)  # a Sunday
ZONES = {
    "HST": "Pacific/Honolulu",
    "PT": "America/Los_Angeles",
    "ET": "America/New_York",
    "GMT": "UTC",
    "IST": "Asia/Kolkata",
    "KST": "Asia/Seoul",
    "AEDT": "Australia/Sydney",
    "+1400": "Pacific/Kiritimati",
}
# The turn of the year, a leap day, and the start of summer time in America.
MIDNIGHTS = (utc(2027, 1, 1), utc(2028, 3, 1), utc(2027, 3, 15))


def read_date(text: str, fetched: datetime = NOW, listed: datetime | None = None, **markup: str) -> datetime | None:
    page = make_page(make_article(before=f"<span class='date'>{text}</span>", **markup), listed=listed)
    return extract_dates(Reading.open(replace(page, fetched=fetched))).published


@pytest.mark.parametrize("day_format", ["%b %d,", "%d.%m.", "%d.%m.%y", "%A", "{day} at"])
def test_a_fresh_story_has_its_time_in_any_zone_and_at_any_hour(day_format: str, rng: Random) -> None:
    for _ in range(30):
        name = rng.choice(list(ZONES))
        zone = ZoneInfo(ZONES[name])
        fetched = rng.choice(MIDNIGHTS) + timedelta(minutes=rng.randrange(-1440, 1440))
        published = fetched - timedelta(minutes=rng.choice([0, 20, rng.randrange(22 * 60)]))
        local = published.astimezone(zone)
        day = "Today" if local.date() == fetched.astimezone(zone).date() else "Yesterday"
        text = local.strftime(f"{day_format.format(day=day)} %H:%M")
        assert read_date(f"{text} {name}", fetched) == published, (text, name, fetched)
        assert read_date(f"{text} {name}", fetched, listed=published) == published, (text, name, fetched)
        assert read_date(text, fetched, listed=published) == published, (text, name, fetched)


@pytest.mark.parametrize("text", ["Nov 5, 6:10 PM IST", "Tuesday 6:10 PM IST", "Today at 6:10 PM", "Nov 5"])
def test_a_feed_that_agrees_completes_the_date_however_late_the_fetch_is(text: str) -> None:
    listed = utc(2024, 11, 5, 12, 40)
    assert read_date(text, listed=listed) == listed


@pytest.mark.parametrize("listed", [None, NOW, utc(1, 1, 1), utc(9999, 12, 31)])
@pytest.mark.parametrize(
    ("text", "published"),
    [
        ("Dec 29", utc(2026, 12, 29)),
        ("Nov 5, 2026", utc(2026, 11, 5)),
        ("Monday 9:20 AM ET", utc(2026, 12, 28, 14, 20)),
        ("Sunday 11:20 PM ET", utc(2026, 12, 28, 4, 20)),
        ("Yesterday at 7:20 AM ET", utc(2027, 1, 2, 12, 20)),
    ],
)
def test_an_old_story_stays_old_whatever_its_feed_says(text: str, published: datetime, listed: datetime | None) -> None:
    assert read_date(text, listed=listed) == published


def test_the_last_update_shows_the_outlets_clock() -> None:
    head = "<meta property='article:modified_time' content='2027-01-04T01:30:00+13:00'>"
    assert read_date("Today at 1:20 AM", head=head) == utc(2027, 1, 3, 12, 20)


@pytest.mark.parametrize(
    ("language", "text", "published"),
    [
        ("en", "Jan 3, 18:10", utc(2027, 1, 3, 18, 10)),
        ("en", "11:10 Jan 3", utc(2027, 1, 3)),
        ("en", "Sunday 3 January, 18:10 IST", utc(2027, 1, 3, 12, 40)),
        ("de", "Sonntag 03.01. 13.40 Uhr", utc(2027, 1, 3, 12, 40)),
        ("it", "17 set 2026", utc(2026, 9, 17)),
        ("tr", "17 Mart 2026 14:20", utc(2026, 3, 17, 14, 20)),
        ("pt", "1º de dezembro de 2026", utc(2026, 12, 1)),
    ],
)
def test_no_part_of_a_date_is_taken_for_another(language: str, text: str, published: datetime) -> None:
    assert read_date(text, language=language) == published


def test_an_impossible_offset_is_no_error() -> None:
    head = "<meta property='article:published_time' content='20270103T10:00+48:00'>"
    assert read_date("", head=head) == utc(2027, 1, 1, 10)


def test_a_wrong_zone_does_not_date_a_story_a_year_ago() -> None:
    assert read_date("Jan 3, 12:30 PM ET").date() == NOW.date()


@pytest.mark.parametrize("listed", [None, utc(1, 1, 1), utc(9999, 12, 31)])
@pytest.mark.parametrize(("text", "published"), [("Nov 5", utc(2026, 11, 5)), ("Jan 9", utc(2026, 1, 9))])
def test_a_day_of_long_ago_counts_if_no_feed_has_a_possible_date(text, published, listed) -> None:
    page = make_page(make_article(before=f"<time>{text}</time>"), listed=listed)
    assert extract_dates(Reading.open(replace(page, fetched=NOW))).published == published


@pytest.mark.parametrize("words", ["Tour starts", "<b>Tour starts</b>", "<a>Mira</a> tours from"])
def test_a_time_element_within_a_line_does_not_overrule_the_feed(words: str) -> None:
    page = make_page(make_article(before=f"<p>{words} <time>March 14</time></p>"), listed=NOW)
    assert extract_dates(Reading.open(replace(page, fetched=NOW))).published == NOW


@pytest.mark.parametrize(
    "box",
    [
        "<div><time>April 14</time><div>Harbour Hall</div></div>",
        "<dl><dt>In cinemas</dt><dd><time>April 14</time></dd></dl>",
        "<div class='tour-date'>April 14th</div>",
        "<div class='event-date'>April 14th at 8:00 pm</div>",
    ],
)
def test_the_day_of_something_else_does_not_overrule_the_feed(box: str) -> None:
    page = make_page(make_article(before=box), listed=NOW)
    assert extract_dates(Reading.open(replace(page, fetched=NOW))).published == NOW


def test_the_length_of_a_story_is_no_date() -> None:
    assert extract_dates(Reading.open(make_page(make_article(before="<time>5 Min.</time>")))).published is None


def test_the_tags_of_a_post_do_not_rule_out_its_date() -> None:
    page = make_page(make_article(before="<div class='tag-world-tour'><span class='date'>Nov 5</span></div>"))
    assert extract_dates(Reading.open(page)).published == utc(2026, 11, 5)
