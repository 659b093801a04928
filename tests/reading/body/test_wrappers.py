"""Layouts that trafilatura alone reads well, and in which our own rules must not lose the story."""

import json

import pytest

from aggregator.drops import NoText
from aggregator.reading.body.lumps import remove_lump
from aggregator.reading.markup.blocks import text_blocks
from aggregator.reading.page import parse_html
from tests.support.pages import BODY, FETCHED, PARAGRAPHS, TITLE, URL, extract_story, make_article

RAIL = "".join(f"<h3><a href='/{n}'>Teo Brandt paints ladder number {n}</a></h3>" for n in range(5))


def as_markup(paragraphs):
    return "".join(f"<p>{text}</p>" for text in paragraphs)


def read_paragraphs(content, paragraphs=PARAGRAPHS):
    """The page also declares its text in one line, which would stand in for a body that pruning has lost."""
    data = json.dumps({"@type": "NewsArticle", "headline": TITLE, "articleBody": " ".join(paragraphs)})
    head = f"<head><title>{TITLE}</title><script type='application/ld+json'>{data}</script></head>"
    return tuple(extract_story(f"<html>{head}<body>{content}</body></html>").body.split("\n\n"))


def test_a_box_for_endless_scrolling_keeps_the_story_under_its_headline():
    assert read_paragraphs(f"<div class='InfiniteScroll_box'><h2>{TITLE}</h2><div>{BODY}</div></div>") == PARAGRAPHS


@pytest.mark.parametrize("count", [2, 5])
@pytest.mark.parametrize("order", ["{story}{rail}", "{rail}{story}"])
def test_a_wrapper_around_story_and_sidebar_is_no_list_of_teasers(count, order):
    paragraphs = PARAGRAPHS[:count]
    columns = order.format(story=f"<article>{as_markup(paragraphs)}</article>", rail=f"<div>{RAIL}</div>")
    assert read_paragraphs(f"<h1>{TITLE}</h1><div class='has-sidebar'>{columns}</div>", paragraphs) == paragraphs


@pytest.mark.parametrize("order", ["{lump}{story}", "{story}{lump}"])
@pytest.mark.parametrize("separator", ["", " "])
def test_paragraphs_are_preferred_to_their_copy_in_one_lump(order, separator):
    content = order.format(lump=f"<div>{separator.join(PARAGRAPHS)}</div>", story=f"<div>{BODY}</div>")
    assert read_paragraphs(f"<article><h1>{TITLE}</h1>{content}</article>") == PARAGRAPHS


def test_removing_a_lump_loses_no_sentence_and_keeps_the_order(rng):
    for _ in range(50):
        sentences = [f"The singer has bought boat number {n} in the harbour." for n in rng.sample(range(99), 10)]
        missing = rng.sample(sentences, rng.randint(0, 3))
        lines = [text for text in sentences if text not in missing]
        lines.insert(rng.randint(0, len(lines)), " ".join(sentences))
        blocks = text_blocks(parse_html(f"<body>{as_markup(lines)}</body>", URL))
        assert " ".join(block.text for block in remove_lump(blocks)) == " ".join(sentences)


def test_a_notice_of_the_archive_is_not_the_lead():
    notice = "<div>This is an archived article, and some of its facts may have changed since it was written.</div>"
    assert extract_story(make_article(notice + BODY)).body == "\n\n".join(PARAGRAPHS)


def test_a_paragraph_that_only_trafilatura_finds_is_kept():
    lead = "The singer has left the city for good, and her new neighbours are mostly seals, gulls and fishermen."
    story = extract_story(make_article(f"<p>{lead}</p><div class='rich-text'>{BODY}</div>"))
    assert story.body == "\n\n".join((lead, *PARAGRAPHS))


@pytest.mark.parametrize("card", ["{}", "<div>{}</div>"])
def test_the_only_excerpt_among_teasers_does_not_replace_a_short_story(card):
    teaser = card.format(f"<h3><a href='/paint'>Teo Brandt paints</a></h3><p>{PARAGRAPHS[3]} He owns a brush too.</p>")
    brief = "Mira Solano has bought a lighthouse, her manager told the Glitter Post on Thursday evening."
    content = f"<article><h1>{TITLE}</h1><p>{brief}</p><div class='related'>{teaser}{RAIL}</div></article>"
    assert read_paragraphs(content, ()) == (brief,)


