"""`aggregator digest send` says "already sent" only of a digest that was sent."""

from contextlib import closing
from dataclasses import replace
from datetime import UTC, date, datetime
from unittest.mock import patch

import pytest

from aggregator.config import Config
from aggregator.digest.sending.log import SKIPPED_ID, DigestLog
from aggregator.index import open_configured_index
from aggregator.watch import get_watch

DAY = date(2026, 11, 20)


@pytest.fixture
def log(populated_dir):
    with closing(open_configured_index(Config.load())) as index:
        yield DigestLog(index, "digest", f"file:{populated_dir / 'sent'}")


def start(log, message_id="first"):
    log.record_start(DAY, message_id, datetime.now(UTC), resend=False, ignore_backoff=True)


def send(run, log, *options):
    return run("digest", "send", "--date", str(DAY), "--to", log.channel, *options)


@pytest.mark.parametrize("options", [(), ("--again",), ("--to", "file:other")])
def test_an_attempt_of_another_process_is_named_and_not_repeated(run, log, populated_dir, monkeypatch, options):
    monkeypatch.chdir(populated_dir)
    start(log)
    result = send(run, log, *options)
    assert (result.returncode, "already sent" in result.stderr) == (3, False)
    assert f"not sent to {log.channel}: another process may still be sending it" in result.stderr
    assert not (populated_dir / "sent").exists()


@pytest.mark.parametrize(("message_id", "status", "words"), [("first", 0, "already sent"), (SKIPPED_ID, 3, "skipped")])
def test_a_day_that_was_skipped_is_not_called_sent(run, log, message_id, status, words):
    start(log, message_id)
    log.record_end(DAY, "delivered", datetime.now(UTC))
    result = send(run, log)
    assert (result.returncode, words in result.stderr) == (status, True)
    assert send(run, log, "--again").returncode == 0


def test_an_address_that_is_not_confirmed_is_not_called_sent(run, log):
    run("watch", "add", "mine", "bakery", "--pace", "digest", "--to", "feed")
    watch = replace(get_watch(log.index, "mine"), channels=("mail:ada@example.org",))
    with patch("aggregator.cli.stories.digest.get_watch", return_value=replace(watch, unconfirmed=watch.channels)):
        result = run("digest", "send", "--date", str(DAY), "--watch", "mine")
    assert (result.returncode, "ada@example.org: the address is not confirmed" in result.stderr) == (3, True)
