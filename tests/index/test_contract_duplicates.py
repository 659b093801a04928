"""Linking the copies of a story on every backend."""

from itertools import count

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from aggregator.index import Index, Search, open_index
from aggregator.query.nodes import Exact
from tests.support.backends import put_and_group
from tests.support.stories import make_clusterable_story, make_story, make_wire_story

_EXAMPLE = count()  # makes the ids of an example its own


def _firsts(index: Index, *ids: str) -> list[str | None]:
    found = index.get(ids)
    assert None not in found
    return [one.duplicate_of for one in found if one]


def test_a_copy_is_linked_to_the_story_that_was_seen_first(index: Index) -> None:
    first, copy, other = put_and_group(
        index,
        [make_wire_story("first", "told", at=1), make_wire_story("copy", "told", at=2), make_wire_story("o", "else")],
    )
    assert [one.duplicate_of for one in (first, copy, other)] == [None, "first", None]
    assert [one.duplicate_kind for one in (first, copy, other)] == [None, "update", None]
    assert index.get(["first", "copy", "o"]) == (first, copy, other)
    index.refresh()
    assert index.counts().duplicates == 1
    assert {hit.story.id for hit in index.search(Search()).hits} == {"first", "o"}
    assert [hit.story.id for hit in index.search(Search(Exact("duplicate_of", "first"), deduplicated=False)).hits] == [
        "copy"
    ]


def test_the_earliest_is_the_first_also_when_it_comes_last(index: Index) -> None:
    for key, at in (("b", 2), ("c", 3), ("a", 1)):
        put_and_group(index, [make_wire_story(key, "told", at=at)])
    assert _firsts(index, "a", "b", "c") == [None, "a", "a"]
    assert [one and one.cluster for one in index.get(["a", "b", "c"])] == ["a"] * 3
    index.refresh()
    assert [hit.story.id for hit in index.search(Search()).hits] == ["a"]
    assert index.search(Search(Exact("duplicate_of", "a"), deduplicated=False)).total == 2


def test_a_copy_that_turns_out_to_have_been_seen_first_is_the_first(index: Index) -> None:
    for key, at in (("b", 2), ("c", 4), ("a", 3), ("a", 1)):
        put_and_group(index, [make_wire_story(key, "told", at=at)])
    assert _firsts(index, "a", "b", "c") == [None, "a", "a"]


def test_copies_differ_by_length_and_site(index: Index) -> None:
    words = [f"word{n}" for n in range(120)]
    texts = {
        "whole": words,
        "edited": [*words[:60], "x", *words[61:]],
        "part": words[:50],
        "more": [*words, *"abcde" * 20],
    }
    stored = put_and_group(
        index,
        [
            make_clusterable_story(key, "", " ".join(text), at=at, site=key)
            for at, (key, text) in enumerate(texts.items())
        ],
    )
    assert [one.duplicate_of for one in stored] == [None, "whole", "whole", "whole"]
    assert [one.duplicate_kind for one in stored] == [None, "copy", "excerpt", "update"]


def test_a_text_that_holds_two_others_makes_no_copies_of_them(index: Index) -> None:
    one, other = ([f"{name}{n}" for n in range(60)] for name in ("word", "other"))
    put_and_group(
        index,
        [
            make_wire_story("b", "word", at=2),
            make_wire_story("b2", "word", at=3),
            make_wire_story("a", "other", at=1),
            make_wire_story("a2", "other", at=4),
        ],
    )
    assert _firsts(index, "a", "a2", "b", "b2") == [None, "a", None, "b"]
    body = " ".join([*one, *other])
    put_and_group(index, [make_clusterable_story("both", "", body, at=5)])
    assert _firsts(index, "a", "a2", "b", "b2", "both") == [None, "a", None, "b", "a"]


def test_where_a_story_belongs_is_not_for_the_caller_to_say(index: Index) -> None:
    (stored,) = put_and_group(
        index, [make_story("a", duplicate_of="b", duplicate_kind="copy", cluster="c", joined="so")]
    )
    assert stored.duplicate_of is None
    assert stored.duplicate_kind is None
    assert stored.joined == ""


def test_a_story_without_keys_is_nobodys_copy(index: Index) -> None:
    put_and_group(
        index,
        [
            make_wire_story("a", "told"),
            make_wire_story("b", "told", keys=()),
            make_story("c", body="told0"),
            make_story("d", body="told0"),
        ],
    )
    assert _firsts(index, "a", "b", "c", "d") == [None] * 4


def test_a_text_put_again_stays_where_it_is(index: Index) -> None:
    stories = [make_wire_story(key, "told", at=at) for at, key in enumerate("abc")]
    first = put_and_group(index, stories)
    assert put_and_group(index, stories) == first
    assert put_and_group(index, stories[::-1]) == first[::-1]


def test_when_the_first_is_deleted_the_next_is_the_first(index: Index) -> None:
    put_and_group(index, [make_wire_story(key, "told", at=at) for at, key in enumerate("abc")])
    assert index.delete(["a"]) == 1
    index.refresh()
    assert _firsts(index, "b", "c") == [None, "b"]
    put_and_group(index, [make_wire_story("d", "told", at=9)])
    assert _firsts(index, "d") == ["b"]
    index.refresh()
    assert [hit.story.id for hit in index.search(Search()).hits] == ["b"]


def test_a_story_with_another_text_is_no_copy_any_more(index: Index) -> None:
    put_and_group(index, [make_wire_story(key, "told", at=at) for at, key in enumerate("abc")])
    put_and_group(index, [make_wire_story("b", "else", at=5, title="Else")])
    assert _firsts(index, "a", "b", "c") == [None, None, "a"]
    put_and_group(index, [make_wire_story("a", "more", at=6, title="More")])
    assert _firsts(index, "a", "b", "c") == [None, None, None]
    put_and_group(index, [make_wire_story("d", "told", at=7)])
    assert _firsts(index, "d") == ["c"]


def test_a_first_that_is_edited_a_little_stays_the_first(index: Index) -> None:
    words = [f"told{n}" for n in range(60)]
    put_and_group(index, [make_wire_story("a", "told", at=0), make_wire_story("b", "told", at=1)])
    edited = " ".join([*words[:58], "two", "words"])
    put_and_group(index, [make_clusterable_story("a", "", edited, at=2)])
    assert _firsts(index, "a", "b") == [None, "a"]


@settings(max_examples=12, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(data=st.data())
def test_the_end_does_not_depend_on_the_order_nor_on_who_writes(
    index: Index, address: str, data: st.DataObject
) -> None:
    """Stories in any order, by two writers, some of it twice."""
    names, texts = ("a", "b", "c"), ("h", "k")
    fetches = data.draw(st.lists(st.tuples(st.sampled_from(names), st.sampled_from(texts)), min_size=1, max_size=6))
    acts = [(key, text, at) for at, (key, text) in enumerate(fetches)]
    ends = []
    other = open_index(address)
    for order in (acts, data.draw(st.permutations(acts + acts[:2]))):
        run = next(_EXAMPLE)
        for writer, (key, text, at) in zip([index, other] * len(order), order, strict=False):
            writer.put([make_wire_story(f"{run}-{key}", f"{run}{text}", at=at)])
        other.refresh()
        found = index.get([f"{run}-{key}" for key in names])
        ends.append([one and _without_run(run, one.duplicate_of, one.revision, len(one.revisions)) for one in found])
    other.close()
    assert ends[0] == ends[1]


def _without_run(run: int, *values: object) -> str:
    return repr(values).replace(f"'{run}-", "'")
