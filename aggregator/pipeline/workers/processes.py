"""A process pool with a timeout for each task, in which a dying worker loses only its own task.

Each worker has its own pipe. Pools that share one queue, such as `concurrent.futures` and pebble, break as a whole when
a worker is killed at the wrong moment, for example by the out-of-memory killer.
"""

import multiprocessing
import signal
import time
from collections.abc import Callable
from concurrent.futures import CancelledError, Future
from contextlib import suppress
from dataclasses import dataclass, field, replace
from multiprocessing.connection import Connection
from multiprocessing.context import BaseContext
from multiprocessing.process import BaseProcess
from queue import SimpleQueue
from threading import Lock, Thread
from typing import Any

from aggregator.pipeline.workers.task_loop import end_with_command, run_tasks
from aggregator.pipeline.workers.template import TemplateChild, TemplateProcess
from aggregator.utils.parent_exit import signal_on_parent_exit

MAX_TASKS_PER_WORKER = 500  # a worker is then replaced, because it keeps the memory that its largest pages needed
# One more spare worker is used for this many waiting tasks. Warming it up costs as much as reading several pages.
BACKLOG_PER_SPARE_WORKER = 16
FORK_SERVER_DIED = 255  # the exit code that multiprocessing then gives to its workers
STOP_EXIT_CODES = (-signal.SIGTERM, FORK_SERVER_DIED)
STOP_PAUSE_S = 0.1  # lets the other processes that got the same signal exit

# The workers that `fork_spare_workers` has forked, and that no pool has taken yet.
_spare_workers: list[_WorkerProcess] = []


def fork_spare_workers(count: int) -> None:
    """Fork workers from this process, for the next pool to use. They share all that it has loaded.

    Call this before any thread is started and any file is opened.
    """
    source = _WorkerSource(multiprocessing.get_context("fork"))
    end_with_parent = _Task(signal_on_parent_exit, (signal.SIGKILL,), timeout_s=None)
    _spare_workers.extend(source.start(end_with_parent) for _ in range(count))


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
    future: Future[Any] = field(default_factory=Future)

    def fail(self, error: BaseException) -> None:
        self.future.set_exception(self.convert_error(error))


