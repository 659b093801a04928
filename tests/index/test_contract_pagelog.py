"""Scanning and deleting page log records on every backend."""

from aggregator.index import Index
from tests.support.stories import day, make_page_record


def test_scan_pages_returns_all_records_of_a_site_sorted_by_url(index: Index) -> None:
    records = [
        make_page_record(f"https://tattle.example/{n:04}", checked=1, story="a" if n % 2 else None) for n in range(1203)
    ]
    index.put_pages([*reversed(records), make_page_record("https://other.example/1", site="other")])
    assert list(index.scan_pages("tattle")) == records
    assert [record.url for record in index.scan_pages("other")] == ["https://other.example/1"]
    assert list(index.scan_pages("nowhere")) == []


def test_a_deleted_page_record_leaves_no_trace(index: Index) -> None:
    index.put_pages(
        [make_page_record("u", checked=5, etag="x", next_due=day(1)), make_page_record("v", next_due=day(1))]
    )
    assert index.delete_pages(["u", "u", "nowhere", "\ud800"]) == 1
    assert index.get_pages(["u"]) == (None,)
    assert [record.url for record in index.due_pages("tattle", day(2), 10)] == ["v"]
    index.put_pages([make_page_record("u", checked=1)])
    (record,) = index.get_pages(["u"])
    assert record is not None
    assert record.checked == day(1)
    assert record.etag is None
    assert index.delete_pages([]) == 0
