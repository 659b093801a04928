"""Concurrent writers and readers of one index, on every backend."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from threading import Event

import pytest

from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Words
from tests.support.index_writers import (
    STORIES_PER_WRITER,
    WRITER_NAMES,
    run_in_processes,
    run_in_threads,
    write_stories,
)
from tests.support.stories import make_page_record, make_person, make_story, make_wire_story
from tests.support.waiting import WAIT_LIMIT_S


@pytest.mark.slow
@pytest.mark.parametrize("run", [run_in_threads, run_in_processes])
def test_concurrent_writers_give_the_same_outcome_as_sequential_ones(index: Index, address: str, run) -> None:
    run(write_stories, address)
    index.refresh()
    shared_count = own_count = STORIES_PER_WRITER // 2
    counts = index.counts()
    assert counts.stories == shared_count + own_count * len(WRITER_NAMES)
    assert counts.duplicates == own_count * (len(WRITER_NAMES) - 1)
    shared_stories = index.get([f"shared-{n}" for n in range(1, STORIES_PER_WRITER, 2)])
    assert {story and (story.revision, story.byline, story.duplicate_of) for story in shared_stories} == {
        (1, "cy", None)
    }
    own_stories = index.get([f"{name}-{n}" for name in WRITER_NAMES for n in range(0, STORIES_PER_WRITER, 2)])
    original_ids = [story and story.duplicate_of for story in own_stories]
    assert original_ids[:own_count] == [None] * own_count  # ann's fetches are the earliest
    assert original_ids[own_count:] == [f"ann-{n}" for n in range(0, STORIES_PER_WRITER, 2)] * 2
    assert index.search(Search(Words("zora"))).total == shared_count + own_count


def test_one_index_object_serves_many_threads(index: Index) -> None:
    def work(n: int) -> int:
        (stored,) = index.put([make_wire_story(f"s{n}", "text", at=n, title="Zora")])
        index.put_pages([make_page_record(f"https://news.example/{n}", checked=n)])
        index.refresh()
        assert index.search(Search(Words("zora"))).total >= 1
        return stored.revision

    with ThreadPoolExecutor(6) as pool:
        assert list(pool.map(work, range(24))) == [1] * 24
    index.refresh()
    assert index.search(Search(Words("zora"), deduplicated=False)).total == 24
    assert [story and story.duplicate_of for story in index.get([f"s{n}" for n in range(24)])] == [None] + ["s0"] * 23
    assert index.counts().pages == 24


def test_a_reader_finds_stories_after_the_writer_refreshes(index: Index, address: str) -> None:
    reader = open_index(address)
    assert reader.search(Search(Words("zora"))).total == 0
    for n in range(3):
        index.put([make_story(f"s{n}", "Zora")])
        assert reader.get([f"s{n}"]) != (None,)
        index.refresh()
        assert reader.search(Search(Words("zora"))).total == n + 1
    reader.close()


def test_a_reader_gets_consistent_results_during_writes(index: Index, address: str) -> None:
    index.put([make_story("s0", "Zora")])
    index.refresh()
    stop = Event()

    def read() -> list[int]:
        reader, totals = open_index(address), []
        while not stop.is_set():
            totals.append(reader.search(Search(Words("zora"), facets=("site",), highlighted=True)).total)
            totals.append(sum(1 for _ in reader.scan(Words("zora"))))
        reader.close()
        return totals

    with ThreadPoolExecutor(1) as pool:
        reading = pool.submit(read)
        for n in range(1, 12):
            index.put([make_story(f"s{n}", "Zora"), make_story(f"gone{n}", "Else")])
            index.delete([f"gone{n}"])
            index.refresh()
        stop.set()
        totals = reading.result(timeout=WAIT_LIMIT_S)
    assert totals == sorted(totals)
    assert set(totals) <= set(range(1, 13))


def test_retagging_during_a_crawl_does_not_overwrite_new_text(index: Index, address: str) -> None:
    stored = index.put([make_story(f"s{n}", "First", at=0) for n in range(30)])

    def crawl() -> None:
        writer = open_index(address)
        for n in range(30):
            writer.put([make_story(f"s{n}", "Second", at=1, people=(make_person("milo-vance"),))])
        writer.close()

    with ThreadPoolExecutor(1) as pool:
        crawling = pool.submit(crawl)
        for _ in range(5):
            for story in stored:
                index.retag([replace(story, people=(make_person("zora-quill"),))])
        crawling.result(timeout=WAIT_LIMIT_S)
    final_stories = index.get([story.id for story in stored])
    assert {story and (story.title, story.revision, story.people) for story in final_stories} == {
        ("Second", 2, (make_person("milo-vance"),))
    }
