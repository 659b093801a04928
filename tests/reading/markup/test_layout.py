import pytest
from lxml import html

from aggregator.reading.markup.layout import MAX_PARAGRAPHS, repair_unclosed_frames, split_preformatted
from tests.pages import BODY, PARAGRAPHS, TITLE, read

LINES = (TITLE, *PARAGRAPHS, "About MiraWatcher", "Check Also", "Teo Brandt and the ladder", "Leave a Reply")


def flat(markup: str) -> html.HtmlElement:
    tree = html.document_fromstring(markup)
    split_preformatted(tree)
    return tree


@pytest.mark.parametrize(
    "markup",
    [
        "<table>" + "".join(f"<tr><td>{line}</td></tr>" for line in LINES) + "</table>",
        "<table><tr><td></td><td><table>"
        + "".join(f"<tr><td> </td><td>{line}</td></tr>" for line in LINES)
        + "</table></td></tr></table>",
        "<pre>" + "\n".join(LINES) + "</pre>",
    ],
    ids=["table", "nested tables", "fixed text"],
)
def test_a_story_without_marks_is_read_out_of_whatever_lays_it_out(markup: str) -> None:
    story = read(f"<html><body>{markup}</body></html>")
    assert story.title == TITLE
    assert story.authors == ("MiraWatcher",)
    assert story.body.split("\n\n") == list(PARAGRAPHS)


@pytest.mark.parametrize(
    "markup",
    [
        "<table><tr><td>Gulls</td><td>12</td></tr></table>",
        "<table><tr><th>Month</th></tr><tr><td>March</td></tr></table>",
        "<table><caption>Halls</caption><tr><td>Twenty</td></tr></table>",
    ],
)
def test_a_table_that_says_something_by_its_cells_stays_one(markup: str) -> None:
    assert flat(markup).find(".//td") is not None


def test_fixed_text_within_a_page_stays_as_it_is() -> None:
    tree = flat(f"<p>{PARAGRAPHS[0]}</p><pre>one\ntwo</pre>")
    assert tree.findtext(".//pre") == "one\ntwo"


def test_a_fixed_text_without_end_is_cut() -> None:
    assert len(flat("<pre>" + "a\n" * (MAX_PARAGRAPHS + 10) + "</pre>").findall(".//p")) == MAX_PARAGRAPHS


def test_a_part_of_the_frame_that_was_never_closed_does_not_take_the_story_with_it() -> None:
    story = read(f"<html><body><aside class='Popup-Overlay'><div><h1>{TITLE}</h1>{BODY}</div></body></html>")
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_a_frame_with_a_headline_of_its_own_stays_one() -> None:
    tree = flat(f"<nav><h1>MiraWatcher</h1></nav><p>{PARAGRAPHS[0]}</p>")
    repair_unclosed_frames(tree)
    assert tree.find(".//nav") is not None


def test_a_story_after_the_end_of_its_page_is_read() -> None:
    story = read(f"<html><body><p>News</p></body></html><article><h1>{TITLE}</h1>{BODY}</article></body></html>")
    assert story.title == TITLE
    assert story.body.split("\n\n") == list(PARAGRAPHS)


@pytest.mark.parametrize("body", [BODY, f"<p>{PARAGRAPHS[0]}</p><p>She will sing there again in June.</p>"])
def test_a_story_in_a_page_without_a_body_tag_is_read_however_short(body: str) -> None:
    story = read(f"<html><title>{TITLE}</title><article><h1>{TITLE}</h1>{body}</article></html>")
    assert PARAGRAPHS[0] in story.body


@pytest.mark.parametrize("tag", ["aside", "fieldset"])
def test_a_story_in_an_aside_is_read_and_other_asides_are_not(tag: str) -> None:
    aside = f"<{tag}><p>{PARAGRAPHS[0].replace('Solano', 'Brandt')}</p></{tag}>"
    story = read(f"<html><body><h1>{TITLE}</h1><{tag} class='col-8'>{BODY}</{tag}>{aside}</body></html>")
    assert story.body.split("\n\n") == list(PARAGRAPHS)
