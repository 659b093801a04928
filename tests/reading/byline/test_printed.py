"""Authors in the visible text of a page: near the headline, in the body or in the footer."""

import pytest

from aggregator.reading import Reading
from aggregator.reading.byline.bylines import extract_byline
from tests.support.pages import BODY, extract_author_names, extract_story, make_article, make_page


@pytest.mark.parametrize(
    "before",
    [
        "<p class='byline'>By Ida Falk</p>",
        "<span class='author'><a rel='author' href='/author/ida-falk'>Ida Falk</a></span>",
        "<p>By Ida Falk</p>",
        "<p>By <a href='/x'>Ida Falk</a>, Showbiz Reporter</p>",
        "<div>Posted on November 5, 2026 by Ida Falk</div>",
        "<div>Text: Ida Falk</div>",
        "<dl><dt>Author</dt><dd>Ida Falk</dd></dl>",
        "<a href='/staff/ida-falk'>Ida Falk</a>",
        "<div class='post-author'>Written by Ida Falk | November 5, 2026</div>",
    ],
)
def test_a_visible_author_is_found_without_metadata(before: str) -> None:
    assert extract_author_names(make_article(before=before)) == ("Ida Falk",)


def test_an_author_and_a_date_directly_above_the_headline_are_found_even_in_an_aside() -> None:
    line = "<div><aside>Nov 5, 2026</aside><aside class='post-author'>Ida Falk</aside></div>"
    story = extract_story(
        f"<article><div>{line}<h1>Sails</h1></div>{BODY}</article>", "https://www.glitterpost.example/sails"
    )
    assert story.authors == ("Ida Falk",)
    assert story.published is not None


def test_no_author_is_taken_from_comments_or_teasers() -> None:
    after = "<div class='comments'><p class='author'>Bo Lind</p></div><div class='related'><p>By Cy Ng</p></div>"
    assert extract_author_names(make_article(after=after)) == ()


def test_no_author_is_taken_from_teasers_with_generic_classes() -> None:
    box = "<div class='item'><a href='/x'>A Duke in a Lift</a><p class='byline'>By Bo Lind</p><i>Nov 22, 2026</i></div>"
    story = extract_story(
        make_article(after=f"<div>{box}{box}</div>"), "https://www.glitterpost.example/mira-buys-a-lighthouse"
    )
    assert story.authors == ()
    assert story.published is None
    assert extract_story(make_article(after=f"<div>{box}</div>")).authors == ()
    assert extract_story(make_article(after=f"<div>{box.replace('A Duke in a Lift', 'Lifts')}</div>")).authors == (
        "Bo Lind",
    )


@pytest.mark.parametrize("line", ["5 Nov 2026 • Ida Falk • 3 min read", "Nov 5, 2026 · 3 min · 512 words · Ida Falk"])
def test_a_name_next_to_the_date_and_the_reading_time_is_the_author(line: str) -> None:
    assert extract_author_names(make_article(before=f"<p>{line}</p>")) == ("Ida Falk",)


def test_reviewers_and_photographers_are_not_authors() -> None:
    before = (
        "<p class='author'>Reviewed by Bo Lind</p><p class='byline'>Photo by Cy Ng</p><p class='byline'>By Ida Falk</p>"
    )
    assert extract_author_names(make_article(before=before)) == ("Ida Falk",)


def test_an_about_heading_gives_the_author_of_a_page_without_classes() -> None:
    tail = "<p>About NoraWrites</p><p>Check Also</p><p>Leave a Reply</p>"
    text, names = extract_byline(
        Reading.open(make_page(f"<html><body><p>Mira Solano Sails</p>{BODY}{tail}</body></html>"))
    )
    assert names == ("NoraWrites",)
    assert text == "About NoraWrites"


@pytest.mark.parametrize("name", ["NoraWrites", "Ida Falk"])
def test_an_author_box_does_not_duplicate_the_name(name: str) -> None:
    before = f"<p class='meta-author'>Posted by: <a href='/author/x/' rel='author'>{name}</a></p>"
    box = f"<section class='author-box'><h4>About {name}</h4><div>{name} writes about gulls.</div></section>"
    assert extract_author_names(make_article(before=before, after=box)) == (name,)


def test_made_by_a_company_is_not_a_byline() -> None:
    assert extract_author_names(make_article(body=BODY + "<p>Lamps made by Quay Media</p>")) == ()


@pytest.mark.parametrize("line", ["“Paper Moons”, written by Bo Lind", "The film was written by Bo Lind."])
def test_the_writer_of_a_song_or_a_film_is_not_the_author(line: str) -> None:
    assert extract_author_names(make_article(body=f"{BODY}<p>{line}</p>{BODY}")) == ()


def test_an_about_link_gives_no_author() -> None:
    assert extract_author_names(f"<html><body>{BODY}<a href='/about'>About NoraWrites</a></body></html>") == ()


