"""Counts, charts and the order by date cover the period that was asked for, on every backend."""

from collections.abc import Iterator
from datetime import UTC, datetime
from io import BytesIO

import pytest
from openpyxl import load_workbook
from starlette.testclient import TestClient

from tests.support.backends import BACKENDS, open_filled_index
from tests.support.stories import make_story
from tests.support.web import get_json, get_page, get_text, list_headlines, list_titles, make_app, make_client

TIMES = {
    "Regatta opens": datetime(2024, 12, 5, 12, tzinfo=UTC),
    "Storm delays regatta": datetime(2025, 3, 10, 12, tzinfo=UTC),
    "Regatta gets a sponsor": datetime(2025, 5, 31, 20, tzinfo=UTC),
    "Crowds leave regatta": datetime(2025, 12, 30, 12, tzinfo=UTC),
    "Regatta moves north": datetime(2026, 11, 18, 12, tzinfo=UTC),
}


@pytest.fixture(scope="module", params=BACKENDS)
def client(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[TestClient]:
    stories = [make_story(f"s{n}", title, published=time) for n, (title, time) in enumerate(TIMES.items())]
    with open_filled_index(stories, request, tmp_path_factory) as index:
        yield make_client(make_app(index))


@pytest.mark.parametrize(
    ("parameters", "first_day", "rows", "stories"),
    [
        ({"q": "regatta in march 2025"}, "2025-03-01", 31, 1),
        ({"q": "regatta since:2025-03-01 until:2025-05-31", "unit": "week"}, "2025-02-24", 14, 2),
        ({"q": "regatta in 2025", "unit": "month"}, "2025-01-01", 12, 3),
        ({"q": "regatta in 2025", "since": "2025-05-01", "unit": "month"}, "2025-05-01", 8, 2),
        ({"q": "regatta before 2026", "unit": "month"}, "2024-12-01", 13, 4),
        ({"q": "regatta this year", "unit": "month"}, "2026-01-01", 11, 1),
        ({"q": "regatta", "unit": "month"}, "2025-12-01", 12, 2),
    ],
)
def test_the_rows_cover_the_period(client, parameters, first_day, rows, stories):
    timeline = get_json(client, "/search/timeline", **parameters)
    counts = [period["stories"] for period in timeline["periods"]]
    assert (timeline["periods"][0]["start"][:10], len(counts), sum(counts)) == (first_day, rows, stories)
    assert timeline["notes"] == []


@pytest.mark.parametrize("unit", ["hour", "day", "week", "month"])
def test_a_typed_period_with_too_many_rows_gives_the_latest(client, unit):
    timeline = get_json(client, "/search/timeline", q="regatta since 1950", unit=unit)
    assert len(timeline["periods"]) == 400
    assert timeline["periods"][-1] == get_json(client, "/search/timeline", q="regatta", unit=unit)["periods"][-1]
    assert f"latest 400 {unit}s" in timeline["notes"][0]


def test_until_alone_keeps_its_default_range_and_says_what_is_missing(client):
    timeline = get_json(client, "/search/timeline", q="regatta", until="2025-12-31")
    assert len(timeline["periods"]) == 30
    assert "Earlier stories are not counted" in timeline["notes"][0]


def test_months_begin_in_the_time_zone(client):
    dates = {"since": "2025-05", "until": "2025-06", "unit": "month", "timezone": "Asia/Tokyo"}
    assert [period["stories"] for period in get_json(client, "/search/timeline", **dates)["periods"]] == [0, 1]


def test_a_search_is_paged_oldest_first(client):
    first = get_json(client, "/search", q="regatta", sort="oldest", limit=3)
    second = get_json(client, "/search", q="regatta", sort="oldest", limit=3, after=first["next"])
    assert list_titles(first) + list_titles(second) == list(TIMES)
    assert list_headlines(get_page(client, "/search?q=regatta&sort=oldest")) == list(TIMES)


@pytest.mark.parametrize(
    "query",
    ["regatta in 2025", "regatta AND published:2025", "since:2025 until:2025 regatta", "regatta in 2025&since=2020"],
)
def test_a_report_covers_the_period_in_its_query(client, query):
    expected = get_page(client, "/report?q=regatta&period=2025")
    assert get_text(get_page(client, f"/report?q={query}")) == get_text(expected)


@pytest.mark.parametrize(
    "query",
    ["regatta until:today", "regatta since:2015", "since:2025", "regatta (cup OR since:2025-06-01) since:2025"],
)
def test_any_query_that_a_watch_accepts_has_a_report(client, query):
    assert client.get(f"/report.xlsx?q={query}").status_code == 200


def test_a_report_refuses_a_past_period_without_a_start(client):
    assert "has no start" in get_text(get_page(client, "/report?q=regatta until:2025", 400))


def test_a_report_refuses_dates_outside_the_period_in_its_query(client):
    assert "leave out one of the two" in get_text(get_page(client, "/report?q=regatta in 2025&since=2026", 400))


def test_the_link_of_a_weekly_report_ignores_a_time_as_its_watch_does(client):
    page = get_page(client, "/report?q=regatta today&since=2025-03-10&until=2025-03-16")
    assert "List 1 story" in get_text(page)


@pytest.mark.parametrize(
    ("since", "bars", "label"), [("2025", 53, "Week of 29 Dec 2025"), ("2024", 24, "December 2025")]
)
def test_the_chart_of_a_long_report_has_weeks_or_months(client, since, bars, label):
    labels = get_page(client, f"/report?q=regatta&since={since}&until=2025").cssselect("figure tbody th")
    assert (len(labels), get_text(labels[0])) == (bars, label)


def test_the_workbook_of_a_year_has_days_beside_the_weeks_of_its_chart(client):
    book = load_workbook(BytesIO(client.get("/report.xlsx?q=regatta&period=2025").content))
    assert (book["By day"].max_row, book["By week"].max_row) == (1 + 365, 1 + 53)
