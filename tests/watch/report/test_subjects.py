"""Reports on titles, groups and searches."""

from collections.abc import Iterator
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index
from aggregator.index.query.nodes import Between
from aggregator.model import UnlinkedName
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry, Group
from aggregator.utils.days import Clock
from aggregator.watch import WatchQueryParser
from aggregator.watch.query.scope import people_in_query
from aggregator.watch.report import CoverageReport, build_report, render_text
from aggregator.watch.report.rendering import report_query
from aggregator.watch.report.subjects import UnknownName, find_subjects, search_subject
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.stories import day, make_person, make_story

CLOCK = Clock(ZoneInfo("UTC"), day(15))
WEEK = Between(day(8), day(15))
GIVEN_NAMES = ("Ada", "Ben", "Cleo", "Dov", "Edda", "Finn", "Gus", "Hana", "Ivo", "Juno", "Kit", "Lia")
OBERS = tuple(f"{name.lower()}-ober" for name in GIVEN_NAMES)
GAZETTEER = Gazetteer.of(
    [Entry.of(f"{name.lower()}-ober", f"{name} Ober", ()) for name in GIVEN_NAMES],
    groups=[
        Group.of("house-of-ober", "The Ober dynasty", (), "family", OBERS),
        Group.of("lagoon-villa", "Lagoon Villa", (), "cast", OBERS[:2]),
        Group.of("tidewater", "Tidewater", (), "cast", OBERS[2:4]),
        Group.of("the-gulls", "The Gulls", (), "band", OBERS[:6]),
        Group.of("the-terns", "The Terns", (), "band", OBERS[6:]),
    ],
)
ADA, LIA = make_person("ada-ober"), make_person("lia-ober")
BOXER = UnlinkedName("Nora Quill", "about", 1.0)
STORIES = (
    make_story("show", "Lagoon Villa removes a contestant after an inquiry", "", at=9, cluster="show"),
    make_story("aside", "A chef opens a bar", "He once cooked for Lagoon Villa.", at=10, cluster="aside"),
    make_story("apart", "A villa by the lagoon is for sale", "", at=10, cluster="apart"),
    make_story("ada", "Ada Ober opens a bakery in the harbour", "", at=11, cluster="ada", people=(ADA,)),
    make_story("both", "Lia Ober and Ada Ober buy a ferry", "", at=12, cluster="both", people=(LIA, ADA)),
    make_story("film", "Driftwood wins three prizes at the festival", "", at=12, cluster="film"),
    make_story("boxer", "Nora Quill wins her last fight", "", at=12, cluster="boxer", names=(BOXER,)),
    make_story("pair", "Ember is renewed", "A fan wrote to Hanna Ober and Finn Rovers.", at=12, cluster="pair"),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def report_on(index: Index, *names: str, means_people: bool = False) -> CoverageReport:
    subjects = [found for name in names for found in find_subjects(name, GAZETTEER, index, means_people=means_people)]
    return build_report(index, GAZETTEER, subjects, WEEK, CLOCK, with_stories=True)


def count_stories(report: CoverageReport) -> dict[str, int]:
    return {section.name: section.totals.stories for section in report.people}


@pytest.mark.parametrize(
    ("name", "counts"),
    [
        ("lagoon villa", {"Lagoon Villa": 2}),
        ("tidewater", {"Tidewater": 0}),
        ("Driftwood", {"Driftwood": 1}),
        ("“Ada Ober”", {"Ada Ober": 2}),
        ("Lagoon Villa cast", {"Ada Ober": 2, "Ben Ober": 0}),
        ("lagoon-villa", {"Ada Ober": 2, "Ben Ober": 0}),
        ("the ober dynasty", {"The Ober dynasty": 2}),
        ("house-of-ober", {"The Ober dynasty": 2}),
    ],
)
def test_a_name_means_a_title_or_people(index: Index, name: str, counts: dict[str, int]) -> None:
    assert count_stories(report_on(index, name)) == counts


def test_the_name_of_a_show_means_its_cast_where_people_are_asked_for(index: Index) -> None:
    assert count_stories(report_on(index, "Lagoon Villa", means_people=True)) == {"Ada Ober": 2, "Ben Ober": 0}


def test_groups_with_too_many_members_together_have_one_section_each(index: Index) -> None:
    assert count_stories(report_on(index, "The Gulls", "The Terns")) == {"The Gulls": 2, "The Terns": 1}


def test_only_headlines_with_the_title_stand_under_it(index: Index) -> None:
    (section,) = report_on(index, "Lagoon Villa").people
    assert [event.id for event in section.events] == ["show"]
    assert [story.is_in_headline for story in section.story_list] == [False, True]


def test_a_large_group_shows_the_events_of_its_members(index: Index) -> None:
    assert [event.id for event in report_on(index, "house-of-ober").people[0].events] == ["both", "ada"]


def test_a_misspelt_name_is_no_title_unless_a_story_prints_it(index: Index) -> None:
    assert find_subjects("Cleo Obber", GAZETTEER, index) == []
    assert "If you meant a person, try Hana Ober" in render_text(report_on(index, "Hanna Ober"))


def test_a_title_suggests_no_name_that_is_only_a_little_like_it(index: Index) -> None:
    assert GAZETTEER.nearest("Finn Rovers")
    assert "If you meant" not in render_text(report_on(index, "Finn Rovers"))


def test_a_name_that_stories_take_for_a_person_is_no_title(index: Index) -> None:
    assert find_subjects("Nora Quill", GAZETTEER, index) == [UnknownName("Nora Quill")]


@pytest.mark.parametrize("name", ["", "?", '""', '"', "\\", "* *"])
def test_a_name_without_words_is_no_title(index: Index, name: str) -> None:
    assert find_subjects(name, GAZETTEER, index) == []


@pytest.mark.parametrize(
    ("text", "counts", "address"),
    [
        ('"Lagoon Villa"', {"Lagoon Villa": 2}, "celebrity=%22Lagoon+Villa%22&"),
        ('about:"The Ober dynasty"', {"The Ober dynasty": 2}, "celebrity=house-of-ober&"),
        ("driftwood OR ferry", {"driftwood OR ferry": 2}, "q=driftwood+OR+ferry&"),
    ],
)
def test_a_query_has_one_section(index: Index, text: str, counts: dict[str, int], address: str) -> None:
    query = WatchQueryParser.from_gazetteer(lambda: GAZETTEER, CLOCK).parse(text).node
    subject = search_subject(text, query, list(people_in_query(query)), GAZETTEER)
    report = build_report(index, GAZETTEER, [subject], WEEK, CLOCK)
    assert count_stories(report) == counts
    assert report_query(report).startswith(address)
