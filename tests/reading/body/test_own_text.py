"""Teasers outside a post are never its body, however short the post is."""

import pytest

from aggregator.drops import Drop, NoText
from aggregator.model import Headline
from aggregator.reading import Reading
from aggregator.reading.dates import dates
from aggregator.reading.extract import extract
from aggregator.reading.kind import kinds
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story, make_page

TEXT = "Mira Solano has bought the lighthouse at the end of the pier, and she showed it to her fans in this short film."
EXCERPT = "The harbour master has new plans for quay number {}, and the people of the town are to vote on them soon. "
SAID = "I saw her at the market last week, and she was buying far more onions than one person could ever need."
POSTS = {
    "article": f"<article><h1>{TITLE}</h1><div class='entry-content'><p>{TEXT}</p></div></article>",
    "bare article": f"<article><h1>{TITLE}</h1><p>{TEXT}</p></article>",
    "block theme": f"<div><h1>{TITLE}</h1></div><div class='entry-content wp-block-post-content'><p>{TEXT}</p></div>",
}


def read_body(markup):
    return extract_story(f"<html lang='en'><title>{TITLE}</title><body><main>{markup}</main></body></html>").body


def make_teasers(template, count=5, sentences=2):
    links = [f"<a href='/quay-{number}'>New plans for quay number {number}</a>" for number in range(count)]
    return "".join(template.format(link, EXCERPT.format(number) * sentences) for number, link in enumerate(links))


BOXES = {
    "list": f"<ul>{make_teasers('<li>{}<div>{}</div></li>')}</ul>",
    "long cards": f"<div>{make_teasers('<article><h3>{}</h3><p>{}</p></article>', sentences=12)}</div>",
    "no cards": f"<section><h2>More</h2>{make_teasers('<h3>{}</h3><p>{}</p>')}</section>",
    "neighbours": f"<div>{make_teasers('<div><p>{}</p><p>{}</p></div>', count=2)}</div>",
    "comments": f"<div class='sidebar'><h2>Readers say</h2><ol>{f'<li><p>{SAID}</p></li>' * 4}</ol></div>",
}


@pytest.mark.parametrize("post", POSTS)
@pytest.mark.parametrize("box", BOXES)
def test_a_short_post_has_only_its_own_text(post, box):
    assert read_body(POSTS[post] + BOXES[box]) == TEXT
    assert read_body(BOXES[box] + POSTS[post]) == TEXT


def test_the_class_of_a_post_may_name_its_buttons():
    post = f"<article><div class='post-content social-icons-on-top'><h1>{TITLE}</h1><p>{TEXT}</p></div></article>"
    assert read_body(f"{post}<div id='comments'>{f'<p>{SAID}</p>' * 6}</div>") == TEXT


@pytest.mark.parametrize("layout", ["with-sidebar", "sidebar", "rest"])
def test_a_story_that_goes_on_outside_the_article_stays_whole(layout):
    rest = f"<div class='{layout}'><p><a href='/quay'>Read about the new quay</a></p>{BODY}{BOXES['list']}</div>"
    body = read_body(POSTS["article"] + rest)
    assert all(paragraph in body for paragraph in PARAGRAPHS)


@pytest.mark.parametrize(
    "top", [f"<h1>{TITLE}</h1><p class='standfirst'>{TEXT}</p>", f"<header><h1>{TITLE}</h1><p>{TEXT}</p></header>"]
)
def test_a_list_story_may_follow_an_article_that_has_only_a_standfirst(top):
    body = read_body(f"<article>{top}</article><div>{make_teasers('<h2>{}</h2><p>{}</p>', sentences=3)}</div>")
    assert all(EXCERPT.format(number).strip() in body for number in range(5))


@pytest.mark.parametrize("ending", [" 😍", ""])
def test_a_post_need_not_end_with_a_full_stop(ending):
    text = TEXT.removesuffix(".") + ending
    assert read_body(POSTS["article"].replace(TEXT, text) + BOXES["long cards"]) == text


@pytest.mark.parametrize("part", ["<div>{link}<p>{text}</p></div>", "<p>{text}</p>{link}"])
def test_links_to_other_stories_do_not_make_teasers_of_its_paragraphs(part):
    link = "<p><a href='/quay'>Read more: New plans for the quay</a></p>"
    rest = "".join(part.format(link=link, text=text) for text in PARAGRAPHS)
    body = read_body(f"{POSTS['bare article']}<div>{rest}</div>")
    assert all(paragraph in body for paragraph in PARAGRAPHS)


@pytest.mark.parametrize(
    "text",
    [
        "Photo: Ida Falk",
        "Photo: Ida Falk for Mira Solano via Getty Images",
        "Photo: Ida Falk/Getty Images.",
        "This post contains affiliate links.",
        "These are the five plans that she has for the quays:",
    ],
)
def test_a_list_story_may_follow_a_credit_or_an_introduction(text):
    items = make_teasers("<h2>{}</h2><p>{}</p>", sentences=3)
    body = read_body(f"{POSTS['article'].replace(TEXT, text)}<div>{items}</div>")
    assert all(EXCERPT.format(number).strip() in body for number in range(5))


SHORT_TEXTS = {
    "few words": "<p>Mira Solano has bought a lighthouse, she says. More to follow.</p>",
    "video": f"<p>{TEXT}</p><video src='/lighthouse.mp4'></video>",
}


