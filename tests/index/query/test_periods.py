from datetime import UTC, datetime

import pytest

from aggregator.index.query.nodes import And, Between, Constant, Not, Or, Preferring, Words
from aggregator.index.query.periods import find_period, is_long

MARCH, APRIL, MAY, JUNE = (datetime(2026, month, 1, tzinfo=UTC) for month in (3, 4, 5, 6))
WORD = Words("wedding")


@pytest.mark.parametrize(
    ("query", "period"),
    [
        (WORD, None),
        (Between(), None),
        (Between(MARCH, field="fetched"), None),
        (Not(Between(MARCH, APRIL)), None),
        (Preferring(WORD, (Between(MARCH),)), None),
        (Or((WORD, Between(MARCH, APRIL))), None),
        (Or(()), None),
        (Preferring(And((WORD, Constant(Between(MARCH), 0))), ()), Between(MARCH)),
        (And((Between(MARCH, MAY), Between(APRIL, JUNE))), Between(APRIL, MAY)),
        (Or((Between(MARCH, APRIL), Between(MAY, JUNE))), Between(MARCH, JUNE)),
        (Or((Between(MARCH, APRIL), Between(MAY))), Between(MARCH)),
    ],
)
def test_the_period_is_the_range_that_holds_all_matches(query, period):
    assert find_period(query) == period


@pytest.mark.parametrize(
    ("period", "expected"),
    [
        (None, False),
        (Between(), False),
        (Between(MARCH, APRIL), True),
        (Between(None, APRIL), True),
        (Between(MARCH, MARCH.replace(day=15)), False),
        (Between(MAY, JUNE), False),
    ],
)
def test_a_period_is_long_by_the_part_of_it_that_has_passed(period, expected):
    assert is_long(period, now=MAY.replace(day=4)) is expected
