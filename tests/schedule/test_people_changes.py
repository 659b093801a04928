"""When stored stories have to be tagged again."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index, retag_queue
from aggregator.schedule.people_changes import next_retag_time

NOW = datetime(2027, 1, 10, tzinfo=UTC)


def test_a_new_version_makes_retagging_due(index: Index, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml"})
    retag_queue.queue_version_change(index)
    for queued in retag_queue.list_tasks(index):
        retag_queue.save_progress(index, queued, None)
    assert next_retag_time(index, config, NOW) is None
    monkeypatch.setattr(retag_queue, "__version__", "99.0.0")
    assert next_retag_time(index, config, NOW) == NOW
