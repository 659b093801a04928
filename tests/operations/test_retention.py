"""Retention deletes old archive runs and stories, and nothing else."""

from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.operations.retention import RetentionResult, apply_retention
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE
from aggregator.utils.store.entries import READER_KIND
from tests.support.newsroom import BODY, NOON, make_full_story
from tests.support.stories import unique_body

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)


@pytest.fixture
def config(tmp_path: Path) -> Config:
    paths = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive"}
    return Config.load().model_copy(update={**paths, "archive_days": 30, "index_months": 6})


@pytest.fixture
def index(config: Config) -> Iterator[Index]:
    with closing(open_index(config.index)) as index:
        yield index


def write_run_file(config: Config, part: str, name: str) -> Path:
    path = config.archive_dir / part / f"{name}.warc.gz"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"x" * 100)
    return path


def list_remaining_slugs(index: Index) -> list[str]:
    index.refresh()
    return sorted(story.url.rpartition("/")[2] for story in index.scan(Everything()))


def test_old_runs_are_deleted_only_from_the_done_folder(config: Config, index: Index) -> None:
    old = [write_run_file(config, part, "20261025T115959Z-aa") for part in (DONE, INCOMING, QUARANTINE)]
    write_run_file(config, DONE, "20261025T120000Z-bb")
    assert apply_retention(index, config, NOW) == RetentionResult(runs=1, size_bytes=100)
    assert not old[0].exists()
    assert len(runs.list_files(config.archive_dir, DONE, INCOMING, QUARANTINE)) == 3


def test_a_dry_run_removes_nothing(config: Config, index: Index) -> None:
    write_run_file(config, DONE, "20260101T000000Z-aa")
    index.put([make_full_story("old", published=NOON - timedelta(days=300), fetched=NOON - timedelta(days=300))])
    dry_run_result = apply_retention(index, config, NOW, dry_run=True)
    assert dry_run_result == RetentionResult(runs=1, size_bytes=100, stories=1)
    assert len(runs.list_files(config.archive_dir, DONE)) == 1
    assert list_remaining_slugs(index) == ["old"]
    assert apply_retention(index, config, NOW) == dry_run_result
    assert list_remaining_slugs(index) == []
    assert apply_retention(index, config, NOW) == RetentionResult()


def test_without_a_retention_period_nothing_is_deleted(config: Config, index: Index) -> None:
    write_run_file(config, DONE, "19990101T000000Z-aa")
    index.put([make_full_story("old", published=NOON - timedelta(days=3000), fetched=NOON - timedelta(days=3000))])
    unlimited = config.model_copy(update={"archive_days": 0, "index_months": 0})
    assert apply_retention(index, unlimited, NOW) == RetentionResult()


def test_a_recently_fetched_or_published_story_is_kept(config: Config, index: Index) -> None:
    long_ago, recently = NOON - timedelta(days=300), NOON - timedelta(days=100)
    index.put(
        [
            make_full_story("old", body=unique_body("a"), published=long_ago, fetched=long_ago),
            make_full_story("undated", body=unique_body("b"), published=None, fetched=long_ago),
            make_full_story("new", body=unique_body("c"), published=recently, fetched=recently),
            make_full_story("reread", body=unique_body("d"), published=long_ago, fetched=recently),
            make_full_story("odd", body=unique_body("e"), published=recently, fetched=long_ago),
        ]
    )
    assert apply_retention(index, config, NOW).stories == 2
    assert list_remaining_slugs(index) == ["new", "odd", "reread"]


def test_the_oldest_remaining_duplicate_becomes_the_original(config: Config, index: Index) -> None:
    cutoff = datetime(2026, 5, 24, 12, tzinfo=UTC)
    for name, at in (("first", cutoff - timedelta(seconds=1)), ("copy", cutoff), ("later", cutoff + timedelta(days=5))):
        index.put([make_full_story(name, site=name, body=BODY, published=at, fetched=at)])
    assert apply_retention(index, config, NOW).stories == 1
    stories = {story.site: story for story in index.scan(Everything())}
    assert stories["copy"].duplicate_of is None
    assert stories["later"].duplicate_of == stories["copy"].id


def test_stories_are_deleted_in_several_batches(config: Config, index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.operations.retention.BATCH", 3)
    old = NOON - timedelta(days=400)
    index.put([make_full_story(f"s{n}", body=unique_body(f"s{n}x"), published=old, fetched=old) for n in range(8)])
    assert apply_retention(index, config, NOW).stories == 8


@pytest.mark.parametrize(("day", "cutoff_date"), [(31, "2026-02-28"), (1, "2026-02-01")])
def test_the_cutoff_is_the_28th_in_a_month_that_is_too_short(
    config: Config, index: Index, day: int, cutoff_date: str
) -> None:
    cutoff = datetime.fromisoformat(f"{cutoff_date}T12:00:00+00:00")
    for name, at in (("before", cutoff - timedelta(seconds=1)), ("after", cutoff)):
        index.put([make_full_story(name, body=unique_body(name), published=at, fetched=at)])
    assert apply_retention(index, config, NOW.replace(month=8, day=day)).stories == 1
    assert list_remaining_slugs(index) == ["after"]


@pytest.mark.parametrize(("kind", "list_name"), [(READER_KIND, "starred"), ("draft", "added")])
def test_all_stories_of_a_saved_event_are_kept(config: Config, index: Index, kind: str, list_name: str) -> None:
    old = NOON - timedelta(days=300)
    first = make_full_story("first", published=old, fetched=old)
    reprint = make_full_story("reprint", site="lantern", published=old, fetched=old + timedelta(hours=1))
    index.put(
        [first, reprint, make_full_story("other", title="Fog", body=unique_body("fog"), published=old, fetched=old)]
    )
    index.refresh()
    index.put_entry(kind, "someone", {list_name: [reprint.id, "unknown"]}, None)  # merged since it was saved
    assert apply_retention(index, config, NOW, dry_run=True).stories == 1
    assert apply_retention(index, config, NOW).stories == 1
    assert list_remaining_slugs(index) == ["first", "reprint"]