def test_a_sentence_with_by_and_a_name_is_not_a_byline() -> None:
    authors = extract_author_names(
        make_article(body=BODY + "<p>A song sung by Teo Brandt on a windy evening by the sea, long ago</p>")
    )
    assert authors == ()


@pytest.mark.parametrize("line", ["About us", "About the author", "About this site", "About 40 guests were there"])
def test_an_about_heading_without_a_name_gives_no_author(line: str) -> None:
    assert extract_author_names(f"<html><body>{BODY}<p>{line}</p></body></html>") == ()


def test_a_byline_after_a_line_break_keeps_its_position_in_the_page() -> None:
    first = "<div>November <b>5, <i>2026</i></b><br>By Ida Falk</div>"
    assert extract_author_names(make_article(before=f"{first}<p>By Teo Brandt</p>")) == ("Ida Falk",)
    assert extract_author_names(make_article(before=f"<p>By Teo Brandt</p>{first}")) == ("Teo Brandt",)


def test_bylines_in_script_and_noscript_elements_are_ignored() -> None:
    scripts = "<script>'By Somebody'</script><noscript>By Somebody Else</noscript>" * 50
    assert extract_author_names(make_article(before=f"{scripts}<p>By Ida Falk</p>")) == ("Ida Falk",)


@pytest.mark.parametrize(
    ("before", "names"),
    [
        ("<p>By</p><p><b>Ida Falk</b>, <b>Bo Lind</b></p>", ("Ida Falk", "Bo Lind")),
        ("<div>Geschrieben von <b>Cooper</b> am 5.11.2026</div>", ("Cooper",)),
        ("<div><p>Ida Falk</p><p>November 5, 2026</p></div>", ("Ida Falk",)),
        ("<div><a href='/u?7'>IdaFalk</a> <i>5.11.2026, 13:56 Uhr</i></div>", ("IdaFalk",)),
        ("<p>by ida99</p>", ("ida99",)),
        ("<span class='username'>rasos</span>", ("rasos",)),
    ],
)
def test_an_unmarked_name_near_the_headline_is_found(before: str, names: tuple[str, ...]) -> None:
    assert extract_author_names(make_article(before=before)) == names


def test_a_bold_name_above_the_first_paragraph_is_the_author_unless_more_follow() -> None:
    bold = "<p><strong>Mohlomi Phake</strong></p>"
    assert extract_author_names(make_article(body=bold + BODY)) == ("Mohlomi Phake",)
    assert extract_author_names(make_article(body=f"{bold}{BODY}<p><b>Water woes</b></p>{BODY}")) == ("Mohlomi Phake",)
    assert extract_author_names(make_article(body=f"{bold}{BODY}<p><b>Thabo Lere</b></p>{BODY}")) == ()


def test_a_name_from_the_headline_next_to_the_date_is_not_the_author() -> None:
    for name in ("Mira Solano", "Miranda Solano"):  # a headline may have the last name alone
        assert extract_author_names(make_article(before=f"<div><p>{name}</p><p>November 5, 2026</p></div>")) == ()


@pytest.mark.parametrize(
    "sentence",
    [
        "By using the links in this post you support Ida Falk and her boat.",
        "We asked around, as seen in a paper <em>by Ida Falk</em> of the harbour.",
        "Related <b>grinding through the levels</b>",
    ],
)
def test_a_sentence_is_not_a_byline(sentence: str) -> None:
    assert extract_author_names(make_article(body=f"{BODY}<p>{sentence}</p>")) == ()


@pytest.mark.parametrize("box", ["aside", "footer"])
def test_an_aside_or_footer_with_an_author_class_is_searched(box: str) -> None:
    authors = extract_author_names(
        make_article(before=f"<{box} class='post-author'><p class='name'>Ida Falk</p></{box}>")
    )
    assert authors == ("Ida Falk",)


def test_the_heading_of_an_author_box_gives_the_name() -> None:
    bio = "<p>She has written about gulls, harbours and the people who hide in them for ten years, and keeps bees.</p>"
    authors = extract_author_names(make_article(after=f"<div class='author-text'><h4>Ida Falk</h4>{bio}{bio}</div>"))
    assert authors == ("Ida Falk",)


def test_a_topic_link_or_a_name_with_an_age_next_to_the_date_is_not_an_author() -> None:
    authors = extract_author_names(
        make_article(before="<p><a href='/topic/teo-brandt'>Teo Brandt</a> <span>Nov 5, 2026</span></p>")
    )
    assert authors == ()
    authors = extract_author_names(make_article(before="<p><span>Teo Brandt, 41</span> <span>Nov 5, 2026</span></p>"))
    assert authors == ()


def test_a_separator_between_the_name_and_the_date_is_ignored() -> None:
    authors = extract_author_names(
        make_article(before="<p><span>Xhemile Ndrecaj</span> <i>•</i> <span>Nov 5, 2026</span></p>")
    )
    assert authors == ("Xhemile Ndrecaj",)


