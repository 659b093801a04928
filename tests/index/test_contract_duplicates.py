"""Linking duplicates to their original, on every backend."""

from dataclasses import replace
from datetime import timedelta
from itertools import count, permutations
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Exact
from aggregator.model import Story
from tests.support.backends import put_and_group
from tests.support.stories import make_clusterable_story, make_story, make_wire_story

EXAMPLE_NUMBERS = count()  # gives each Hypothesis example its own story ids


def get_original_ids(index: Index, *ids: str) -> list[str | None]:
    stories = index.get(ids)
    assert None not in stories
    return [story.duplicate_of for story in stories if story]


def test_a_duplicate_is_linked_to_the_story_that_was_seen_first(index: Index) -> None:
    first, copy, unrelated = put_and_group(
        index,
        [make_wire_story("first", "text", at=1), make_wire_story("copy", "text", at=2), make_wire_story("o", "else")],
    )
    assert [story.duplicate_of for story in (first, copy, unrelated)] == [None, "first", None]
    assert [story.duplicate_kind for story in (first, copy, unrelated)] == [None, "update", None]
    assert index.get(["first", "copy", "o"]) == (first, copy, unrelated)
    index.refresh()
    assert index.counts().duplicates == 1
    assert {hit.story.id for hit in index.search(Search()).hits} == {"first", "o"}
    assert [hit.story.id for hit in index.search(Search(Exact("duplicate_of", "first"), deduplicated=False)).hits] == [
        "copy"
    ]


def test_the_earliest_story_is_the_original_even_if_it_is_stored_last(index: Index) -> None:
    for story_id, at in (("b", 2), ("c", 3), ("a", 1)):
        put_and_group(index, [make_wire_story(story_id, "text", at=at)])
    assert get_original_ids(index, "a", "b", "c") == [None, "a", "a"]
    assert [story and story.cluster for story in index.get(["a", "b", "c"])] == ["a"] * 3
    index.refresh()
    assert [hit.story.id for hit in index.search(Search()).hits] == ["a"]
    assert index.search(Search(Exact("duplicate_of", "a"), deduplicated=False)).total == 2


def test_a_duplicate_with_an_earlier_fetch_becomes_the_original(index: Index) -> None:
    for story_id, at in (("b", 2), ("c", 4), ("a", 3), ("a", 1)):
        put_and_group(index, [make_wire_story(story_id, "text", at=at)])
    assert get_original_ids(index, "a", "b", "c") == [None, "a", "a"]


def test_the_kind_of_a_duplicate_depends_on_its_length_and_site(index: Index) -> None:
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
            make_clusterable_story(story_id, "", " ".join(text), at=at, site=story_id)
            for at, (story_id, text) in enumerate(texts.items())
        ],
    )
    assert [story.duplicate_of for story in stored] == [None, "whole", "whole", "whole"]
    assert [story.duplicate_kind for story in stored] == [None, "copy", "excerpt", "update"]


def test_a_text_that_contains_two_others_does_not_link_them(index: Index) -> None:
    first_words, second_words = ([f"{name}{n}" for n in range(60)] for name in ("word", "other"))
    put_and_group(
        index,
        [
            make_wire_story("b", "word", at=2),
            make_wire_story("b2", "word", at=3),
            make_wire_story("a", "other", at=1),
            make_wire_story("a2", "other", at=4),
        ],
    )
    assert get_original_ids(index, "a", "a2", "b", "b2") == [None, "a", None, "b"]
    body = " ".join([*first_words, *second_words])
    put_and_group(index, [make_clusterable_story("both", "", body, at=5)])
    assert get_original_ids(index, "a", "a2", "b", "b2", "both") == [None, "a", None, "b", None]


def test_put_ignores_duplicate_and_cluster_fields_of_the_caller(index: Index) -> None:
    (stored,) = put_and_group(
        index, [make_story("a", duplicate_of="b", duplicate_kind="copy", cluster="c", joined="so")]
    )
    assert stored.duplicate_of is None
    assert stored.duplicate_kind is None
    assert stored.joined == ""


def test_a_story_without_keys_is_never_a_duplicate(index: Index) -> None:
    put_and_group(
        index,
        [
            make_wire_story("a", "text"),
            make_wire_story("b", "text", keys=()),
            make_story("c", body="text0"),
            make_story("d", body="text0"),
        ],
    )
    assert get_original_ids(index, "a", "b", "c", "d") == [None] * 4


def test_storing_a_story_again_keeps_its_links(index: Index) -> None:
    stories = [make_wire_story(story_id, "text", at=at) for at, story_id in enumerate("abc")]
    first = put_and_group(index, stories)
    assert put_and_group(index, stories) == first
    assert put_and_group(index, stories[::-1]) == first[::-1]


def test_deleting_the_original_promotes_the_next_earliest_story(index: Index) -> None:
    put_and_group(index, [make_wire_story(story_id, "text", at=at) for at, story_id in enumerate("abc")])
    assert index.delete(["a"]) == 1
    index.refresh()
    assert get_original_ids(index, "b", "c") == [None, "b"]
    put_and_group(index, [make_wire_story("d", "text", at=9)])
    assert get_original_ids(index, "d") == ["b"]
    index.refresh()
    assert [hit.story.id for hit in index.search(Search()).hits] == ["b"]


