"""The size of the picture in a mailed digest."""

from unittest.mock import AsyncMock, Mock

import pytest

from aggregator.digest.sending.outbox import MAX_PICTURE_BYTES, fetch_lead_picture


@pytest.mark.parametrize(("size_bytes", "is_attached"), [(MAX_PICTURE_BYTES, True), (MAX_PICTURE_BYTES + 1, False)])
def test_a_large_picture_is_left_out(size_bytes: int, is_attached: bool) -> None:
    cache = Mock(get=AsyncMock(return_value=b"\x89PNG\r\n\x1a\n".ljust(size_bytes)))
    assert bool(fetch_lead_picture(Mock(main_events=[Mock()]), cache)) == is_attached