def test_a_byline_is_found_in_a_layout_wrapper_with_a_widget_class() -> None:
    sidebar_layout = (
        f"<body><div class='with-sidebar widget'><h1>Sails</h1><p class='byline'>By Ida Falk</p>{BODY}</div></body>"
    )
    assert extract_author_names(sidebar_layout) == ("Ida Falk",)
    page_builder_layout = (
        f"<body><h1>Sails</h1><div class='elementor-widget-wrap'><p class='byline'>By Ida Falk</p></div>{BODY}</body>"
    )
    assert extract_author_names(page_builder_layout) == ("Ida Falk",)


def test_the_author_of_a_forum_thread_is_the_original_poster() -> None:
    question_author = (
        "<div itemprop='author' itemscope itemtype='https://schema.org/Person'><b itemprop='name'>gull77</b></div>"
    )
    answer_author = "<div class='author'>Ida Falk</div>"
    for kind in ("Question", "DiscussionForumPosting"):
        before = f"<div itemscope itemtype='https://schema.org/{kind}'>{question_author}</div>{answer_author}"
        assert extract_author_names(make_article(before=before)) == ("gull77",)
    head = (
        '<script type="application/ld+json">{"@type": "QAPage", "mainEntity": {"@type": "Question", "name": "Q", '
        '"author": {"@type": "Person", "name": "gull77"}}}</script>'
    )
    assert extract_author_names(make_article(head=head, before=answer_author)) == ("gull77",)


def test_a_byline_counts_in_the_article_footer_but_not_in_the_page_footer() -> None:
    footer = "<p>Posted by <a rel='author' href='/author/ida-falk'>Ida Falk</a></p>"
    inside = f"<html><body><article><h1>Gulls</h1>{BODY}<footer>{footer}</footer></article></body></html>"
    outside = f"<html><body><h1>Gulls</h1>{BODY}<footer>{footer}</footer></body></html>"
    assert extract_author_names(inside) == ("Ida Falk",)
    assert extract_author_names(outside) == ()


@pytest.mark.parametrize("line", ["Ida Falk | Senior Writer | July 2, 2026", "04.02.2026 | 13:10 Uhr | Ida Falk"])
def test_a_name_next_to_a_date_in_an_unmarked_line_is_the_author(line: str) -> None:
    assert extract_author_names(make_article(before=f"<p>{line}</p>")) == ("Ida Falk",)


@pytest.mark.parametrize("separator", ["", ", ", " and "])
def test_adjacent_author_links_form_one_byline(separator: str) -> None:
    links = [f"<a class='author' href='/author/{name[0]}'>{name}</a>" for name in ("Ida Falk", "Boris Lind")]
    authors = extract_author_names(make_article(before=f"<div>{separator.join(links)}</div>"))
    assert authors == ("Ida Falk", "Boris Lind")


def test_a_byline_between_headline_and_body_is_found_even_in_a_teaser_class() -> None:
    authors = extract_author_names(
        make_article(before="<div class='teaser-small'><p class='byline'>VON <a>IDA FALK</a></p></div>")
    )
    assert authors == ("Ida Falk",)


def test_a_name_directly_below_the_headline_is_the_author_but_other_words_are_not() -> None:
    assert extract_author_names(make_article(before="<p>Ida Falk</p>")) == ("Ida Falk",)
    assert extract_author_names(make_article(before="<p>Harbour Lamps</p>")) == ()
    authors = extract_author_names(make_article(before="<p>Wissenschaft Atmosphäre Klima</p><p>November 5, 2026</p>"))
    assert authors == ()


@pytest.mark.parametrize("byline", ["Eingestellt von <b>ida</b>", "Posted by <b>ida</b>"])
def test_a_username_in_the_post_footer_is_the_author(byline: str) -> None:
    footer = (
        f"<div class='post-footer'><div class='post-footer-line'><span class='post-author'>{byline}</span></div></div>"
    )
    markup = f"<title>Gulls</title><h1>A Lamp</h1><div class='widget'><h3>Gulls</h3>{BODY}{footer}</div>"
    assert extract_author_names(markup) == ("ida",)


def test_a_written_by_sentence_is_found_after_leading_whitespace() -> None:
    after = "<div>\n  This post was written by Ida Falk, Head of Lamps and Harbour Development</div>"
    assert extract_author_names(make_article(after=after)) == ("Ida Falk",)


def test_the_author_of_an_embedded_post_is_ignored() -> None:
    post = "<blockquote><p>Gulls!</p>Posted by <a href='/x'>Bo Lind</a> on Sunday, November 1, 2026</blockquote>"
    assert extract_author_names(make_article(body=BODY + post + BODY)) == ()


def test_the_subject_of_the_headline_in_the_possessive_is_not_the_author() -> None:
    line = "<span>November 5, 2026</span> <b>Mira Solanos</b>"
    assert extract_author_names(make_article(before=line)) == ()
