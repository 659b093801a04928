"""The label of an advertisement in a story is not the story's."""

import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article

LEAD = f"<p>{PARAGRAPHS[0]}</p>"
CARD = "<div><b>SPONSORED</b><p>Our water comes from a rock.</p><a href='https://shop.example/'>Shop</a></div>"


@pytest.mark.parametrize(
    "markup",
    [
        make_article(LEAD + CARD + BODY),
        make_article(f"<p>She <a href='/x'>did it</a>.</p><p>Sponsored</p>{BODY}"),
        make_article("", before=LEAD + CARD + BODY),
        make_article(f"<div class='kg-card kg-cta-card'>{CARD}</div>{BODY}"),
    ],
    ids=["card", "bare label", "no container", "call to action"],
)
def test_an_advertisement_does_not_make_the_story_sponsored(markup: str) -> None:
    assert extract_story(markup).promotion is None


@pytest.mark.parametrize(
    "markup",
    [
        make_article(f"<p>Sponsored</p>{BODY}"),
        make_article(before=f"<div>{LEAD}<span>Sponsored</span><p>By Ida Falk</p></div>"),
        make_article("", before=f"{LEAD}<p>Sponsored</p>{BODY}"),
    ],
    ids=["first line", "in the header", "below the standfirst"],
)
def test_a_label_above_the_text_does(markup: str) -> None:
    assert extract_story(markup).promotion == "sponsored"
