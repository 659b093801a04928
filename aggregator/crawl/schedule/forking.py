"""Starts jobs through `fork_server.py`, because loading the program takes longer than most jobs."""

import json
import signal
import socket
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from typing import IO

from aggregator.config import Config
from aggregator.config.snapshot import SettingsSnapshot
from aggregator.crawl.schedule.live_settings import LiveSettings

MAX_STATUS_BYTES = 16


class ForkedCommand:
    """A command that the fork server runs. It has the methods of `subprocess.Popen` that the scheduler uses.

    connection: the socket to the process that supervises the command. Creating this object sends it the arguments.
    settings: the values that the command must use in place of the project's files, if any.
    """

    def __init__(
        self, connection: socket.socket, arguments: Sequence[str], settings: SettingsSnapshot | None = None
    ) -> None:
        self.returncode = 0  # valid once `wait` has returned
        self._connection = connection
        self._arguments = list(arguments)
        if settings:
            self._send([settings, *self._arguments])
        else:
            self._send(self._arguments)

    def wait(self, timeout_s: float) -> int:
        """Wait for the command and return its exit status, which is -SIGKILL if its supervisor has died.

        Raises subprocess.TimeoutExpired.
        """
        self._connection.settimeout(timeout_s)
        try:
            status = self._connection.recv(MAX_STATUS_BYTES)
        except TimeoutError:
            raise subprocess.TimeoutExpired(self._arguments, timeout_s) from None
        except ConnectionResetError:
            status = b""
        self._connection.close()
        self.returncode = json.loads(status) if status else -signal.SIGKILL
        return self.returncode

    def terminate(self) -> None:
        """Send SIGTERM to the command."""
        self._send(signal.SIGTERM)

    def kill(self) -> None:
        """Kill the command with its children. `wait` then returns, even if the server hangs."""
        self._send(signal.SIGKILL)
        with suppress(OSError):
            self._connection.shutdown(socket.SHUT_RD)

    def _send(self, message: object) -> None:
        with suppress(OSError):  # the command has exited, which `wait` reports
            self._connection.sendall(json.dumps(message).encode() + b"\n")


class ForkServer:
    """The scheduler's side of the fork server. It starts the server on first use, and again if it has died.

    This class is not thread-safe.

    settings: the settings that the scheduler uses. Without them, each command uses the files as they are.
    """

    def __init__(self, config: Config, settings: LiveSettings | None = None) -> None:
        self._config = config
        self._settings = settings
        self._process: subprocess.Popen[bytes] | None = None
        self._requests: socket.socket | None = None

    def start(self, arguments: Sequence[str], output: IO[bytes]) -> ForkedCommand:
        """Run `aggregator` with these arguments. output: the file for its standard output."""
        snapshot = self._settings.snapshot_for_job() if self._settings else None
        requests = self._ensure_running()
        connection, server_end = _open_socket_pair()
        with server_end, suppress(OSError):  # the server has just died, which `wait` reports
            socket.send_fds(requests, [b"\n"], [server_end.fileno(), output.fileno()])
        return ForkedCommand(connection, arguments, snapshot)

    def close(self) -> None:
        """End the server. Running commands continue."""
        if self._process and self._requests:
            self._requests.close()
            self._process.kill()
            self._process.wait()
        self._process = self._requests = None

    def _ensure_running(self) -> socket.socket:
        """Start the server unless it is running, and return the socket on which it takes requests."""
        if self._process and self._requests and self._process.poll() is None:
            return self._requests
        self.close()
        self._requests, server_end = _open_socket_pair()
        with server_end:
            self._process = subprocess.Popen(
                self._server_command(), stdin=server_end.fileno(), stdout=subprocess.DEVNULL, start_new_session=True
            )
        return self._requests

    def _server_command(self) -> list[str]:
        command = [sys.executable, "-m", "aggregator.crawl.schedule.fork_server", str(self._config.people_file)]
        if not self._config.embedded_dir:
            command.append("aggregator.index.elastic.index")  # a further module for the server to import
        return command


def _open_socket_pair() -> tuple[socket.socket, socket.socket]:
    """Return two connected sockets that block, even while Celery has set a default timeout in order to reconnect.

    A supervisor would otherwise take an empty read for the scheduler's exit, and stop its command.
    """
    our_end, server_end = socket.socketpair()
    our_end.settimeout(None)
    server_end.settimeout(None)
    return our_end, server_end
