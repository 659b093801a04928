"""HEALTH_CHANNEL hears of an outage while it lasts."""

import errno
import json
from contextlib import closing, suppress
from datetime import UTC, datetime, timedelta
from threading import Semaphore
from urllib.request import Request, urlopen

import pytest
import time_machine

from aggregator.channels.delivery import Sender
from aggregator.channels.message import NotDelivered
from aggregator.config import Config
from aggregator.errors import IndexUnavailable
from aggregator.index import open_index
from aggregator.operations.health import outage_marker, outages
from tests.support.backends import temporary_server_index
from tests.support.waiting import WAIT_LIMIT_S

START = datetime(2026, 11, 23, 6, tzinfo=UTC)
DAY = 24 * 60


@pytest.fixture
def config(tmp_path):
    settings = {"index": f"embedded:{tmp_path / 'index'}", "archive_dir": tmp_path / "archive"}
    return Config.load().model_copy(update={**settings, "health_channel": f"file:{tmp_path / 'sent'}"})


def read_messages(config):
    path = config.archive_dir.parent / "sent" / "health.jsonl"
    return [json.loads(line)["outage"] for line in path.read_text().splitlines()] if path.is_file() else []


def check(config, minute, error=None, failing="open_configured_index"):
    """Returns the number of messages so far."""

    def fail(*arguments, **options):
        raise error

    with time_machine.travel(START + timedelta(minutes=minute), tick=False), pytest.MonkeyPatch.context() as patch:
        if error:
            patch.setattr(outages, failing, fail)
        outages.check_outage(config)
    return len(read_messages(config))


def test_an_outage_is_reported_after_15_minutes_then_daily_and_at_its_end(config):
    error = IndexUnavailable("no answer; start the server")
    assert [check(config, minute, error) for minute in (0, 14, 15, 60, DAY, DAY + 15)] == [0, 0, 1, 1, 1, 2]
    assert [check(config, DAY + minute) for minute in (20, 25)] == [3, 3]
    assert [message["cause"] for message in read_messages(config)] == [str(error), str(error), ""]


def test_short_restarts_send_nothing(config):
    error = IndexUnavailable("no answer")
    assert [check(config, *step) for step in ((0, error), (10,), (20, error), (30, error), (40,))] == [0] * 5


def test_a_full_disk_is_an_outage(config):
    for minute in (0, 15):
        check(config, minute, OSError(errno.ENOSPC, "No space left"), "TemporaryFile")
    assert "free some disk space" in read_messages(config)[0]["cause"]


def test_a_message_that_fails_is_sent_later(config, tmp_path):
    error = IndexUnavailable("no answer")
    (tmp_path / "sent").touch()
    assert [check(config, minute, error) for minute in (0, 15)] == [0, 0]
    (tmp_path / "sent").unlink()
    assert check(config, 20, error) == 1


def test_no_message_has_a_password_or_a_key(config):
    config = config.model_copy(update={"index": "http://ada:open%3Asesame@127.0.0.1/news", "index_api_key": "a2V5"})
    for minute in (0, 15):
        check(config, minute, IndexUnavailable("refused open:sesame and a2V5"))
    assert read_messages(config)[0]["cause"] == "refused *** and ***"


def test_a_due_job_checks_only_after_a_failure_or_during_an_outage(config, monkeypatch):
    check(config, 0)
    causes = ["", "no answer"]
    monkeypatch.setattr(outages, "_find_cause", lambda _: causes.pop())
    for fails, causes_left in ((False, 2), (True, 1), (False, 0), (False, 0)):
        with suppress(IndexUnavailable), outages.check_outage_afterwards(config):
            if fails:
                raise IndexUnavailable("no answer")
        assert len(causes) == causes_left


def test_a_scheduler_keeps_checking(config, monkeypatch):
    checks = Semaphore(0)
    monkeypatch.setattr(outages, "POLL_S", 0.01)
    monkeypatch.setattr(outages, "check_outage", lambda _: checks.release())
    with outages.monitor_outages(config):
        assert all(checks.acquire(timeout=WAIT_LIMIT_S) for _ in range(3))


@pytest.mark.elasticsearch
def test_a_block_on_the_stories_alone_is_found(elasticsearch):
    with temporary_server_index(elasticsearch) as address, closing(open_index(address)) as index:
        index.check_writes()
        block = json.dumps({"index.blocks.read_only_allow_delete": True}).encode()
        urlopen(Request(f"{address}/_settings", block, {"Content-Type": "application/json"}, method="PUT")).close()
        with pytest.raises(IndexUnavailable, match="disk is nearly full"):
            index.check_writes()


def count_attempts(config, monkeypatch, minutes, error=None):
    """Check every minute while the channel refuses everything. Returns the minutes of the attempts."""
    attempts = []

    def refuse(*arguments, **options):
        attempts.append(minute)
        raise NotDelivered("refused")

    with monkeypatch.context() as patch:
        patch.setattr(outages, "send_outage_notification", refuse)
        for minute in minutes:
            check(config, minute, error)
    return attempts


def test_a_refused_message_is_retried_with_growing_pauses(config, monkeypatch):
    assert count_attempts(config, monkeypatch, range(80), IndexUnavailable("no answer")) == [15, 19, 27, 43, 75]


def test_a_refused_message_about_the_end_is_retried_with_growing_pauses_and_has_the_true_end(config, monkeypatch):
    for minute in (0, 15):
        check(config, minute, IndexUnavailable("no answer"))
    assert count_attempts(config, monkeypatch, range(20, 50)) == [20, 24, 32, 48]
    messages = []
    monkeypatch.setattr(Sender, "send", lambda sender, message, *_: messages.append(message.text))
    for minute in (80, 81):
        check(config, minute)
    (text,) = messages
    assert "from 2026-11-23 06:00 UTC to 2026-11-23 06:20 UTC" in text


def test_an_outage_is_reported_once_while_the_archive_is_read_only(config, monkeypatch, tmp_path):
    error, write = OSError(errno.EROFS, "Read-only file system"), outage_marker._write

    def write_elsewhere(folder, marker):
        if folder == config.archive_dir:
            raise error
        write(folder, marker)

    (tmp_path / "memory").mkdir()
    monkeypatch.setattr(outage_marker, "MEMORY_DIR", tmp_path / "memory")
    check(config, 0)
    with monkeypatch.context() as patch:
        patch.setattr(outage_marker, "_write", write_elsewhere)
        assert [check(config, minute, error, "TemporaryFile") for minute in (5, 20, 25)] == [0, 1, 1]
    assert [check(config, minute) for minute in (30, 35)] == [2, 2]
    assert list((tmp_path / "memory").iterdir()) == []


def test_an_unexpected_error_of_the_index_is_an_outage(config):
    assert [check(config, minute, OverflowError("date value out of range")) for minute in (0, 15)] == [0, 1]
