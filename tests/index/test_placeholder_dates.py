"""A date that only stands for "no date" is treated as missing, also if an earlier release has stored it."""

from contextlib import closing
from datetime import UTC, datetime

import pytest

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.index.query.nodes import Between
from aggregator.operations.importing.importer import parse_story
from aggregator.operations.importing.records import read_exported_state
from aggregator.operations.jobs.retag import QueueRetagger
from tests.support.backends import BACKENDS, temporary_index
from tests.support.clock import NOON
from tests.support.stories import make_story

PLACEHOLDERS = (
    "0001-01-01",
    "0001-01-01T00:00:00Z",
    "0001-01-01T00:00:00+01:00",
    "0001-01-01 00:00:00 +0000 UTC",
    "Mon, 01 Jan 0001 00:00:00 +0000",
    "1/1/0001 12:00:00 AM",
    "0000-00-00 00:00:00",
    "1601-01-01T00:00:00Z",
    "1753-01-01",
    "1970-01-01T00:00:00Z",
    "9999-12-31T23:59:59-08:00",
    -62135596800,
)


@pytest.mark.parametrize("date", PLACEHOLDERS)
def test_a_record_with_a_placeholder_is_imported_without_a_date(date):
    story = parse_story({"title": "A ferry sails", "url": "https://quay.example/ferry", "date": date}, "", NOON)
    assert (story.published, story.published_precision, story.time) == (None, None, NOON)


def test_an_old_date_is_kept():
    story = parse_story({"title": "A ferry sails", "url": "https://quay.example/ferry", "date": "1926-08-23"}, "", NOON)
    assert story.published.year == 1926


def test_a_placeholder_is_not_taken_for_the_time_of_a_fetch():
    assert read_exported_state({"id": "a" * 32, "fetched": "0001-01-01T00:00:00Z"}) is None


@pytest.fixture(params=BACKENDS)
def address(request, tmp_path):
    with temporary_index(request, tmp_path) as address:
        yield address


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("year", [1, 9999])
def test_an_index_that_has_such_a_story_works_and_is_repaired_by_the_upgrade(address, year):
    story = make_story("ferry")
    object.__setattr__(story, "published", datetime(year, 1, 1, tzinfo=UTC))
    with closing(open_index(address)) as index, pytest.MonkeyPatch.context() as patch:
        patch.setattr(type(story), "__post_init__", lambda story: None)  # as in 0.8.0
        index.load([story])
    with closing(open_index(address)) as index:
        index.refresh()
        assert index.get(["ferry"])[0].published is None
        QueueRetagger(index, Config.load()).run_batch(NOON)
        index.refresh()
        assert list(index.scan(Between(None, NOON))) + list(index.scan(Between(NOON, None))) == []
        assert index.counts().stories == 1
