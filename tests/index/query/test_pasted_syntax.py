"""A string from another search tool works, or gets a note."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.index.query.nodes import Words
from aggregator.index.query.normalize import normalize_query
from aggregator.index.query.parser import parse


@pytest.mark.parametrize(
    ("pasted", "meant"),
    [
        ('"red boat" and not "old pier"', '"red boat" NOT "old pier"'),
        ('"red boat" not (pier OR quay)', '"red boat" NOT (pier OR quay)'),
        ('boat but not "old pier"', 'boat NOT "old pier"'),
        ('"red boat" | ferry|raft', '"red boat" OR ferry OR raft'),
        ("boat OR ferry -pier -quay", "(boat OR ferry) NOT pier NOT quay"),
    ],
)
def test_common_operators_work(pasted: str, meant: str) -> None:
    assert (parse(pasted).node, parse(pasted).notes) == (parse(meant).node, ())


@pytest.mark.parametrize(
    "text", ["boat NEAR/5 pier", "boat w/3 pier", "boat AROUND(2) pier", '"red boa*"', '"boat" not pier']
)
def test_other_operators_get_a_note(text: str) -> None:
    assert len(parse(text).notes) == 1


@pytest.mark.parametrize("text", ["sorry not sorry", "boat near pier", "Red boat sinks at old pier | Glimmer"])
def test_ordinary_words_stay_words(text: str) -> None:
    assert (parse(text).node, parse(text).notes) == (Words(text.replace("| ", "")), ())


@settings(max_examples=100)
@given(st.lists(st.sampled_from(["and", "not", "|", "NEAR/5", "(", ")", "boat"]), min_size=1))
def test_nothing_in_quotes_is_an_operator(words: list[str]) -> None:
    phrase = f'"{" ".join(words)}"'
    assert normalize_query(f"{phrase} not {phrase}") == f"{phrase} NOT {phrase}"
