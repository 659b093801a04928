from datetime import timedelta

import pytest

from aggregator.index import Index
from aggregator.index.base import MAX_BUCKETS
from aggregator.index.query.nodes import Words
from aggregator.watch.backtest import Backtest, backtest_last_week
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event


def test_a_backtest_lists_last_weeks_events_by_number_of_outlets(index: Index) -> None:
    index.put(
        [
            make_outlet_story("quay", NOON - DAY),
            make_outlet_story("old", NOON - 8 * DAY),
            make_outlet_story("alone", NOON - DAY),
        ]
    )
    store_as_event(index, make_outlet_story("pier", NOON - 2 * DAY), make_outlet_story("dock", NOON - DAY))
    index.refresh()
    backtest = backtest_last_week(index, Words("tells"), NOON + timedelta(hours=1))
    assert backtest.events == 3
    assert backtest.titles[0] == "pier tells"
    assert str(backtest).startswith("last week it would have reported 3 events: pier tells; ")


def test_a_backtest_of_an_empty_week_reports_nothing(index: Index) -> None:
    assert str(backtest_last_week(index, Words("tells"), NOON)) == "last week it would have reported nothing"


@pytest.mark.parametrize(
    ("events", "ending"),
    [(1, "1 event: a"), (3, "3 events: a"), (4, "4 events: a …"), (MAX_BUCKETS, f"{MAX_BUCKETS}+ events: a …")],
)
def test_the_summary_counts_the_events(events: int, ending: str) -> None:
    assert str(Backtest(events, ("a",))) == f"last week it would have reported {ending}"
