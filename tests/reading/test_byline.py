"""Authors who are seen on a page: beside the headline, in the text, at its foot."""

import pytest

from aggregator.reading import Reading
from aggregator.reading.byline.bylines import extract_byline
from tests.pages import BODY, article, by, page, read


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
def test_an_author_who_stands_only_in_the_text_is_found(before: str) -> None:
    assert by(article(before=before)) == ("Ida Falk",)


def test_an_author_and_a_date_right_above_the_headline_are_the_storys_whatever_holds_them() -> None:
    line = "<div><aside>Nov 5, 2026</aside><aside class='post-author'>Ida Falk</aside></div>"
    story = read(f"<article><div>{line}<h1>Sails</h1></div>{BODY}</article>", "https://www.glitterpost.example/sails")
    assert story.authors == ("Ida Falk",)
    assert story.published is not None


def test_no_author_is_taken_from_comments_or_teasers() -> None:
    after = "<div class='comments'><p class='author'>Bo Lind</p></div><div class='related'><p>By Cy Ng</p></div>"
    assert by(article(after=after)) == ()


def test_no_author_is_taken_from_boxes_of_other_stories_whatever_their_markup_calls_them() -> None:
    box = "<div class='item'><a href='/x'>A Duke in a Lift</a><p class='byline'>By Bo Lind</p><i>Nov 22, 2026</i></div>"
    story = read(article(after=f"<div>{box}{box}</div>"), "https://www.glitterpost.example/mira-buys-a-lighthouse")
    assert story.authors == ()
    assert story.published is None
    assert read(article(after=f"<div>{box}</div>")).authors == ()
    assert read(article(after=f"<div>{box.replace('A Duke in a Lift', 'Lifts')}</div>")).authors == ("Bo Lind",)


@pytest.mark.parametrize("line", ["5 Nov 2026 • Ida Falk • 3 min read", "Nov 5, 2026 · 3 min · 512 words · Ida Falk"])
def test_a_name_between_the_date_and_the_time_that_a_story_takes_is_the_author(line: str) -> None:
    assert by(article(before=f"<p>{line}</p>")) == ("Ida Falk",)


def test_who_reviewed_edited_or_took_the_picture_is_no_author() -> None:
    before = (
        "<p class='author'>Reviewed by Bo Lind</p><p class='byline'>Photo by Cy Ng</p><p class='byline'>By Ida Falk</p>"
    )
    assert by(article(before=before)) == ("Ida Falk",)


def test_the_box_about_the_author_names_who_wrote_a_page_without_markup() -> None:
    tail = "<p>About NoraWrites</p><p>Check Also</p><p>Leave a Reply</p>"
    text, names = extract_byline(Reading.open(page(f"<html><body><p>Mira Solano Sails</p>{BODY}{tail}</body></html>")))
    assert names == ("NoraWrites",)
    assert text == "About NoraWrites"


@pytest.mark.parametrize("name", ["NoraWrites", "Ida Falk"])
def test_a_box_about_the_author_repeats_the_name_and_adds_nothing_to_it(name: str) -> None:
    before = f"<p class='meta-author'>Posted by: <a href='/author/x/' rel='author'>{name}</a></p>"
    box = f"<section class='author-box'><h4>About {name}</h4><div>{name} writes about gulls.</div></section>"
    assert by(article(before=before, after=box)) == (name,)


def test_a_thing_done_by_a_company_names_no_author() -> None:
    assert by(article(body=BODY + "<p>Lamps made by Quay Media</p>")) == ()


@pytest.mark.parametrize("words", ["“Paper Moons”, written by Bo Lind", "The film was written by Bo Lind."])
def test_who_wrote_a_song_or_a_film_has_not_written_the_story(words: str) -> None:
    assert by(article(body=f"{BODY}<p>{words}</p>{BODY}")) == ()


def test_a_link_about_something_is_no_author() -> None:
    assert by(f"<html><body>{BODY}<a href='/about'>About NoraWrites</a></body></html>") == ()


def test_a_line_with_a_name_in_it_but_no_author_is_left() -> None:
    assert by(article(body=BODY + "<p>A song sung by Teo Brandt on a windy evening by the sea, long ago</p>")) == ()


