"""Every command has help, and the machine-readable formats are documented."""

import re
from pathlib import Path

import pytest

from aggregator.pipeline.exporting import exports as records
from docs import reference

FORMAT_SECTIONS = (Path(__file__).parents[2] / "docs" / "formats.md").read_text(encoding="utf-8").split("\n## ")
RUNNABLE_COMMANDS = {
    path: command
    for path, command in reference.commands().items()
    if not hasattr(command, "commands") or command.invoke_without_command
}


def test_every_command_has_an_example_in_its_help() -> None:
    for path, command in RUNNABLE_COMMANDS.items():
        assert f"\n{path}" in (command.help or "").partition("Examples:")[2].replace("    ", "")


def test_every_option_and_argument_has_help() -> None:
    parameters = [(path, parameter) for path, command in RUNNABLE_COMMANDS.items() for parameter in command.params]
    assert [(path, parameter.name) for path, parameter in parameters if not getattr(parameter, "help", None)] == []


@pytest.mark.parametrize(
    ("heading", "fields"), [("Pages that were read", records.READ_FIELDS), ("Stories", records.EXPORT_FIELDS)]
)
def test_the_documented_fields_match_the_output_fields(heading: str, fields: tuple[str, ...]) -> None:
    section = next(part for part in FORMAT_SECTIONS if part.startswith(heading)).partition("`--manifest FILE` has")[0]
    rows = [line.split(" | ")[0] for line in section.splitlines() if line.startswith("| `")]
    shared_fields = re.findall(r"^These fields are the same as those of a story: ([^.]+)\.", section, re.MULTILINE)
    assert sorted(set(re.findall(r"`([a-z_]+)`", "\n".join([*rows, *shared_fields])))) == sorted(fields)
