"""A story is read whatever its box is called, and a dialog or an appended story with an <h1> is no part of it."""

import pytest

from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story

PURPOSES = "".join(
    f"<p>Partner {number} may keep a small file on this device to count visits and to remember your choices.</p>"
    for number in range(40)
)
BIO = (
    "<p>Nell Catterick has written for this paper since she left school, and lives above a shop with three cats.</p>"
    "<p>She has won two prizes for her reports from the county court, and is at work on a book about buttons.</p>"
)


def read_paragraphs(content, after=f"<div id='onetrust-consent-sdk'>{PURPOSES}</div>"):
    article = f"<article><h1>{TITLE}</h1><div class='entry-content'>{content}</div></article>"
    return tuple(extract_story(f"<html><title>{TITLE}</title><body>{article}{after}</body></html>").body.split("\n\n"))


@pytest.mark.parametrize("name", ["entry-content-read-more", "share-selection", "ad-container"])
def test_a_box_with_most_of_the_story_stays_beside_a_longer_dialog(name):
    assert read_paragraphs(f"<div class='{name}'>{BODY}</div>") == PARAGRAPHS


def test_the_part_for_subscribers_stays_although_it_has_links_and_does_not_repeat_the_topic():
    opening = "Mira Solano has bought a lighthouse on the northern coast this week."
    rest = f"<p>{PARAGRAPHS[2]}</p><div class='read-more'><a href='/a'>A fair</a></div><p>{PARAGRAPHS[4]}</p>"
    content = f"<p>{opening}</p><div id='subscription-content'>{rest}</div>"
    assert read_paragraphs(content) == (opening, PARAGRAPHS[2], PARAGRAPHS[4])


def test_a_box_on_another_topic_is_removed_although_it_is_longer_than_the_story():
    story = "Mira Solano has bought a lighthouse on the northern coast, and says that she will learn to sail."
    assert read_paragraphs(f"<p>{story}</p><div class='author-bio'>{BIO}</div>") == (story,)


@pytest.mark.parametrize("attributes", ["role='dialog'", "id='mvp-post-add-box'"])
def test_a_box_that_is_never_the_story_may_have_a_heading_of_its_own(attributes):
    box = f"<div {attributes}><h1>Manage your data</h1>{PURPOSES}</div>"
    assert read_paragraphs(BODY + box, after="") == PARAGRAPHS


def test_a_story_is_read_in_a_dialog_that_repeats_its_headline():
    dialog = f"<div role='dialog'><h1>{TITLE}</h1>{BODY}</div>"
    assert read_paragraphs("", after=dialog) == PARAGRAPHS
