"""Storing stories and page records on every backend."""

from dataclasses import replace

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Everything, Exact
from aggregator.model import Fetch, Profile
from tests.support.backends import put_and_group
from tests.support.stories import day, make_mention, make_page_record, make_person, make_story, make_wire_story


def test_a_stored_story_is_returned_unchanged(index: Index) -> None:
    body = "Zora Quill left the town.\n\nShe said “no” – twice. 東京"
    full = make_story(
        "a",
        "Zora’s día",
        body,
        authors=("Ann Ode", "Bo Ríos"),
        byline="By Ann Ode and Bo Ríos",
        published_source="json-ld",
        published_confidence=0.75,
        updated=day(0.123456),
        section="Celebs",
        image="https://news.example/a.jpg",
        people=(make_person("zora-quill"), make_person("milo-vance", "mention")),
        mentions=(make_mention("zora-quill", "Zora Quill", body),),
        keys=(1, 2, 2**32 - 1),
        profile=Profile({"town": 0.8, "día": 0.6}, ("día",), (), ("town", "día")),
    )
    (stored,) = index.put([full])
    fetches = (Fetch(full.fetched, full.text_hash),)
    assert stored == replace(full, revised=full.fetched, fetches=fetches, cluster="a")
    assert index.get(["a"]) == (stored,)


def test_scan_fields_returns_only_the_requested_fields(index: Index) -> None:
    index.put([make_story("a", "Zora", "A lamp.", authors=("Ann Ode",)), make_story("b", "Milo", site="quay", at=None)])
    index.refresh()
    rows = sorted(index.scan_fields(Everything(), ("title", "authors", "published")), key=lambda row: row["title"])
    assert [dict(row) for row in rows] == [
        {"title": "Milo", "authors": [], "published": None},
        {"title": "Zora", "authors": ["Ann Ode"], "published": "2026-11-01T12:00:00Z"},
    ]
    assert [dict(row) for row in index.scan_fields(Exact("site", "quay"), ("id", "title"))] == [
        {"id": "b", "title": "Milo"}
    ]


def test_unknown_ids_and_urls_return_none(index: Index) -> None:
    index.put([make_story("a")])
    index.put_pages([make_page_record("https://news.example/1")])
    first, missing, repeated = index.get(["a", "nobody", "a"])
    assert first == repeated
    assert missing is None
    assert [record and record.url for record in index.get_pages(["no", "https://news.example/1"])] == [
        None,
        "https://news.example/1",
    ]
    assert index.get([]) == ()
    assert index.get_pages([]) == ()
    assert index.put([]) == ()


def test_a_changed_text_is_a_new_revision_in_either_order_of_arrival(index: Index) -> None:
    old, new = make_story("a", "First", at=1), make_story("a", "Second", at=2)
    for story_id, order in (("a", [old, new]), ("b", [new, old, old])):
        for version in order:
            index.put([replace(version, id=story_id)])
    a, b = index.get(["a", "b"])
    assert a
    assert b
    assert a.title == "Second"
    assert a.revision == 2
    assert [text.title for text in a.revisions] == ["First"]
    assert replace(b, id="a", cluster="a") == a


def test_load_stores_stories_unchanged(index: Index) -> None:
    put_and_group(
        index, [make_wire_story("a", "text", at=0), make_story("b", "First", at=1), make_story("b", "Second", at=2)]
    )
    (revised,) = index.get(["b"])
    assert revised
    moved = replace(revised, id="c", cluster="a", duplicate_of="a", duplicate_kind="copy", joined="copy of a")
    changed = replace(revised, title="Else", cluster="b")
    copy = replace(make_wire_story("d", "text", at=3), cluster="elsewhere", joined="by hand")
    index.load([moved, revised, changed, copy])
    assert index.get(["b", "c", "d"]) == (changed, moved, copy)
    index.refresh()
    assert [story.id for story in index.scan(Exact("cluster", "elsewhere"))] == ["d"]
    put_and_group(index, [make_wire_story("e", "text", at=-1)])  # loaded stories take part in deduplication
    assert [story and story.duplicate_of for story in index.get(["a", "d"])] == ["e", "e"]


def test_two_versions_in_one_batch_are_merged(index: Index) -> None:
    stored = index.put([make_story("a", "First", at=1), make_story("b"), make_story("a", "Second", at=2)])
    assert [story.id for story in stored] == ["a", "b", "a"]
    assert stored[0] == stored[2]
    assert index.get(["a"]) == (stored[0],)
    assert stored[0].revision == 2


def test_a_batch_of_hundreds_is_stored_completely(index: Index) -> None:
    stories = [make_story(f"s{n}", f"Title {n}", "word " * 50, at=n) for n in range(300)]
    assert [story.id for story in index.put(stories)] == [story.id for story in stories]
    assert index.counts().stories == 300
    assert all(index.get([story.id for story in stories]))


def test_deleted_stories_are_not_returned(index: Index) -> None:
    index.put([make_story("a", "Zora"), make_story("b", "Zora")])
    index.refresh()
    assert index.delete(["a", "nobody"]) == 1
    index.refresh()
    assert index.delete(["a"]) == 0
    assert index.get(["a", "b"])[0] is None
    assert [hit.story.id for hit in index.search(Search()).hits] == ["b"]


