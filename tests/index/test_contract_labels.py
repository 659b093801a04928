"""Every backend stores and searches happenings, promotions, threads and history."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import Index, Search, open_index
from aggregator.index.elastic.stories import ElasticStories
from aggregator.index.embedded.indexer import FulltextIndexer
from aggregator.index.query.nodes import Everything, Words
from aggregator.index.query.parser import parse
from tests.support.backends import BACKENDS, temporary_index
from tests.support.old_schemas import downgrade
from tests.support.stories import make_person, make_story

DIVORCE = "Zora Quill files for divorce"


def search_ids(index: Index, query: str) -> list[str]:
    return sorted(hit.story.id for hit in index.search(Search(parse(query).node)).hits)


def reject_write(*arguments: object) -> None:
    raise IndexUnavailable("this API key may not write")


@pytest.fixture(scope="module", params=BACKENDS)
def labelled_index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with (
        temporary_index(request, tmp_path_factory.mktemp("labelled")) as address,
        closing(open_index(address)) as index,
    ):
        index.load(
            [
                make_story("divorce", DIVORCE, cluster="divorce", thread="t1"),
                make_story("arrest", "Milo Fenn arrested", cluster="arrest", thread="t2"),
                make_story("again", "Milo Fenn arrested again", cluster="again", thread="t2", is_history=True),
                make_story("advert", "A new kettle", cluster="advert", promotion="sponsored"),
            ]
        )
        index.refresh()
        yield index


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("happening:split", ["divorce"]),
        ("happening:LAW", ["again", "arrest"]),
        ("happening:(split arrest) -is:history", ["arrest", "divorce"]),
        ("happening:birth", []),
        ("thread:t2", ["again", "arrest"]),
        ("thread:t1 thread:t2", ["again", "arrest", "divorce"]),
        ("is:promotion", ["advert"]),
        ("is:history", ["again"]),
    ],
)
def test_labels_are_filters(labelled_index: Index, query: str, expected: list[str]) -> None:
    assert search_ids(labelled_index, query) == expected


def test_happenings_and_threads_are_counted(labelled_index: Index) -> None:
    expected = {"happening": (("arrest", 2), ("law", 2), ("split", 1)), "thread": (("t2", 2), ("t1", 1))}
    facets = labelled_index.search(Search(facets=("happening", "thread"))).facets
    assert {facet.field: facet.counts for facet in facets} == expected
    for field in ("happening", "thread"):
        buckets = labelled_index.top_values(Everything(), field, 10)
        assert tuple((bucket.value, bucket.stories) for bucket in buckets) == expected[field]


def test_an_unknown_happening_is_an_error_that_lists_the_kinds() -> None:
    with pytest.raises(BadInput, match=r"Unknown happening 'brunch'. Use one of: .*split"):
        parse("happening:brunch")


def test_a_field_name_in_a_headline_is_parsed_as_a_word() -> None:
    assert parse("It is happening: Zora returns").node == Words("It is happening Zora returns")


def test_happenings_follow_the_latest_headline(index: Index) -> None:
    (first,) = index.put([make_story("a", DIVORCE)])
    (second,) = index.put([make_story("a", "Zora Quill buys a boat", at=1)])
    assert first.happenings == ("split",)
    assert second.happenings == ()
    index.refresh()
    assert search_ids(index, "happening:split") == []


def test_a_refetched_story_keeps_its_thread_and_a_new_one_has_none(index: Index) -> None:
    index.load([make_story("old", DIVORCE, cluster="old", thread="t1")])
    stored = index.put([make_story("old", DIVORCE, at=1), make_story("new", DIVORCE, thread="t1")])
    assert [story.thread for story in stored] == ["t1", None]
    assert index.get(["old", "new"]) == stored


@pytest.mark.elasticsearch
@pytest.mark.parametrize("address", ["elasticsearch"], indirect=True)
def test_a_search_reports_the_progress_of_an_unfinished_upgrade(address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with closing(open_index(address)) as index:
        index.put([make_story("a", DIVORCE), make_story("b")])
        index.refresh()
    downgrade(address)
    monkeypatch.setattr(ElasticStories, "rewrite", reject_write)
    with closing(open_index(address)) as read_only:
        (note,) = read_only.search(Search()).notes
        assert "0 of 2 are done" in note
        monkeypatch.undo()
        open_index(address).close()
        assert read_only.search(Search()).notes == ()


def test_opening_labels_the_stories_of_an_older_schema(address: str) -> None:
    with closing(open_index(address)) as index:
        index.put([make_story("a", DIVORCE), make_story("b", "Rain all day")])
        index.refresh()
        expected = index.get(["a", "b"])
    downgrade(address)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(ElasticStories, "rewrite", reject_write)
        for method in ("check", "wake_if_behind", "close"):
            patch.setattr(FulltextIndexer, method, lambda self: None)
        with closing(open_index(address)) as unfinished:
            assert unfinished.get(["a", "b"]) == expected
    with closing(open_index(address)) as index:
        assert search_ids(index, "happening:split") == ["a"]
        assert index.get(["a", "b"]) == expected


def test_the_labels_table_is_updated_by_migration_and_deletion(tmp_path: Path) -> None:
    address = f"embedded:{tmp_path}"
    with closing(open_index(address)) as index:
        index.put(
            [
                make_story("a", DIVORCE, people=(make_person("zora"), make_person("milo", "mention"))),
                make_story("b"),
                make_story("c"),
            ]
        )
    downgrade(address)
    with closing(open_index(address)) as index:
        index.delete(["c"])
    with closing(sqlite3.connect(tmp_path / "record.sqlite")) as db:
        rows = db.execute("SELECT happenings, promotion, about FROM labels ORDER BY row").fetchall()
    assert rows == [('["split"]', None, '["zora"]'), ("[]", None, "[]")]
