"""Merging two page log records of one URL."""

from aggregator.index.pagelog import merge_page_record
from aggregator.model import Absence
from tests.support.stories import day, make_page_record


def test_the_first_note_stands() -> None:
    note = make_page_record("u", checked=1)
    assert merge_page_record(None, note) == note


def test_a_check_wins_over_a_note_without_one_in_either_order() -> None:
    bare, checked = (
        make_page_record("u", first_seen=day(0)),
        make_page_record("u", checked=1, first_seen=day(1), etag="x"),
    )
    for first, second in ((bare, checked), (checked, bare)):
        merged = merge_page_record(first, second)
        assert merged.etag == "x"
        assert merged.first_seen == day(0)


def test_of_two_checks_at_the_same_moment_the_new_one_wins() -> None:
    assert (
        merge_page_record(
            make_page_record("u", checked=1, etag="old"), make_page_record("u", checked=1, etag="new")
        ).etag
        == "new"
    )
    assert merge_page_record(make_page_record("u", etag="old"), make_page_record("u", etag="new")).etag == "new"


def test_the_absences_of_both_are_kept_in_either_order() -> None:
    first, second = (make_page_record("u", checked=at, absences=(Absence(day(at), "http 404"),)) for at in (1, 2))
    for one, other in ((first, second), (second, first)):
        merged = merge_page_record(one, other)
        assert merged.checked == day(2)
        assert [absence.at for absence in merged.absences] == [day(1), day(2)]
