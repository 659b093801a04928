from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index, open_configured_index
from tests.support.cli import CliRunner
from tests.support.wrong_page import HOST_TITLES, SINGER_TITLES, add_wrong_page, list_titles

COMMAND = ("people", "spellings", "Odalys Merrowick")


@pytest.fixture(autouse=True)
def index(data_dir: Path) -> Iterator[Index]:
    config = Config.load()
    with closing(open_configured_index(config)) as index:
        add_wrong_page(index, config)
        yield index


def test_each_spelling_is_listed_with_its_count_and_an_example(run: CliRunner) -> None:
    assert run(*COMMAND).stdout.splitlines()[:3] == [
        "Merry Odalys: 3 stories",
        "  [Merry Odalys] quits her breakfast show",
        "    https://www.quaystreet.example/celebrity/story-0",
    ]
    first = run(*COMMAND, "--format", "jsonl").records[0]
    assert (first["text"], first["use"], first["stories"]) == ("Merry Odalys", "on", 3)


def test_a_change_is_applied_logged_and_undone(run: CliRunner, index: Index) -> None:
    result = run(*COMMAND, "--not-alone", "merry odalys", "--yes", "--reason", "a radio host")
    assert result.stdout.startswith("This removes Odalys Merrowick from 2 of 4 stories")
    index.refresh()
    assert list_titles(index) == SINGER_TITLES
    rule = "“Merry Odalys” counts only with another spelling"
    assert f"{rule}  # a radio host" in run("people", "log").stdout
    assert rule in run("people", "find", "Odalys Merrowick").stdout
    run("people", "undo")
    index.refresh()
    assert list_titles(index) == SINGER_TITLES | HOST_TITLES


@pytest.mark.parametrize(("options", "returncode"), [(("--dry-run",), 0), ((), 1)])
def test_nothing_is_saved_without_confirmation(run: CliRunner, options: tuple[str, ...], returncode: int) -> None:
    result = run(*COMMAND, "--off", "Merry Odalys", *options)
    assert "from 2 of 4 stories" in result.stdout
    assert result.returncode == returncode
    assert run("people", "log").stdout == ""


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (("--off", "Mery Odalys"), "is not a spelling of Odalys Merrowick"),
        (("--off", ""), "is not a spelling of Odalys Merrowick"),
        (("--off", "Odalys", "--on", "odalys"), "two options"),
        (("--on", "Odalys"), "already set that way"),
    ],
)
def test_a_mistaken_change_is_explained_and_not_saved(run: CliRunner, options: tuple[str, ...], message: str) -> None:
    assert message in run(*COMMAND, *options, "--yes").stderr
    assert run("people", "log").stdout == ""
