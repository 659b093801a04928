"""Groups of bounded size."""

import pytest

from aggregator.utils.batches import group_by_size


@pytest.mark.parametrize(
    ("max_count", "expected"),
    [(None, [["a", "b", "c"], ["long"], ["d"]]), (2, [["a", "b"], ["c"], ["long"], ["d"]])],
)
def test_groups_stay_within_their_limits_and_lose_no_item(max_count, expected):
    assert list(group_by_size(["a", "b", "c", "long", "d"], len, 3, max_count)) == expected
