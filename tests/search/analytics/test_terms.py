"""The words that are typical of a person's stories."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Exact
from aggregator.search.analytics.terms import count_background, find_typical_terms
from tests.support.stories import make_mention, make_person, make_story

ZORA = Exact("celebrity", "zora-quill")


@pytest.fixture(scope="module")
def index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """Eight stories about Zora Quill and bakeries, and forty about Milo Vance and boats. All say "yesterday"."""
    index = open_index(f"embedded:{tmp_path_factory.mktemp('terms')}")
    body = "Zora Quill and her sister Zozo opened the bakeries yesterday. Only she wore a hat."
    zora = (make_person("zora-quill"),)
    mentions = (make_mention("zora-quill", "Zozo", body),)
    index.put([make_story(f"z{n}", "Bakery news", body, at=n, people=zora, mentions=mentions) for n in range(8)])
    index.put(
        [
            make_story(f"m{n}", "Boats", "A boat sank yesterday.", at=n, people=(make_person("milo-vance"),))
            for n in range(40)
        ]
    )
    index.put([make_story("once", "Zora Quill and a zeppelin", at=9, people=zora)])
    index.refresh()
    yield index
    index.close()


def test_typical_words_come_first_in_their_usual_spelling(index: Index) -> None:
    terms = find_typical_terms(index, ZORA, count_background(index), 20)
    words = [term.text for term in terms]
    assert "bakery" in words[:4]
    assert next(term for term in terms if term.text == "bakery").stories == 8
    assert all(term.weight > 0 for term in terms)


@pytest.mark.parametrize("word", ["zora", "quill", "zozo", "yesterday", "boat", "the", "she", "only", "zeppelin"])
def test_names_common_words_and_single_occurrences_are_not_typical(index: Index, word: str) -> None:
    assert word not in [term.text for term in find_typical_terms(index, ZORA, count_background(index), 50)]


def test_the_limit_applies_and_a_query_without_matches_has_no_terms(index: Index) -> None:
    background = count_background(index)
    assert len(find_typical_terms(index, ZORA, background, 2)) == 2
    assert find_typical_terms(index, Exact("celebrity", "nobody"), background, 5) == ()


def test_an_empty_index_has_no_words(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    assert find_typical_terms(index, ZORA, count_background(index), 5) == ()
    index.close()
