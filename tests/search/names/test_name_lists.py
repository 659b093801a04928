"""Splitting a list of names."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.search.names.lookup import resolve_names
from aggregator.search.names.name_lists import split_names
from tests.support.searching import GAZETTEER

KNOWN = ("Zora Quill", "Hale & Vance", "Salt, Smoke and Ember", "Quill, Odessa")
NAMES = (*KNOWN, "Amos Vossby", '"Rain, or Shine"', "Andor")
SEPARATORS = (", ", ",", "; ", " and ", " & ", " or ", ", and ", "; & ", ",  OR ")


@given(st.lists(st.tuples(st.sampled_from(NAMES), st.sampled_from(SEPARATORS)), max_size=5), st.sampled_from(NAMES))
def test_a_list_gives_its_names_however_it_is_punctuated(first, last):
    text = "".join(map("".join, first)) + last
    assert list(split_names(text, KNOWN.__contains__)) == [*(name for name, _ in first), last]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Zora Quill, Rain and Shine", ["Zora Quill", "Rain and Shine"]),
        ("Zora Quill and Rain and Shine", ["Zora Quill", "Rain and Shine"]),
        ("Rain, and Shine", ["Rain", "Shine"]),
        (" , ;", []),
    ],
)
def test_a_title_stays_whole_unless_it_has_a_comma_or_a_known_name(text, names):
    assert list(split_names(text, KNOWN.__contains__, is_title=lambda _: True)) == names


def test_a_filter_takes_a_comma_before_and():
    assert resolve_names("Zora Quill, Milo Vance, and Kit Ambrose", GAZETTEER) == (
        ("zora-quill",),
        ("milo-vance",),
        ("kit-ambrose",),
    )
