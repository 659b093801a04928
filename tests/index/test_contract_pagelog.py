"""Scanning and deleting page log records on every backend."""

from aggregator.index import Index
from tests.support.stories import day, make_page_record


def test_all_notes_on_a_site_are_found_by_url(index: Index) -> None:
    notes = [
        make_page_record(f"https://tattle.example/{n:04}", checked=1, story="a" if n % 2 else None) for n in range(1203)
    ]
    index.put_pages([*reversed(notes), make_page_record("https://other.example/1", site="other")])
    assert list(index.scan_pages("tattle")) == notes
    assert [note.url for note in index.scan_pages("other")] == ["https://other.example/1"]
    assert list(index.scan_pages("nowhere")) == []


def test_a_note_that_is_taken_out_is_as_if_the_page_had_never_been_seen(index: Index) -> None:
    index.put_pages(
        [make_page_record("u", checked=5, etag="x", next_due=day(1)), make_page_record("v", next_due=day(1))]
    )
    assert index.delete_pages(["u", "u", "nowhere", "\ud800"]) == 1
    assert index.get_pages(["u"]) == (None,)
    assert [note.url for note in index.due_pages("tattle", day(2), 10)] == ["v"]
    index.put_pages([make_page_record("u", checked=1)])
    (note,) = index.get_pages(["u"])
    assert note is not None
    assert note.checked == day(1)
    assert note.etag is None
    assert index.delete_pages([]) == 0
