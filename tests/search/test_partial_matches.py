"""Partial matches are added only where they can't be mistaken for complete ones."""

from collections.abc import Iterator

import pytest

from aggregator.index import Index, Search
from aggregator.index.query.fields import Lookup
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.search import Searcher, SearchRequest, SearchResult
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.stories import make_person, make_story

GAZETTEER = Gazetteer.of(
    [Entry.of("will-thornby", "Will Thornby", (), fame=3), Entry.of("zora-quill", "Zora Quill", (), fame=3)]
)
STORIES = (
    make_story("his", "Will Thornby buys a ferry", "It is red.", people=(make_person("will-thornby"),)),
    make_story("hers", "A hat", "It is green.", people=(make_person("zora-quill"),)),
    make_story("hers-2", "A coat", "It is blue.", people=(make_person("zora-quill"),)),
    make_story("namesake", "Nara Thornby paints a lighthouse", "It is tall."),
    make_story("both", "A ferry hits a lighthouse", "Dora Quill and Zora Qiull are not hurt."),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def search(index: Index, text: str, limit: int = 10, after: str | None = None) -> SearchResult:
    return Searcher(index, lambda: GAZETTEER, Lookup()).find(SearchRequest(text, Search(limit=limit, after=after)))


def test_a_first_name_that_is_a_stop_word_does_not_match_namesakes(index: Index) -> None:
    assert [hit.story.id for hit in search(index, "Will Thornby").response.hits] == ["his"]


@pytest.mark.parametrize(("typed", "is_corrected"), [("zora qiull", True), ("dora quill", False)])
def test_a_name_that_occurs_in_a_story_is_corrected_only_for_swapped_letters(
    index: Index, typed: str, is_corrected: bool
) -> None:
    assert any(chip.meant for chip in search(index, typed).interpretation.names) == is_corrected


def test_partial_matches_are_marked_and_come_last(index: Index) -> None:
    result = search(index, "ferry lighthouse")
    assert result.response.hits[0].story.id == "both"
    assert result.partial_ids == {"his", "namesake"}


def test_a_later_page_repeats_the_note_about_complete_matches(index: Index) -> None:
    second = search(index, "ferry lighthouse", 2, search(index, "ferry lighthouse", 2).response.next)
    assert second.notes == ("1 story matches all terms. Partial matches follow.",)
