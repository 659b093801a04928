"""Serves an index of the invented year from several processes, as `aggregator serve --workers` does.

`serve_with_workers` runs this module as a program, because uvicorn's supervisor needs a main thread and its own stdin.
"""

import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from fastapi import FastAPI

from aggregator.web.server import listen
from aggregator.web.workers import run_workers
from benchmarks.scale.workloads import ReadingWorkload


@contextmanager
def serve_with_workers(address: str, count: int) -> Iterator[int]:
    """Yield the port once all workers have started. Their clock is at the index's last story."""
    with listen("127.0.0.1", 0) as listener:
        command = [sys.executable, "-m", __name__, address, str(count), str(listener.fileno())]
        with subprocess.Popen(command, stdout=subprocess.PIPE, pass_fds=[listener.fileno()]) as server:
            try:
                assert server.stdout
                if not all(server.stdout.readline() for _ in range(count)):
                    raise RuntimeError(f"the workers for {address} did not start; see the error above")
                yield listener.getsockname()[1]
            finally:
                server.terminate()


def _build_app(address: str) -> FastAPI:
    app = ReadingWorkload(address).app
    print("started", flush=True)
    return app


def main() -> None:
    """Serve the index on the socket whose file descriptor is given, until SIGTERM."""
    address, count, descriptor = sys.argv[1:]
    run_workers(partial(_build_app, address), int(count), socket.socket(fileno=int(descriptor)))


if __name__ == "__main__":
    main()
