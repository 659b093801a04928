"""A story ends where its page goes on with the next one, but a list or a live blog stays whole."""

import pytest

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
    heading="<h1 class='title wide'>{}</h1>", own=OWN, title=TITLE, further=FURTHER, style="title", box="added"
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


def test_a_teaser_for_the_next_story_does_not_make_it_a_part_of_this_one():
    headline, texts = next(iter(FURTHER.items()))
    teaser = f"<aside><h2><a href='/bakery'>{headline}</a></h2><p>{texts[0]}</p></aside>"
    assert read_paragraphs(own=OWN + teaser) == list(PARAGRAPHS[:3])


def test_one_of_several_next_headlines_may_begin_with_a_number():
    further = FURTHER | {"5 gulls steal the lunch of Teo Brandt": PARAGRAPHS[3:]}
    assert read_paragraphs(further=further) == list(PARAGRAPHS[:3])


def test_a_longer_next_story_does_not_replace_a_short_one():
    def make_post(box, headline, texts):
        text = f"<article><section class='entry-content'><p>{'</p><p>'.join(texts)}</p></section></article>"
        return f"<div class='{box}'><div class='picture'><h1 class='title'>{headline}</h1></div>{text}</div>"

    posts = make_post("post first", TITLE, PARAGRAPHS[:2]) + make_post("post loaded", next(iter(FURTHER)), FURTHER_TEXT)
    story = extract_story(f"<html lang='en'><title>{TITLE}</title><body>{posts}</body></html>")
    assert story.body.split("\n\n") == list(PARAGRAPHS[:2])


@pytest.mark.parametrize(
    ("box", "stays"),
    [
        ("<section>{}</section>", True),
        ("<article>{}</article>", False),
        ("<section><div>{0}</div><div>{0}</div></section>", False),
    ],
)
def test_a_section_of_the_story_stays_even_if_it_has_a_new_topic(box, stays):
    heading, texts = next(iter(FURTHER.items()))
    part = box.format(f"<h1 class='title'>{heading}</h1><p>{'</p><p>'.join(texts)}</p>")
    article = f"<article><h1 class='title'>{TITLE}</h1><section>{OWN}</section>{part}</article>"
    story = extract_story(f"<html lang='en'><title>{TITLE}</title><body>{article}</body></html>")
    assert (texts[-1] in story.body) is stays


@pytest.mark.parametrize(("numbers", "has_ended"), [([15], True), ([15, 7], True), ([1], False), ([3, 2], False)])
def test_a_number_before_a_heading_marks_an_item_only_if_it_counts_the_headings(numbers, has_ended):
    further = {f"{number} {headline}": FURTHER[headline] for number, headline in zip(numbers, FURTHER, strict=False)}
    assert (FURTHER_TEXT[0] not in read_paragraphs(further=further)) == has_ended
