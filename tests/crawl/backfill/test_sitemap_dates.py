"""Which sitemaps and stories are plainly older than a day."""

from datetime import UTC, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.crawl.backfill.sitemap_dates import date_series, estimate_story_date, group_series, is_plainly_older
from aggregator.crawl.discovery.links import Link

SINCE = datetime(2026, 3, 15, tzinfo=UTC)
DATES = st.datetimes(datetime(1999, 1, 1), datetime(2040, 1, 1), timezones=st.just(UTC))  # noqa: DTZ001


def list_skipped(names, lastmod=None, since=SINCE):
    links = [Link(f"https://quay.example:2019/{name}", lastmod) for name in names]
    dated = [link for series in group_series(links) for link in date_series(series)]
    return [link.url.partition("2019/")[2] for link in dated if is_plainly_older(link.published, since)]


@pytest.mark.parametrize(
    "names",
    [
        ["s-2026-02.xml", "s-2026-03.xml"],
        ["s-202602.xml", "s-202603.xml"],
        ["2025/s.xml", "2026/s.xml"],
        ["s.xml?yyyy=2026&mm=02", "s.xml?yyyy=2026&mm=03"],
        ["s-2026-03-02.xml", "s-2026-03-09.xml", "s-2026-03-16.xml"],
        ["s-2015-2019.xml", "s-2020-2026.xml"],
    ],
)
@pytest.mark.parametrize("lastmod", [None, datetime(2026, 12, 1, tzinfo=UTC)])
def test_only_the_sitemap_whose_name_ends_before_the_day_is_skipped(names, lastmod):
    assert list_skipped(names, lastmod) == names[:1]


@pytest.mark.parametrize("names", [["s-7.xml", "s-2019.xml"], ["s-2026-1.xml", "s-2026-2.xml"], ["s.xml?v=20190501"]])
def test_another_number_is_no_date(names):
    assert list_skipped(names) == []


@given(st.lists(DATES, min_size=1), DATES, st.sampled_from(["%Y", "%Y-%m", "%Y%m%d", "%Y/%m/%d", "%Y-%-m", "%m-%Y"]))
def test_no_sitemap_or_story_since_the_day_is_skipped(dates, since, form):
    skipped = list_skipped([f"{date:{form}}/s.xml" for date in dates], since=since)
    for date in (date for date in dates if date >= since):
        assert f"{date:{form}}/s.xml" not in skipped
        assert not is_plainly_older(estimate_story_date(Link(f"https://quay.example/{date:{form}}/a")), since)


@given(st.lists(st.text("0123456789-/_?&m=", max_size=14)))
def test_any_names_are_dated_without_losing_one(names):
    links = [Link(f"https://quay.example/20{name}") for name in names]
    assert sum(len(date_series(series)) for series in group_series(links)) == len(links)


@pytest.mark.parametrize("form", ["s-2026.xml?mm={:02}&dd=01", "s.xml?year=2026&month={}&week=1", "s?m={}&y=2026"])
def test_a_month_may_be_in_the_query(form):
    assert list_skipped([form.format(month) for month in (2, 3, 4)]) == [form.format(2)]


def test_an_odd_year_leaves_the_others_dated():
    assert list_skipped([f"s-{year}.xml" for year in ("0202", 1984, 2025, 2026)]) == ["s-1984.xml", "s-2025.xml"]


@pytest.mark.parametrize("numbers", [range(1, 2100), range(1940, 1960)])
def test_the_numbers_of_a_long_series_are_no_years(numbers):
    assert list_skipped([f"s-{number}.xml" for number in numbers]) == []


@pytest.mark.parametrize("lastmod", [None, SINCE])
def test_the_newest_sitemap_that_is_named_after_a_day_may_still_grow(lastmod):
    assert list_skipped(["s.2020-02-28.xml", "s.2023-05-01.xml"], lastmod) == ["s.2020-02-28.xml"]


@pytest.mark.parametrize("folder", ["2026/03/20", "2026/03"])
def test_the_date_in_the_url_of_a_scheduled_post_beats_its_lastmod(folder):
    link = Link(f"https://quay.example/{folder}/a", datetime(2026, 2, 1, tzinfo=UTC))
    assert estimate_story_date(link) > SINCE