@pytest.mark.parametrize("words", ["About us", "About the author", "About this site", "About 40 guests were there"])
def test_not_everything_about_something_is_an_author(words: str) -> None:
    assert by(f"<html><body>{BODY}<p>{words}</p></body></html>") == ()


def test_a_line_after_a_break_stands_where_its_break_stands() -> None:
    first = "<div>November <b>5, <i>2026</i></b><br>By Ida Falk</div>"
    assert by(article(before=f"{first}<p>By Teo Brandt</p>")) == ("Ida Falk",)
    assert by(article(before=f"<p>By Teo Brandt</p>{first}")) == ("Teo Brandt",)


def test_what_scripts_and_styles_say_is_no_line_of_a_page() -> None:
    scripts = "<script>'By Somebody'</script><noscript>By Somebody Else</noscript>" * 50
    assert by(article(before=f"{scripts}<p>By Ida Falk</p>")) == ("Ida Falk",)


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
def test_a_name_without_a_byline_is_found_beside_the_headline(before: str, names: tuple[str, ...]) -> None:
    assert by(article(before=before)) == names


def test_a_name_in_bold_above_the_first_paragraph_is_the_author_but_those_of_a_list_are_not() -> None:
    bold = "<p><strong>Mohlomi Phake</strong></p>"
    assert by(article(body=bold + BODY)) == ("Mohlomi Phake",)
    assert by(article(body=f"{bold}{BODY}<p><b>Water woes</b></p>{BODY}")) == ("Mohlomi Phake",)
    assert by(article(body=f"{bold}{BODY}<p><b>Thabo Lere</b></p>{BODY}")) == ()


def test_a_name_of_the_headline_beside_the_date_is_not_the_author() -> None:
    for name in ("Mira Solano", "Miranda Solano"):  # a headline may have the last name alone
        assert by(article(before=f"<div><p>{name}</p><p>November 5, 2026</p></div>")) == ()


@pytest.mark.parametrize(
    "sentence",
    [
        "By using the links in this post you support Ida Falk and her boat.",
        "We asked around, as seen in a paper <em>by Ida Falk</em> of the harbour.",
        "Related <b>grinding through the levels</b>",
    ],
)
def test_a_sentence_is_no_author_line(sentence: str) -> None:
    assert by(article(body=f"{BODY}<p>{sentence}</p>")) == ()


@pytest.mark.parametrize("box", ["aside", "footer"])
def test_a_box_marked_as_the_author_s_own_is_no_frame(box: str) -> None:
    assert by(article(before=f"<{box} class='post-author'><p class='name'>Ida Falk</p></{box}>")) == ("Ida Falk",)


def test_a_box_about_the_author_begins_with_the_name() -> None:
    told = "<p>She has written about gulls, harbours and the people who hide in them for ten years, and keeps bees.</p>"
    assert by(article(after=f"<div class='author-text'><h4>Ida Falk</h4>{told}{told}</div>")) == ("Ida Falk",)


def test_a_link_to_stories_about_somebody_beside_the_date_names_no_author() -> None:
    assert by(article(before="<p><a href='/topic/teo-brandt'>Teo Brandt</a> <span>Nov 5, 2026</span></p>")) == ()
    assert by(article(before="<p><span>Teo Brandt, 41</span> <span>Nov 5, 2026</span></p>")) == ()


def test_a_sign_between_a_name_and_the_date_parts_them_no_further() -> None:
    assert by(article(before="<p><span>Xhemile Ndrecaj</span> <i>•</i> <span>Nov 5, 2026</span></p>")) == (
        "Xhemile Ndrecaj",
    )


def test_what_holds_the_headline_is_no_frame_whatever_it_is_called() -> None:
    page = f"<body><div class='with-sidebar widget'><h1>Sails</h1><p class='byline'>By Ida Falk</p>{BODY}</div></body>"
    assert by(page) == ("Ida Falk",)
    built = (
        f"<body><h1>Sails</h1><div class='elementor-widget-wrap'><p class='byline'>By Ida Falk</p></div>{BODY}</body>"
    )
    assert by(built) == ("Ida Falk",)


