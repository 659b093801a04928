"""Merging two page log records of one URL."""

from aggregator.index.pagelog import merge_page_record
from aggregator.model import Absence
from tests.support.stories import day, make_page_record


def test_the_first_record_is_stored_unchanged() -> None:
    record = make_page_record("u", checked=1)
    assert merge_page_record(None, record) == record


def test_a_checked_record_wins_over_an_unchecked_one_in_either_order() -> None:
    unchecked, checked = (
        make_page_record("u", first_seen=day(0)),
        make_page_record("u", checked=1, first_seen=day(1), etag="x"),
    )
    for first, second in ((unchecked, checked), (checked, unchecked)):
        merged = merge_page_record(first, second)
        assert merged.etag == "x"
        assert merged.first_seen == day(0)


def test_the_new_record_wins_if_both_were_checked_at_the_same_time() -> None:
    old, new = (make_page_record("u", checked=1, etag=etag) for etag in ("old", "new"))
    assert merge_page_record(old, new).etag == "new"
    assert merge_page_record(make_page_record("u", etag="old"), make_page_record("u", etag="new")).etag == "new"


def test_the_absences_of_both_records_are_combined_in_either_order() -> None:
    first, second = (make_page_record("u", checked=at, absences=(Absence(day(at), "http 404"),)) for at in (1, 2))
    for stored, incoming in ((first, second), (second, first)):
        merged = merge_page_record(stored, incoming)
        assert merged.checked == day(2)
        assert [absence.at for absence in merged.absences] == [day(1), day(2)]
