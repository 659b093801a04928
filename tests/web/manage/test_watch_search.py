import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.errors import BadInput
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.web.manage.watch_search import join_query, split_query

PEOPLE = {
    "Odessa Quill": "odessa-quill",
    "Ivo, the Baker": "ivo",
    "Salt and Tide": "salt-and-tide",
    "Wren Ash (actor)": "wren-ash",
    "Wren Ash (singer)": "wren-ash-2",
}
GAZETTEER = Gazetteer.of(
    [
        Entry.of("odessa-quill", "Odessa Quill", ()),
        Entry.of("ivo", "Ivo, the Baker", ()),
        Entry.of("salt-and-tide", "Salt and Tide", ()),
        Entry.of("wren-ash", "Wren Ash", (), occupations=("actor",)),
        Entry.of("wren-ash-2", "Wren Ash", (Alias("Wren Ash", frozenset({"music"})),), occupations=("singer",)),
    ]
)


def test_several_names_mean_any_of_them() -> None:
    query = join_query(GAZETTEER, "ivo, the baker, odessa quill and Una Known", "tour OR film", False)
    assert query == '(about:ivo OR about:odessa-quill OR about:"Una Known") (tour OR film)'


def test_an_ambiguous_name_is_rejected_with_the_candidates() -> None:
    with pytest.raises(BadInput, match=r"Wren Ash \(actor\).* or .*Wren Ash \(singer\)"):
        join_query(GAZETTEER, "Wren Ash", "", False)


@given(
    st.lists(st.sampled_from([*PEOPLE, "Una Known"]), min_size=1, unique=True),
    st.sampled_from(["", "site:quay", "(tour OR film) -site:quay"]),
    st.booleans(),
)
def test_splitting_a_joined_query_restores_the_form_fields(names: list[str], search: str, with_mentions: bool) -> None:
    fields = (", ".join(names), search, with_mentions)
    assert split_query(GAZETTEER, join_query(GAZETTEER, *fields)) == fields


@pytest.mark.parametrize(
    "query",
    [
        "Odessa Quill, Wren Ash",
        "about:ivo about:odessa-quill",
        "about:ivo OR celebrity:wren-ash",
        "(about:ivo) (a) OR (b)",
    ],
)
def test_a_query_that_is_not_a_list_of_people_stays_in_the_search_field(query: str) -> None:
    assert split_query(GAZETTEER, query) == ("", query, False)
