"""Serves from several processes, through uvicorn's supervisor. The parent process answers no requests."""

import logging
import multiprocessing
import os
import signal
import socket
import sys
from collections.abc import Callable
from functools import partial
from multiprocessing.managers import BaseManager
from threading import Thread
from typing import Any, cast, override

from fastapi import FastAPI
from starlette.types import ASGIApp
from uvicorn.config import STARTUP_FAILURE
from uvicorn.supervisors.multiprocess import SIGNALS, Multiprocess

from aggregator.errors import AggregatorError, describe_error
from aggregator.web.server import configure_uvicorn, trust_proxies

log = logging.getLogger(__name__)

WORKER_TIMEOUT_S = 60  # a worker that doesn't answer for so long is replaced; on a busy machine, starting takes a while


class WorkerFailed(AggregatorError):
    """A worker could not start, so the server has stopped."""


class _Supervisor(Multiprocess):
    """Notices at once if a worker ends before it has answered a ping.

    uvicorn keeps the worker's end of their pipe open in the parent too. It would so wait WORKER_TIMEOUT_S for the
    answer, and meanwhile replace no worker and ignore Ctrl-C.
    """

    @override
    def keep_subprocess_alive(self) -> None:
        for process in self.processes:
            process.child_conn.close()
        super().keep_subprocess_alive()


def share_with_workers[T](value: T) -> T:
    """Return a proxy for an object, which can be passed to the workers. Its public methods run in this process."""

    class Manager(BaseManager):
        get_proxy: Callable[[], Any]

    Manager.register("get_proxy", lambda: value)
    server = Manager().get_server()  # it listens on a socket file in a private folder
    Thread(target=server.serve_forever, name="answering the workers", daemon=True).start()
    client = Manager(server.address)
    client.connect()
    return cast(T, client.get_proxy())


def run_workers(build_app: Callable[[], FastAPI], count: int, listener: socket.socket) -> None:
    """Serve until Ctrl-C or SIGTERM, and replace the workers that die. Raises WorkerFailed.

    build_app: is pickled, and called in each worker.
    """
    start_worker = partial(_start_worker, build_app)
    config = configure_uvicorn(start_worker, factory=True, workers=count, timeout_worker_healthcheck=WORKER_TIMEOUT_S)
    handlers = {number: signal.getsignal(number) for number in SIGNALS}
    supervisor = _Supervisor(config, [listener])

    # The other signals keep their meaning. uvicorn would restart the workers when the terminal is closed, for example.
    for number in handlers.keys() - {signal.SIGINT, signal.SIGTERM}:
        signal.signal(number, handlers[number])
    if handlers[signal.SIGHUP] != signal.SIG_IGN:  # it is ignored under `nohup`
        signal.signal(signal.SIGHUP, _terminate)
    try:
        supervisor.run()
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
    if any(process.exitcode == STARTUP_FAILURE for process in supervisor.processes):
        raise WorkerFailed("a worker could not start; correct the error above, and start the server again")


def _start_worker(build_app: Callable[[], FastAPI]) -> ASGIApp:
    Thread(target=_stop_with_parent, name="watching the parent", daemon=True).start()
    try:
        return trust_proxies(build_app())
    except Exception as error:  # noqa: BLE001 - after any other exit status, uvicorn starts new workers without end
        log.error("a worker could not start: %s", describe_error(error))
        sys.exit(STARTUP_FAILURE)


def _stop_with_parent() -> None:
    """Stop this worker when its parent has ended. The workers of a killed server would otherwise keep its port."""
    if parent := multiprocessing.parent_process():
        parent.join()
        _terminate()


def _terminate(*_: object) -> None:
    os.kill(os.getpid(), signal.SIGTERM)
