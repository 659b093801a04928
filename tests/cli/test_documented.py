"""Every command explains itself, and the formats for programs are documented."""

import re
from pathlib import Path

import pytest

from aggregator.pipeline import exports as records
from docs import reference

FORMATS = (Path(__file__).parents[2] / "docs" / "formats.md").read_text(encoding="utf-8").split("\n## ")
LEAVES = {
    path: command
    for path, command in reference.commands().items()
    if not hasattr(command, "commands") or command.invoke_without_command
}


def test_a_command_says_what_it_does_with_an_example_that_begins_with_it() -> None:
    for path, command in LEAVES.items():
        assert f"\n{path}" in (command.help or "").partition("Examples:")[2].replace("    ", "")


def test_every_option_and_argument_says_what_it_is_for() -> None:
    asked = [(path, parameter) for path, command in LEAVES.items() for parameter in command.params]
    assert [(path, one.name) for path, one in asked if not getattr(one, "help", None)] == []


@pytest.mark.parametrize(
    ("heading", "fields"), [("Pages that were read", records.READ_FIELDS), ("Stories", records.EXPORT_FIELDS)]
)
def test_the_fields_of_the_contract_are_documented_and_no_other(heading: str, fields: tuple[str, ...]) -> None:
    section = next(part for part in FORMATS if part.startswith(heading)).partition("`--manifest FILE` has")[0]
    rows = [line.split(" | ")[0] for line in section.splitlines() if line.startswith("| `")]
    same = re.findall(r"^These fields are the same as those of a story: ([^.]+)\.", section, re.MULTILINE)
    assert sorted(set(re.findall(r"`([a-z_]+)`", "\n".join([*rows, *same])))) == sorted(fields)
