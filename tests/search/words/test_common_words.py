"""Misspelt words are corrected against the most common words, on both backends."""

from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Index, Search, open_index
from aggregator.search.words import common_words
from aggregator.search.words.common_words import KIND, find_corrections, update_common_words
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import make_finder, result_ids
from tests.support.stories import day, make_story

NOW = day(21)
STORIES = (
    make_story("regatta", "A regatta in the harbour", "There were 20000 guests at the café.", at=1),
    make_story("ferry", "A ferry leaves", "There is a café by the harbour, with 20000 cups and a marathon.", at=2),
    make_story("race", "A marathon", "The batter and the butter.", at=3),
    make_story("cake", "A cake", "Butter makes a better batter, say marathons.", at=4),
    make_story("bread", "Bread", "Butter for marathons.", at=5),
    make_story("rare", "A harbur", "A zeppelin landed.", at=6),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(common_words, "MIN_STORIES", 2)
            update_common_words(index, NOW)
        yield index


@pytest.fixture
def empty_index(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Index]:
    """An index that gets a list of common words as soon as it has two stories."""
    monkeypatch.setattr(common_words, "MIN_STORIES", 2)
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        yield index


def add_stories(index: Index, word: str, at: int) -> None:
    index.load([make_story(f"{word}{number}", "A title", word, at=at) for number in range(2)])
    index.refresh()


@pytest.mark.parametrize(
    ("text", "corrections"),
    [
        pytest.param("harbuor", ["harbour"], id="swapped letters"),
        pytest.param("Cáfes", ["cafe"], id="case and accents"),
        pytest.param("marrathon", ["marathon"], id="only the closest"),
        pytest.param("botter", ["butter", "batter"], id="most common first"),
        pytest.param("zepelin", [], id="in one story only"),
        pytest.param("thhere", [], id="stop word"),
        pytest.param("20001", [], id="number"),
        pytest.param("cafr", [], id="short word"),
        pytest.param("harbuor-ferry", [], id="two words"),
        pytest.param("?????", [], id="no word"),
    ],
)
def test_corrections_are_the_closest_common_words(index: Index, text: str, corrections: list[str]) -> None:
    assert list(find_corrections(index, text)) == corrections


def test_a_search_finds_only_the_stories_with_the_correction(index: Index) -> None:
    assert sorted(result_ids(make_finder(index, NOW)("harbuor"))) == ["ferry", "regatta"]


def test_a_search_uses_the_whole_vocabulary_if_no_common_word_is_close(index: Index) -> None:
    assert result_ids(make_finder(index, NOW)("zepelin")) == ["rare"]


def test_a_fuzzy_word_finds_rare_words_too(index: Index) -> None:
    assert sorted(result_ids(make_finder(index, NOW)("harbuor~1"))) == ["ferry", "rare", "regatta"]


def test_a_corrected_search_has_a_second_page(index: Index) -> None:
    find = make_finder(index, NOW)
    cursor = find("harbuor", Search(limit=1)).response.next
    assert result_ids(find("harbuor", Search(limit=1, after=cursor))) == result_ids(find("harbuor"))[1:]


def test_a_small_index_gets_no_list(empty_index: Index) -> None:
    empty_index.load(STORIES[:1])
    empty_index.refresh()
    update_common_words(empty_index, NOW)
    assert empty_index.list_entries(KIND) == ()


@pytest.mark.parametrize(("hours", "corrections"), [(1, []), (24, ["zeppelin"])])
def test_the_list_is_updated_once_a_day(empty_index: Index, hours: int, corrections: list[str]) -> None:
    add_stories(empty_index, "regatta", at=1)
    update_common_words(empty_index, NOW)
    add_stories(empty_index, "zeppelin", at=10)
    update_common_words(empty_index, NOW + timedelta(hours=hours))
    assert list(find_corrections(empty_index, "zepelin")) == corrections


def test_a_failed_update_is_logged(
    empty_index: Index, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(empty_index, "timeline", Mock(side_effect=IndexUnavailable("the index is down")))
    update_common_words(empty_index, NOW)
    assert "the index is down" in caplog.text


def test_an_update_drops_the_words_of_old_stories(empty_index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(common_words, "SAMPLE_STORIES", 2)
    add_stories(empty_index, "regatta", at=1)
    update_common_words(empty_index, NOW)
    add_stories(empty_index, "zeppelin", at=10)
    update_common_words(empty_index, NOW + timedelta(days=1))
    assert not find_corrections(empty_index, "regata")


def test_words_that_do_not_fit_into_an_entry_are_omitted_not_truncated(empty_index: Index) -> None:
    letters = "бвгджзклмнпрстфх"
    long_words = {f"я{first}{second}{'ш' * 100}{end}" for first in letters for second in letters for end in "ау"}
    empty_index.load([make_story(name, "A title", " ".join(long_words), at=1) for name in "ab"])
    empty_index.refresh()
    update_common_words(empty_index, NOW)
    entry = empty_index.get_entry(KIND, "я")
    assert entry is not None
    assert set() < set(entry.value["words"].split()) < long_words
