"""Running the demo's outlets with `python -m aggregator.demo`."""

import http.client
import os
import signal
import socket
import subprocess
import sys
from pathlib import Path

import pytest

from aggregator.demo.__main__ import main
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize("signal_number", [signal.SIGTERM, signal.SIGINT])
def test_a_signal_ends_the_process_cleanly(signal_number: signal.Signals) -> None:
    command = [sys.executable, "-m", "aggregator.demo", "--port", "0", "--now", "2026-11-23T07:00"]
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        assert process.stderr is not None
        lines = [process.stdout.readline().split() for _ in range(4)]
        addresses = {name: url.removeprefix("http://").rstrip("/") for name, url in lines}
        connection = http.client.HTTPConnection(addresses["dispatch"], timeout=WAIT_LIMIT_S)
        connection.request("GET", "/celebrity")
        assert connection.getresponse().status == 200
        process.send_signal(signal_number)  # while the connection is still open
        assert process.wait(WAIT_LIMIT_S) == 0
        connection.close()
        assert process.stderr.read() == ""
    assert list(addresses) == ["glimmer", "dispatch", "scoopster", "farandula"]


def test_a_port_in_use_exits_with_status_1(capsys: pytest.CaptureFixture[str]) -> None:
    handlers = {signal_number: signal.getsignal(signal_number) for signal_number in (signal.SIGTERM, signal.SIGINT)}
    try:
        with socket.create_server(("127.0.0.1", 0)) as listener:
            port = listener.getsockname()[1]
            assert main(["--port", str(port)]) == 1
    finally:
        for signal_number, handler in handlers.items():
            signal.signal(signal_number, handler)
    assert f"port {port} " in capsys.readouterr().err


def test_main_returns_0_after_a_signal(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    handlers = {signal_number: signal.getsignal(signal_number) for signal_number in (signal.SIGTERM, signal.SIGINT)}
    try:
        with monkeypatch.context() as patch:  # main() flushes stdout when it is ready
            patch.setattr(sys.stdout, "flush", lambda: os.kill(os.getpid(), signal.SIGTERM))
            assert main(["--port", "0", "--now", "2026-11-23T07:00+00:00"]) == 0
    finally:
        for signal_number, handler in handlers.items():
            signal.signal(signal_number, handler)
    assert "farandula http://127.0.0.1:" in capsys.readouterr().out


def test_an_invalid_time_exits_with_status_2(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as raised:
        main(["--now", "yesterday-ish"])
    assert raised.value.code == 2
    assert "--now" in capsys.readouterr().err
