"""The helper that keeps a fault in paging from hanging a test."""

import pytest

from tests.support.paging import follow_pages


@pytest.mark.parametrize(("fetch", "message"), [(lambda _: "a", "leads back"), (lambda at: f"{at}a", "more than")])
def test_pages_without_an_end_fail_the_test(fetch, message):
    with pytest.raises(AssertionError, match=message):
        list(follow_pages(fetch, str))
