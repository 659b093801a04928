"""A process pool with a timeout for each task, in which a dying worker loses only its own task.

Each worker has its own pipe. Pools that share one queue, such as `concurrent.futures` and pebble, break as a whole when
a worker is killed at the wrong moment, for example by the out-of-memory killer.
"""

import multiprocessing
import pickle
import signal
import traceback
from collections.abc import Callable
from concurrent.futures import CancelledError, Future
from contextlib import suppress
from dataclasses import dataclass, field
from multiprocessing.connection import Connection
from multiprocessing.context import BaseContext
from multiprocessing.process import BaseProcess
from queue import SimpleQueue
from threading import Lock, Thread
from typing import Any, Self

from aggregator.parent_exit import signal_on_parent_exit
from aggregator.pipeline.blame import find_blamed_pipeline
from aggregator.pipeline.workers.template import TemplateChild, TemplateProcess

MAX_TASKS_PER_WORKER = 500  # a worker is then replaced, because it keeps the memory that its largest pages needed
# One more spare worker is used for this many waiting tasks. Warming it up costs as much as reading several pages.
BACKLOG_PER_SPARE_WORKER = 16

# The workers that `fork_spare_workers` has forked, and that no pool has taken yet.
_spare_workers: "list[_WorkerProcess]" = []


def fork_spare_workers(count: int) -> None:
    """Fork workers from this process, for the next pool to use. They share all that it has loaded.

    Call this before any thread is started and any file is opened.
    """
    context = multiprocessing.get_context("fork")
    for _ in range(count):
        worker = _WorkerProcess.start(context, start=signal_on_parent_exit, arguments=(signal.SIGKILL,))
        _spare_workers.append(worker)


def has_spare_workers() -> bool:
    """Return whether workers are waiting for the next pool."""
    return bool(_spare_workers)


class ProcessExpired(Exception):
    """The worker died during a task. exitcode: as in `multiprocessing`, negative for a signal."""

    def __init__(self, exitcode: int | None) -> None:
        super().__init__(f"exit code {exitcode}")
        self.exitcode = exitcode


@dataclass(slots=True, eq=False)
class _Task:
    function: Callable[..., Any]
    arguments: tuple[Any, ...]
    timeout_s: float | None
    convert_error: Callable[[BaseException], BaseException] = lambda error: error
    future: "Future[Any]" = field(default_factory=Future)

    def fail(self, error: BaseException) -> None:
        self.future.set_exception(self.convert_error(error))


class ProcessPool:
    """Runs tasks in up to *count* worker processes. One thread supervises each worker, and replaces it when it dies.

    The pool is thread-safe. Ctrl-C does not reach the workers.

    start: is called with *arguments* in each new worker.
    template: forks the workers, which is faster. If there is none, or if it has died, *context* starts them.
    """

    def __init__(
        self,
        count: int,
        context: BaseContext,
        start: Callable[..., None] | None = None,
        arguments: tuple[Any, ...] = (),
        template: TemplateProcess | None = None,
    ) -> None:
        self._context = context
        self._template = template
        self._start = start
        self._arguments = arguments
        self._tasks: SimpleQueue[_Task | None] = SimpleQueue()  # None tells a thread to end
        self._workers: dict[int, _WorkerProcess] = {}  # by the number of their thread
        self._count = count
        self._threads: list[Thread] = []
        self._lock = Lock()
        self._is_closed = False

    def submit(
        self,
        function: Callable[..., Any],
        *arguments: Any,
        timeout_s: float | None = None,
        convert_error: Callable[[BaseException], BaseException] = lambda error: error,
    ) -> "Future[Any]":
        """Call *function* in a worker, and return a future for its result.

        The future can fail with the function's own error, TimeoutError, ProcessExpired or CancelledError.

        convert_error: gets that error, and returns the one that the future is to have instead.
        """
        task = _Task(function, arguments, timeout_s, convert_error)
        with self._lock:
            if self._is_closed:
                task.fail(CancelledError())
                return task.future
            self._start_threads()
            self._tasks.put(task)
        return task.future

    def close(self) -> None:
        """Kill all workers. Unfinished tasks fail with CancelledError."""
        with self._lock:
            self._is_closed = True
            for worker in self._workers.values():
                worker.process.kill()
            for _ in self._threads:
                self._tasks.put(None)
        for thread in self._threads:
            thread.join()

    def _start_threads(self) -> None:
        """Start threads until there are as many as the pool needs now."""
        has_forked_workers = _spare_workers or self._template  # they need no tracker, which is a new interpreter
        if not has_forked_workers and not self._threads:
            self._start_resource_tracker()
        for number in range(len(self._threads), self._count_needed_workers()):
            thread = Thread(target=self._supervise, args=(number,), daemon=True)
            self._threads.append(thread)
            thread.start()

    def _start_resource_tracker(self) -> None:
        """Make multiprocessing start its resource tracker now, which creating a lock does.

        Otherwise it would start with the first worker, and unblock SIGINT again in the thread of `_supervise`.
        """
        with suppress(ImportError, OSError):  # some sandboxes have no semaphores
            self._context.Lock()

    def _count_needed_workers(self) -> int:
        """Return how many workers to use. Spare ones serve short crawls, so only a backlog gets more than one."""
        if not _spare_workers:
            return self._count
        extra_workers = self._tasks.qsize() // BACKLOG_PER_SPARE_WORKER
        return min(1 + extra_workers, self._count)

    def _supervise(self, number: int) -> None:
        """Run tasks from the queue in the worker with this number, until the pool is closed."""
        # The fork server of multiprocessing inherits this mask, so Ctrl-C cannot interrupt it while it imports modules.
        signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
        while task := self._tasks.get():
            if task.future.set_running_or_notify_cancel():
                self._run_task(number, task)
            del task  # otherwise its arguments stay in memory until the next task arrives

    def _run_task(self, number: int, task: _Task) -> None:
        try:
            if self._is_closed:  # do not start a worker for tasks that were still queued
                raise CancelledError
            result = self._ensure_worker(number).run(task)
        except BaseException as error:  # noqa: BLE001 - the future gets it
            # `close` kills the workers, which must not look like a crash.
            task.fail(CancelledError() if self._is_closed else error)
        else:
            task.future.set_result(result)

    def _ensure_worker(self, number: int) -> "_WorkerProcess":
        """Return the worker of a thread. Start a new one if it has none, or if that has died or done enough tasks."""
        worker = self._workers.get(number)
        if worker and worker.task_count >= MAX_TASKS_PER_WORKER:
            worker.process.kill()
            worker.process.join()
        if worker is None or worker.has_died:
            worker = self._start_worker(number)
        return worker

    def _start_worker(self, number: int) -> "_WorkerProcess":
        """Give a thread a worker, and wait until it is ready."""
        forked_worker = self._take_forked_worker()
        worker = forked_worker or _WorkerProcess.start(self._context, self._start, self._arguments)
        with self._lock:
            self._workers[number] = worker
            if self._is_closed:
                worker.process.kill()
        worker.receive(timeout_s=None)  # wait until it has started
        if forked_worker and self._start:
            worker.run(_Task(self._start, self._arguments, timeout_s=None))
        return worker

    def _take_forked_worker(self) -> "_WorkerProcess | None":
        """Return a spare worker or one from the template, if possible. Neither has called this pool's `start`."""
        with self._lock:
            if _spare_workers:
                return _spare_workers.pop()
        if self._template:
            with suppress(OSError):
                return _WorkerProcess.from_template(self._template)
        return None


