"""A list of people stays in the body although their names are links. Menus, tags and teasers stay out."""

import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article

NAMES = ("Teo Brandt", "Ida Falk", "Nora Lindqvist", "Bruno Castellan", "Marta van Oss", "Felix Okonjo")
INTRODUCTION = "<p>These guests climbed the stairs with her that night:</p>"


def make_list(texts, linked, template="<li>{}</li>"):
    items = (f"<a href='/page/{index}'>{text}</a>" if index in linked else text for index, text in enumerate(texts))
    return f"<ul>{''.join(map(template.format, items))}</ul>"


def read_items(markup):
    body = extract_story(make_article(f"{BODY}{markup}<p>{PARAGRAPHS[0].replace('Mira', 'Ms')}</p>")).body
    return [line.removeprefix("- ") for line in body.split("\n\n") if line.startswith("- ")]


@pytest.mark.parametrize("linked", [{0}, {1, 3, 5}, {0, 1, 2, 3, 4}, set(range(6))])
@pytest.mark.parametrize("template", ["<li>{}</li>", "<li><p><b>{}</b></p></li>"])
def test_a_list_of_guests_keeps_all_its_names(linked, template):
    assert read_items(INTRODUCTION + make_list(NAMES, linked, template)) == list(NAMES)


@pytest.mark.parametrize("heading", ["", "<h2>Who came</h2>", "<p><b>The guests:</b></p>"])
def test_a_list_with_plain_names_needs_no_introduction(heading):
    assert read_items(heading + make_list(NAMES, {0, 2})) == list(NAMES)


def test_a_linked_name_keeps_its_role():
    items = read_items(make_list(NAMES, set(range(6)), "<li>{} as Kit</li>"))
    assert items == [f"{name} as Kit" for name in NAMES]


@pytest.mark.parametrize(
    "markup",
    [
        make_list(NAMES, set(range(6))),
        "<p>Read more about the people in this story:</p>" + make_list(NAMES, set(range(6))),
        "<h3>Tags</h3>" + make_list(NAMES, set(range(5))),
        INTRODUCTION + make_list(("Home", "Film News", "Music", "Style", "Royal Family"), set(range(4))),
        INTRODUCTION + make_list([f"{name} Opens A New Bakery" for name in NAMES], set(range(6))),
    ],
    ids=["tags", "announced tags", "labelled tags", "menu", "teasers"],
)
def test_other_lists_of_links_stay_out(markup):
    assert read_items(markup) == []


def list_names_in_body(markup):
    body = extract_story(make_article(BODY.replace(NAMES[0], "Al Fenn") + markup)).body
    return [name for name in NAMES if name in body]


@pytest.mark.parametrize("ending", ["", f"<p>{PARAGRAPHS[0].replace('Mira', 'Ms')}</p>"], ids=["closing", "amid"])
@pytest.mark.parametrize(
    "markup",
    [
        "<h2>Who came</h2><p>The guests were:</p>" + make_list(NAMES, {1}),
        "<h2>Who came</h2><h3>By boat</h3>" + make_list(NAMES, {1}),
        f"<h3>By boat</h3>{make_list(NAMES[:3], {2})}<h3>On foot</h3>{make_list(NAMES[3:], {1})}",
        f"<p>The guests were:</p><div>{make_list(NAMES, {1})}</div>",
        f"<p>The guests were:</p><p><a href='/teo'>{NAMES[0]}</a><br>{'<br>'.join(NAMES[1:])}</p>",
    ],
    ids=["heading and label", "two headings", "second list", "wrapper", "line breaks"],
)
def test_one_linked_name_costs_no_name_in_any_layout(markup, ending):
    assert list_names_in_body(markup + ending) == list(NAMES)


@pytest.mark.parametrize("label", ["The guests were:", "Here is the full cast:"])
def test_a_closing_list_of_links_stays_if_a_sentence_announces_it(label):
    assert list_names_in_body(f"<p>{label}</p>{make_list(NAMES, set(range(6)))}") == list(NAMES)


@pytest.mark.parametrize(
    "markup",
    [
        make_list(("Topics:", *NAMES), set(range(1, 7))),
        "<p>More about these stars:</p>" + make_list(NAMES, set(range(6))),
        "<p>Celebrities in this story:</p>" + make_list(NAMES, set(range(6))),
    ],
    ids=["label as an item", "more about", "other label"],
)
def test_tags_after_the_story_stay_out(markup):
    assert list_names_in_body(markup) == []
