import pytest

from aggregator.utils.calendars import gregorian


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("1399/01/01", "2020-03-20"),
        ("1403/12/30", "2025-03-20"),  # in a leap year
        ("1404-01-01", "2025-03-21"),
        ("1404/07/01", "2025-09-23"),
        ("۳۱ شهریور ۱۴۰۴", "2025-09-22"),
        ("2 تير 1399", "2020-06-22"),  # with the Arabic letter that many keyboards have
        ("5 آب 2026", "5 أغسطس 2026"),  # the Lebanese name of the month, and the Egyptian one
        ("15/12/2569", "15/12/2026"),
        ("2569-12-15T14:30:00+07:00", "2026-12-15T14:30:00+07:00"),
        ("令和元年5月1日", "2019年5月1日"),
        ("١٥", "15"),
    ],
)
def test_dates_in_other_calendars_are_converted_to_gregorian(text: str, expected: str) -> None:
    assert gregorian(text) == expected


@pytest.mark.parametrize("text", ["1405/13/01", "2550000", "14:05/24", "October 25, 1415", "2026-12-15"])
def test_other_numbers_are_unchanged(text: str) -> None:
    assert gregorian(text) == text
