"""A replay that leaves something undone says so."""

import logging
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from unittest.mock import patch

import pytest

from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.index.lost_stories import find_loss, record_loss
from aggregator.model import Page
from aggregator.pipeline.archive.runs import INCOMING, QUARANTINE, ArchiveWriter, run_name
from aggregator.pipeline.reprocess import replay
from aggregator.pipeline.run import Run
from aggregator.runs import replay_unfinished
from aggregator.utils.file_locks import try_lock

NOW = datetime(2026, 11, 23, 9, tzinfo=UTC)
GOOD = Page("https://news.example/good", b"<html><p>Good at last.</p></html>", "news", NOW)
BAD = Page("https://news.example/bad", b"<html><p>FAIL</p></html>", "news", NOW)


@pytest.fixture
def index(data_dir, monkeypatch):
    """An index whose stories were deleted. The configured stage fails on the page BAD."""
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.faulty_stages.FaultyStage")
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "1")
    with closing(open_configured_index(Config.load())) as index:
        record_loss(index, NOW)
        yield index


def archive(page, part=INCOMING, *, is_done=False):
    writer = ArchiveWriter(Config.load().archive_dir, part)
    writer.write(page, "it failed" if part == QUARANTINE else "")
    writer.close(is_done=is_done)
    return writer.path


def test_a_page_that_only_replays_have_failed_on_counts_until_it_is_dropped(run, index):
    archive(BAD, is_done=True)
    for command in (("replay", "--all"), ("quarantine", "replay"), ("replay", "--site", "news"), ("replay", "--all")):
        result = run(*command)
        assert (result.returncode, "the replay is incomplete: 1 page failed" in result.stderr) == (3, True)
    assert find_loss(index)
    run("quarantine", "drop", run("quarantine", "list").stdout.split()[0], "--yes")
    assert (run("replay", "--all").returncode, find_loss(index)) == (0, None)


def test_a_page_that_its_crawl_has_failed_on_counts_only_in_a_replay_of_the_quarantine(run, index):
    archive(BAD, is_done=True)
    archive(BAD, QUARANTINE)
    assert run("replay", "--quarantined").returncode == 3
    assert (run("replay", "--all").returncode, find_loss(index)) == (0, None)


def test_a_page_that_fails_while_a_crawl_finishes_an_earlier_one_does_not_count(run, index):
    archive(BAD)
    replay_unfinished(Config.load(), logging.debug)
    assert run("replay", "--all").returncode == 0


def test_a_finished_file_is_waited_for(run, index):
    path = archive(GOOD, is_done=True)
    with ExitStack() as other_process:
        other_process.enter_context(try_lock(path))
        with patch.object(replay.log, "warning", side_effect=lambda *_: other_process.close()) as warning:
            assert run("replay", "--all").returncode == 0
    assert warning.called
    assert [story["title"] for story in run("export").records] == ["good"]


@pytest.mark.parametrize("part", [INCOMING, QUARANTINE])
def test_another_file_that_is_held_is_skipped_and_named(run, index, part):
    path = archive(GOOD, part)
    command = ("replay", "--run", run_name(path)) if part == INCOMING else ("quarantine", "replay")
    with try_lock(path):
        result = run(*command)
    assert (result.returncode, path.name in result.stderr) == (3, True)


def test_the_file_of_a_running_crawl_is_no_gap(run, index):
    with ArchiveWriter(Config.load().archive_dir) as writer:
        writer.write(GOOD)
        assert run("replay", "--all").returncode == 0


def test_stories_that_could_not_be_grouped_are_a_gap(run, index):
    archive(GOOD, is_done=True)
    with patch.object(Run, "finish_crawl", return_value=False):
        result = run("replay", "--all")
    assert (result.returncode, "not grouped" in result.stderr) == (3, True)


def test_a_damaged_page_gives_status_3_but_ends_the_advice_to_replay(run, index):
    path = archive(GOOD, is_done=True)
    whole = path.read_bytes()
    path.write_bytes(whole[:-8] + bytes(8) + whole)  # the first record fails its checksum
    result = run("replay", "--all")
    assert (result.returncode, f"pages of {path.name!r} are damaged" in result.stderr) == (3, True)
    assert find_loss(index) is None


def test_the_torn_end_that_a_killed_crawl_leaves_is_no_gap(run, index):
    path = archive(GOOD)
    whole = path.read_bytes()
    path.write_bytes(whole + whole[:40])
    assert run("replay").returncode == 0
