"""Any query gets a result, and the same result on both backends."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import get_args

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.index import Index, Search, open_index
from aggregator.index.base import FacetField
from aggregator.index.copying import IndexCopier
from aggregator.index.query.fields import FIELDS, Lookup
from aggregator.model import Attribution, Story
from aggregator.search import Searcher, SearchRequest
from tests.support.backends import temporary_server_index
from tests.support.searching import GAZETTEER, KIT, MILO, STORIES, ZORA, result_ids
from tests.support.stories import day, make_person, make_story

LOOKUP = Lookup(lambda name: tuple(person.id for person in GAZETTEER.lookup(name)), GAZETTEER.nearest)
WORDS = ("zora", "quill", "qiull", "milo", "vance", "storm", "divorce", "broke", "ober", "the", "and", "of", "marathn")
PIECES = st.sampled_from(
    [
        *WORDS,
        *(f"{field}:" for field in FIELDS),
        *("AND", "OR", "NOT", "+", "-", "(", ")", '"', "~1", "*", "stories about", "latest on", "photos of"),
        *("2026-11", "[2026-11-01 TO now]", "copy", "original", "x'y", "\x00", "é"),
        *("boat*", "ra*", "lamp~", '"boat race"~3', "site1", "e07", "gab", "en", "ann ode", "NOT", "kit-ambrose"),
    ]
)
INJECTIONS = (
    *("' OR 1=1; DROP TABLE stories; --", '{"match_all": {}}', "<script>alert(1)</script>", "${jndi:ldap://x.example}"),
    *("../../etc/passwd", "%00", "\u202ezora", "*:*", "[* TO *]", "/.*/", "_id:1", "a^1e308", "zora~1e308", "\ud800"),
    *(
        "\\",
        "(" * 40,
        ")" * 40,
        '"' * 41,
        "zora*" * 30,
        "-" * 50,
        "NOT " * 30,
        "title:" * 30,
        "é\u0301" * 50,
        "٪",
        "🎬",
    ),
)
STEP = 1 if settings.default.max_examples >= 100 else 3  # the quick tests try each text in each field, in one form
QUERIES = st.lists(PIECES, max_size=9).map(" ".join) | st.text(st.characters(max_codepoint=0xFFFF), max_size=30)


@pytest.fixture(scope="module")
def small_index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An embedded index of STORIES."""
    with open_embedded_index(tmp_path_factory.mktemp("parity"), STORIES) as index:
        yield index


@pytest.fixture(scope="module")
def small_searchers(small_index: Index, elasticsearch: str) -> Iterator[tuple[Searcher, ...]]:
    """A searcher for the small index, and one for its copy on Elasticsearch."""
    with temporary_server_index(elasticsearch) as address, open_copy(small_index, address) as elastic:
        yield tuple(map(make_searcher, (small_index, elastic)))


