"""The key-value store on every backend."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import Index, StoreEntry, open_index
from aggregator.utils.store.entries import MAX_KEY_BYTES, MAX_VALUE_BYTES, update_entry
from tests.support.index_writers import RACE_ROUNDS, WRITER_NAMES, race_for_entries, run_in_processes, run_in_threads


def test_an_entry_is_found_only_by_its_exact_kind_and_key(index: Index) -> None:
    value = {"who": "Ann Ödé 東京", "n": 1, "share": 0.5, "deep": {"list": [None, True, []]}, "": ""}
    created = index.put_entry("watch", "a", value, None)
    assert created == index.get_entry("watch", "a")
    assert created
    assert created.key == "a"
    assert created.value == value
    assert index.get_entry("lease", "a") is None
    assert index.get_entry("watch", "A") is None
    assert index.get_entry("watch", "") is None
    assert index.list_entries("lease") == ()


def test_entries_are_listed_by_key_without_a_refresh(index: Index) -> None:
    keys = ["b", "a", "ä", "Z", "10", "9", "😀"]
    for key in keys:
        assert index.put_entry("watch", key, {"key": key}, None)
    assert index.put_entry("lease", "other", {}, None)
    assert [(entry.key, entry.value["key"]) for entry in index.list_entries("watch")] == [
        (key, key) for key in sorted(keys)
    ]


def test_entry_kinds_lists_only_kinds_that_have_entries(index: Index) -> None:
    assert index.entry_kinds() == ()
    entries = [index.put_entry(kind, "a", {}, None) for kind in ("watch", "alert", "lease")]
    assert entries[0]
    assert index.entry_kinds() == ("alert", "lease", "watch")
    assert index.delete_entry("watch", "a", entries[0].version)
    assert index.entry_kinds() == ("alert", "lease")


def test_more_than_a_thousand_entries_are_all_listed(index: Index) -> None:
    keys = [f"{n:04}" for n in range(1010)]
    with ThreadPoolExecutor(4) as pool:
        assert all(pool.map(lambda key: index.put_entry("alert", key, {}, None), keys))
    assert [entry.key for entry in index.list_entries("alert")] == keys


def test_a_write_or_delete_needs_the_current_version(index: Index) -> None:
    first = index.put_entry("lease", "site", {"by": "ann"}, None)
    assert first
    assert index.put_entry("lease", "site", {"by": "bo"}, None) is None
    second = index.put_entry("lease", "site", {"by": "ann"}, first.version)
    assert second
    assert index.put_entry("lease", "site", {"by": "bo"}, first.version) is None
    assert index.put_entry("lease", "never", {"by": "bo"}, first.version) is None
    assert not index.delete_entry("lease", "site", first.version)
    assert index.get_entry("lease", "site") == second
    assert index.delete_entry("lease", "site", second.version)
    assert not index.delete_entry("lease", "site", second.version)
    assert not index.delete_entry("lease", "never", 1)
    assert index.put_entry("lease", "site", {"by": "bo"}, second.version) is None
    assert index.get_entry("lease", "site") is None
    assert index.list_entries("lease") == ()


def test_versions_increase_across_writes_deletes_and_reopening(index: Index, address: str) -> None:
    versions: list[int] = []
    for _ in range(3):
        reopened = open_index(address)
        created = reopened.put_entry("lease", "site", {}, None)
        assert created
        updated = reopened.put_entry("lease", "site", {}, created.version)
        assert updated
        assert reopened.delete_entry("lease", "site", updated.version)
        reopened.close()
        versions += [created.version, updated.version]
    assert versions == sorted(set(versions))


def test_oversized_and_invalid_entries_are_rejected(index: Index) -> None:
    largest = {"text": "x" * (MAX_VALUE_BYTES - len('{"text":""}'))}
    assert index.put_entry("watch", "k" * MAX_KEY_BYTES, largest, None) == index.get_entry("watch", "k" * MAX_KEY_BYTES)
    too_large = {"text": largest["text"] + "x"}
    for key, value in [("a", too_large), ("", {}), ("ä" * (MAX_KEY_BYTES // 2 + 1), {}), ("\ud800", {})]:
        with pytest.raises(BadInput):
            index.put_entry("watch", key, value, None)
        assert index.get_entry("watch", key) is None
        assert not index.delete_entry("watch", key, 1)
    for invalid in ({"n": float("nan")}, {"text": "\ud800"}):
        with pytest.raises(BadInput, match="cannot be stored as JSON"):
            index.put_entry("watch", "a", invalid, None)


def test_entries_are_not_counted_as_stories_or_pages(index: Index) -> None:
    index.put_entry("watch", "a", {"title": "Zora"}, None)
    counts = index.counts()
    assert counts.stories == 0
    assert counts.pages == 0


@pytest.mark.parametrize("run", [run_in_threads, run_in_processes])
def test_exactly_one_concurrent_writer_creates_each_entry(index: Index, address: str, run) -> None:
    assert sum(run(race_for_entries, address)) == RACE_ROUNDS
    entries = index.list_entries("race")
    assert [entry.value["round"] for entry in entries] == list(range(RACE_ROUNDS))
    assert {entry.value["by"] for entry in entries} <= set(WRITER_NAMES)


@pytest.mark.parametrize("start", [None, 0])
def test_concurrent_versioned_writes_lose_no_update(index: Index, address: str, start: int | None) -> None:
    if start is not None:
        index.put_entry("count", "all", {"n": start}, None)

    def increment(_: int) -> None:
        while True:
            before: StoreEntry | None = index.get_entry("count", "all")
            n = before.value["n"] if before else 0
            if index.put_entry("count", "all", {"n": n + 1}, before.version if before else None):
                return

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(increment, range(40)))
    entry = index.get_entry("count", "all")
    assert entry
    assert entry.value == {"n": 40}


def test_concurrent_calls_of_update_entry_lose_no_update(index: Index, address: str) -> None:
    def increment(_: int) -> None:
        with closing(open_index(address)) as own_index:
            update_entry(own_index, "counter", "all", lambda entry: {"n": (entry.value["n"] if entry else 0) + 1})

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(increment, range(12)))
    entry = index.get_entry("counter", "all")
    assert entry is not None
    assert entry.value == {"n": 12}


def test_update_entry_writes_nothing_if_the_edit_returns_none(index: Index) -> None:
    assert update_entry(index, "counter", "all", lambda entry: None) is None
    before = update_entry(index, "counter", "all", lambda entry: {"n": 1})
    assert update_entry(index, "counter", "all", lambda entry: None) == before
    assert index.get_entry("counter", "all") == before


def test_update_entry_raises_after_repeated_conflicts(index: Index) -> None:
    def edit(entry: StoreEntry | None) -> dict[str, int]:
        index.put_entry("counter", "all", {"n": 0}, entry.version if entry else None)  # a concurrent writer
        return {"n": 1}

    with pytest.raises(IndexUnavailable, match="the counter 'all' because other processes keep changing it"):
        update_entry(index, "counter", "all", edit)


def test_several_entries_are_read_from_a_long_list_of_keys(index: Index) -> None:
    keys = [f"key {number}" for number in range(1200)]
    stored = {key: index.put_entry("watch", key, {"name": key}, None) for key in (keys[0], keys[500], keys[-1])}
    index.put_entry("lease", keys[1], {}, None)
    assert index.get_entries("watch", keys) == stored


def test_a_key_with_a_null_character_is_not_taken_for_its_beginning(index: Index) -> None:
    index.put_entry("watch", "Ida", {"name": "short"}, None)
    stored = index.put_entry("watch", "Ida\0Umberquill", {"name": "long"}, None)
    assert index.get_entries("watch", ["Ida\0Umberquill"]) == {"Ida\0Umberquill": stored}
