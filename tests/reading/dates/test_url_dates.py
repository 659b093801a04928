"""The day in a story's URL."""

import pytest

from aggregator.reading.dates.datelines import dates_in_url


def find_days(path):
    return [line.expression for line in dates_in_url(f"https://lantern.example{path}", 1.0)]


@pytest.mark.parametrize("path", ["/2026/11/10-things/", "/2026/11/7-year-old-drummer", "/2026/nov/10_things.html"])
def test_a_number_that_begins_the_headline_is_no_day(path):
    assert find_days(path) == []


@pytest.mark.parametrize("path", ["/2026/11/10/7-things", "/2026/11/10", "/2026-11-10-things", "/20261110_things"])
def test_a_day_stands_in_a_folder_or_beside_its_month(path):
    assert find_days(path) == ["2026-11-10"]


@pytest.mark.parametrize(("path", "day"), [("/2026/11/09-ferry", "2026-11-09"), ("/2026/11/27-4711/a", "2026-11-27")])
def test_a_day_may_have_a_leading_zero_or_precede_an_id(path, day):
    assert find_days(path) == [day]
