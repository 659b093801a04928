"""An entry that a release stored keeps all its values through a change, except those that the change is about."""

import json
import lzma
from dataclasses import replace
from datetime import UTC, date, datetime
from functools import cache

import pytest

from aggregator.clusters.dedupe.window_log import WINDOW_LOG
from aggregator.crawl.discovery.state import DISCOVERY_STATES
from aggregator.crawl.schedule.people_changes import SNAPSHOT
from aggregator.crawl.schedule.timing.history import JOB_RECORDS
from aggregator.index.audit_log import announce_correction
from aggregator.index.retag_queue import queue_version_change
from aggregator.index.takedowns import TAKEDOWNS, extend_takedowns
from aggregator.pipeline.stats.history import CRAWL_HISTORIES, TIMINGS
from aggregator.search.sites import SITE_NAMES
from aggregator.utils.store.entries import remove_entry
from aggregator.watch.state import ClaimedWatch
from aggregator.watch.store import get_watch, pause_watch, replace_feed_secret, resume_watch, update_watch
from aggregator.web.requests.api_keys import find_key
from tests.support.releases import RELEASES_DIR

NOW = datetime(2027, 2, 1, 12, tzinfo=UTC)


@cache
def read_recorded_entries():
    """Return the distinct entries of all releases as (kind, key, value). One without fields has nothing to lose."""
    entries = {}
    for path in sorted(RELEASES_DIR.glob("*/expected.jsonl.xz")):
        lines = lzma.decompress(path.read_bytes()).splitlines()
        for row in (json.loads(line) for line in lines if b'"entry"' in line):
            if row["kind"] == "entry" and row["value"]["value"]:
                entry = row["value"]
                entries[json.dumps(entry)] = entry["kind"], entry["key"], entry["value"]
    return list(entries.values())


def list_values(value, path=()):
    """Return each value in nested JSON by its path, so that fields which later releases have added don't matter."""
    if isinstance(value, list):
        value = dict(enumerate(value))
    if not isinstance(value, dict):
        return {path: value}
    return {**list_values(inner, (*path, name)) for name, inner in value.items()}


def assert_change_keeps_values(index, kind, key, value, change, changed_fields):
    remove_entry(index, kind, key)
    index.put_entry(kind, key, value, None)
    change(index, key)
    stored = index.get_entry(kind, key).value
    kept = {name: old for name, old in value.items() if name not in changed_fields}
    assert stored.keys() >= value.keys()
    assert list_values(dict(stored)).items() >= list_values(kept).items()


def rewrite(table):
    return lambda index, key: table.update(index, key, lambda record: record)


def change_watch(index, name):
    pause_watch(index, name)
    update_watch(index, name, lambda watch: replace(watch, title="Clients"))


def use_key(index, name):
    assert find_key(index, name, index.get_entry("key", name).value["sha256"], date(2027, 2, 1))


# By kind, a change and the fields that it is about.
CHANGES = {
    "account": (rewrite(CRAWL_HISTORIES), ()),
    "alert": (lambda index, name: ClaimedWatch.claim(index, name, NOW).release(), ()),
    "desk": (rewrite(WINDOW_LOG), ()),
    "forgotten": (rewrite(TAKEDOWNS), ()),
    "key": (use_key, ("used",)),
    "last_correction": (lambda index, _: announce_correction(index), ("token", "at")),
    "line": (rewrite(TIMINGS), ()),
    "outlets": (rewrite(SITE_NAMES), ()),
    "pace": (rewrite(JOB_RECORDS), ()),
    "retag-people": (rewrite(SNAPSHOT), ()),
    "retag-version": (lambda index, _: queue_version_change(index), ("version",)),
    "sources": (rewrite(DISCOVERY_STATES), ()),
    "watch": (change_watch, ("is_paused", "title")),
}


def test_every_recorded_kind_has_a_change():
    assert {kind for kind, _, _ in read_recorded_entries()} == CHANGES.keys()


@pytest.mark.parametrize("kind", CHANGES)
def test_a_recorded_entry_keeps_its_values(index, kind):
    for entry in read_recorded_entries():
        if entry[0] == kind:
            assert_change_keeps_values(index, *entry, *CHANGES[kind])


def change_query(index, name):
    update_watch(index, name, lambda watch: replace(watch, query="wedding"))


@pytest.mark.parametrize(
    ("change", "changed_fields"),
    [
        (pause_watch, ("is_paused",)),
        (lambda index, name: resume_watch(index, name, NOW), ()),
        (replace_feed_secret, ("feed_secret",)),
        (change_query, ("query", "has_old_query")),
    ],
)
def test_a_watch_keeps_its_secrets_its_earlier_queries_and_unknown_fields(index, change, changed_fields):
    for kind, name, value in read_recorded_entries():
        if kind == "watch":
            earlier = [{"query": "tour", "since": value["since"]}]
            added = {"feed_secret": "whsec_ZmVlZA==", "sharing": ["feed"], "earlier_queries": earlier, "later": 1}
            assert_change_keeps_values(index, kind, name, value | added, change, changed_fields)


@pytest.mark.parametrize("change", [pause_watch, replace_feed_secret])
def test_a_watch_from_before_the_mark_for_old_queries_keeps_having_one(index, change):
    value = next(
        value for kind, _, value in read_recorded_entries() if kind == "watch" and "has_old_query" not in value
    )
    index.put_entry("watch", value["name"], value, None)
    change(index, value["name"])
    assert get_watch(index, value["name"]).has_old_query


def test_a_takedown_that_gets_more_checksums_keeps_unknown_fields(index):
    _, key, value = next(entry for entry in read_recorded_entries() if entry[0] == "forgotten")
    value = value | {"checksums": ["first"], "later": 1}
    index.put_entry("forgotten", key, value, None)
    extend_takedowns(index, ["first", "second"])
    assert index.get_entry("forgotten", key).value == value | {"checksums": ["first", "second"]}