class _WorkerProcess:
    """A process and the pipe to it."""

    def __init__(self, process: BaseProcess | TemplateChild, connection: Connection) -> None:
        self.task_count = 0
        self.process = process
        self._connection = connection

    @classmethod
    def start(cls, context: Any, start: Callable[..., None] | None, arguments: tuple[Any, ...]) -> Self:
        """Start a worker with a context of multiprocessing."""
        connection, child_end = context.Pipe()
        with child_end:  # otherwise the pipe would stay open when the process dies
            process = context.Process(target=_worker_main, args=(child_end, start, arguments), daemon=True)
            process.start()
        return cls(process, connection)

    @classmethod
    def from_template(cls, template: TemplateProcess) -> Self:
        """Let a template fork a worker. Raises OSError if the template has died."""
        connection, child_end = multiprocessing.Pipe()
        with child_end:
            return cls(template.start_worker(_worker_main, child_end), connection)

    @property
    def has_died(self) -> bool:
        """Whether the process has ended. Ask only between tasks, when a worker sends nothing.

        The pipe is then readable only if it is closed.
        """
        return bool(self._connection.poll())

    def run(self, task: _Task) -> Any:
        """Run a task in the process, and return its result. Raises the task's error, TimeoutError or ProcessExpired."""
        self.task_count += 1
        with suppress(BrokenPipeError):  # `receive` reports the exit code
            self._connection.send((task.function, task.arguments))
        result, error = self.receive(task.timeout_s)
        if error:
            raise error
        return result

    def receive(self, timeout_s: float | None) -> Any:
        """Return the next message from the process. Raises ProcessExpired if the process has died.

        If no message arrives in time, this kills the process and raises TimeoutError.
        """
        try:
            if self._connection.poll(timeout_s):
                return self._connection.recv()
        except (EOFError, ConnectionResetError):
            self.process.join()
            raise ProcessExpired(self.process.exitcode) from None
        self.process.kill()
        self.process.join()
        raise TimeoutError


def _worker_main(
    connection: Connection, start: Callable[..., None] | None = None, arguments: tuple[Any, ...] = ()
) -> None:
    """Run tasks until the pipe is closed."""
    if start:
        start(*arguments)
    connection.send(None)  # this tells the pool that the worker has started
    with suppress(EOFError):
        while True:
            function, task_arguments = connection.recv()
            connection.send_bytes(_call_and_pickle(function, task_arguments))


def _call_and_pickle(function: Callable[..., Any], arguments: tuple[Any, ...]) -> bytes:
    """Call a function, and return the pickled pair (result, None), or (None, error) if it fails."""
    try:
        result = function(*arguments)
        return pickle.dumps((result, None))
    except Exception as error:  # noqa: BLE001 - the main process gets it
        return _pickle_error(error)


def _pickle_error(error: Exception) -> bytes:
    """Return the pickled pair (None, error). An error that does not survive pickling becomes a RuntimeError."""
    if find_blamed_pipeline(error):  # its traceback will be logged, but pickle leaves a traceback out
        frames = "".join(traceback.format_tb(error.__traceback__))
        with suppress(AttributeError, TypeError):  # a frozen dataclass refuses the note
            error.add_note(f"Traceback in the worker process:\n{frames}")
    with suppress(Exception):
        message = pickle.dumps((None, error))
        pickle.loads(message)  # some errors can be pickled, but not unpickled
        return message
    substitute = RuntimeError(f"{type(error).__name__}: {error}")
    return pickle.dumps((None, substitute))
