"""The size and the nesting of a value in the key-value store are limited."""

from typing import Any

import pytest

from aggregator.errors import BadInput
from aggregator.utils.store.entries import MAX_READER_BYTES, MAX_VALUE_BYTES, READER_KIND, serialize_value


def test_the_entry_of_a_reader_has_a_higher_limit() -> None:
    assert serialize_value(READER_KIND, "ada", {"stars": "a" * MAX_VALUE_BYTES})
    with pytest.raises(BadInput, match=f"more than {MAX_READER_BYTES}"):
        serialize_value(READER_KIND, "ada", {"stars": "a" * MAX_READER_BYTES})


def test_a_value_that_is_nested_too_deeply_is_rejected() -> None:
    value: dict[str, Any] = {}
    for _ in range(100_000):
        value = {"inner": value}
    with pytest.raises(BadInput, match="cannot be stored as JSON"):
        serialize_value("note", "deep", value)
