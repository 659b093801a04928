"""Serves from several processes, through uvicorn's supervisor. The parent process answers no requests."""

import logging
import math
import multiprocessing
import os
import secrets
import signal
import socket
import sys
import time
from collections.abc import Callable
from functools import partial
from multiprocessing.managers import BaseManager
from threading import Thread
from typing import Any, cast, override

from fastapi import FastAPI
from starlette.types import ASGIApp
from uvicorn.config import STARTUP_FAILURE, Config
from uvicorn.supervisors.multiprocess import SIGNALS, Multiprocess, Process

from aggregator.errors import AggregatorError, describe_error
from aggregator.web.server import configure_uvicorn, trust_proxies

log = logging.getLogger(__name__)

WORKER_TIMEOUT_S = 60  # a worker that doesn't answer for so long is replaced, unless it is still starting
EXIT_WAIT_S = 1  # a dying worker closes its pipe a moment before it has an exit status


class WorkerFailed(AggregatorError):
    """A worker could not start, so the server has stopped."""


class _Supervisor(Multiprocess):
    """Replaces the workers that die or hang, and logs it. Unlike uvicorn's own, it gives them any time to start.

    must_replace_all: see `run_workers`.
    """

    def __init__(self, config: Config, listener: socket.socket, must_replace_all: Callable[[], bool]) -> None:
        super().__init__(config, [listener])
        self._must_replace_all = must_replace_all
        self._starting: dict[Process, float] = {}  # with the time at which to warn that it is slow
        self._outdated: set[Process] = set()

    @override
    def init_processes(self) -> None:
        for _ in range(self.processes_num):
            self.processes.append(self._start_process())

    @override
    def keep_subprocess_alive(self) -> None:
        if self._must_replace_all():
            self._outdated = set(self.processes)
        for number, worker in enumerate(self.processes):
            if self.should_exit.is_set():
                return
            if worker in self._outdated and not self._starting:  # the others answer meanwhile
                worker.terminate()
                worker.process.join(WORKER_TIMEOUT_S)
                self._replace(number, "")
            elif problem := self._find_problem(worker):
                self._replace(number, problem)

    def _start_process(self) -> Process:
        worker = Process(self.config, self.sockets)
        worker.parent_conn.send(b"ping")
        worker.start()
        worker.child_conn.close()  # otherwise a ping would wait its whole timeout for a worker that has just died
        self._starting[worker] = time.monotonic() + WORKER_TIMEOUT_S
        return worker

    def _find_problem(self, worker: Process) -> str:
        """Return why a worker must be replaced, or an empty string."""
        if worker in self._starting and worker.exitcode is None:
            self._follow_start(worker)
            return ""
        if worker.is_alive(WORKER_TIMEOUT_S):
            return ""
        worker.process.join(EXIT_WAIT_S)
        if worker.exitcode is None:
            return f"has not answered for {WORKER_TIMEOUT_S} s"
        if worker.exitcode < 0:
            return f"was ended by signal {-worker.exitcode} ({signal.strsignal(-worker.exitcode)})"
        return f"has exited with status {worker.exitcode}"

    def _follow_start(self, worker: Process) -> None:
        """Note whether a worker has started. It gets a new ping only once it has answered, so that none pile up."""
        if worker.parent_conn.poll() and worker.is_ready(timeout=0):
            del self._starting[worker]
        elif time.monotonic() > self._starting[worker]:
            log.warning("the worker %s is still starting after %s s", worker.pid, WORKER_TIMEOUT_S)
            self._starting[worker] = math.inf

    def _replace(self, number: int, problem: str) -> None:
        worker = self.processes[number]
        worker.kill()
        worker.join()
        self._starting.pop(worker, None)
        self.handle_signals()  # Ctrl-C reaches the workers too, and may be why this one has ended
        if worker.exitcode == STARTUP_FAILURE and worker not in self._outdated:
            self.should_exit.set()
        self._outdated.discard(worker)
        if self.should_exit.is_set():
            return
        if problem:
            log.warning("the worker %s %s, and is replaced", worker.pid, problem)
        self.processes[number] = self._start_process()


def share_with_workers[T](value: T) -> T:
    """Return a proxy for an object, which can be passed to the workers. Its public methods run in this process."""

    class Manager(BaseManager):
        get_proxy: Callable[[], Any]

    Manager.register("get_proxy", lambda: value)
    # An abstract socket has no file that a cleaner could delete. A client must prove that it has this process's key.
    address = f"\0aggregator-{secrets.token_hex(16)}" if sys.platform == "linux" else None
    server = Manager(address).get_server()
    Thread(target=server.serve_forever, name="answering the workers", daemon=True).start()
    client = Manager(server.address)
    client.connect()
    return cast(T, client.get_proxy())


def run_workers(
    build_app: Callable[[], FastAPI],
    count: int,
    listener: socket.socket,
    must_replace_all: Callable[[], bool] = lambda: False,
) -> None:
    """Serve until Ctrl-C or SIGTERM, and replace the workers that die. Raises WorkerFailed.

    build_app: is pickled, and called in each worker.
    must_replace_all: is called twice a second. If it returns True, the workers are replaced one after the other.
    """
    start_worker = partial(_start_worker, build_app)
    config = configure_uvicorn(start_worker, factory=True, workers=count)
    handlers = {number: signal.getsignal(number) for number in SIGNALS}
    supervisor = _Supervisor(config, listener, must_replace_all)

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
