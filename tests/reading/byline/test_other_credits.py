"""Neither a headline nor the credit of a photographer or an editor names the author."""

import pytest

from tests.support.pages import TITLE, extract_author_names, make_article

WRITER, OTHER = "Nell Catterick", "Ivo Penhale"
LINKS = {
    "writer": f"<a rel='author' href='/author/nell/'>{WRITER}</a>",
    "other": f"<a rel='author' href='/author/ivo/'>{OTHER}</a>",
}
BOTH_DECLARED = (
    '<script type="application/ld+json">{"@type": "NewsArticle", "author": '
    f'[{{"@type": "Person", "name": "{OTHER}"}}, {{"@type": "Person", "name": "{WRITER}"}}]}}</script>'
)


@pytest.mark.parametrize(
    "title",
    [
        "Mira Solano Was Told to Sell Her Boat",
        "Mira Solano told to leave by Friday",
        "Mira Solano: ‘I Did as Told to Keep Teo Brandt’",
        "Told To Leave, Mira Solano Stays",
    ],
)
def test_a_headline_is_no_byline(title):
    markup = make_article(head=f"<meta name='author' content='{WRITER}'>").replace(TITLE, title)
    assert extract_author_names(markup) == (WRITER,)


def test_the_headline_of_another_story_is_no_byline():
    assert extract_author_names(make_article(before="<p>Teo Brandt Was Told to Sell His Boat</p>")) == ()


@pytest.mark.parametrize("head", ["", BOTH_DECLARED], ids=["printed", "declared"])
@pytest.mark.parametrize("names", [LINKS, {"writer": WRITER, "other": OTHER}], ids=["links", "text"])
@pytest.mark.parametrize(
    "credit",
    [
        "<div class='byline'><span>Photography by {other}</span> <span>Words by {writer}</span></div>",
        "<div class='credits'><p>Photographs by {other}</p><p>Interview by {writer}</p></div>",
        "<div class='credits'><p>Illustration by {other}</p><p>By {writer}</p></div>",
        "<p class='byline'>Photos by {other}, words by {writer}</p>",
        "<p class='byline'>Photos: {other} | Text: {writer}</p>",
        "<div class='byline'><span>Edited by {other}</span> <span>Written by {writer}</span></div>",
        "<div class='byline'><span>Styling by {other}</span> <span>Story by {writer}</span></div>",
        "<div class='byline'><p>Editor: {other}</p><p>Words: {writer}</p></div>",
        "<div class='byline'><p>Stylist: {other}</p><p>By {writer}</p></div>",
        "<p class='byline'>Edited by {other} | Written by {writer}</p>",
    ],
)
def test_the_writer_may_be_credited_after_the_photographer_the_editor_or_the_stylist(credit, names, head):
    assert extract_author_names(make_article(head=head, before=credit.format(**names))) == (WRITER,)


@pytest.mark.parametrize(
    "credit", ["Words and photos by {writer}", "Written and edited by {writer}", "By {writer}</p><p>Photos by {writer}"]
)
def test_the_writer_may_have_taken_the_photos(credit):
    before = f"<div class='byline'><p>{credit.format(**LINKS)}</p></div><p>Reporting by {OTHER}</p>"
    assert extract_author_names(make_article(before=before)) == (WRITER,)