def test_a_page_record_keeps_the_latest_check_and_the_earliest_first_seen(index: Index) -> None:
    url = "https://news.example/1"
    index.put_pages([make_page_record(url, checked=2, etag='"two"', first_seen=day(1))])
    index.put_pages(
        [make_page_record(url, checked=1, etag='"one"', first_seen=day(0)), make_page_record("https://news.example/2")]
    )
    (record,) = index.get_pages([url])
    assert record
    assert record.etag == '"two"'
    assert record.checked == day(2)
    assert record.first_seen == day(0)
    index.put_pages([make_page_record(url, checked=3, etag=None, outcome="unchanged", first_seen=day(3))])
    (record,) = index.get_pages([url])
    assert record == make_page_record(url, checked=3, outcome="unchanged")
    assert index.counts().pages == 2


def test_due_pages_lists_the_live_pages_of_a_site_longest_overdue_first(index: Index) -> None:
    index.put_pages(
        [
            make_page_record("b", next_due=day(2)),
            make_page_record("a", next_due=day(2)),
            make_page_record("soon", next_due=day(9)),
            make_page_record("first", next_due=day(1)),
            make_page_record("dead", next_due=day(1), dead="gone (410)"),
            make_page_record("never"),
            make_page_record("elsewhere", next_due=day(1), site="other"),
        ]
    )
    assert [record.url for record in index.due_pages("tattle", day(2), 10)] == ["first", "a", "b"]
    assert [record.url for record in index.due_pages("tattle", day(2), 2)] == ["first", "a"]
    assert index.due_pages("nowhere", day(2), 10) == ()


def test_counts_reports_stories_sites_and_size(index: Index) -> None:
    empty = index.counts()
    assert empty.stories == 0
    assert empty.duplicates == 0
    assert empty.pages == 0
    assert empty.sites == 0
    assert empty.newest is None
    index.put([make_story("a", at=1, site="x"), make_story("b", at=3, site="y"), make_story("c", at=None, site="y")])
    index.refresh()
    full = index.counts()
    assert full.stories == 3
    assert full.sites == 2
    assert full.newest == day(3)
    assert full.size_bytes > 0


def test_stories_persist_after_reopening(index: Index, address: str) -> None:
    index.put([make_wire_story("a", "text", at=1)])
    index.close()
    index.close()
    reopened = open_index(address)
    reopened.refresh()
    assert reopened.search(Search()).total == 1
    assert put_and_group(reopened, [make_wire_story("b", "text", at=2)])[0].duplicate_of == "a"
    reopened.close()


@pytest.mark.parametrize("unreachable", ["embedded:/dev/null/index", "http://127.0.0.1:9/stories"])
def test_the_error_for_an_unreachable_index_includes_its_address(unreachable: str) -> None:
    with pytest.raises(IndexUnavailable, match=r"/dev/null/index|127\.0\.0\.1:9"):
        open_index(unreachable, timeout_s=2)


def test_control_characters_and_surrogates_cause_no_error(index: Index) -> None:
    text = "line\u2028sep \x00 \x02mark\x03 \U0001f600 \ud800 " + "x" * 9000
    (stored,) = index.put([make_story("a", text, text, authors=(text,), section=text, people=(make_person(text),))])
    assert index.get(["a"]) == (stored,)
    assert "\U0001f600" in stored.title
    index.refresh()
    assert index.search(Search(facets=("author", "celebrity"), highlighted=True)).total == 1
    assert index.get([text, "\ud800"]) == (None, None)
    assert index.get_pages([text, "\ud800"]) == (None, None)
    assert index.delete([text]) == 0


def test_retag_changes_only_the_people_and_mentions(index: Index) -> None:
    old = replace(make_story("a", "Zora", "Zora Quill left.", at=1), people=(make_person("zora-quill"),))
    index.put([make_story("a", "First", at=0), old, make_story("b", "Milo", at=2)])
    before, untouched = index.get(["a", "b"])
    assert before
    people, mentions = (make_person("milo-vance"),), (make_mention("milo-vance", "Zora Quill", old.body),)
    assert index.retag([replace(before, people=people, mentions=mentions)]) == 1
    assert index.get(["a", "b"]) == (replace(before, people=people, mentions=mentions), untouched)
    index.refresh()
    assert [hit.story.id for hit in index.search(Search(Exact("celebrity", "milo-vance"))).hits] == ["a"]
    assert index.search(Search(Exact("celebrity", "zora-quill"))).total == 0


def test_retag_with_the_same_people_changes_nothing(index: Index) -> None:
    (stored,) = index.put([replace(make_story("a", "Zora"), people=(make_person("zora-quill"),))])
    assert index.retag([stored]) == 0
    assert index.retag([]) == 0
    assert index.get(["a"]) == (stored,)


def test_retag_skips_stories_that_were_changed_or_deleted_since_they_were_read(index: Index) -> None:
    outdated = index.put([make_story("a", "First", at=0), make_story("b", "Gone")])
    (changed,) = index.put([make_story("a", "Second", at=1)])
    index.delete(["b"])
    assert index.retag([replace(story, people=(make_person("zora-quill"),)) for story in outdated]) == 0
    assert index.get(["a", "b"]) == (changed, None)


@pytest.mark.slow
def test_a_batch_of_hundreds_is_retagged_completely(index: Index) -> None:
    stored = index.put([make_story(f"s{n}", f"Title {n}", at=n / 1000) for n in range(700)])
    assert index.retag([replace(story, people=(make_person("zora-quill"),)) for story in stored]) == 700
    index.refresh()
    assert index.search(Search(Exact("celebrity", "zora-quill"))).total == 700