class ProcessPool:
    """Runs tasks in up to *count* worker processes. One thread supervises each worker, and replaces it when it dies.

    The pool is thread-safe. Ctrl-C does not reach the workers. If SIGTERM ends one, its task is run again.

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
        self._source = _choose_source(context, template)
        self._setup = _Task(start, arguments, timeout_s=None) if start else None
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
    ) -> Future[Any]:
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
        if not self._threads:
            self._source.prepare()
        needed = self._source.count_needed(self._count, backlog=self._tasks.qsize())
        for number in range(len(self._threads), needed):
            thread = Thread(target=self._supervise, args=(number,), daemon=True)
            self._threads.append(thread)
            thread.start()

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
            result = self._run_despite_stops(number, task)
        except BaseException as error:  # noqa: BLE001 - the future gets it
            # `close` kills the workers, which must not look like a crash.
            task.fail(CancelledError() if self._is_closed else error)
        else:
            task.future.set_result(result)

    def _run_despite_stops(self, number: int, task: _Task) -> Any:
        """Run a task, and repeat it if its worker is stopped from outside, which is not the task's fault.

        `timeout` and service managers send SIGTERM to all processes of a command. Workers can't just ignore it, because
        multiprocessing relies on that signal to end them when the program exits.
        """
        for _ in range(self._count + 1):  # the signal may also have ended all spare workers
            try:
                return self._ensure_worker(number).run(task)
            except ProcessExpired as error:
                if error.exitcode not in STOP_EXIT_CODES:
                    raise
            time.sleep(STOP_PAUSE_S)
        return self._ensure_worker(number).run(task)

    def _ensure_worker(self, number: int) -> _WorkerProcess:
        """Return the worker of a thread. Start a new one if it has none, or if that has died or done enough tasks."""
        if self._is_closed:  # do not start a worker for tasks that were still queued
            raise CancelledError
        worker = self._workers.get(number)
        if worker and worker.task_count >= MAX_TASKS_PER_WORKER:
            worker.process.kill()
            worker.process.join()
        if worker is None or worker.has_died:
            worker = self._start_worker(number)
        return worker

    def _start_worker(self, number: int) -> _WorkerProcess:
        """Give a thread a worker, and wait until it is ready."""
        worker = self._source.start(self._setup)
        with self._lock:
            self._workers[number] = worker
            if self._is_closed:
                worker.process.kill()
        worker.wait_until_ready()
        return worker


def _choose_source(context: BaseContext, template: TemplateProcess | None) -> _WorkerSource:
    """Return the fastest source of workers that this process has."""
    if _spare_workers:
        return _SpareSource(context)
    if template:
        return _TemplateSource(context, template)
    return _WorkerSource(context)


@dataclass
class _WorkerSource:
    """Starts workers with a context of multiprocessing. That works in any process, so subclasses fall back on it."""

    context: Any

    def prepare(self) -> None:
        """Make multiprocessing start its resource tracker before the pool has threads, which creating a lock does.

        Otherwise it would start with the first worker, and unblock SIGINT again in the thread of `_supervise`.
        """
        with suppress(ImportError, OSError):  # some sandboxes have no semaphores
            self.context.Lock()

    def count_needed(self, limit: int, backlog: int) -> int:
        """Return how many workers are worth using while *backlog* tasks wait."""
        return limit

    def start(self, setup: _Task | None) -> _WorkerProcess:
        """Return a new worker, which runs *setup* before it is ready. Raises ProcessExpired."""
        arguments = (setup.function, setup.arguments) if setup else ()
        connection, child_end = self.context.Pipe()
        with child_end:  # otherwise the pipe would stay open when the process dies
            process = self.context.Process(target=run_tasks, args=(child_end, *arguments), daemon=True)
            try:
                process.start()
            except (EOFError, ConnectionError) as error:
                raise ProcessExpired(FORK_SERVER_DIED) from error
        return _WorkerProcess(process, connection, _Task(end_with_command, (), timeout_s=None))


class _SpareSource(_WorkerSource):
    """Hands out the workers that a scheduled crawl has forked in advance, until none is left."""

    def prepare(self) -> None:
        if not _spare_workers:  # another pool has taken them
            super().prepare()

    def count_needed(self, limit: int, backlog: int) -> int:
        """Use a single worker unless there is a backlog, because most scheduled crawls are short."""
        if not _spare_workers:
            return limit
        return min(1 + backlog // BACKLOG_PER_SPARE_WORKER, limit)

    def start(self, setup: _Task | None) -> _WorkerProcess:
        with suppress(IndexError):
            return replace(_spare_workers.pop(), setup=setup)
        return super().start(setup)


@dataclass
class _TemplateSource(_WorkerSource):
    """Lets the template of a command fork the workers, unless it has died."""

    template: TemplateProcess

    def prepare(self) -> None:
        """Start no resource tracker. It is a new interpreter, and forked workers don't need it."""

    def start(self, setup: _Task | None) -> _WorkerProcess:
        connection, child_end = multiprocessing.Pipe()
        with child_end, suppress(OSError):
            process = self.template.start_worker(run_tasks, child_end)
            return _WorkerProcess(process, connection, setup)
        connection.close()
        return super().start(setup)


@dataclass(slots=True)
class _WorkerProcess:
    """A process and the pipe to it. setup: a task to run as soon as the process has started."""

    process: BaseProcess | TemplateChild
    connection: Connection
    setup: _Task | None = None
    task_count: int = 0

    def wait_until_ready(self) -> None:
        """Wait until the process has started and is set up. Raises the errors of `run`."""
        self.receive(timeout_s=None)
        if self.setup:
            self.run(self.setup)
        self.task_count = 0

    @property
    def has_died(self) -> bool:
        """Whether the process has ended. Ask only between tasks, when a worker sends nothing.

        The pipe is then readable only if it is closed.
        """
        return bool(self.connection.poll())

    def run(self, task: _Task) -> Any:
        """Run a task in the process, and return its result. Raises the task's error, TimeoutError or ProcessExpired."""
        self.task_count += 1
        with suppress(BrokenPipeError):  # `receive` reports the exit code
            self.connection.send((task.function, task.arguments))
        result, error = self.receive(task.timeout_s)
        if error:
            raise error
        return result

    def receive(self, timeout_s: float | None) -> Any:
        """Return the next message from the process. Raises ProcessExpired if the process has died.

        If no message arrives in time, this kills the process and raises TimeoutError.
        """
        try:
            if self.connection.poll(timeout_s):
                return self.connection.recv()
        except EOFError, ConnectionResetError:
            self.process.join()
            raise ProcessExpired(self.process.exitcode) from None
        self.process.kill()
        self.process.join()
        raise TimeoutError
