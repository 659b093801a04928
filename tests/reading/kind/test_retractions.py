"""A retraction above a story is a notice, however short the story is. Without the story, it is a removal."""

import pytest

from aggregator.drops import TakenDown
from tests.support.pages import PARAGRAPHS, extract_story, make_article

RETRACTION = "This article has been retracted. The singer has bought nothing, and we apologise to her."
DATE = "<meta property='article:published_time' content='2026-11-23T09:00Z'>"


@pytest.mark.parametrize("head", ["", DATE])
@pytest.mark.parametrize("paragraphs", [1, 3, 5])
def test_a_retracted_story_keeps_its_text_and_the_notice(paragraphs, head):
    body = "".join(f"<p>{text}</p>" for text in (RETRACTION, *PARAGRAPHS[:paragraphs]))
    story = extract_story(make_article(body, head))
    assert [(notice.kind, notice.text) for notice in story.notices] == [("retraction", RETRACTION)]
    assert PARAGRAPHS[0] in story.body


@pytest.mark.parametrize(
    ("sentence", "kinds"),
    [
        ("This story was withdrawn on Monday.", ["retraction"]),
        ("This story was withdrawn by the agency.", []),  # inside a paragraph, this may tell of the agency's report
        ("This story was not retracted.", []),
        ("This story was temporarily withdrawn.", []),
        ("This story was withdrawn from a contest.", []),
    ],
)
def test_a_short_story_of_one_paragraph_is_kept_with_a_sentence_on_its_retraction(sentence, kinds):
    story = extract_story(make_article(f"<p>{' '.join(PARAGRAPHS[:3])} {sentence}</p>", DATE))
    assert [notice.kind for notice in story.notices] == kinds


@pytest.mark.parametrize(
    "rest", ["", "Our standards are explained on another page, where readers can also send a complaint to the editor."]
)
def test_a_retraction_in_place_of_the_story_is_a_removal(rest):
    with pytest.raises(TakenDown):
        extract_story(make_article(f"<p>{RETRACTION}</p><p>{rest}</p>", DATE))


@pytest.mark.parametrize(
    "quotation",
    [
        "<p>Its page now says “This article has been removed.”</p>",
        "<blockquote>This article has been removed.</blockquote>",
    ],
)
def test_a_short_story_that_quotes_a_removal_is_kept(quotation):
    story = extract_story(make_article(f"<p>{PARAGRAPHS[0]}</p>{quotation}<p>{PARAGRAPHS[1]}</p>", DATE))
    assert PARAGRAPHS[0] in story.body
