import io
import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.errors import BadInput
from aggregator.utils import jsonlines


@given(
    st.recursive(
        st.none() | st.integers() | st.text(),
        lambda inner: st.lists(inner, max_size=5) | st.dictionaries(st.text(), inner, max_size=5),
        max_leaves=20,
    )
)
def test_a_dumped_value_is_a_single_line_and_round_trips(value: object) -> None:
    line = jsonlines.dump(value)
    assert line.splitlines() == [line]
    assert json.loads(line) == value


def test_terminal_control_characters_are_escaped() -> None:
    assert jsonlines.dump("\x1b[31m \x9b31m \x7f é") == '"\\u001b[31m \\u009b31m \\u007f é"'


def test_a_lone_surrogate_is_replaced() -> None:
    assert jsonlines.dump("a\ud800b").encode() == '"a\ufffdb"'.encode()


def test_a_bad_line_is_reported_by_number_and_the_others_are_read() -> None:
    data = b'\xef\xbb\xbf{"id": 1}\r\n\n{"id": \n\xff\xfe\n[1]\n{"id": 2}'
    lines = list(jsonlines.load(io.BytesIO(data)))
    assert [line.number for line in lines] == [1, 3, 4, 5, 6]
    assert [line.fields for line in lines] == [{"id": 1}, None, None, None, {"id": 2}]
    assert "line 3 is not JSON" in lines[1].error
    assert "line 4 is not UTF-8" in lines[2].error
    assert "line 5 is not a JSON object" in lines[3].error


def test_deep_nesting_is_a_bad_line() -> None:
    (line,) = jsonlines.load(io.BytesIO(b'{"id": ' + b"[" * 100_000))
    assert line.fields is None


def test_an_overlong_line_is_skipped_and_the_next_is_read() -> None:
    longest = b'{"id":789}'.rjust(16_777_216)
    lines = list(jsonlines.load(io.BytesIO(b'{"id": "%b"}\n{"id": 2}\n%b' % (b"x" * 35_000_000, longest))))
    assert [line.fields for line in lines] == [None, {"id": 2}, {"id": 789}]
    assert lines[0].error == "line 1 is longer than the limit of 16,777,216 bytes; shorten it"


def test_get_text_returns_a_string_or_raises() -> None:
    assert jsonlines.get_text({"url": "x"}, "url") == "x"
    assert jsonlines.get_text({"url": None}, "url") == jsonlines.get_text({}, "url") == ""
    with pytest.raises(BadInput, match=r"url: \[1\] is not text"):
        jsonlines.get_text({"url": [1]}, "url")
