"""Writes data to stdout and everything else to stderr. Control characters of a page never reach the terminal."""

import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

import typer

from aggregator.errors import BadInput
from aggregator.text.printable import sanitize

if TYPE_CHECKING:
    from rich.console import Console

WIDE = 160  # columns of a table that is written to a file or another program


def lines(text: str) -> str:
    """Text that is safe to print, line by line."""
    return "\n".join(sanitize(line) for line in text.split("\n"))


def data(pieces: Iterable[str]) -> None:
    """Write pieces of data to stdout, and flush each: another program may wait for it before it sends its next line."""
    for piece in pieces:
        sys.stdout.write(piece)
        sys.stdout.flush()


def note(text: str) -> None:
    """Print a message for the user to stderr."""
    sys.stdout.flush()
    print(lines(text), file=sys.stderr)


def console() -> "Console":
    """The terminal on stdout. Colours and wrapped lines are used only if it is a terminal."""
    from rich.console import Console

    found = Console(highlight=False, markup=False, emoji=False)
    if not found.is_terminal:
        found.width, found.soft_wrap = WIDE, True
    return found


@contextmanager
def doing(said: str) -> Iterator[Callable[[str], None]]:
    """Show on the terminal what is being done while the block runs, which must write nothing to stdout.

    The block gets a function that changes what is shown. Nothing is shown if stderr is no terminal.
    """
    from rich.console import Console

    with Console(stderr=True, highlight=False, markup=False).status(said) as status:
        yield status.update


def confirm(question: str, is_agreed: bool) -> None:
    """Ask the user to confirm, unless they already agreed.

    Raises BadInput without a terminal, typer.Abort if the answer is no.
    """
    if is_agreed:
        return
    if not sys.stdin.isatty():
        raise BadInput(f"{question} There is no terminal to ask on; give --yes")
    typer.confirm(question, abort=True, err=True)
