"""What Elasticsearch is sent to store something. The contract tests check the outcome on a real server."""

import json
from contextlib import nullcontext
from dataclasses import replace

import pytest

from aggregator.errors import IndexUnavailable
from aggregator.index.elastic import writes
from aggregator.index.elastic.entries import ElasticKeyValueStore
from aggregator.index.elastic.pages import ElasticPageLog
from aggregator.index.elastic.stories import ElasticStories
from tests.support.stories import day, make_clusterable_story, make_page_record, make_person, make_story, unique_body

VERSION = {"_index": "news-1", "_seq_no": 0, "_primary_term": 3}
TITLE = "Odessa Quill opens a bakery"
STORY = make_clusterable_story("a", TITLE, unique_body("text"))
EDITED = make_clusterable_story("a", TITLE, f"It sells rye bread. {STORY.body}", at=1, published=STORY.published)


class RecordingServer:
    """Stands for the server and its client. statuses: the answers to the next writes; later ones succeed."""

    label = "the test server"
    max_bulk_bytes = 0

    def __init__(self):
        self.documents = {}
        self.headers = []
        self.statuses = []

    def client(self):
        return nullcontext(self)

    def mget(self, docs, source):
        found = [self.documents.get(doc["_id"]) for doc in docs]
        return {"docs": [{"found": fields is not None, "_source": fields, **VERSION} for fields in found]}

    def bulk(self, operations):
        return {"items": [self._write(*map(json.loads, lines.splitlines())) for lines in operations]}

    def _write(self, header, fields=None):
        self.headers.append(header)
        ((operation, target),) = header.items()
        status = self.statuses.pop(0) if self.statuses else 200
        if status == 200:
            self.documents[target["_id"]] = fields
        return {operation: {"status": status, **VERSION}}


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(writes.time, "sleep", lambda delay_s: None)
    return RecordingServer()


@pytest.fixture
def stories(server):
    return ElasticStories(server, "news-write")


def test_a_new_story_cannot_overwrite_that_of_another_writer(server, stories):
    stories.put([STORY])
    assert server.headers == [{"create": {"_index": "news-write", "_id": "a", "require_alias": True}}]


def test_an_edit_replaces_only_the_version_that_was_read(server, stories):
    stories.put([STORY])
    stories.put([EDITED])
    assert server.headers[1] == {"index": {"_index": "news-1", "_id": "a", "if_seq_no": 0, "if_primary_term": 3}}


def test_an_edit_is_merged_with_the_stored_story(stories):
    stories.put([STORY])
    stories.put([EDITED])
    (stored,) = stories.get(["a"])
    assert stored.body == EDITED.body
    assert stored.first_seen == STORY.first_seen


def test_an_unchanged_story_is_not_written_again(server, stories):
    stories.put([STORY])
    stories.put([STORY])
    assert len(server.headers) == 1


def test_a_story_is_stored_with_the_fields_that_queries_use(server, stories):
    people = (make_person("odessa-quill"), make_person("marlo-vance", "mention"))
    stories.put([make_story("a", at=2, published=day(1), authors=("Zoë Umber",), people=people)])
    fields = server.documents["a"]
    assert fields["published_us"] == day(1).timestamp() * 1e6
    assert fields["fetched_us"] == day(2).timestamp() * 1e6
    assert fields["author_folded"] == ["zoe umber"]
    assert set(fields["celebrity"]) == {"odessa-quill", "marlo-vance"}
    assert fields["about"] == ["odessa-quill"]


def test_a_story_that_is_written_again_before_it_is_grouped_still_waits_for_that(server, stories):
    stories.put([STORY])
    stories.put([replace(STORY, fetched=day(1), authors=("Ida Umber",))])
    stories.rewrite(["a"])
    assert len(server.headers) == 3
    assert server.documents["a"]["waits"]


@pytest.mark.parametrize(("story", "is_grouped_again"), [(STORY, False), (EDITED, True)])
def test_a_story_is_grouped_again_if_its_text_has_changed(server, stories, story, is_grouped_again):
    stories.load([replace(STORY, cluster="a")])
    stories.put([replace(story, fetched=day(1))])
    assert server.documents["a"]["waits"] is is_grouped_again


@pytest.mark.parametrize("status", [409, 429, 503])
def test_only_the_write_that_was_refused_is_repeated(server, stories, status):
    server.statuses = [status]
    stories.put([STORY, make_story("b")])
    assert [header["create"]["_id"] for header in server.headers] == ["a", "b", "a"]


def test_a_server_that_stays_busy_is_reported(server, stories):
    server.statuses = [429] * 100
    with pytest.raises(IndexUnavailable, match="too busy"):
        stories.put([STORY])


def test_a_rejected_story_is_reported_and_the_others_are_written(server, stories):
    server.statuses = [400]
    with pytest.raises(writes.DocumentsRejected, match="1 of 2 documents: 'a'"):
        stories.put([STORY, make_story("b")])
    assert list(server.documents) == ["b"]


def test_no_story_is_lost_between_batches(server, stories, monkeypatch):
    monkeypatch.setattr("aggregator.index.elastic.stories.BATCH_SIZE", 3)
    monkeypatch.setattr("aggregator.index.elastic.documents.MAX_REQUEST_DOCUMENTS", 2)
    monkeypatch.setattr(writes, "MAX_REQUEST_DOCUMENTS", 2)
    ids = list("abcdefg")
    stories.put([make_story(id) for id in ids])
    assert [story.id for story in stories.get(ids)] == ids


def test_a_page_is_logged_after_a_conflict_with_the_time_at_which_it_is_due(server):
    pages = ElasticPageLog(server, "pages")
    record = make_page_record("https://news.example/a", checked=1, next_due=day(2))
    server.statuses = [409]
    pages.put_pages([record])
    assert pages.get_pages([record.url, "https://news.example/b"]) == (record, None)
    assert [fields["next_due_us"] for fields in server.documents.values()] == [day(2).timestamp() * 1e6]


def test_an_entry_is_changed_only_by_a_writer_who_knows_its_version(server):
    store = ElasticKeyValueStore(server, "entries")
    first = store.put_entry("lease", "digest", {"by": "a"}, None)
    second = store.put_entry("lease", "digest", {"by": "b"}, first.version)
    assert store.put_entry("lease", "digest", {"by": "c"}, first.version) is None
    assert store.get_entry("lease", "digest") == second


def test_a_writer_who_loses_the_race_for_an_entry_is_told_so(server):
    server.statuses = [409]
    assert ElasticKeyValueStore(server, "entries").put_entry("lease", "digest", {}, None) is None
