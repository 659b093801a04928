"""Timestamps, entities and charsets as real feeds write them."""

from datetime import UTC, datetime

import pytest

from aggregator.crawl.discovery.markup import fix_entities
from aggregator.crawl.discovery.timestamps import parse_timestamp

NINE_AM = datetime(2026, 6, 20, 9, tzinfo=UTC)


@pytest.mark.parametrize(
    "text",
    [
        "Sat, 20 Jun 2026 09:00:00 GMT",
        "Sat, 20 Jun 26 12:00:00 +0300",
        "Sat, 20 Jun 2026 11:00:00 CEST",
        "Sat, 20 Jun 2026 10:00:00 CET",
        "Sat, 20 Jun 2026 10:00:00 BST",
        "Sat, 20 Jun 2026 14:30:00 IST",
        "Sat, 20 Jun 2026 19:00:00 AEST",
        "Sat, 20 Jun 2026 06:00:00 BRT",
        "Sat, 20 Jun 2026 05:00:00 EDT",
        "Sat, 20 Jun 2026 05:00:00 ET",
        "Sat, 20 Jun 2026 10:00:00 GMT+0100",
        "Sat, 20 Jun 2026 10:00:00 GMT+1",
        "20 Jun 2026 04:00 -0500",
        "Saturday, 20 June 2026 09:00:00 GMT",
        "Sat, 20 Jun 2026 11:00:00 +02:00",
        "Sat, 20 Jun 2026 5:00 AM EDT",
        "Sa, 20 Jun 2026 09:00:00 GMT",
        "sáb, 20 jun 2026 11:00:00 +0200",
        "sam, 20 juin 2026 11:00:00 +0200",
        "сб, 20 июн 2026 12:00:00 +0300",
        "Sat, 20 Jun 2026 02:00:00 America/Los_Angeles",
        "Sat, 20 Jun 2026 09:00:00 Nowhere/Atlantis",
        "Sat, 20 Jun 2026 14:30:00+5:30",
        "Sat, 20 Jun 2026 04:00:00 --0500",
        "Sat Jun 20 11:00:00 CEST 2026",
        "2026-06-20T11:00:00+02:00Z",
        "06/20/26 09:00:00",
        "20.06.26 09:00",
        "2026年06月20日 09:00",
        "1781946000",
        "1781946000000",
        "2026-06-20 09:00:00",
        " 2026-06-20T11:00+02:00\n",
    ],
)
def test_every_timestamp_format_parses_to_the_same_time(text: str) -> None:
    assert parse_timestamp(text) == NINE_AM


def test_day_and_month_names_are_parsed_in_the_language_of_the_feed() -> None:
    assert parse_timestamp("Po, 1 srpna 2026 09:00:00 GMT", "cs-CZ") == datetime(2026, 8, 1, 9, tzinfo=UTC)
    assert parse_timestamp("Cmt, 20 Haz 2026 12:00:00 +0300", "tr") == NINE_AM


@pytest.mark.parametrize(
    ("text", "language", "month"),
    [
        ("05/06/2026 09:00", "", 5),
        ("05/06/2026 09:00", "en-US", 5),
        ("05/06/2026 09:00", "en-GB", 6),
        ("05/06/2026 09:00", "es", 6),
    ],
)
def test_the_language_decides_the_order_of_day_and_month(text: str, language: str, month: int) -> None:
    timestamp = parse_timestamp(text, language)
    assert timestamp
    assert timestamp.month == month


@pytest.mark.parametrize(
    "text",
    [
        *("", "yesterday", "soon", "Fri, 99 Foo 0000 99:99:99", "9999-99-99", "2026-06", "0000-00-00 00:00:00"),
        *("Wed, 30 Nov -0001 00:00:00 +0000", "Mon, 01 Jan 0001 00:00:00 +0000", "Thu, 01 Jan 1970 00:00:00 GMT"),
    ],
)
def test_an_invalid_or_placeholder_date_gives_none(text: str) -> None:
    assert parse_timestamp(text) is None


def test_bare_ampersands_and_html_entities_are_converted_to_xml() -> None:
    assert fix_entities(b"a?x=1&y=2&amp;z=3 caf&eacute; &#230;&#xe6; &nope; &") == (
        b"a?x=1&amp;y=2&amp;z=3 caf&#233; &#230;&#xe6; &amp;nope; &amp;"
    )


def test_cdata_is_left_unchanged() -> None:
    assert fix_entities(b"<![CDATA[?a=1&b=2]]>&") == b"<![CDATA[?a=1&b=2]]>&amp;"
