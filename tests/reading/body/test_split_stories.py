"""A story is read whole, even if advertisements divide it into several boxes."""

from itertools import pairwise

import pytest

from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story, make_article

TEXTS = [f"{paragraph} That was on day {day}." for day in (1, 2, 3) for paragraph in PARAGRAPHS]
ORDERS = ("first", "second", "third")
BLOCK = "<div class='block KIND'><div class='content'>{}</div></div>"
BOXES = (
    "<div class='row'><div class='article__body'><div class='words'>{text}</div></div></div>",
    "<div class='article-body'>{text}</div>",
    "<div class='article-body {order}'>{text}</div>",
    "<section class='part part-{number}'><div class='entry-content'>{text}</div></section>",
)


@pytest.mark.parametrize("box", BOXES)
@pytest.mark.parametrize("opening", ["", "<h2>The next day</h2>", "<p>It rained.</p>"])
@pytest.mark.parametrize("cuts", [(1,), (9,), (14,), (9, 12), (13, 14)])
def test_a_story_continues_after_an_advertisement(box: str, opening: str, cuts: tuple[int, ...]) -> None:
    parts = ["".join(f"<p>{text}</p>" for text in TEXTS[start:end]) for start, end in pairwise((0, *cuts, None))]
    boxes = [box.format(text=opening + part, number=n, order=ORDERS[n]) for n, part in enumerate(parts)]
    story = extract_story(make_article("", before=f"<div>{'<div>Advertisement</div>'.join(boxes)}</div>"))
    assert [line for line in story.body.split("\n\n") if line in TEXTS] == TEXTS


@pytest.mark.parametrize("layout", ["", "col "])
def test_a_box_of_another_kind_does_not_continue_the_story(layout: str) -> None:
    other = "Glitter Post has been printed in the same shed by the harbour for forty years, and is read in ten lands."
    text = "".join(f"<p>{text}</p>" for text in TEXTS)
    markup = f"<div class='{layout}article-body'>{text}</div><div class='{layout}house'><p>{other}</p></div>"
    assert other not in extract_story(make_article("", before=markup)).body


@pytest.mark.parametrize(
    ("story_box", "other_box"),
    [
        ("<div itemprop='articleBody'>{}</div>", "<div>{}</div>"),
        (BLOCK.replace("KIND", "block-system"), BLOCK.replace("KIND", "block-views")),
    ],
)
def test_a_box_without_the_storys_classes_does_not_continue_it(story_box: str, other_box: str) -> None:
    other = "Ruben Saltmarsh was seen in Lisbon on Monday with a new dog, and has promised to teach it how to swim."
    boxes = story_box.format(BODY) + other_box.format(f"<h3>Also today</h3><p>{other}</p>")
    assert other not in extract_story(f"<html><body><main><h1>{TITLE}</h1>{boxes}</main></body></html>").body


def test_a_paragraph_with_an_ampersand_in_an_address_is_kept() -> None:
    paragraph = "<p>She said that seats are sold at seats.example/?tour=7&amp;region=north from Friday.</p>"
    assert "?tour=7&region=north" in extract_story(make_article(paragraph + BODY)).body


def test_a_round_up_of_linked_items_is_read_whole() -> None:
    comments = [
        "to our dismay",
        "and wants it back",
        "but stays friends",
        "with bees",
        "ouch",
    ]
    item = "<li><a href='/{0}.html'>Teo Brandt Paints Ladder Number {0} in the Old Harbour</a>, {1}.</li>"
    items = "".join(item.format(number, comment) for number, comment in enumerate(comments))
    header = (
        "<header><h1>The Week in Gossip: Five Stories You Missed</h1><p>Posted on Fri 20 November 2026</p></header>"
    )
    tags = "<a href=/tag/stars>stars</a> <a href=/tag/gossip>gossip</a>"
    opening = "<p>It was a busy week for the famous. Here is what our readers could not stop talking about.</p>"
    text = f"<div class='entry-content'>{opening}<ul>{items}</ul><p>Come back next Friday for more.</p></div>"
    body = extract_story(f"<html><body><article>{header}{text}<p>{tags}</p></article></body></html>").body
    assert [comment for comment in comments if comment in body] == comments
