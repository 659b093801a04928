"""A short sentence that shares its paragraph with a picture is text, unless it is set off as a caption."""

import pytest

from tests.support.pages import BODY, extract_story, make_article

NEWS = "Teo Brandt, 44, died at his home on Monday."


@pytest.mark.parametrize(
    "picture",
    [
        "<img class='alignleft size-medium' src='/a.jpg'>",
        "<a href='/a.jpg'><img style='float: right' src='/a.jpg'></a>",
        "<img align='left' src='/a.jpg'>",
    ],
)
def test_a_sentence_with_a_floated_picture_stays(picture):
    assert extract_story(make_article(f"<p>{picture}{NEWS}</p>{BODY}")).body.startswith(NEWS)
    assert extract_story(make_article(f"{BODY}<p>{picture}{NEWS}</p>")).body.endswith(NEWS)


def test_the_first_sentence_stays_after_any_picture():
    assert extract_story(make_article(f"<p><img src='/a.jpg'>{NEWS}</p>{BODY}")).body.startswith(NEWS)


@pytest.mark.parametrize(
    "body",
    [
        f"<p><img src='/a.jpg'><br>Teo Brandt at the pier.</p>{BODY}",
        f"<p><img src='/a.jpg'><em>Teo Brandt at the pier.</em></p>{BODY}",
        f"<p><img class='alignleft' src='/a.jpg'>Teo Brandt at the pier</p>{BODY}",
        f"<div class='alignleft'><img src='/a.jpg'>Teo Brandt at the pier.</div>{BODY}",
        f"{BODY}<p><img src='/a.jpg'>Teo Brandt at the pier.</p>",
    ],
    ids=["below", "in italics", "no sentence", "floated with it", "further down"],
)
def test_a_caption_is_still_removed(body):
    assert "at the pier" not in extract_story(make_article(body)).body


@pytest.mark.parametrize(
    "opening",
    [
        f"<p><a href='/a.jpg'><img src='/a.jpg'></a><strong>{NEWS}</strong></p>",
        f"<p><span><img src='/a.jpg'>{NEWS}</span></p>",
        f"<p>{NEWS}<img src='/a.jpg'></p>",
        f"<div class='share'>Share</div><p><img src='/a.jpg'>{NEWS}</p>",
        f"<p><img src='/a.jpg'>{NEWS}</p><div class='ad'></div>",
    ],
)
def test_the_first_sentence_stays_in_any_markup(opening):
    assert extract_story(make_article(opening + BODY)).body.startswith(NEWS)
