"""A copy of a command's process, made before it has threads, from which workers can be forked at any later time.

It does the job of the fork server of multiprocessing. That server is a new interpreter, which has to import again
all that the command has imported.
"""

import multiprocessing
import os
import pickle
import signal
import socket
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from importlib import import_module
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from threading import Lock
from typing import Any

from aggregator.utils.parent_exit import signal_on_parent_exit

MAX_MESSAGE_BYTES = 1 << 20  # more than a socket carries at once; the largest message has the environment
EXIT_WAIT_S = 1.0


def is_safe_to_fork() -> bool:
    """Return whether this process has a single thread, counting those of C libraries. Only Linux tells."""
    try:
        return len(os.listdir("/proc/self/task")) == 1
    except OSError:
        return False


@dataclass(frozen=True, slots=True)
class _WorkerStart:
    """The function of a new worker, and what the project's code may have changed since the template was forked."""

    main: Callable[[Connection], None]
    variables: dict[str, str]
    import_path: list[str]
    directory: str

    def adopt_environment(self) -> None:
        os.environ.clear()
        os.environ.update(self.variables)
        sys.path[:] = self.import_path
        os.chdir(self.directory)


class TemplateProcess:
    """Forks workers on request. Create it only if `is_safe_to_fork`, and before any file is opened.

    It is thread-safe. Ctrl-C reaches neither it nor its workers, and SIGTERM only the workers. They all end with this
    process.

    modules: it imports these when the first worker is needed, so that all workers share them.
    """

    def __init__(self, modules: Sequence[str]) -> None:
        self._lock = Lock()
        self._socket, other_end = socket.socketpair(type=socket.SOCK_SEQPACKET)
        for end in (self._socket, other_end):
            end.settimeout(None)  # whatever default the program has set
        context = multiprocessing.get_context("fork")
        self._process = context.Process(target=_serve, args=(other_end, self._socket, modules))
        # The new process inherits this mask.
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM})
        try:
            self._process.start()
        finally:
            other_end.close()
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)

    def start_worker(self, main: Callable[[Connection], None], connection: Connection) -> TemplateChild:
        """Fork a worker that calls *main* with its copy of the connection. Raises OSError if the template has died."""
        start = _WorkerStart(main, dict(os.environ), sys.path, os.getcwd())
        pid = self._request(start, [connection.fileno()])
        return TemplateChild(self, pid)

    def end_worker(self, pid: int) -> int | None:
        """Kill a worker if it still runs, and return its exit code. Returns None if it was ended before."""
        try:
            exit_code: int | None = self._request(pid)
        except OSError:  # the template has died, which kills its workers
            return -signal.SIGKILL
        return exit_code

    def close(self) -> None:
        """End the template and its workers."""
        self._socket.close()
        self._process.join(EXIT_WAIT_S)
        self._process.kill()  # it may still be importing
        self._process.join()

    def _request(self, message: object, descriptors: Sequence[int] = ()) -> Any:
        with self._lock:
            socket.send_fds(self._socket, [pickle.dumps(message)], descriptors)
            reply = self._socket.recv(MAX_MESSAGE_BYTES)
        if not reply:
            raise ConnectionResetError("the template process has died")
        return pickle.loads(reply)


class TemplateChild:
    """A worker that a template has forked, with the part of `multiprocessing.Process` that a pool needs."""

    def __init__(self, template: TemplateProcess, pid: int) -> None:
        self.exitcode: int | None = None
        self._template = template
        self._pid = pid

    def kill(self) -> None:
        """Kill the worker, and wait until it has ended."""
        if self.exitcode is None:
            self.exitcode = self._template.end_worker(self._pid)

    def join(self) -> None:
        """Get the exit code of a worker that has died or was killed."""
        self.kill()


# The rest of this module runs in the template and its workers.


def _serve(requests: socket.socket, command_end: socket.socket, modules: Sequence[str]) -> None:
    """Start and end workers until the command closes its end of the socket."""
    command_end.close()
    signal_on_parent_exit(signal.SIGKILL)
    workers: dict[int | None, BaseProcess] = {}  # by process id
    with suppress(ConnectionError):
        while True:
            message, descriptors, _, _ = socket.recv_fds(requests, MAX_MESSAGE_BYTES, maxfds=1)
            if not message:
                return
            if descriptors:
                start: _WorkerStart = pickle.loads(message)
                start.adopt_environment()
                for module in modules:
                    import_module(module)
                worker = _fork_worker(start.main, descriptors[0], requests)
                workers[worker.pid] = worker
                reply = worker.pid
            else:
                pid = pickle.loads(message)
                reply = _end_worker(workers.pop(pid)) if pid in workers else None
            requests.send(pickle.dumps(reply))


def _fork_worker(main: Callable[[Connection], None], descriptor: int, requests: socket.socket) -> BaseProcess:
    def run(connection: Connection) -> None:
        requests.close()  # otherwise the command would not notice that the template has died
        signal_on_parent_exit(signal.SIGKILL)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGTERM})
        main(connection)

    with Connection(descriptor) as connection:
        worker = multiprocessing.get_context("fork").Process(target=run, args=(connection,), daemon=True)
        worker.start()
    return worker


def _end_worker(worker: BaseProcess) -> int | None:
    worker.kill()
    worker.join()
    return worker.exitcode
