from datetime import timedelta

import pytest

from aggregator.utils.pauses import growing_pause


@pytest.mark.parametrize(("failures", "minutes"), [(0, 15), (1, 15), (2, 30), (5, 240), (6, 240), (10_000, 240)])
def test_the_pause_doubles_until_it_is_the_longest(failures, minutes):
    assert growing_pause(failures, first=timedelta(minutes=15), longest=timedelta(hours=4)) == timedelta(
        minutes=minutes
    )