def test_a_paragraph_with_two_pull_quotes_is_no_lump():
    paragraph = f"Her former agent falsely claimed: {PARAGRAPHS[0]} {PARAGRAPHS[2]}"
    quotes = f"<blockquote><p>{PARAGRAPHS[0]}</p></blockquote><blockquote>{PARAGRAPHS[2]}</blockquote>"
    assert extract_story(make_article(f"<p>{paragraph}</p>{quotes}")).body == paragraph


def test_teasers_of_two_paragraphs_are_not_the_story():
    excerpt = "<p>The actor has painted ladder number {0} in green.</p><p>His neighbour, who owns {0} boats, {1}.</p>"
    reply = "did not like that colour at all and has written a long letter to the council"
    teasers = "".join(f"<h3><a href='/{n}'>Ladder {n}</a></h3>{excerpt.format(n, reply)}" for n in range(5))
    content = f"<article><h1>{TITLE}</h1><p>{PARAGRAPHS[0]}</p><div class='related'>{teasers}</div></article>"
    assert read_paragraphs(content, ()) == PARAGRAPHS[:1]


def test_teasers_do_not_replace_a_short_story_whose_box_is_named_like_boilerplate():
    excerpt = "The actor has painted ladder number {} in green, and his neighbour did not like that colour at all."
    teasers = "".join(f"<div><h3><a href='/{n}'>Ladder {n}</a></h3><p>{excerpt.format(n)}</p></div>" for n in range(16))
    columns = f"<div class='has-fixed-share'>{as_markup(PARAGRAPHS[:3])}</div><div>{teasers}</div>"
    assert read_paragraphs(f"<h1>{TITLE}</h1><div class='has-sidebar'>{columns}</div>", ())[:3] == PARAGRAPHS[:3]


@pytest.mark.parametrize(("box", "rail"), [("article", RAIL), ("article", ""), ("div", RAIL), ("div", "")])
@pytest.mark.parametrize("sidebar", ["<aside class='sidebar'>{}</aside>", "<div class='widget-area'>{}</div>"])
def test_the_prose_of_a_sidebar_is_not_the_text_of_a_video(box, rail, sidebar):
    about = "Our small magazine has come out of a spare room for {} years, and it takes no money from the studios."
    widgets = f"<div><h3>About</h3>{as_markup(map(about.format, range(4)))}</div><div>{rail}</div>"
    with pytest.raises(NoText):
        read_paragraphs(f"<{box}><h1>{TITLE}</h1><iframe src='/v'></iframe></{box}>{sidebar.format(widgets)}", ())


def test_a_story_in_a_layout_that_is_called_sidebar_is_kept():
    columns = f"<div class='entry-content'>{BODY}</div><div>{RAIL}</div>"
    assert read_paragraphs(f"<article><h1>{TITLE}</h1></article><div class='sidebar'>{columns}</div>") == PARAGRAPHS


def test_a_box_that_is_called_sidebar_is_kept_if_it_is_on_the_topic():
    standfirst = "The singer has left the city for good, and her new neighbours are mostly seals, gulls and fishermen."
    content = f"<header><h1>{TITLE}</h1><p>{standfirst}</p></header><div class='layout sidebar'>{BODY}</div>"
    assert read_paragraphs(content, ())[-len(PARAGRAPHS) :] == PARAGRAPHS


@pytest.mark.parametrize("layout", ["with-sidebar", "right-sidebar"])
def test_a_layout_with_a_sidebar_is_kept_although_it_has_no_word_of_the_headline(layout):
    content = f"<article><h1>Beacon bonanza</h1></article><div class='content {layout}'>{BODY}</div>"
    assert extract_story(f"<html><body>{content}</body></html>", listed=FETCHED).body == "\n\n".join(PARAGRAPHS)
