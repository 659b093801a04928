"""The list of events on a celebrity's page."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from lxml import html

from aggregator.index import Index
from aggregator.model import Evidence, Story
from tests.support.newsroom import NOON, ODALYS, TAVIAN
from tests.support.stories import make_story, unique_body
from tests.support.web import get_page, get_text, list_headlines, make_app, make_client

SENTENCE = "Odalys Merrowick sat in the front row."


def make_event(id: str, title: str, hours_ago: int, outlets: int = 1, **fields: Any) -> list[Story]:
    fields = {"people": (ODALYS,), "cluster": f"{id}-0", "published": NOON - timedelta(hours=hours_ago)} | fields
    return [make_story(f"{id}-{n}", title, site=f"site{n}", **fields) for n in range(outlets)]


def make_appearance(id: str, title: str, hours_ago: int, **fields: Any) -> Story:
    """Return a story about somebody else, which names Odalys Merrowick only in its text."""
    people = (replace(TAVIAN, role="about"), replace(ODALYS, role="mention"))
    (story,) = make_event(id, title, hours_ago, people=people)
    return replace(story, body=f"{SENTENCE} Then came {unique_body(id)}", **fields)


def get_person_page(index: Index, *stories: Story) -> html.HtmlElement:
    index.load(stories)
    index.refresh()
    return get_page(make_client(make_app(index)), f"/celebrities/{ODALYS.id}")


def test_the_events_of_a_running_story_stand_together_and_each_only_once(index: Index) -> None:
    page = get_person_page(
        index,
        *make_event("rome", "Odalys Merrowick opens her tour in Rome", 1, 2, thread="tour"),
        *make_event("hat", "Odalys Merrowick wears a hat", 5),
        *make_event("plan", "Odalys Merrowick announces a tour", 30, 4, thread="tour"),
    )
    assert [get_text(link) for link in page.cssselect("article h2, article h3")] == [
        "Odalys Merrowick opens her tour in Rome",
        "Odalys Merrowick announces a tour",
        "Odalys Merrowick wears a hat",
    ]


def test_an_earlier_event_of_a_running_story_keeps_its_denial(index: Index) -> None:
    denial = Evidence("denial", "Her agent denied that she is leaving.")
    page = get_person_page(
        index,
        *make_event("rome", "Odalys Merrowick opens her tour in Rome", 1, thread="tour"),
        *make_event("quit", "Is Odalys Merrowick leaving her tour?", 30, thread="tour", evidence=denial),
    )
    assert denial.sentence in get_text(page.cssselect(".rail .denial")[0])


def test_a_person_whom_no_headline_names_has_stories_with_the_sentence_that_does(index: Index) -> None:
    page = get_person_page(index, make_appearance("show", "Tavian Brightwater shows his new coats", 1))
    assert [get_text(heading) for heading in page.cssselect(".rubric h2")] == ["Named in the text"]
    assert list_headlines(page) == ["Tavian Brightwater shows his new coats"]
    assert get_text(page.cssselect("article .excerpt")[0]) == SENTENCE
    assert get_text(page.cssselect("article .mention")[0]) == "Mentioned in the text"


def test_an_event_with_a_headline_is_not_repeated_among_those_that_only_name_the_person(index: Index) -> None:
    page = get_person_page(
        index,
        *make_event("show", "Odalys Merrowick attends a show of coats", 2),
        make_appearance("later", "Tavian Brightwater shows his new coats", 1, cluster="show-0"),
        make_appearance("gala", "Tavian Brightwater hosts a gala", 9),
    )
    assert list_headlines(page) == ["Odalys Merrowick attends a show of coats", "Tavian Brightwater hosts a gala"]


def test_a_removed_story_is_not_among_those_that_only_name_the_person(index: Index) -> None:
    page = get_person_page(index, make_appearance("gala", "Tavian Brightwater hosts a gala", 9, removed=NOON))
    assert list_headlines(page) == []
