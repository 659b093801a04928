"""The name that a watch gets if the user gives none."""

from dataclasses import replace

import pytest

from aggregator.watch import Watch, add_watch
from aggregator.web.manage.watch_names import make_short_name
from tests.support.forms import FormUser, get_only_watch
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event

FOUR = ("Odessa Quill", "Tavian Brightwater", "Odalys Merrowick", "Perpetua Lindgarth")


@pytest.mark.parametrize(
    ("people", "words", "name"),
    [
        (("Odessa Quill", "Tavi B"), "", "Odessa Quill, Tavi B"),
        (FOUR, "", "Odessa Quill +3"),
        (FOUR, "divorce", "Odessa Quill +3: divorce"),
        (FOUR[:1], "divorce lawsuit arrest wedding", "Odessa Quill: divorce lawsuit…"),
        (("Perpetua Lindgarth-Quillfeather III",), "", "Perpetua Lindgarth-Quillfeather III"),
        ((), "Baker is sued by Tavian Brightwater’s crew", "Baker is sued by…"),
        ((), "", ""),
    ],
)
def test_a_name_is_short_and_cuts_no_person(people: tuple[str, ...], words: str, name: str) -> None:
    assert make_short_name(people, words, FOUR) == name


@pytest.mark.parametrize(
    ("fields", "name"),
    [
        ({"people": ", ".join(FOUR)}, "Odessa Quill +3"),
        ({"query": '"Lantern Bay" OR harbour OR "The Green Ferry"'}, "Lantern Bay harbour…"),
        ({"query": "bakery harbour bread Tavian Brightwater"}, "bakery harbour bread…"),
    ],
)
def test_a_new_watch_is_named_by_its_people_or_words(user: FormUser, fields: dict[str, str], name: str) -> None:
    user.sign_in()
    user.press(user.open("/watches/new"), "Save", 200, feed="on", **fields)
    assert get_only_watch(user.index).title == name


def test_a_watch_on_an_event_is_named_by_the_start_of_its_headline(user: FormUser) -> None:
    story = make_outlet_story("quay", title="Crowds queue to see Odalys Merrowick bake")
    store_as_event(user.index, story)
    user.sign_in()
    user.press(user.open("/watches/new"), "Save", query=f"cluster:{story.id}", feed="on")
    assert get_only_watch(user.index).title == "Crowds queue to see…"


def test_an_existing_watch_keeps_its_long_name(user: FormUser) -> None:
    title = ", ".join(FOUR[:3])
    add_watch(user.index, replace(Watch("harbour", "ferry", ("feed",), NOON), title=title))
    user.sign_in()
    user.press(user.open("/watches/harbour/edit"), "Save", query="ship")
    assert get_only_watch(user.index).title == title
