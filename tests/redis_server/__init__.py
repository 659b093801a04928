"""Starts and stops a real Redis server for the tests, on loopback and with a password."""

import secrets
import shutil
import socket
import subprocess
import time
from contextlib import suppress
from pathlib import Path
from threading import Event
from types import TracebackType
from typing import Self

from tests.support.ports import find_free_ports
from tests.support.waiting import WAIT_LIMIT_S


class Missing(Exception):
    """Redis is not installed. The message says what to install."""


class RedisServer:
    """A context manager that runs the server.

    persistent: write the data to *folder*, so that it survives a restart.
    """

    def __init__(self, folder: Path, *, persistent: bool = True) -> None:
        self.folder = folder
        self.password = secrets.token_hex(8)
        self.port = find_free_ports(1)
        self._persistent = persistent
        self._process: subprocess.Popen[bytes] | None = None

    @property
    def url(self) -> str:
        """The URL with the password, for the BROKER setting."""
        return f"redis://:{self.password}@127.0.0.1:{self.port}/0"

    def start(self) -> None:
        """Start the server and wait until it responds. Raises Missing."""
        program = shutil.which("redis-server")
        if program is None:
            raise Missing("the tests of the job queue need Redis; install it (redis-server)")
        self.folder.mkdir(exist_ok=True)
        options = {
            "port": str(self.port),
            "bind": "127.0.0.1",
            "dir": str(self.folder),
            "requirepass": self.password,
            "appendonly": "yes" if self._persistent else "no",
            "appendfsync": "always",
            "save": "",
        }
        command = [program, *(part for name, value in options.items() for part in (f"--{name}", value))]
        with (self.folder / "log").open("ab") as log:
            self._process = subprocess.Popen(command, stdout=log, stderr=log, stdin=subprocess.DEVNULL)
        deadline = time.monotonic() + WAIT_LIMIT_S
        while not self._is_ready():
            if self._process.poll() is not None or time.monotonic() > deadline:
                raise RuntimeError(f"Redis did not start: {(self.folder / 'log').read_text()[-500:]}")
            Event().wait(0.05)

    def kill(self) -> None:
        """Kill the server with SIGKILL."""
        if self._process:
            self._process.kill()
            self._process.wait()

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.kill()

    def _is_ready(self) -> bool:
        with suppress(OSError), socket.create_connection(("127.0.0.1", self.port), timeout=1) as connection:
            connection.sendall(f"AUTH {self.password}\r\nPING\r\n".encode())
            reply = b""
            while reply.count(b"\r\n") < 2:
                chunk = connection.recv(100)
                if not chunk:
                    return False
                reply += chunk
            return reply.endswith(b"+PONG\r\n")
        return False
