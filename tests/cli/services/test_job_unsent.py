"""The job `alerts` says by its exit status that a message was not sent."""

from contextlib import closing
from pathlib import Path
from unittest.mock import Mock

import pytest
import time_machine

from aggregator.channels import Sender
from aggregator.channels.message import NotDelivered
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.index import open_index
from aggregator.watch.report import messages as report_messages
from tests.support.cli import CliRunner
from tests.support.durations import DAY
from tests.support.newsroom import NOON


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize(
    ("owner", "name", "error"),
    [(Sender, "send", NotDelivered("refused")), (report_messages, "report_mail", ValueError("odd"))],
)
def test_an_unsent_report_gives_status_3_but_is_no_outage(
    run: CliRunner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, owner: object, name: str, error: Exception
) -> None:
    address = f"embedded:{tmp_path / 'index'}"
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    with time_machine.travel(NOON):
        run("watch", "add", "boss", "ferry", "--pace", "weekly", "--to", f"file:{tmp_path / 'out'}")
        assert run("job", "alerts").returncode == 0
    monkeypatch.setattr(owner, name, Mock(side_effect=error))
    with time_machine.travel(NOON + 7 * DAY):
        result = run("job", "alerts")
    assert (result.returncode, "1 failed" in result.stdout) == (3, True)
    with closing(open_index(address)) as index:
        assert JobHistory(index).all()["alerts"].failures == 0