def test_a_duplicate_whose_text_is_replaced_is_unlinked(index: Index) -> None:
    put_and_group(index, [make_wire_story(story_id, "text", at=at) for at, story_id in enumerate("abc")])
    put_and_group(index, [make_wire_story("b", "else", at=5, title="Else")])
    assert get_original_ids(index, "a", "b", "c") == [None, None, "a"]
    put_and_group(index, [make_wire_story("a", "more", at=6, title="More")])
    assert get_original_ids(index, "a", "b", "c") == [None, None, None]
    put_and_group(index, [make_wire_story("d", "text", at=7)])
    assert get_original_ids(index, "d") == ["c"]


def test_a_slightly_edited_original_stays_the_original(index: Index) -> None:
    words = [f"text{n}" for n in range(60)]
    put_and_group(index, [make_wire_story("a", "text", at=0), make_wire_story("b", "text", at=1)])
    edited = " ".join([*words[:58], "two", "words"])
    put_and_group(index, [make_clusterable_story("a", "", edited, at=2)])
    assert get_original_ids(index, "a", "b") == [None, "a"]


@pytest.mark.slow
@settings(max_examples=12, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(data=st.data())
def test_the_outcome_does_not_depend_on_the_order_or_the_writer(
    index: Index, address: str, data: st.DataObject
) -> None:
    """Two writers store the same stories in different orders, some of them twice."""
    ids, texts = ("a", "b", "c"), ("h", "k")
    fetches = data.draw(st.lists(st.tuples(st.sampled_from(ids), st.sampled_from(texts)), min_size=1, max_size=6))
    writes = [(story_id, text, at) for at, (story_id, text) in enumerate(fetches)]
    outcomes = []
    second_index = open_index(address)
    for order in (writes, data.draw(st.permutations(writes + writes[:2]))):
        run = next(EXAMPLE_NUMBERS)
        for writer, (story_id, text, at) in zip([index, second_index] * len(order), order, strict=False):
            writer.put([make_wire_story(f"{run}-{story_id}", f"{run}{text}", at=at)])
        second_index.refresh()
        stories = index.get([f"{run}-{story_id}" for story_id in ids])
        outcomes.append(
            [
                story and repr_without_prefix(run, story.duplicate_of, story.revision, len(story.revisions))
                for story in stories
            ]
        )
    second_index.close()
    assert outcomes[0] == outcomes[1]


def repr_without_prefix(run: int, *values: object) -> str:
    return repr(values).replace(f"'{run}-", "'")


def make_copy(story_id: str, *, seen_minute: int, published_minute: int, **fields: Any) -> Story:
    story = make_wire_story(story_id, "text")
    seen, published = (story.first_seen + timedelta(minutes=minute) for minute in (seen_minute, published_minute))
    return replace(story, first_seen=seen, fetched=seen, published=published, **fields)


@pytest.mark.parametrize("seen_minutes", [(0, 1), (1, 0)])
@pytest.mark.parametrize("is_one_batch", [True, False])
def test_of_copies_found_in_one_round_the_one_published_first_is_the_original(index, seen_minutes, is_one_batch):
    early = make_copy("early", seen_minute=seen_minutes[0], published_minute=-600)
    late = make_copy("late", seen_minute=seen_minutes[1], published_minute=-300)
    stories = sorted([early, late], key=lambda story: story.first_seen)
    for batch in [stories] if is_one_batch else [[story] for story in stories]:
        put_and_group(index, batch)
    assert get_original_ids(index, "early", "late") == [None, "early"]


@pytest.mark.parametrize("fields", [{"seen_minute": 60}, {"seen_minute": 1, "published_precision": "day"}])
def test_an_earlier_date_does_not_win_in_a_later_round_or_without_a_time_of_day(index, fields):
    put_and_group(index, [make_copy("first", seen_minute=0, published_minute=-5)])
    put_and_group(index, [make_copy("backdated", published_minute=-600, **fields)])
    assert get_original_ids(index, "first", "backdated") == [None, "first"]


@pytest.mark.parametrize("published_minutes", [*permutations((-600, -400, -200))])
def test_of_three_copies_in_one_batch_the_one_published_first_is_the_original(index, published_minutes):
    stories = [make_copy(f"at{at}", seen_minute=seen, published_minute=at) for seen, at in enumerate(published_minutes)]
    put_and_group(index, stories)
    assert get_original_ids(index, "at-600", "at-400", "at-200") == [None, "at-600", "at-600"]


@pytest.mark.parametrize("published_minutes", [*permutations((-600, -400, -200))])
def test_copies_of_overlapping_rounds_have_one_original(index, published_minutes):
    stories = [make_copy(f"s{n}", seen_minute=10 * n, published_minute=at) for n, at in enumerate(published_minutes)]
    put_and_group(index, stories)
    originals = dict(zip(("s0", "s1", "s2"), get_original_ids(index, "s0", "s1", "s2"), strict=True))
    (original,) = (story_id for story_id, linked in originals.items() if linked is None)
    assert set(originals.values()) == {None, original}
