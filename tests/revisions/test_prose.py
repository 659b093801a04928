"""Only a change in a story's own prose marks it as edited without notice."""

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.model import Story
from aggregator.revisions.marks import story_marks
from aggregator.revisions.merge import merge_story, retag
from aggregator.revisions.prose import changes_prose
from tests.support.stories import make_story

FIRST = "Nova Vale has bought an old ferry, and plans to live on it."
MIDDLE = "The singer paid 40,000 pounds for the boat, according to its last owner."
LAST = "She will move in when her tour ends in the spring."
TEASER = "Milo Quill was seen leaving a bakery with three enormous cakes."
STORY = (FIRST, MIDDLE, LAST)


def fetch_twice(before: tuple[str, ...], after: tuple[str, ...]) -> Story:
    stored = merge_story(None, make_story("ferry", "Vale buys a ferry", "\n\n".join(before)))
    return merge_story(stored, make_story("ferry", "Vale buys a ferry", "\n\n".join(after), at=1))


@pytest.mark.parametrize(
    "after",
    [
        (FIRST, MIDDLE.replace("40", "90"), LAST),
        (f"{FIRST} It leaks.", MIDDLE, LAST),
        (FIRST, LAST),
        (FIRST, "Nobody would tell us anything about a price.", LAST),
        (*STORY, "Her agent has since called the deal off."),
    ],
)
def test_changed_prose_is_marked(after: tuple[str, ...]) -> None:
    assert [*story_marks(fetch_twice(STORY, after))] == ["silent"]


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (STORY, ("Nova Vale arrives at a party in Lisbon last May.", *STORY)),
        (STORY, (FIRST, "Presented by Quay Insurance.", MIDDLE, LAST)),
        (STORY, (*STORY, "Get three months of our paper for the price of one!")),
        ((*STORY, TEASER), (*STORY, "Ada Lind opens a hotel for retired racing horses.")),
    ],
)
def test_changed_surroundings_give_a_revision_but_no_mark(before: tuple[str, ...], after: tuple[str, ...]) -> None:
    story = fetch_twice(before, after)
    assert story.revision == 2
    assert not [*story_marks(story)]


def test_a_new_last_paragraph_that_names_somebody_from_the_headline_is_marked() -> None:
    accusation = "Vale secretly pockets money from a producer, which councillors describe as bribery."
    assert [*story_marks(fetch_twice((*STORY, TEASER), (*STORY, accusation)))] == ["silent"]


def test_a_word_with_a_capital_only_in_the_headline_is_no_name() -> None:
    before, after = ("\n\n".join((*STORY, last)) for last in (TEASER, "The baker opens a hotel for retired horses."))
    assert not changes_prose(before, after, "Vale Buys The Ferry")


def test_retagging_removes_a_stored_false_mark() -> None:
    story = fetch_twice(STORY, (*STORY, "Presented by Quay"))
    stored = replace(story, edits=(replace(story.edits[0], is_minor=False),))
    assert [*story_marks(stored)] == ["silent"]
    assert retag(stored, stored) == story


@settings(max_examples=50)
@given(st.text("abcXYZ019 |:é", max_size=30), st.integers(0, 2))
def test_a_short_label_anywhere_is_no_change_of_the_prose(label, position):
    paragraphs = ["Zora Quill has bought an old mill by the river.", "She plans to grind her own flour there."]
    labelled = [*paragraphs[:position], label, *paragraphs[position:]]
    assert not changes_prose("\n\n".join(paragraphs), "\n\n".join(labelled))
