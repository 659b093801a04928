"""Recovery after a process is killed during a delivery."""

import os
import signal
import subprocess
import sys
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from tests.support.durations import HOUR, MINUTE
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.watches import Subscriber, make_outlet_story
from tests.support.webhooks import run_webhook_server

ROOT = Path(__file__).parents[2]


def test_a_message_in_flight_during_a_kill_is_resent_once_with_the_same_id(
    subscriber: Subscriber, tmp_path: Path
) -> None:
    now = datetime.now(UTC)
    with run_webhook_server() as hook:
        subscriber.watch(channels=(hook.url,), since=now - HOUR)
        subscriber.index.put([replace(make_outlet_story("quay"), first_seen=now, fetched=now, published=now)])
        subscriber.index.refresh()
        variables = {"INDEX": f"embedded:{tmp_path / 'index'}", "WEBHOOK_PRIVATE_HOSTS": hook.host}
        environment = os.environ | {f"AGGREGATOR_{name}": text for name, text in variables.items()}
        command = [sys.executable, "-m", "aggregator", "watch", "check"]
        with subprocess.Popen(command, cwd=ROOT, env=environment, stderr=subprocess.DEVNULL) as process:
            hook.on_request = lambda: os.kill(process.pid, signal.SIGKILL)
            assert process.wait(WAIT_LIMIT_S) == -signal.SIGKILL
        hook.on_request = lambda: None
        settings = {"webhook_private_hosts": (hook.host,)}
        assert subscriber.check(now + MINUTE, **settings).busy == 1
        assert subscriber.check(now + 15 * MINUTE, **settings).delivered == 1
        assert subscriber.check(now + 2 * HOUR, **settings).delivered == 0
        (first_headers, first_body), (second_headers, second_body) = hook.requests
        assert first_headers["webhook-id"] == second_headers["webhook-id"]
        assert first_body == second_body