def test_the_author_of_a_thread_is_who_began_it_not_who_answered() -> None:
    asked = "<div itemprop='author' itemscope itemtype='https://schema.org/Person'><b itemprop='name'>gull77</b></div>"
    answered = "<div class='author'>Ida Falk</div>"
    for kind in ("Question", "DiscussionForumPosting"):
        before = f"<div itemscope itemtype='https://schema.org/{kind}'>{asked}</div>{answered}"
        assert by(article(before=before)) == ("gull77",)
    head = (
        '<script type="application/ld+json">{"@type": "QAPage", "mainEntity": {"@type": "Question", "name": "Q", '
        '"author": {"@type": "Person", "name": "gull77"}}}</script>'
    )
    assert by(article(head=head, before=answered)) == ("gull77",)


def test_the_foot_of_a_story_says_who_wrote_it_and_that_of_the_page_does_not() -> None:
    foot = "<p>Posted by <a rel='author' href='/author/ida-falk'>Ida Falk</a></p>"
    inside = f"<html><body><article><h1>Gulls</h1>{BODY}<footer>{foot}</footer></article></body></html>"
    outside = f"<html><body><h1>Gulls</h1>{BODY}<footer>{foot}</footer></body></html>"
    assert by(inside) == ("Ida Falk",)
    assert by(outside) == ()


@pytest.mark.parametrize("line", ["Ida Falk | Senior Writer | July 2, 2026", "04.02.2026 | 13:10 Uhr | Ida Falk"])
def test_a_name_beside_a_date_in_one_unmarked_line_is_the_authors(line: str) -> None:
    assert by(article(before=f"<p>{line}</p>")) == ("Ida Falk",)


@pytest.mark.parametrize("joint", ["", ", ", " and "])
def test_links_to_authors_side_by_side_are_one_line(joint: str) -> None:
    links = [f"<a class='author' href='/author/{name[0]}'>{name}</a>" for name in ("Ida Falk", "Boris Lind")]
    assert by(article(before=f"<div>{joint.join(links)}</div>")) == ("Ida Falk", "Boris Lind")


def test_a_line_between_headline_and_story_is_the_storys_whatever_holds_it_is_called() -> None:
    assert by(article(before="<div class='teaser-small'><p class='byline'>VON <a>IDA FALK</a></p></div>")) == (
        "Ida Falk",
    )


def test_a_persons_name_right_under_the_headline_is_the_authors_and_other_words_are_not() -> None:
    assert by(article(before="<p>Ida Falk</p>")) == ("Ida Falk",)
    assert by(article(before="<p>Harbour Lamps</p>")) == ()
    assert by(article(before="<p>Wissenschaft Atmosphäre Klima</p><p>November 5, 2026</p>")) == ()


@pytest.mark.parametrize("said", ["Eingestellt von <b>ida</b>", "Posted by <b>ida</b>"])
def test_a_login_in_a_line_of_the_foot_of_a_post_is_its_author(said: str) -> None:
    foot = f"<div class='post-footer'><div class='post-footer-line'><span class='post-author'>{said}</span></div></div>"
    markup = f"<title>Gulls</title><h1>A Lamp</h1><div class='widget'><h3>Gulls</h3>{BODY}{foot}</div>"
    assert extract_byline(Reading.open(page(markup)))[1] == ("ida",)


def test_a_sentence_that_says_who_wrote_a_post_may_begin_on_a_line_of_its_own() -> None:
    after = "<div>\n  This post was written by Ida Falk, Head of Lamps and Harbour Development</div>"
    assert by(article(after=after)) == ("Ida Falk",)


def test_who_posted_what_a_story_quotes_is_not_its_author() -> None:
    post = "<blockquote><p>Gulls!</p>Posted by <a href='/x'>Bo Lind</a> on Sunday, November 1, 2026</blockquote>"
    assert by(article(body=BODY + post + BODY)) == ()


def test_the_subject_of_the_headline_is_not_its_author_in_the_genitive_either() -> None:
    dated = "<span>November 5, 2026</span> <b>Mira Solanos</b>"
    assert by(article(before=dated)) == ()
