"""Pages omit elements that give the reader no information."""

from dataclasses import replace
from datetime import timedelta

import pytest
from lxml import html

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Attribution, Evidence, Story
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import unique_body
from tests.support.web import NOW, get_page, get_text, make_app, make_client

TITLE = "Odalys Merrowick says that she loves bread"
PERSON_PATH = f"/celebrities/{ODALYS.id}"


def load_and_get_page(index: Index, path: str, *stories: Story) -> html.HtmlElement:
    index.load([replace(story, cluster=story.cluster or story.id) for story in stories])
    index.refresh()
    return get_page(make_client(make_app(index)), path)


def make_story_series(count: int, gap: timedelta) -> list[Story]:
    return [
        make_full_story(f"s{n}", title=f"{TITLE} {n}", body=unique_body(f"s{n}"), published=NOON - n * gap)
        for n in range(count)
    ]


def test_a_card_links_to_its_outlet(index: Index) -> None:
    assert [link.get("href") for link in load_and_get_page(index, "/", make_full_story()).cssselect(".card h2 a")] == [
        make_full_story().url
    ]


@pytest.mark.parametrize(
    "path",
    [
        "/",
        PERSON_PATH,
        f"/digests/{NOON:%Y-%m-%d}",
        f"/stories/{make_full_story().id}",
        f"/clusters/{make_full_story().id}",
    ],
)
def test_a_headline_is_not_labelled_as_on_the_record(index: Index, path: str) -> None:
    labelled = replace(make_full_story(title=TITLE), evidence=Evidence("on_record", TITLE, "title"))
    assert not load_and_get_page(index, path, labelled).cssselect(".evidence")


def test_the_menu_of_a_card_has_nobody_who_is_only_mentioned(index: Index) -> None:
    assert [
        get_text(chip)
        for chip in load_and_get_page(index, "/search", make_full_story()).cssselect("article a[href^='/celebrities/']")
    ] == [ODALYS.name]


def test_the_front_page_has_no_chips_for_people_whom_the_reader_does_not_follow(index: Index) -> None:
    (card,) = load_and_get_page(index, "/", make_full_story()).cssselect("article")
    assert not card.cssselect(".people")


def test_a_card_has_no_chip_for_a_minor(index: Index) -> None:
    gazetteer = Gazetteer.of([Entry.of(ODALYS.id, ODALYS.name, (), born=NOON.year - 12)])
    index.put([make_full_story()])
    index.refresh()
    page = get_page(make_client(create_app(AppContext(Config.load(), index, gazetteer, lambda: NOW))), "/search")
    assert len(page.cssselect("article")) == 1
    assert page.cssselect("article .people") == []


def test_a_card_has_no_chip_for_the_person_whose_page_it_is(index: Index) -> None:
    assert not load_and_get_page(index, PERSON_PATH, make_full_story()).cssselect("article .people")


@pytest.mark.parametrize(("days", "charts"), [(2, 0), (3, 1)])
def test_a_chart_needs_three_bars(index: Index, days: int, charts: int) -> None:
    page = load_and_get_page(index, PERSON_PATH, *make_story_series(days, timedelta(days=1)))
    assert len(page.cssselect("svg.bars")) == charts


def test_a_short_list_of_stories_has_no_main_events(index: Index) -> None:
    assert not load_and_get_page(index, PERSON_PATH, *make_story_series(6, timedelta(days=1))).cssselect("#main-events")


@pytest.mark.parametrize(("count", "sections"), [(2, 0), (3, 1)])
def test_trending_needs_three_stories(index: Index, count: int, sections: int) -> None:
    past = [
        make_full_story(f"p{n}", body=f"Old {n}.", published=NOON - timedelta(days=5), people=()) for n in range(40)
    ]
    page = load_and_get_page(index, "/", *past, *make_story_series(count, timedelta(hours=1)))
    assert len(page.cssselect("#trending")) == sections


def test_partial_matches_have_their_own_heading(index: Index) -> None:
    full_match = make_full_story("both", title="A ferry hits the lighthouse", body=unique_body("both"))
    partial_match = make_full_story("one", title="A ferry is late", body=unique_body("one"))
    page = load_and_get_page(index, "/search?q=ferry+lighthouse", partial_match, full_match)
    headings = [get_text(heading) for heading in page.cssselect("article h2, article h3, .rubric h2")]
    assert headings == [full_match.title, "Partial matches", partial_match.title]


def test_a_button_of_the_report_form_overrides_its_dates(index: Index) -> None:
    page = load_and_get_page(
        index, f"/report?celebrity={ODALYS.id}&since=2026-01-01&until=2026-01-02&preset=last+month", make_full_story()
    )
    assert "1 to 31 October 2026" in get_text(page)


def test_a_story_does_not_list_its_own_outlet_among_its_credits(index: Index) -> None:
    own = Attribution("Quay Street", "insider", 0, 4, "name", self_credit=True)
    story = replace(make_full_story(), attributions=(own, Attribution("Glimmer Weekly", "insider", 0, 4, "name")))
    page = load_and_get_page(index, f"/stories/{story.id}", story)
    assert [get_text(row) for row in page.cssselect("#credits + dd")] == ["Glimmer Weekly"]
