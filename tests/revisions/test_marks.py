"""The marks of a story."""

from dataclasses import replace
from datetime import timedelta

from aggregator.model import Edit, Fetch, Notice, Story
from aggregator.revisions.marks import MARKS, first_notice, story_marks
from tests.support.newsroom import NOON, make_full_story

HOUR = timedelta(hours=1)
CORRECTION = Notice("correction", "Correction: It was Friday.")


def get_marks(**fields: object) -> list[str]:
    return list(story_marks(replace(make_full_story(), **fields)))  # type: ignore[arg-type]  # any of its fields


def test_an_unchanged_or_openly_updated_story_has_no_mark() -> None:
    assert get_marks() == []
    assert get_marks(edits=(Edit(2, NOON, "updated", 0.5, False),)) == []


def test_only_a_silent_change_that_is_not_minor_is_marked() -> None:
    assert get_marks(edits=(Edit(2, NOON, "silent", 0.5, False), Edit(3, NOON, "corrected", 0.1, True))) == ["silent"]
    assert get_marks(edits=(Edit(2, NOON, "silent", 0.01, True),)) == []


def test_marks_are_ordered_by_severity() -> None:
    notices = (CORRECTION, Notice("retraction", "Retraction: We were wrong."))
    edits = (Edit(2, NOON, "silent", 0.5, False),)
    marks = get_marks(removed=NOON, edits=edits, fetches=(Fetch(NOON, "x", notices),), kind="headline")
    assert marks == list(MARKS)


def make_corrected_story() -> Story:
    fetches = (Fetch(NOON, "x"), Fetch(NOON + HOUR, "x", (CORRECTION,)), Fetch(NOON + 2 * HOUR, "y", (CORRECTION,)))
    return replace(make_full_story(), fetches=fetches)


def test_a_notice_is_dated_by_the_first_fetch_that_had_it() -> None:
    assert first_notice(make_corrected_story(), ("correction", "retraction")) == (NOON + HOUR, CORRECTION.text)
    assert first_notice(make_corrected_story(), ("retraction",)) is None
