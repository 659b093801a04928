"""Rules against sidebars, plugs and further posts cost a plain page nothing."""

import pytest

from tests.support.pages import BODY, FETCHED, PARAGRAPHS, TITLE, extract_story, make_article

OTHER_TEXT = "Ida Falk has opened a bakery that sells only biscuits for dogs, and the queue reached the church."


def read_paragraphs(content):
    return tuple(extract_story(f"<html lang='en'><body>{content}</body></html>", listed=FETCHED).body.split("\n\n"))


@pytest.mark.parametrize(("name", "end"), [("sidebar", ""), ("container sidebar", "<h2>More to come</h2>")])
def test_a_layout_that_is_called_sidebar_holds_the_story_of_a_pun(name, end):
    content = f"<div class='hero'><h1>Beacon bonanza</h1></div><div class='{name}'><div>{BODY}</div>{end}</div>"
    assert read_paragraphs(content)[: len(PARAGRAPHS)] == PARAGRAPHS


@pytest.mark.parametrize(
    "line",
    [
        "She confirmed the sale in a chat with our Glitter Insider newsletter on Monday.",
        "She confirmed the sale in a chat with our weekly newsletter on Monday.",
        "The singer told our Sunday newsletter that the roof leaks.",
    ],
)
def test_a_sentence_may_name_the_outlets_newsletter_as_its_source(line):
    assert line in extract_story(make_article(f"<p>{line}</p>{BODY}")).body


@pytest.mark.parametrize("title", ["<div class='title'>Ida Falk opens a bakery</div>", "<h2>A bakery for dogs?</h2>"])
def test_a_second_post_in_the_same_template_is_no_later_part(title):
    post = "<div class='story'>{}<div class='story-body'>{}</div></div>"
    posts = post.format(f"<h1>{TITLE}</h1>", BODY) + post.format(title, f"<p>{OTHER_TEXT}</p>")
    assert read_paragraphs(f"<div id='main'>{posts}</div>") == PARAGRAPHS
