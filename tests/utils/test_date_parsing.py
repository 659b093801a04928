from datetime import UTC, datetime, timedelta

import pytest

from aggregator.utils.date_parsing import parse_date
from tests.support.pages import FETCHED


def utc(*parts: int) -> datetime:
    return datetime(*parts, tzinfo=UTC)  # type: ignore[misc,arg-type]


def parse_datetime(text: str) -> datetime | None:
    parsed = parse_date(text, FETCHED)
    return parsed.when if parsed else None


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("2 weeks ago", utc(2026, 11, 9)),
        ("yesterday", utc(2026, 11, 22)),
        ("2 hours ago", utc(2026, 11, 23, 10)),
        ("2020-11-05", utc(2020, 11, 5)),
        ("2020-11-05T15:45:00-05:00", utc(2020, 11, 5, 20, 45)),
        ("20201105T154500Z", utc(2020, 11, 5, 15, 45)),
        ("2020-11-05 15:45:00+0100", utc(2020, 11, 5, 14, 45)),
        ("2020-11-05T15:45:00+05:30", utc(2020, 11, 5, 10, 15)),
        ("1604591100", utc(2020, 11, 5, 15, 45)),
        ("Thu, 05 Nov 2020 15:45:00 GMT", utc(2020, 11, 5, 15, 45)),
        ("Thu, 05 Nov 2020 10:45:00 ET", utc(2020, 11, 5, 15, 45)),
        ("Nov. 5th, 2020 3:45 PM EST", utc(2020, 11, 5, 20, 45)),
        ("July 5, 2020 3:45 p.m. ET", utc(2020, 7, 5, 19, 45)),
        ("July 5, 2020 3:45 PM PT", utc(2020, 7, 5, 22, 45)),
        ("July 5, 2020 3:45 PM Eastern Daylight Time", utc(2020, 7, 5, 19, 45)),
        ("July 5, 2020 3:45 PM CEST", utc(2020, 7, 5, 13, 45)),
        ("July 5, 2020 3:45 PM JST", utc(2020, 7, 5, 6, 45)),
        ("5 Nov 2020 15:45 CET", utc(2020, 11, 5, 14, 45)),
        ("5 Nov 2020 15:45 HRS", utc(2020, 11, 5, 15, 45)),  # no zone
        ("5 نوفمبر 2020 3:45 م", utc(2020, 11, 5, 15, 45)),
        ("July 5, 2020 3:45 PM (GMT+5:30)", utc(2020, 7, 5, 10, 15)),
        ("20201105154500", utc(2020, 11, 5, 15, 45)),
        ("2020-11-05T24:00:00Z", utc(2020, 11, 6)),
        ("2020", utc(2020, 1, 1)),
        ("November 2020", utc(2020, 11, 1)),
        ("3 months ago", utc(2026, 8, 23)),
        ("5 Nov 2020", utc(2020, 11, 5)),
    ],
)
def test_common_date_formats_are_parsed_to_utc(text: str, expected: datetime) -> None:
    assert parse_datetime(text) == expected


@pytest.mark.parametrize(
    "text", ["", "the harbour", "2020-13-45", "x" * 500, "99999999999999", "Xxx, 45 Foo 2020 1:1", "in"]
)
def test_text_that_is_not_a_date_returns_none(text: str) -> None:
    assert parse_datetime(text) is None


def test_a_bare_weekday_is_in_the_past() -> None:
    friday = parse_datetime("friday")
    assert friday is not None
    assert friday < FETCHED
    assert friday.weekday() == 4


@pytest.mark.parametrize(
    ("text", "language"),
    [("5 novembre 2020 à 15h45", "fr"), ("5. November 2020, 15:45", "de"), ("5 de noviembre de 2020 15:45", "es")],
)
def test_dates_in_other_languages_are_parsed(text: str, language: str) -> None:
    parsed = parse_date(text, FETCHED, languages=(language,))
    assert parsed is not None
    assert parsed.when == utc(2020, 11, 5, 15, 45)
    assert parsed.has_time
    assert not parsed.has_zone


@pytest.mark.parametrize(
    "text", ["5 novembre, 2020", "05-nov-2020", "Donnerstag, 5. November 2020", "5 листопада 2020"]
)
def test_month_names_of_common_languages_are_parsed_without_a_language_hint(text: str) -> None:
    assert parse_datetime(text) == utc(2020, 11, 5)


def test_an_ambiguous_month_name_is_parsed_in_the_language_of_the_page() -> None:
    polish, croatian = (parse_date("5 listopad 2020", FETCHED, languages=(code,)) for code in ("pl", "hr"))
    assert polish is not None
    assert croatian is not None
    assert polish.when == utc(2020, 11, 5)
    assert croatian.when == utc(2020, 10, 5)


