import pytest
from lxml import html

from aggregator.reading.markup.layout import MAX_PARAGRAPHS, repair_unclosed_frames, split_preformatted
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story

LINES = (TITLE, *PARAGRAPHS, "About MiraWatcher", "Check Also", "Teo Brandt and the ladder", "Leave a Reply")


def parse_and_split(markup: str) -> html.HtmlElement:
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
    ids=["table", "nested tables", "preformatted"],
)
def test_a_story_is_extracted_from_layout_tables_and_preformatted_text(markup: str) -> None:
    story = extract_story(f"<html><body>{markup}</body></html>")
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
def test_a_data_table_is_kept(markup: str) -> None:
    assert parse_and_split(markup).find(".//td") is not None


def test_preformatted_text_next_to_paragraphs_is_unchanged() -> None:
    tree = parse_and_split(f"<p>{PARAGRAPHS[0]}</p><pre>one\ntwo</pre>")
    assert tree.findtext(".//pre") == "one\ntwo"


def test_very_long_preformatted_text_is_truncated() -> None:
    assert len(parse_and_split("<pre>" + "a\n" * (MAX_PARAGRAPHS + 10) + "</pre>").findall(".//p")) == MAX_PARAGRAPHS


def test_a_story_inside_an_unclosed_aside_is_extracted() -> None:
    story = extract_story(f"<html><body><aside class='Popup-Overlay'><div><h1>{TITLE}</h1>{BODY}</div></body></html>")
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_a_nav_with_its_own_heading_is_not_unwrapped() -> None:
    tree = parse_and_split(f"<nav><h1>MiraWatcher</h1></nav><p>{PARAGRAPHS[0]}</p>")
    repair_unclosed_frames(tree)
    assert tree.find(".//nav") is not None


def test_a_story_after_the_closing_html_tag_is_extracted() -> None:
    story = extract_story(
        f"<html><body><p>News</p></body></html><article><h1>{TITLE}</h1>{BODY}</article></body></html>"
    )
    assert story.title == TITLE
    assert story.body.split("\n\n") == list(PARAGRAPHS)


@pytest.mark.parametrize("body", [BODY, f"<p>{PARAGRAPHS[0]}</p><p>She will sing there again in June.</p>"])
def test_a_story_without_a_body_tag_is_extracted_even_if_it_is_short(body: str) -> None:
    story = extract_story(f"<html><title>{TITLE}</title><article><h1>{TITLE}</h1>{body}</article></html>")
    assert PARAGRAPHS[0] in story.body


@pytest.mark.parametrize("tag", ["aside", "fieldset"])
def test_a_story_in_an_aside_is_extracted_without_other_asides(tag: str) -> None:
    aside = f"<{tag}><p>{PARAGRAPHS[0].replace('Solano', 'Brandt')}</p></{tag}>"
    story = extract_story(f"<html><body><h1>{TITLE}</h1><{tag} class='col-8'>{BODY}</{tag}>{aside}</body></html>")
    assert story.body.split("\n\n") == list(PARAGRAPHS)
