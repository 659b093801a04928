import os
import subprocess
import sys
from pathlib import Path

import pytest

from aggregator.cli.commands import COMMANDS, LazyCommands, command_summary
from tests.cli.conftest import Command

IMPORTED = """
import sys
from aggregator.cli import main
try:
    main()
finally:
    print(*sorted(sys.modules), file=sys.stderr)
"""


def imported(*arguments: str) -> set[str]:
    """The modules that a command has imported when it ends."""
    unwatched = {name: value for name, value in os.environ.items() if not name.startswith("COV")}  # which imports, too
    command = [sys.executable, "-c", IMPORTED, *arguments]
    ran = subprocess.run(command, capture_output=True, text=True, input="", env=unwatched)
    return set(ran.stderr.splitlines()[-1].split())


def test_a_command_does_not_wait_for_the_others() -> None:
    names = imported("people", "tag")
    assert "aggregator.people.tagger" in names
    command_modules = {f"aggregator.cli.{path.partition(':')[0]}" for path, _ in COMMANDS.values()}
    assert names & command_modules == {"aggregator.cli.gazetteer.people"}
    assert not names & {"scrapy", "elasticsearch", "trafilatura", "dateparser", "fastapi"}


def test_the_version_is_reported_before_anything_is_imported() -> None:
    assert not imported("--version") & {"pydantic", "aggregator.config.settings", "aggregator.people"}


def test_the_garbage_collector_is_on_again_after_a_command_is_imported() -> None:
    script = "import atexit, gc, aggregator.cli; atexit.register(lambda: print(gc.isenabled())); aggregator.cli.main()"
    ran = subprocess.run([sys.executable, "-c", script, "urls", "--help"], capture_output=True, text=True, check=True)
    assert ran.stdout.endswith("True\n")


def test_a_name_is_its_command() -> None:
    assert [command.name for command in LazyCommands().values()] == list(COMMANDS)


def test_a_search_imports_nothing_that_reads_pages_or_writes_workbooks(filled: Path) -> None:
    names = imported("search", "bakery", "--literal")
    assert "aggregator.search.searcher" in names
    assert not names & {"scrapy", "openpyxl", "trafilatura", "dateparser"}


def test_the_help_imports_no_command() -> None:
    assert not imported("--help") & {"aggregator.index", "aggregator.model", "scrapy", "lxml"}


def test_the_help_says_of_each_command_what_the_command_says_of_itself() -> None:
    itself = {name: command.help.partition("\n\n")[0] for name, command in LazyCommands().items()}
    assert {name: command_summary(name) for name in COMMANDS} == itself


def test_options_and_commands_may_be_called_as_elsewhere(run: Command, filled: Path) -> None:
    usual = run("search", "--celebrity", "Tavi B", "--since", "2026-11-01", "--limit", "1")
    assert run("search", "--person", "Tavi B", "--from", "2026-11-01", "--max", "1") == usual
    assert run("people", "show", "Tavi B") == run("people", "find", "Tavi B")
    assert "there is no watch 'harbour'" in run("watch", "delete", "harbour").err
    assert "there is no watch 'harbour'" in run("watch", "show", "harbour").err
    assert run("people", "search", "Tavi B") == run("people", "find", "Tavi B")
    assert run("events", "list") == run("clusters", "list")


def test_a_command_may_be_written_in_capitals(run: Command, filled: Path) -> None:
    assert run("Search", "bakery") == run("search", "bakery")
    assert "cluster 'x' is not in the index" in run("CLUSTERS", "Show", "x").err


def test_an_option_before_its_command_is_answered_with_its_place(run: Command) -> None:
    ended = run("--limit", "5", "search", "bakery")
    assert ended.status == 2
    assert ended.out == ""
    assert "--limit must come after the command: aggregator search" in " ".join(ended.err.replace("│", " ").split())
    assert "No such option: --limit" in run("--limit").err


@pytest.mark.parametrize(
    "command",
    ["schedule", "quarantine list", "stats", "quality", "health", "watch list", "trending", "keys list", "people log",
     "people newcomers", "people words odalys-merrowick", "people with odalys-merrowick", "sites list", "clusters list",
     "search", "export"],
)  # fmt: skip
def test_what_is_listed_for_programs_may_be_asked_for_as_json_and_as_jsonl(
    run: Command, filled: Path, command: str
) -> None:
    for form in ("json", "jsonl"):
        ended = run(*command.split(), "--format", form)
        assert ended.status != 2, ended.err
        assert ended.json if form == "json" and command in ("search", "export") else ended.records is not None
