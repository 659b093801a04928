"""Processes that do tasks. If one ends, only its own task is lost."""

from collections.abc import Callable
from concurrent.futures import CancelledError, Future
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from multiprocessing.connection import Connection
from multiprocessing.context import BaseContext
from multiprocessing.reduction import ForkingPickler
from queue import SimpleQueue
from threading import Lock, Thread
from typing import Any

MOST_TASKS = 500  # of a process before a fresh one takes its place: a reader grows by 40 MiB over a thousand pages


class ProcessExpired(Exception):
    """The process that did a task has ended. exitcode: as `multiprocessing` has it, negative for a signal."""

    def __init__(self, exitcode: int | None) -> None:
        super().__init__(f"exit code {exitcode}")
        self.exitcode = exitcode


@dataclass(slots=True, eq=False)
class _Task:
    work: Callable[..., Any]
    arguments: tuple[Any, ...]
    limit_s: float | None
    explained: Callable[[BaseException], BaseException]
    future: "Future[Any]" = field(default_factory=Future)


class Processes:
    """Up to `count` processes. Each is served by a thread, which starts another process if this one has ended.

    A process ends after MOST_TASKS, because its libraries keep more and more in memory.

    start: is called first in each process, with `arguments`. Safe for threads.
    """

    def __init__(
        self,
        count: int,
        context: BaseContext,
        start: Callable[..., None] | None = None,
        arguments: tuple[Any, ...] = (),
    ) -> None:
        self._make = partial(_Worker, context, start, arguments)
        self._tasks: SimpleQueue[_Task | None] = SimpleQueue()
        self._workers: dict[int, _Worker] = {}  # by the number of their thread
        self._threads = [Thread(target=self._serve, args=(number,), daemon=True) for number in range(count)]
        self._lock = Lock()
        self._is_closed = False

    def schedule(
        self,
        work: Callable[..., Any],
        *arguments: Any,
        limit_s: float | None = None,
        explained: Callable[[BaseException], BaseException] = lambda error: error,
    ) -> "Future[Any]":
        """A future for the result of `work`.

        Its errors: those of `work`, TimeoutError, ProcessExpired, CancelledError. explained: turns each into another.
        """
        task = _Task(work, arguments, limit_s, explained)
        with self._lock:
            if self._is_closed:
                task.future.set_exception(explained(CancelledError()))
                return task.future
            for thread in self._threads:
                if thread.ident is None:
                    thread.start()
            self._tasks.put(task)
        return task.future

    def close(self) -> None:
        """End all processes. Tasks that are not done get CancelledError."""
        with self._lock:
            self._is_closed = True
            for worker in self._workers.values():
                worker.process.kill()
            for _ in self._threads:
                self._tasks.put(None)
        for thread in self._threads:
            if thread.ident is not None:
                thread.join()

    def _serve(self, number: int) -> None:
        while task := self._tasks.get():
            if task.future.set_running_or_notify_cancel():
                try:
                    if self._is_closed:  # no process is started for what still waits
                        raise CancelledError
                    result = self._worker(number).do(task)
                except BaseException as error:  # noqa: BLE001 - whoever waits for the task gets it
                    task.future.set_exception(task.explained(CancelledError() if self._is_closed else error))
                else:
                    task.future.set_result(result)
            del task  # else its page is kept until the next one comes

    def _worker(self, number: int) -> "_Worker":
        worker = self._workers.get(number)
        if worker and worker.tasks >= MOST_TASKS:
            worker.process.kill()
            worker.process.join()
        if worker is None or worker.has_ended:
            worker = self._make()
            with self._lock:
                self._workers[number] = worker
                if self._is_closed:
                    worker.process.kill()
            worker.answer(None)
        return worker


class _Worker:
    """A process, and the connection to it."""

    def __init__(self, context: Any, start: Callable[..., None] | None, arguments: tuple[Any, ...]) -> None:
        self.tasks = 0  # that it was given
        self._connection, theirs = context.Pipe()
        self.process = context.Process(target=_work, args=(theirs, start, arguments), daemon=True)
        self.process.start()
        theirs.close()  # else the end of the process would not end the connection

    @property
    def has_ended(self) -> bool:
        """Whether a process that has nothing to do is no longer there."""
        return bool(self._connection.poll())

    def do(self, task: _Task) -> Any:
        """The result of a task. Raises its error, TimeoutError, ProcessExpired."""
        self.tasks += 1
        with suppress(BrokenPipeError):  # `answer` tells why
            self._connection.send((task.work, task.arguments))
        result, error = self.answer(task.limit_s)
        if error:
            raise error
        return result

    def answer(self, limit_s: float | None) -> Any:
        """The next message of the process. If none comes in time, the process is killed."""
        try:
            if self._connection.poll(limit_s):
                return self._connection.recv()
        except (EOFError, ConnectionResetError):
            self.process.join()
            raise ProcessExpired(self.process.exitcode) from None
        self.process.kill()
        self.process.join()
        raise TimeoutError


def _work(connection: Connection, start: Callable[..., None] | None, arguments: tuple[Any, ...]) -> None:
    """Runs in a process: does the tasks that come, until the connection ends."""
    if start:
        start(*arguments)
    connection.send(None)
    with suppress(EOFError):
        while True:
            work, given = connection.recv()
            connection.send_bytes(_answer(work, given))


def _answer(work: Callable[..., Any], given: tuple[Any, ...]) -> memoryview:
    try:
        return ForkingPickler.dumps((work(*given), None))
    except Exception as error:  # noqa: BLE001 - the main process is told
        with suppress(Exception):  # some errors cannot be sent
            told = ForkingPickler.dumps((None, error))
            ForkingPickler.loads(told)
            return told
        return ForkingPickler.dumps((None, RuntimeError(f"{type(error).__name__}: {error}")))