def test_an_unknown_language_falls_back_to_english() -> None:
    parsed = parse_date("5 November 2020", FETCHED, languages=("tlh",))
    assert parsed is not None
    assert parsed.when == utc(2020, 11, 5)


def test_the_order_of_day_and_month_follows_the_country() -> None:
    british, american = (parse_date("05/11/2020", FETCHED, is_day_first=first) for first in (True, None))
    assert british is not None
    assert american is not None
    assert british.when == utc(2020, 11, 5)
    assert american.when == utc(2020, 5, 11)


def test_a_dotted_date_has_no_time() -> None:
    parsed = parse_date("05.11.2026", FETCHED, is_day_first=True)
    assert parsed is not None
    assert not parsed.has_time


@pytest.mark.parametrize(
    ("text", "language", "has_time"),
    [
        ("2 ore fa", "it", True),
        ("2 uur geleden", "nl", True),
        ("3 saat önce", "tr", True),
        ("2020年11月5日 15時45分", "ja", True),
        ("November 5, 2020, noon", "en", True),
        ("5 Nov 2020 00:00", "en", True),
        ("3 days ago", "en", False),
        ("gestern", "de", False),
        ("5. November 2020", "de", False),
    ],
)
def test_a_time_of_day_is_detected_in_any_language(text: str, language: str, has_time: bool) -> None:
    parsed = parse_date(text, FETCHED, languages=(language,))
    assert parsed is not None
    assert parsed.has_time == has_time


def test_a_date_without_a_time_is_midnight_in_utc() -> None:
    parsed = parse_date("yesterday", FETCHED)
    assert parsed is not None
    assert parsed.when == utc(2026, 11, 22)
    assert parsed.has_time is False


@pytest.mark.parametrize("text", ["05.11.2020", "5.11.20", "05. 11. 2020"])
def test_a_dotted_date_is_parsed_day_first(text: str) -> None:
    parsed = parse_date(text, FETCHED)
    assert parsed is not None
    assert parsed.when == utc(2020, 11, 5)


@pytest.mark.parametrize(
    ("text", "hours"),
    [
        ("2020-11-05T15:45:00-05:00", -5),
        ("July 5, 2020 3:45 PM ET", -4),
        ("5 July 2020 15:45 CEST", 2),
        ("Thu, 05 Nov 2020 15:45:00 +0100", 1),
    ],
)
def test_the_utc_offset_is_recorded(text: str, hours: int) -> None:
    parsed = parse_date(text, FETCHED)
    assert parsed is not None
    assert parsed.offset == timedelta(hours=hours)


@pytest.mark.parametrize(
    "text", ["2020-11-05T15:45:00Z", "2020-11-05T15:45:00+00:00", "2020-11-05T15:45", "2020-11-05", "1604591100"]
)
def test_no_offset_is_recorded_for_utc_or_a_missing_zone(text: str) -> None:
    parsed = parse_date(text, FETCHED)
    assert parsed is not None
    assert parsed.offset is None


@pytest.mark.parametrize("text", ["2020", "November 2020", "3 months ago", "a year ago"])
def test_a_month_or_a_year_has_no_day(text: str) -> None:
    parsed = parse_date(text, FETCHED)
    assert parsed is not None
    assert not parsed.has_day


@pytest.mark.parametrize(
    ("language", "text", "expected"),
    [
        ("pt", "05/11/2026 às 14h30", utc(2026, 11, 5, 14, 30)),
        ("pt", "05/11/26 às 9h", utc(2026, 11, 5, 9)),
        ("pt", "05/11/2026 - 14h30min", utc(2026, 11, 5, 14, 30)),
        ("pt", "5 de novembro de 2026 às 14h30", utc(2026, 11, 5, 14, 30)),
        ("pt", "ontem às 14h30", utc(2026, 11, 22, 14, 30)),
        ("es", "05/11/2026 a las 14h30", utc(2026, 11, 5, 14, 30)),
        ("fr", "5 novembre 2026 à 14 h 30", utc(2026, 11, 5, 14, 30)),
        ("pt", "há 2h", utc(2026, 11, 23, 10)),
        ("en", "2h ago", utc(2026, 11, 23, 10)),
    ],
)
def test_an_hour_with_an_h_is_a_time_after_a_day_and_a_duration_elsewhere(
    language: str, text: str, expected: datetime
) -> None:
    parsed = parse_date(text, FETCHED, languages=(language,), is_day_first=True)
    assert parsed
    assert parsed.when == expected
