"""Names that look like labels, and names that stand where an author's or an outlet's would."""

import json

import pytest

from aggregator.reading.byline.authors import parse_names
from tests.support.pages import BODY, extract_author_names, extract_story, make_article


def declare(author: str, publisher: str = "") -> str:
    data = {"@type": "NewsArticle", "author": {"@type": "Person", "name": author}, "publisher": {"name": publisher}}
    return f"<script type='application/ld+json'>{json.dumps(data)}</script>"


@pytest.mark.parametrize(
    "name",
    ["Sunday Okwuosa", "Ada Friday", "Emeka Monday Okwuosa", "Da Eun Moon", "Da Eun", "Di Marchetti", "Von Falk"],
)
@pytest.mark.parametrize(("is_declared", "is_printed"), [(True, True), (True, False), (False, True)])
def test_a_name_that_looks_like_a_label_is_kept_whole(name: str, is_declared: bool, is_printed: bool) -> None:
    byline = f"<p class='byline'>By <a rel='author' href='/author/17/'>{name}</a></p>"
    markup = make_article(head=declare(name) if is_declared else "", before=byline if is_printed else "")
    assert extract_author_names(markup) == (name,)


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("By Ida Falk Sunday", ("Ida Falk",)),
        ("By Ida Sunday, Nov. 22", ("Ida",)),
        ("By Ida Falk | Sunday November 22", ("Ida Falk",)),
        ("By Ida Falk, Sunday Lantern", ("Ida Falk",)),
        ("By Ida Falk and Sunday Okwuosa on Monday", ("Ida Falk", "Sunday Okwuosa")),
    ],
)
def test_a_weekday_after_the_names_is_removed(line: str, names: tuple[str, ...]) -> None:
    assert parse_names(line) == names


def test_a_label_in_the_language_of_the_page_is_removed() -> None:
    assert extract_author_names(make_article(head=declare("Von Ida Falk"), language="de")) == ("Ida Falk",)


@pytest.mark.parametrize(("tag", "target"), [("h2", "#part-1"), ("h4", "/seen/#part-1")])
def test_a_name_in_the_table_of_contents_is_no_author(tag: str, target: str) -> None:
    contents = f"<time>November 22, 2026</time><nav><a href='{target}'><span>Ruben Saltmarsh</span></a></nav>"
    assert extract_author_names(make_article(f"<{tag}>Ruben Saltmarsh</{tag}>{BODY}", before=contents)) == ()


@pytest.mark.parametrize("author", ["Ida Falk", "imogen"])
def test_the_author_is_not_the_publisher(author: str) -> None:
    assert extract_story(make_article(head=declare(author, author))).publisher == "Glitter Post"


def test_an_outlet_may_be_named_after_its_writer() -> None:
    markup = make_article(head=declare("Ida Falk", "Ida Falk"))
    assert extract_story(markup, "https://idafalk.example/2026/11/a-lighthouse").publisher == "Ida Falk"
