"""The code of a process pool that runs in its workers."""

import multiprocessing
import pickle
import traceback
from collections.abc import Callable
from contextlib import suppress
from multiprocessing.connection import Connection
from typing import Any

from aggregator.pipeline.blame import find_blamed_pipeline
from aggregator.utils.parent_exit import kill_on_pipe_close


def end_with_command() -> None:
    """Make this worker end with the process that has asked for it, even if it hangs.

    A signal on its parent's exit is not enough, because the fork server of multiprocessing waits for all its workers.
    """
    if command := multiprocessing.parent_process():
        kill_on_pipe_close(command.sentinel)


def run_tasks(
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
