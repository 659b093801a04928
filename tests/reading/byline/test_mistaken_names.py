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


@pytest.mark.parametrize(
    "markup",
    [
        make_article(f"{BODY}<p>The lamp was last lit by <a href='/news/farewell/'>Martin Okonjo</a>, its keeper.</p>"),
        make_article(f"{BODY}<p>Police named the man as <b>Martin Okonjo</b>.</p>"),
        make_article(f"<p><a href='/news/x'>Martin Okonjo</a> was shot.</p>{BODY}", before="<time>2 May 2026</time>"),
        make_article(f"{BODY}<p><b>Martin Okonjo</b>, a journalist, was shot there.</p>"),
        make_article(f"{BODY}<p>Her last song was written by <b>Martin Okonjo</b>.</p>"),
    ],
    ids=["link", "emphasis", "beside the date", "a journalist", "another work"],
)
def test_a_name_in_a_sentence_is_not_the_author(markup: str) -> None:
    assert extract_author_names(markup) == ()


@pytest.mark.parametrize(
    "line",
    [
        "<b>Martin Okonjo</b>",
        "<b>Martin Okonjo</b> is a reporter in New Quay.",
        "This report was written by <b>Martin Okonjo</b>.",
        "More on this will follow soon.<br><b>Martin Okonjo</b>",
    ],
)
def test_a_name_below_the_text_still_is(line: str) -> None:
    assert extract_author_names(make_article(f"{BODY}<p>{line}</p>")) == ("Martin Okonjo",)


@pytest.mark.parametrize(
    "address",
    ["/music/songwriter/", "https://port-authority.example/", "/news/crime-author-buys-a-boat/", "/famous-author-dies"],
)
def test_a_word_in_the_address_of_a_link_makes_no_author_of_its_text(address: str) -> None:
    first = f"<p>It comes a month after <a href='{address}'>Martin Okonjo</a> sang at her party.</p>"
    assert extract_author_names(make_article(first + BODY, before="<p>By Ida Falk</p>")) == ("Ida Falk",)


def test_a_link_to_an_author_may_have_a_long_name() -> None:
    link = "<a href='/author/ida-maria-van-falk'>Ida Falk</a>"
    assert extract_author_names(make_article(f"{BODY}<div>{link} writes this column.</div>")) == ("Ida Falk",)


@pytest.mark.parametrize("name", ["Ida Okonjo King", "Ida Okonjo France", "Ida Okonjo Young"])
def test_a_third_name_may_be_a_word(name: str) -> None:
    assert parse_names(f"By {name}, CNN") == (name,)
    assert extract_author_names(make_article(head=declare(name), before=f"<p>By {name}</p>")) == (name,)


@pytest.mark.parametrize("description", ["Sports", "West Coast Editor", "France Correspondent"])
def test_a_description_after_two_names_is_still_left_out(description: str) -> None:
    assert parse_names(f"Ida Okonjo {description}") == ("Ida Okonjo",)


@pytest.mark.parametrize("place", ["London", "Washington", "Forbes", "<span class='loc'>France</span>"])
def test_a_place_or_an_outlet_is_no_third_name(place: str) -> None:
    byline = f"<span class='byline'>By Ida Okonjo {place}</span>"
    assert extract_author_names(make_article(before=byline)) == ("Ida Okonjo",)


@pytest.mark.parametrize("address", ["/profile/okonjo/", "/wiki/Okonjo_(author)", "/authors/okonjo", "/ghostwriter/ok"])
def test_a_link_to_a_profile_in_a_sentence_is_no_byline(address: str) -> None:
    first = f"<p>Police said that <a href='{address}'>Martin Okonjo</a> was shot dead on Sunday night.</p>"
    assert extract_author_names(make_article(first + BODY)) == ()


@pytest.mark.parametrize("line", ["By {} in the town of New Quay.", "This entry was posted in News by {}."])
def test_a_link_in_a_credit_still_is(line: str) -> None:
    credit = line.format("<a href='/author/ida'>Ida Falk</a>")
    assert extract_author_names(make_article(f"<p>{credit}</p>{BODY}")) == ("Ida Falk",)


def test_a_link_to_an_author_may_have_only_a_picture() -> None:
    credit = "<p><a href='/author/ida'><img src='/ida.jpg'></a> <a href='/author/ida'>Ida Falk</a></p>"
    assert extract_author_names(make_article(credit + BODY)) == ("Ida Falk",)