def make_short_post(text, date="<time datetime='2026-11-23T10:00Z'>23 November 2026</time>"):
    post = f"<article><h1>{TITLE}</h1>{date}<div class='entry-content'>{text}</div></article>"
    return f"<html lang='en'><title>{TITLE}</title><body><main>{post}{BOXES['list']}</main></body></html>"


@pytest.mark.parametrize("text", SHORT_TEXTS)
def test_a_post_that_is_short_without_its_teasers_is_kept_as_a_brief(text):
    reading = Reading.open(make_page(make_short_post(SHORT_TEXTS[text])))
    reading.story = extract(reading)
    reading.story = dates.extract_dates(reading)
    assert kinds.classify_page(reading) == "story"
    assert reading.story.body.startswith("Mira Solano has bought")
    assert "harbour master" not in reading.story.body
    assert reading.is_brief  # so it replaces no full text


@pytest.mark.parametrize("text", SHORT_TEXTS)
def test_such_a_post_gives_way_to_its_entry_in_a_feed(text):
    with pytest.raises(NoText):  # the drop after which the feed's headline is stored
        extract_story(make_short_post(SHORT_TEXTS[text]), headline=Headline(TITLE))


@pytest.mark.parametrize("start", ["#entry-", "?entry=", "/live?page=2#entry-"])
def test_the_entries_of_a_live_blog_are_no_teasers(start):
    entries = make_teasers("<article><h2>{}</h2><p>{}</p></article>", sentences=3).replace("/quay-", start)
    body = read_body(f"{POSTS['bare article']}<div>{entries}</div>")
    assert all(EXCERPT.format(number).strip() in body for number in range(5))


@pytest.mark.parametrize(
    "markup",
    [
        make_short_post("<p>We are updating this page. Please check back soon.</p>"),
        make_short_post(f"<p>{TEXT}</p><p>To read the full story, please subscribe or log in.</p>"),
        make_short_post("<p>All the news about Mira Solano and her lighthouse.</p>", date=""),
    ],
    ids=["notice", "stub", "section"],
)
def test_teasers_make_no_brief_of_another_short_page(markup):
    with pytest.raises(Drop):
        extract_story(markup)


def test_a_post_may_begin_like_a_credit():
    text = "Photos from the pier show Mira Solano at the door of the lighthouse that she has bought, with a small dog."
    assert read_body(POSTS["article"].replace(TEXT, text) + BOXES["long cards"]) == text


@pytest.mark.parametrize("text", [f"<p>{TEXT}</p>", SHORT_TEXTS["video"]])
def test_such_a_post_needs_no_date_and_no_word_of_its_address(text):
    story = extract_story(make_short_post(text, date=""), "https://lantern.example/news/tower-of-the-week/")
    assert story.body == TEXT


@pytest.mark.parametrize(
    ("start", "template"),
    [
        ("https://tickets.example/", "<div><h2>{0}</h2><p>{1}</p></div>"),
        ("/", "<div><h2>{0}</h2><p>{1}</p><p>She has asked for number after number. {1}</p></div>"),
    ],
    ids=["another site", "several paragraphs"],
)
def test_the_items_of_a_list_below_the_article_are_no_teasers(start, template):
    items = make_teasers(template, sentences=3).replace("href='/", f"href='{start}")
    body = read_body(f"{POSTS['bare article']}<div>{items}</div>")
    assert all(EXCERPT.format(number).strip() in body for number in range(5))


def test_a_teaser_may_name_its_own_site():
    teasers = BOXES["list"].replace("href='/", "href='https://www.glitterpost.example/")
    assert read_body(POSTS["article"] + teasers) == TEXT


@pytest.mark.parametrize(
    "box",
    [
        "<ul><li><article><h3>{}</h3><div class='entry-summary'><p>{}</p><p>By Ida</p></div></article></li></ul>",
        "<div class='related'><h2>More like this</h2><h3>{}</h3><div><p>{}</p><p>By Ida</p></div></div>",
    ],
)
def test_a_single_teaser_stays_out_if_its_markup_says_what_it_is(box):
    assert read_body(POSTS["article"] + make_teasers(box, count=1, sentences=5)) == TEXT


@pytest.mark.parametrize(("post", "tag"), [("article", "article"), ("bare article", "article"), ("article", "div")])
@pytest.mark.parametrize(
    ("start", "more"),
    [("https://sister.example/", ""), ("/", "<p>This entry was posted in News and tagged boats.</p>")],
)
def test_cards_are_teasers_wherever_they_link_and_however_many_paragraphs_they_have(post, tag, start, more):
    cards = make_teasers(f"<{tag}><h3>{{}}</h3><p>{{}}</p>{more}</{tag}>", sentences=3)
    cards = cards.replace("href='/", f"href='{start}")
    assert read_body(f"{POSTS[post]}<div>{cards}</div>") == TEXT


def test_an_undated_notice_among_teasers_is_no_post():
    text = (
        "We are making some improvements this evening. They should be finished within the hour, so please bear with us."
    )
    markup = make_short_post(f"<p>{text}</p>", date="").replace(TITLE, "We are making some improvements")
    with pytest.raises(NoText, match="address"):
        extract_story(markup, "https://lantern.example/news/mira-solano-buys-a-lighthouse/")
