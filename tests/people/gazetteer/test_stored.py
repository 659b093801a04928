"""Tables that are looked up in their file."""

import pickle

import pytest

from aggregator.people.gazetteer.stored import MOST_PARTS, PART, Stored, plain, stored

NAMES = {f"person {number}é": (f"id-{number}", number) for number in range(PART * (MOST_PARTS + 5))}


@pytest.mark.parametrize("table", [{}, {"zora": None}, NAMES])
def test_a_stored_table_is_the_table(table: dict[str, object]) -> None:
    kept: Stored[object] = Stored(memoryview(stored(table)))
    assert len(kept) == len(table)
    assert all(kept[key] == value for key, value in [*table.items()][:40])
    assert kept.get("nobody") is None
    assert "nobody" not in kept
    assert [*kept.items()] == [*table.items()]
    assert kept == table


def test_a_key_is_found_before_and_after_all_is_read() -> None:
    kept: Stored[object] = Stored(memoryview(stored(NAMES)))
    for _ in range(2):
        assert all(kept[key] == value for key, value in NAMES.items())
        assert kept.get("nobody") is None
        kept.whole()


def test_a_table_that_is_asked_for_every_key_does_not_stay_in_memory() -> None:
    kept: Stored[object] = Stored(memoryview(stored(NAMES)))
    first = kept["person 0é"]
    assert kept["person 0é"] is first
    assert all(key in kept for key in NAMES)
    assert kept["person 0é"] is not first


def test_keys_of_one_hash_are_told_apart(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.people.gazetteer.stored.crc32", lambda key: len(key))
    kept: Stored[object] = Stored(memoryview(stored(NAMES)))
    assert all(kept[key] == NAMES[key] for key in ("person 0é", "person 6000é", "person 1234é"))
    assert "person xé" not in kept


def test_another_process_gets_a_dictionary() -> None:
    kept: Stored[object] = Stored(memoryview(stored(NAMES)))
    assert pickle.loads(pickle.dumps(kept)) == plain(kept) == NAMES
