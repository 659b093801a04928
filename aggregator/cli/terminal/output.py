"""Writes results to stdout and messages to stderr. Control characters from pages never reach the terminal."""

import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager

import typer
from rich.console import Console

from aggregator.errors import BadInput, hide_url_passwords
from aggregator.utils.printable import sanitize

PIPE_WIDTH = 160  # columns of a table when stdout is a file or a pipe


def sanitize_lines(text: str) -> str:
    """Remove control characters, but keep the line breaks."""
    return "\n".join(sanitize(line) for line in text.split("\n"))


def write_stdout(chunks: Iterable[str]) -> None:
    """Write and flush each chunk, because another program may be waiting for it before sending more input."""
    for chunk in chunks:
        sys.stdout.write(chunk)
        sys.stdout.flush()


def print_lines(lines: Iterable[str]) -> None:
    """Write each line to stdout as soon as it is produced. The caller sanitises them."""
    write_stdout(f"{line}\n" for line in lines)


def print_message(text: str) -> None:
    """Print a message for the user to stderr, without the passwords of URLs."""
    sys.stdout.flush()
    print(hide_url_passwords(sanitize_lines(text)), file=sys.stderr)


def stdout_console() -> Console:
    """Return a console that uses colours and wraps lines only if stdout is a terminal."""
    console = Console(highlight=False, markup=False, emoji=False)
    if not console.is_terminal:
        console.width = PIPE_WIDTH
        console.soft_wrap = True
    return console


@contextmanager
def spinner(message: str) -> Iterator[Callable[[str], None]]:
    """Show a spinner on stderr, if that is a terminal. Yields a function that updates the message.

    The block must not write to stdout.
    """
    with Console(stderr=True, highlight=False, markup=False).status(message) as status:
        yield status.update


def ask_confirmation(question: str, assume_yes: bool) -> None:
    """Raise typer.Abort if the user declines, or BadInput if there is no terminal to ask on."""
    if assume_yes:
        return
    if not sys.stdin.isatty():
        raise BadInput(f"{question} Cannot ask without a terminal; pass --yes")
    typer.confirm(question, abort=True, err=True)
