from dataclasses import replace
from datetime import timedelta

from aggregator.model import Edit, Revision, Story
from aggregator.web.views.changes import TextChange, text_changes
from tests.support.newsroom import NOON, make_full_story


def list_title_diff(change: TextChange) -> list[tuple[str, str]]:
    return [(piece.op, piece.text.strip()) for piece in change.title]


def make_revised_story(*titles: str) -> Story:
    """Return a story that had these titles in turn. Only the last change has an `Edit`."""
    *earlier, last = titles
    revisions = (
        Revision(number, NOON + timedelta(hours=number), title, f"{title} one two three.", "")
        for number, title in enumerate(earlier, 1)
    )
    edit = Edit(len(titles), NOON, "silent", 0.25, is_minor=False)
    return replace(
        make_full_story(title=last, body=f"{last} one two three."), revisions=tuple(revisions), edits=(edit,)
    )


def test_each_revision_is_compared_with_the_next() -> None:
    first, second = text_changes(make_revised_story("A b c d e f", "A x c d e f", "A x c d e f g"), with_texts=False)
    assert list_title_diff(first) == [("same", "A"), ("gone", "b"), ("new", "x"), ("same", "c d e f")]
    assert list_title_diff(second) == [("same", "A x c d e f"), ("new", "g")]
    assert first.number == 1
    assert first.kind is None
    assert second.number == 2
    assert second.kind == "silent"
    assert second.share == 0.25
    assert first.body is None
    assert second.body is None


def test_full_texts_are_included_on_request() -> None:
    (first,) = text_changes(make_revised_story("A", "B"), with_texts=True)
    assert first.body == "A one two three."


def test_a_story_that_never_changed_has_no_changes() -> None:
    assert text_changes(make_full_story(), with_texts=True) == ()


def test_an_added_paragraph_is_shown_and_the_opening_has_no_marks() -> None:
    story = make_revised_story("A b c d e f", "A b c d e f")
    (change,) = text_changes(replace(story, body=f"{story.body}\n\nMore{' words' * 10}."), with_texts=False)
    assert [piece.text.split()[0] for piece in change.excerpt if piece.op != "same"] == ["More"]
