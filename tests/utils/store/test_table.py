"""Typed records in the key-value store."""

from dataclasses import dataclass, replace
from datetime import UTC, datetime

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.utils.store.table import EntryTable


@dataclass(frozen=True)
class Visit:
    count: int
    at: datetime | None = None


VISITS = EntryTable.of_dataclass("visit", Visit)


def count_visit(visit):
    return replace(visit, count=visit.count + 1)


def test_a_dataclass_is_stored_with_all_its_fields(index):
    VISITS.put(index, "quay", Visit(1, datetime(2026, 11, 20, 12, tzinfo=UTC)))
    assert index.get_entry("visit", "quay").value == {"count": 1, "at": "2026-11-20T12:00:00Z"}


def test_a_single_field_is_stored_under_its_name(index):
    EntryTable.of_field("pin", "thread").put(index, "quay", None)
    assert index.get_entry("pin", "quay").value == {"thread": None}


def test_an_entry_with_a_missing_and_an_unknown_field_opens(index):
    index.put_entry("visit", "quay", {"count": 1, "later": True}, None)
    assert VISITS.get(index, "quay") == Visit(1)


def test_records_are_read_in_the_order_of_their_keys(index):
    for count, key in enumerate("cab"):
        VISITS.put(index, key, Visit(count))
    assert list(VISITS.read(index)) == ["a", "b", "c"]
    assert list(VISITS.read(index, ["c", "missing", "a"]).items()) == [("a", Visit(1)), ("c", Visit(0))]


def test_adding_keeps_an_existing_record(index):
    assert [VISITS.add(index, "quay", Visit(count)) for count in (1, 2)] == [True, False]
    assert VISITS.get(index, "quay") == Visit(1)


def test_an_update_creates_a_record_only_from_a_default(index):
    assert VISITS.update(index, "quay", count_visit) is None
    assert VISITS.update(index, "quay", count_visit, Visit(0)) == Visit(1)


def test_an_update_starts_again_from_what_another_process_has_written(index):
    def count_after_other_write(visit):
        VISITS.add(index, "quay", Visit(10))
        return count_visit(visit)

    assert VISITS.update(index, "quay", count_after_other_write, Visit(0)) == Visit(11)


def test_an_update_never_replaces_a_damaged_entry_with_the_default(index):
    damaged = index.put_entry("visit", "quay", {"count": "many"}, None)
    with pytest.raises(ValueError, match="count"):
        VISITS.update(index, "quay", count_visit, Visit(0))
    assert index.get_entry("visit", "quay") == damaged


def test_a_damaged_entry_can_be_replaced_and_deleted(index):
    for key in ("quay", "pier"):
        index.put_entry("visit", key, {"count": "many"}, None)
    VISITS.put(index, "quay", Visit(1))
    VISITS.delete(index, "pier")
    assert VISITS.read(index) == {"quay": Visit(1)}


def test_setting_fields_keeps_unknown_ones_and_creates_no_entry(index):
    index.put_entry("visit", "quay", {"count": 1, "later": True}, None)
    for key in ("quay", "pier"):
        VISITS.set_fields(index, key, count=2)
    assert [entry.value for entry in index.list_entries("visit")] == [{"count": 2, "later": True}]


def test_a_deletion_that_never_succeeds_is_an_error(index, monkeypatch):
    VISITS.put(index, "quay", Visit(1))
    monkeypatch.setattr(index, "delete_entry", lambda *_: False)
    with pytest.raises(IndexUnavailable, match="other processes keep changing it"):
        VISITS.delete(index, "quay")


def test_updating_fields_keeps_unknown_ones_and_creates_no_entry(index):
    index.put_entry("visit", "quay", {"count": 1, "later": True}, None)
    for key in ("quay", "pier"):
        VISITS.update_fields(index, key, lambda visit: {"count": visit.count + 1})
    assert [entry.value for entry in index.list_entries("visit")] == [{"count": 2, "later": True}]


def test_an_edit_can_tell_a_missing_record_from_an_empty_one(index):
    table = EntryTable.of_json("visit")
    for expected in ({}, {"seen": True}):
        assert table.update_or_create(index, "quay", lambda old: {} if old is None else {"seen": True}) == expected


def test_a_part_of_an_entry_cannot_be_written(index):
    counts = EntryTable.read_only("visit", lambda stored: stored["count"])
    VISITS.put(index, "quay", Visit(1))
    with pytest.raises(TypeError, match="only a part"):
        counts.put(index, "quay", 2)
    assert counts.get(index, "quay") == 1


def test_a_record_that_has_changed_since_it_was_read_is_left_alone(index):
    first = VISITS.put_if_unchanged(index, "quay", Visit(1), None)
    second = VISITS.put_if_unchanged(index, "quay", Visit(2), first)
    assert VISITS.put_if_unchanged(index, "quay", Visit(3), first) is None
    assert VISITS.put_if_unchanged(index, "quay", Visit(3), None) is None
    VISITS.set_fields_if_unchanged(index, first, count=3)
    assert not VISITS.delete_if_unchanged(index, first)
    assert VISITS.get_versioned(index, "quay") == second
    assert second.record == Visit(2)


def test_a_damaged_entry_can_be_listed_and_deleted_by_its_version(index):
    index.put_entry("visit", "quay", {"count": "many"}, None)
    assert VISITS.list_keys(index) == ["quay"]
    (damaged,) = VISITS.read_versioned(index)
    assert VISITS.delete_if_unchanged(index, damaged)
    assert not VISITS.has(index, "quay")
