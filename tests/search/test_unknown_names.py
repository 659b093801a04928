"""A full name that is not in the gazetteer is searched for as a phrase, in searches, reports and watches."""

from collections.abc import Iterator
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Between
from aggregator.search.names.lookup import describe_unknown_names, find_name
from aggregator.utils.days import Clock
from aggregator.watch import Watch, WatchQueryParser
from aggregator.watch.report import build_report, render_text
from aggregator.watch.report.sending import weekly_report
from aggregator.watch.report.subjects import UnknownName, find_unknown_name
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, ZORA, Find, result_ids
from tests.support.stories import day, make_story

CLOCK = Clock(ZoneInfo("UTC"), day(15))
NOTE = "No celebrity called 'Nora Quill' is known, so the name was searched for as a phrase; did you mean Zora Quill"
STORIES = (
    make_story("boxer", "Nora Quill Wins Her Last Fight", "", at=9, cluster="boxer"),
    make_story("apart", "Nora Lind sells a quill", "", at=10),
    make_story("word", "Vexx0 cancels 2031 tour of a lighthouse with Thornbi", "", at=10),
    make_story("rare", "Zorra Quill opens a shop", "", at=10),
    *(make_story(f"star-{n}", f"Zora Quill films scene {n}", "", at=9, people=(ZORA,)) for n in range(3)),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.mark.parametrize("query", ["Nora Quill", "nora quill", 'celebrity:"Nora Quill"'])
def test_a_search_finds_the_phrase_and_not_a_similar_celebrity(find: Find, query: str) -> None:
    assert result_ids(find(query)) == ["boxer"]


def test_a_search_says_that_the_name_is_unknown(find: Find) -> None:
    assert find("Nora Quill").notes[0].startswith(NOTE)


def test_a_name_that_occurs_in_a_story_is_not_corrected(find: Find) -> None:
    assert not any(chip.meant for chip in find("zorra quill").interpretation.names)


def test_a_name_that_occurs_in_no_story_is_corrected(find: Find) -> None:
    assert find("Dora Quill").notes == ("Showing results for Zora Quill instead of 'Dora Quill'.",)


@pytest.mark.parametrize("query", ["nora wins", "Nora Wins", "zora quill", "selena ober"])
def test_other_pairs_of_words_are_not_unknown_names(find: Find, query: str) -> None:
    assert find(query).interpretation.unknown_names == ()


def test_the_celebrity_filter_finds_the_phrase_and_says_so(index: Index) -> None:
    query = find_name("Nora Quill", GAZETTEER, index).query
    assert query is not None
    assert [hit.story.id for hit in index.search(Search(query)).hits] == ["boxer"]
    assert describe_unknown_names(query, lambda: GAZETTEER)[0].startswith(NOTE)


@pytest.mark.parametrize("name", ["Dora Quill", "Nora", "", "? !"])
def test_a_report_needs_a_full_name_that_occurs_in_a_story(index: Index, name: str) -> None:
    assert find_unknown_name(name, index) is None


def test_a_report_covers_the_phrase_and_says_so(index: Index) -> None:
    report = build_report(index, GAZETTEER, [UnknownName("Nora Quill"), "zora-quill"], Between(day(8), day(12)), CLOCK)
    assert [(person.name, person.totals.stories) for person in report.people] == [("Nora Quill", 1), ("Zora Quill", 3)]
    assert [event.headline for event in report.people[0].events] == ["Nora Quill Wins Her Last Fight"]
    assert NOTE in render_text(report)


@pytest.mark.parametrize("text", ["Nora Quill", 'about:"Nora Quill"'])
def test_a_watch_matches_the_phrase_and_says_so(index: Index, text: str) -> None:
    query = WatchQueryParser.from_gazetteer(lambda: GAZETTEER, CLOCK).parse(text)
    assert [hit.story.id for hit in index.search(Search(query.node)).hits] == ["boxer"]
    assert [note[: len(NOTE)] for note in query.notes] == [NOTE]


def test_a_weekly_watch_reports_on_an_unknown_name(index: Index) -> None:
    watch = Watch("weekly", "Nora Quill OR Zora Quill", ("mail:ada@example.org",), day(0), "weekly", "", "UTC")
    query = WatchQueryParser.from_gazetteer(lambda: GAZETTEER, CLOCK).parse(watch.query)
    report = weekly_report(index, GAZETTEER, watch, query.node, day(16))
    assert {person.name: person.totals.stories for person in report.people} == {"Zora Quill": 3, "Nora Quill": 1}


@pytest.mark.parametrize("is_about", [False, True])
def test_a_filter_searches_for_an_unknown_name_of_one_word_and_says_so(index: Index, is_about: bool) -> None:
    query = find_name("vexx0", GAZETTEER, index, is_about=is_about).query
    assert query is not None
    assert [story.id for story in index.scan(query)] == ["word"]
    assert "'vexx0' is known" in describe_unknown_names(query, lambda: GAZETTEER)[0]


@pytest.mark.parametrize("word", ["Thornbi", "Zora", "tour", "Lighthouse", "with", "2031", "Unprintedd", "", "*"])
def test_a_filter_refuses_any_other_single_word(index: Index, word: str) -> None:
    assert find_name(word, GAZETTEER, index) is None


def test_a_filter_refuses_a_word_that_is_too_long_for_the_index(index: Index) -> None:
    assert find_name("x" * 500, GAZETTEER, index) is None


def test_a_long_list_of_unknown_names_is_not_corrected_word_by_word(find: Find) -> None:
    others = [f"Nora Vexl{letter}ny" for letter in "abcdefghijklmnopqrstu"]
    assert "star-0" in result_ids(find(" OR ".join(["Nora Quilt", "Zora Quilll", *others[:5]])))
    assert not result_ids(find(" OR ".join([*others, "Nora Quilt", "Zora Quilll"])))
