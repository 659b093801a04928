"""The `aggregator` command, which parses arguments and prints what the other packages have found."""

import errno
import io
import os
import sys
from typing import NoReturn

from aggregator.cli.commands import LazyCommands
from aggregator.cli.program import app as app
from aggregator.cli.terminal.output import print_message
from aggregator.cli.terminal.zones import print_zone_note
from aggregator.errors import AggregatorError
from aggregator.utils.imports import fast_imports


def main() -> None:
    """Run a command. An error is printed to stderr as one line, with exit status 1.

    If AGGREGATOR_DEBUG is set, the error is raised instead, so that Python prints the traceback.
    """
    if os.name == "nt":  # checked before a command imports fcntl
        sys.exit("aggregator: Windows is not supported; use Linux, for example in WSL or a container")
    os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "true")  # none are used, and the search for them is slow
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="replace")
    try:
        with fast_imports():
            LazyCommands().get(sys.argv[1] if len(sys.argv) > 1 else "")
        app(prog_name="aggregator")
    except Exception as error:
        if os.environ.get("AGGREGATOR_DEBUG"):
            raise
        _exit_with_error(_format_error(error))
    finally:
        if flush_error := _flush_stdout():
            _exit_with_error(flush_error)
        print_zone_note()


def _exit_with_error(message: str) -> NoReturn:
    flush_error = _flush_stdout()
    print_message(f"aggregator: {flush_error or message}")
    sys.exit(1)


def _format_error(error: Exception) -> str:
    if isinstance(error, AggregatorError):
        return str(error)
    if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
        target = repr(str(error.filename)) if error.filename else "the output"
        return f"{target} cannot be written ({error.strerror}); free some disk space"
    if isinstance(error, OSError) and error.filename and error.strerror:
        return f"{str(error.filename)!r}: {error.strerror}; check the path and its permissions"
    summary = f"{type(error).__name__}: {error}"
    return f"unexpected error ({summary}); run with AGGREGATOR_DEBUG=1 for a traceback, and please report it"


def _flush_stdout() -> str:
    """Flush stdout. If that fails, discard the buffered output and return an error message.

    A closed pipe, as in `| head`, is not an error.
    """
    try:
        sys.stdout.flush()
    except OSError as error:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return "" if isinstance(error, BrokenPipeError) else _format_error(error)
    return ""
