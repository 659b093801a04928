"""When stored stories have to be tagged again."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.crawl.schedule.people_changes import next_retag_time
from aggregator.index import Index, retag_queue
from aggregator.operations.importing.records import store_records
from tests.support.stories import make_story

NOW = datetime(2027, 1, 10, tzinfo=UTC)


def test_a_new_version_makes_retagging_due(index: Index, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml"})
    retag_queue.queue_version_change(index)
    for queued in retag_queue.list_tasks(index):
        retag_queue.save_progress(index, queued, None)
    assert next_retag_time(index, config, NOW) is None
    monkeypatch.setattr(retag_queue, "__version__", "99.0.0")
    assert next_retag_time(index, config, NOW) == NOW


def test_stories_are_outdated_only_if_another_version_stored_the_first_of_them(index, tmp_path):
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml"})
    assert next_retag_time(index, config, NOW) is None
    index.put([make_story("ferry")])  # as 0.8.0 did, which recorded no version
    index.refresh()
    retag_queue.record_version_if_new(index)
    assert next_retag_time(index, config, NOW) == NOW


def test_the_first_stories_of_a_new_index_are_not_tagged_again(index, tmp_path):
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml"})
    store_records(index, [(make_story("ferry"), None)], set())
    index.refresh()
    assert next_retag_time(index, config, NOW) is None
