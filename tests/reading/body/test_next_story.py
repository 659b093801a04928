"""A story ends where its page goes on with the next one, but a list or a live blog stays whole."""

import pytest
from lxml import html

from aggregator.reading.body.next_story import find_next_headline
from tests.support.pages import PARAGRAPHS, TITLE, extract_story

OWN = "".join(f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS[:3])
FURTHER = {
    "Ida Falk opens a bakery for dogs": (
        "Ida Falk has opened a bakery that sells only biscuits for dogs, and the queue reached the church by seven.",
        "The ovens came from a school that closed last year, and each of them has been named after a former teacher.",
        "Cats are served on Sundays through a hatch at the back, because the council would not allow a second door.",
    ),
    "Bruno Castellan loses his trumpet at a fair": (
        "Bruno Castellan left his trumpet on a roundabout at the autumn fair, and has offered a ham to its finder.",
        "He had played it at every wedding in the valley for thirty years, and at more than a few of the divorces.",
        "The owner of the roundabout says that it has been going round all night, and that nobody dares to stop it.",
    ),
}
FURTHER_TEXT = [text for texts in FURTHER.values() for text in texts]


def read_paragraphs(
    heading="<h1 class='title wide'>{}</h1>", own=OWN, title=TITLE, further=FURTHER, style="title", box="up-next"
):
    boxes = "".join(
        f"<div class='{box}'>{heading.format(headline)}<div class='prose'><p>{'</p><p>'.join(texts)}</p></div></div>"
        for headline, texts in further.items()
    )
    column = f"<div class='column'><div class='words'>{own}</div><div class='queue'>{boxes}</div></div>"
    article = f"<article><h1 class='{style} first'>{title}</h1>{column}</article>"
    return extract_story(f"<html lang='en'><title>{title}</title><body>{article}</body></html>").body.split("\n\n")


@pytest.mark.parametrize("date", ["", "<time>2 May 2026, 10:15</time>"])
def test_a_story_ends_at_a_heading_that_is_styled_like_its_headline(date):
    assert read_paragraphs(f"<h1 class='title wide'>{{}}</h1>{date}") == list(PARAGRAPHS[:3])


def test_the_next_stories_do_not_outweigh_a_text_whose_box_has_a_misleading_name():
    own = f"<div class='social-text'><p>{PARAGRAPHS[0]}</p><p>{PARAGRAPHS[1]}</p></div>"
    assert read_paragraphs(own=own) == list(PARAGRAPHS[:2])


@pytest.mark.parametrize(
    "changes",
    [
        {"heading": "<h1 class='title'>2. {}</h1>"},
        {"heading": "<h1 class='title'>No. 2: {}</h1>"},
        {"heading": "<span>2</span><h1 class='title'>{}</h1>"},
        {"heading": "<h1 class='title'>10:15 {}</h1>"},
        {"heading": "<time>9.40pm</time><h1 class='title'>{}</h1>"},
        {"heading": "<h1 class='title'>{:.8}</h1>"},
        {"heading": "<h1 class='item'>{}</h1>"},
        {"heading": "<h1 class='wp-block-heading'>{}</h1>", "style": "wp-block-heading"},
        {"title": "The best news of the week from Mira Solano and her friends"},
        {"own": f"<p>{PARAGRAPHS[0]}</p>"},
        {"own": f"{OWN}<p>This is what her friends have been doing in the meantime:</p>"},
        {"further": {"What the neighbours make of it": FURTHER_TEXT}},
    ],
    ids=str,
)
def test_the_items_and_sections_of_a_story_stay(changes):
    assert set(FURTHER_TEXT) <= set(read_paragraphs(**changes))


@pytest.mark.parametrize(
    "heading",
    [
        "<h1 class='title'>{}</h1>",
        "<time>12 minutes ago</time><h1 class='title'>{}</h1>",
        "<h1 class='title'><span>1.</span>{}</h1>",
    ],
)
def test_a_heading_alone_does_not_end_a_story(heading):
    assert set(FURTHER_TEXT) <= set(read_paragraphs(heading, box="part"))


@pytest.mark.parametrize(
    ("tag", "byline", "is_next"), [("article", "", True), ("div", "<p>By Bo Lind</p>", True), ("div", "", False)]
)
def test_a_further_story_may_repeat_the_template_of_the_first(tag, byline, is_next):
    stories = {TITLE: PARAGRAPHS[:3], **FURTHER}
    root = html.fromstring(
        "<main>"
        + "".join(
            f"<{tag} class='post'><h1 class='title'>{headline}</h1>{byline}<p>{'</p><p>'.join(texts)}</p></{tag}>"
            for headline, texts in stories.items()
        )
        + "</main>"
    )
    first, second, _ = root.iter("h1")
    assert find_next_headline(root, first) is (second if is_next else None)
