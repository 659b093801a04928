"""The help shows no Python types."""

import re

import pytest
from typer.testing import CliRunner

from aggregator.cli.program import app


@pytest.mark.parametrize("command", ["search", "report", "sites check", "index add", "watch add"])
def test_the_help_of_a_command_shows_no_python_types(command):
    result = CliRunner().invoke(app, [*command.split(), "--help"])
    assert result.exit_code == 0
    assert re.findall(r"<(?:str|int|path|list\[)", result.output) == []
