"""The differences of two texts, word by word."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.revisions.worddiff import MAX_WORDS, DiffSegment, diff, measure_change
from tests.support.effort import measure_effort

BEFORE = "One paragraph is here.\n\nShe sang twice on Friday in the harbour, and he left.\n\nThe end."
AFTER = "One paragraph is here.\n\nShe sang twice on Saturday in the harbour, and he left.\n\nA new one.\n\nThe end."


def test_only_the_changed_words_are_marked() -> None:
    assert diff(BEFORE, AFTER) == (
        DiffSegment("same", "One paragraph is here.\n\nShe sang twice on"),
        DiffSegment("gone", " Friday"),
        DiffSegment("new", " Saturday"),
        DiffSegment("same", " in the harbour, and he left."),
        DiffSegment("new", "\n\nA new one."),
        DiffSegment("same", "\n\nThe end."),
    )


def test_equal_texts_give_one_segment_and_empty_texts_none() -> None:
    assert diff(BEFORE, BEFORE) == (DiffSegment("same", BEFORE),)
    assert diff("", "") == ()
    assert diff("", "new") == (DiffSegment("new", "new"),)
    assert diff("gone", "") == (DiffSegment("gone", "gone"),)


def test_a_word_or_two_between_changes_is_shown_as_changed_too() -> None:
    assert diff("It was a cold and wet day for all of them.", "It was a warm and dry day for all of them.") == (
        DiffSegment("same", "It was a"),
        DiffSegment("gone", " cold and wet"),
        DiffSegment("new", " warm and dry"),
        DiffSegment("same", " day for all of them."),
    )


@given(*2 * [st.lists(st.sampled_from(["a", "b", "C", "\n\n", " ", "\n", "d.", "é"]), max_size=30).map("".join)])
def test_both_texts_can_be_rebuilt_from_the_segments(before: str, after: str) -> None:
    segments = diff(before, after)
    old = "".join(segment.text for segment in segments if segment.op != "new")
    assert old.split() == before.split()
    assert "".join(segment.text for segment in segments if segment.op != "gone").split() == after.split()
    assert all(segment.text for segment in segments)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("a b " * 100_000, "b a a " * 100_000),
        (" ".join(f"a {n}" for n in range(MAX_WORDS // 2)), "a " * MAX_WORDS),
        ("\n\n".join("ab" * 5_000), "\n\n".join("aab" * 5_000)),
        ("\n" * 1_000_000, "\n" * 999_999),
        ("x" * 3_000_000, "y" * 3_000_000),
    ],
)
def test_hostile_texts_take_little_time(before: str, after: str) -> None:
    assert measure_effort(lambda: (diff(before, after), measure_change(("", before), ("", after)))) < 60  # measured: 7


@pytest.mark.parametrize(
    ("before", "after", "share", "is_minor"),
    [
        ("the baker came early " * 50, "the baker came early " * 50, 0.0, True),
        ("the baker came early " * 50, "the baker came late " + "the baker came early " * 49, 0.005, True),
        ("the baker came early " * 50, "the Baker came early " + "the baker came early " * 49, 0.005, False),
        ("she paid 12 million " * 50, "she paid 21 million " + "she paid 12 million " * 49, 0.005, False),
        ("one two three four", "five six seven eight", 0.8, False),
        ("", "", 0.0, True),
    ],
)
def test_a_change_is_minor_if_it_is_small_and_touches_no_name_or_figure(
    before: str, after: str, share: float, is_minor: bool
) -> None:
    assert measure_change(("title", before), ("title", after)) == (share, is_minor)


def test_a_changed_word_in_the_title_is_never_minor() -> None:
    body = "the baker came early " * 50
    assert measure_change(("she sings", body), ("she sang", body))[1] is False
