"""A bold, linked name stays above its paragraph. A teaser in the same markup stays out."""

import pytest

from tests.support.pages import BODY, extract_story, make_article

NAMES = ("Ida Falk", "Nora Lindqvist", "Marta van Oss", "Felix Okonjo")
TEXTS = (
    "She wore a suit made of sailcloth and arrived by rowing boat, an hour after everybody else had sat down.",
    "She chose a green gown with pockets, in which she kept a sandwich and the speech that she never gave.",
    "She came in tweed from head to foot, and lent her umbrella to a photographer who has not returned it.",
    "He brought his own chair, because he had heard of the ones in the hall, and sat on it until midnight.",
)
ENTRY = "<p><strong><a href='/tag/star'>{name}</a></strong></p><p>{text}</p>"


def read_lines(template: str, names: tuple[str, ...] = NAMES) -> list[str]:
    entries = enumerate(zip(names, TEXTS, strict=False), 1)
    markup = "".join(template.format(number=number, name=name, text=text) for number, (name, text) in entries)
    return extract_story(make_article(BODY + markup)).body.split("\n\n")


@pytest.mark.parametrize(
    ("template", "line"),
    [
        (ENTRY, "{name}"),
        ("<p><a href='/tag/star'><b>{name}</b></a><br>{text}</p>", "{name}"),
        ("<p><b>{number}. <a href='/tag/star'>{name}</a></b></p><p>{text}</p>", "{number}. {name}"),
        ("<p><b><a href='/tag/star'>{number}. {name}</a></b><br>{text}</p>", "{number}. {name}"),
        ("<p><b><a href='/tag/star'>{name}</a>:</b></p><p>{text}</p>", "{name}:"),
        (f"<li>{ENTRY}</li>", "{name}"),
    ],
)
def test_each_name_stays_above_its_paragraph(template: str, line: str) -> None:
    lines = read_lines(template)
    expected = [line.format(number=number, name=name) for number, name in enumerate(NAMES, 1)]
    assert [lines[lines.index(text) - 1] for text in TEXTS] == expected


@pytest.mark.parametrize("names", [("Ida Falk",), ("Odalys",), ("Ida Falk", "Velvet Moon", "Felix Okonjo")])
def test_one_entry_is_enough_and_a_list_of_people_may_have_a_stage_name(names: tuple[str, ...]) -> None:
    assert set(names) <= set(read_lines(ENTRY, names))


@pytest.mark.parametrize(
    "template",
    [
        ENTRY.replace("{name}", "{name} Quits"),
        ENTRY.replace("{name}", "{name} opens a new bakery"),
        ENTRY.replace("{text}", "{text}.."),
        ENTRY.replace("<strong>", "<strong>Related: "),
        ENTRY + "<p><a href='/tag/star'>Read more</a></p>",
        "<h3>Related stories</h3>" + ENTRY,
        "<p><a href='/tag/star'>{name}</a></p><p>{text}</p>",
    ],
)
def test_the_link_of_a_teaser_stays_out(template: str) -> None:
    assert [line for line in read_lines(template) if line.startswith(NAMES)] == []


def test_a_name_that_is_also_the_authors_does_not_end_the_story() -> None:
    markup = "".join(ENTRY.format(name=name, text=text) for name, text in zip(NAMES, TEXTS, strict=True))
    story = extract_story(make_article(BODY + markup, head="<meta name='author' content='Ida Falk'>"))
    assert story.authors == ("Ida Falk",)
    assert story.body.endswith(TEXTS[-1])
