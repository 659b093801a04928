"""The help is for users, who don't know Python's types."""

import re

import typer

from aggregator.cli.commands import LazyCommands
from tests.support.releases import walk_commands


def test_no_argument_or_option_shows_a_python_type() -> None:
    shown = {
        (path, parameter.name): parameter.display_type_rich(typer.Context(command)) or ""
        for name, top in LazyCommands().items()
        for path, command in walk_commands(top, name)
        for parameter in command.params
    }
    assert {key: text for key, text in shown.items() if re.search(r"<(list\[)?(str|int|float|path|bool)\b", text)} == {}