@pytest.fixture(scope="module")
def large_index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An embedded index of 300 stories."""
    with open_embedded_index(tmp_path_factory.mktemp("crowded"), make_many_stories()) as index:
        yield index


@pytest.fixture(scope="module")
def large_searchers(large_index: Index, elasticsearch: str) -> Iterator[tuple[Searcher, ...]]:
    """A searcher for the large index, and one for its copy on Elasticsearch."""
    with (
        temporary_server_index(elasticsearch) as address,
        open_copy(large_index, address) as elastic,
    ):
        yield tuple(map(make_searcher, (large_index, elastic)))


def make_many_stories() -> list[Story]:
    """Return 300 stories that differ in every searchable field."""
    people = (ZORA, MILO, KIT, make_person("storm", "mention"), make_person("zora-quill", "mention"))
    credit = Attribution("The Gab", "outlet_itself", 0, 3, "Gab", outlet_id="gab")
    return [
        make_story(
            f"e{n:03}",
            f"{WORDS[n % 13]} and the boat {WORDS[n * 5 % 13]}",
            f"{'A race of boats. ' * (n % 3)}{WORDS[n * 7 % 13]} {WORDS[n * 11 % 13]} by the lamp {n}.",
            at=None if n % 29 == 0 else n * 17 % 60,
            first_seen=day(60),  # clustering is faster if all were first seen in the same week
            people=(people[n % 5],) if n % 4 else (),
            site=f"site{n % 7}",
            authors=("Ann Ódé",) if n % 6 == 0 else (),
            kind="gallery" if n % 10 == 0 else "story",
            language=("en", "de", None)[n % 3],
            section="News" if n % 8 == 0 else None,
            attributions=(credit,) if n % 9 == 0 else (),
        )
        for n in range(300)
    ]


def make_searcher(index: Index) -> Searcher:
    return Searcher(index, lambda: GAZETTEER, LOOKUP, day(21))


@contextmanager
def open_embedded_index(folder: Path, stories: Sequence[Story]) -> Iterator[Index]:
    """Yield an embedded index of the stories. In the large index, every fourth story joins the previous event."""
    source = open_index(f"embedded:{folder / 'first'}")
    source.put(stories)
    if stories is not STORIES:
        source.regroup({f"e{n:03}": f"e{n - 1:03}" for n in range(1, len(stories), 4)})
    source.refresh()
    with open_copy(source, f"embedded:{folder / 'copy'}") as index:
        yield index
    source.close()


@contextmanager
def open_copy(index: Index, address: str) -> Iterator[Index]:
    """Yield a copy of the index in which each story was written once, because overwritten stories affect scores."""
    copy = open_index(address)
    IndexCopier(index, copy, "test", lambda _: None).fill()
    copy.refresh()
    yield copy
    copy.close()


@pytest.mark.elasticsearch
@settings(max_examples=150)
@given(QUERIES)
def test_both_backends_return_the_same_results_for_any_query(small_searchers: tuple[Searcher, ...], text: str) -> None:
    embedded, elastic = (
        searcher.find(SearchRequest(text, Search(facets=("celebrity",), limit=20))) for searcher in small_searchers
    )
    assert embedded.response.total == elastic.response.total
    assert embedded.response.facets == elastic.response.facets
    assert embedded.notes == elastic.notes
    assert result_ids(embedded) == result_ids(elastic)


@settings(max_examples=3 * settings.default.max_examples)
@given(QUERIES)
def test_any_query_returns_results_and_every_note_is_a_sentence(small_index: Index, text: str) -> None:
    result = Searcher(small_index, lambda: GAZETTEER, LOOKUP).find(SearchRequest(text, Search(highlighted=True)))
    assert len(result.response.hits) == min(result.response.total, 10)
    assert result.response.total <= len(STORIES)
    assert all(note.endswith((".", "?")) for note in result.notes)


@pytest.mark.elasticsearch
@settings(max_examples=250)
@given(QUERIES, st.booleans())
def test_both_backends_find_the_same_among_hundreds_of_stories(
    large_searchers: tuple[Searcher, ...], text: str, is_by_event: bool
) -> None:
    search = Search(sort="newest", facets=get_args(FacetField), limit=20)
    embedded, elastic = (
        searcher.find(SearchRequest(text, search, is_by_event=is_by_event)) for searcher in large_searchers
    )
    assert embedded.response.total == elastic.response.total
    assert embedded.response.facets == elastic.response.facets
    assert embedded.notes == elastic.notes
    assert result_ids(embedded) == result_ids(elastic)
    assert embedded.events == elastic.events


@pytest.mark.elasticsearch
@settings(max_examples=100)
@given(QUERIES)
def test_both_backends_count_the_same_by_relevance(large_searchers: tuple[Searcher, ...], text: str) -> None:
    embedded, elastic = (searcher.find(SearchRequest(text, Search(limit=5))).response for searcher in large_searchers)
    assert embedded.total == elastic.total
    assert bool(embedded.next) == bool(elastic.next)


@pytest.mark.slow
@settings(max_examples=2 * settings.default.max_examples)
@given(QUERIES)
def test_no_query_raises_and_the_number_of_hits_equals_the_total(large_index: Index, text: str) -> None:
    result = make_searcher(large_index).find(SearchRequest(text, Search(limit=500)))
    by_event = make_searcher(large_index).find(SearchRequest(text, Search(limit=500), is_by_event=True))
    assert len(result.response.hits) == result.response.total
    assert by_event.response.total == result.response.total
    assert result.response.total <= 300
    if by_event.events:
        events = {hit.story.cluster for hit in result.response.hits}
        assert sorted(map(str, events)) == sorted(str(hit.story.cluster) for hit in by_event.response.hits)


@pytest.mark.parametrize("injection", INJECTIONS, ids=lambda text: ascii(text[:12]))
@pytest.mark.slow
def test_injection_attempts_are_treated_as_plain_text(large_index: Index, injection: str) -> None:
    fields = ("", *(f"{name}:" for name in FIELDS if name not in ("happening", "url")))  # they refuse such values
    queries = [f"{field}{text}" for text in (injection, f'"{injection}"', f"({injection})") for field in fields]
    for text in queries[INJECTIONS.index(injection) % STEP :: STEP]:
        result = make_searcher(large_index).find(SearchRequest(text, Search(highlighted=True), is_by_event=True))
        assert result.response.total <= 300
        assert all(note.endswith((".", "?")) for note in result.notes), result.notes
