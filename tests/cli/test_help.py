"""The output of `--help` on a terminal of 80 columns."""

import re

import pytest

from aggregator.cli.commands import COMMANDS, COMMANDS_BY_TASK
from docs import reference
from tests.support.cli import CliRunner

PANEL = re.compile(r"^╭─ (.+?) ─+╮\n(.*?)^╰", re.MULTILINE | re.DOTALL)


@pytest.fixture(autouse=True)
def _use_80_columns(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "80")


def parse_panels(output: str) -> dict[str, list[str]]:
    """Return the commands or options in each panel of the help, by the panel's title."""
    return {title: re.findall(r"^│ (\S+)", body, re.MULTILINE) for title, body in PANEL.findall(output)}


def test_the_first_steps_are_listed_before_the_other_commands(run: CliRunner) -> None:
    panels = parse_panels(run("--help").stdout)
    assert list(panels)[:2] == ["Options", "First steps"]
    assert panels["First steps"] == ["demo", "init", "crawl", "search", "digest", "run", "serve"]


def test_every_command_is_listed_once_under_its_task(run: CliRunner) -> None:
    output = run("--help").stdout
    tasks = {"First steps": parse_panels(output)["First steps"]}
    for item in output.partition("Other commands:")[2].split("•")[1:]:
        task, _, names = item.partition(":")
        tasks[task.strip()] = names.replace("·", " ").split()
    assert tasks == {task: list(names) for task, names in COMMANDS_BY_TASK.items()}
    assert [name for names in tasks.values() for name in names] == list(COMMANDS)


def test_the_help_fits_on_one_screen(run: CliRunner) -> None:
    assert len(run("--help").stdout.splitlines()) <= 45


@pytest.mark.slow
def test_no_help_shows_a_type_for_a_switch_or_truncates_an_option(run: CliRunner) -> None:
    for path in ("aggregator", *reference.commands()):
        output = run(*path.split()[1:], "--help").stdout
        assert re.search(r"--help +-h +Show this", output), path
        assert "<bool>" not in output, path
        assert not re.search(r"│ +(\* +)?--[\w-]*…", output), path


def test_only_options_that_take_a_value_show_a_placeholder(run: CliRunner) -> None:
    output = run("search", "--help").stdout
    assert re.search(r"--all-copies +Include duplicates", output)
    assert re.search(r"--limit +-n +N ", output)
    assert re.search(r"--since +DATE ", output)


@pytest.mark.parametrize("command", [*COMMANDS_BY_TASK["First steps"], "doctor", "sites add", "watch add", "keys add"])
def test_common_commands_show_their_examples_in_full(run: CliRunner, command: str) -> None:
    examples = reference.commands()[f"aggregator {command}"].help.partition("Examples:")[2]
    assert f"aggregator {command}" in examples
    output = run(*command.split(), "--help").stdout
    assert "".join(examples.split()) in "".join(output.split())


def test_the_reference_has_the_same_groups_as_the_help() -> None:
    assert re.findall(r"^## (.+)", reference.pages()["cli.md"], re.MULTILINE) == list(COMMANDS_BY_TASK)


def test_the_reference_has_a_blank_line_before_each_list_of_options() -> None:
    """Without it, MkDocs renders the list as part of the paragraph."""
    assert re.findall(r"^(?!- ).+\n- `.+", reference.pages()["cli.md"], re.MULTILINE) == []
