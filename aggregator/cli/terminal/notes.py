"""Prints the notes of a search, with the commands that only the user of a shell can follow."""

import shlex

from aggregator.cli.terminal.output import print_message
from aggregator.index.query.unknown_names import find_headline_name


def print_note(note: str) -> None:
    """Print a note to stderr. One on a name that headlines print also says how to add that person."""
    if name := find_headline_name(note):
        command = shlex.join(["aggregator", "people", "newcomers", name, "--accept"])
        note += f" If it is a person, add them with `{command}`."
    print_message(f"note: {note}")
