import os
import subprocess
import sys
from pathlib import Path

import pytest

from aggregator.cli.commands import COMMANDS, LazyCommands, command_summary
from aggregator.crawl.schedule.fork_server import PRELOADED
from tests.support.cli import CliRunner

PRINT_MODULES_SCRIPT = """
import sys
from aggregator.cli import main
try:
    main()
finally:
    print(*sorted(sys.modules), file=sys.stderr)
"""


def list_imported_modules(*arguments: str) -> set[str]:
    """Run a command in a new interpreter and return the modules that it imported."""
    # Turn off coverage, which imports modules too.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("COV")}
    command = [sys.executable, "-c", PRINT_MODULES_SCRIPT, *arguments]
    result = subprocess.run(command, capture_output=True, text=True, input="", env=environment)
    return set(result.stderr.splitlines()[-1].split())


def test_a_command_does_not_import_other_commands() -> None:
    modules = list_imported_modules("people", "tag")
    assert "aggregator.people.tagger" in modules
    command_modules = {f"aggregator.cli.{path.partition(':')[0]}" for path, _ in COMMANDS.values()}
    assert modules & command_modules == {"aggregator.cli.gazetteer.people"}
    assert not modules & {"scrapy", "elasticsearch", "trafilatura", "dateparser", "fastapi"}


def test_threads_are_listed_without_importing_what_corrects_them() -> None:
    assert "aggregator.operations.corrections.corrector" not in list_imported_modules("threads", "list", "--help")


def test_a_spider_does_not_import_the_health_checks() -> None:
    script = "import sys, aggregator.spiders.base; print(*sys.modules)"
    modules = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True).stdout.split()
    assert "aggregator.crawl.discovery.state" in modules
    assert "aggregator.operations.health" not in modules


def test_the_version_is_reported_before_anything_is_imported() -> None:
    assert not list_imported_modules("--version") & {"pydantic", "aggregator.config.settings", "aggregator.people"}


def test_the_garbage_collector_is_on_again_after_a_command_is_imported() -> None:
    script = "import atexit, gc, aggregator.cli; atexit.register(lambda: print(gc.isenabled())); aggregator.cli.main()"
    result = subprocess.run(
        [sys.executable, "-c", script, "urls", "--help"], capture_output=True, text=True, check=True
    )
    assert result.stdout.endswith("True\n")


def test_each_command_is_registered_under_its_name() -> None:
    assert [command.name for command in LazyCommands().values()] == list(COMMANDS)


def test_search_does_not_import_crawling_or_excel_libraries(populated_dir: Path) -> None:
    modules = list_imported_modules("search", "bakery", "--literal")
    assert "aggregator.search.searcher" in modules
    assert not modules & {"scrapy", "openpyxl", "trafilatura", "dateparser"}


def test_crawl_imports_no_digests_watches_or_channels() -> None:
    modules = list_imported_modules("crawl", "no-such-site")
    assert "aggregator.spiders.base" in modules
    assert not modules & {"aggregator.digest", "aggregator.watch", "aggregator.channels", "trafilatura"}
    assert not modules & {"aggregator.search.sourcing.cover", "aggregator.attribution.english"}


def test_a_crawl_on_a_server_does_not_import_the_embedded_index(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_INDEX", "http://127.0.0.1:9200/stories")  # the unknown site ends it before a request
    modules = list_imported_modules("crawl", "no-such-site")
    assert "aggregator.index.elastic.mapping" in modules
    assert "aggregator.index.embedded" not in modules


@pytest.mark.parametrize("arguments", [("schedule",), ("search", "--celebrity", "Tavi B")])
def test_reading_commands_import_no_code_of_jobs(populated_dir: Path, arguments: tuple[str, ...]) -> None:
    deferred = {"aggregator.clusters.dedupe.clusterer", "aggregator.digest.daily.job", "aggregator.watch.checks"}
    modules = list_imported_modules(*arguments)
    assert "aggregator.index.embedded.index" in modules
    assert not modules & deferred
    assert deferred <= set(PRELOADED)


def test_the_help_imports_no_command() -> None:
    assert not list_imported_modules("--help") & {"aggregator.index", "aggregator.model", "scrapy", "lxml"}


def test_the_summaries_in_the_help_match_the_docstrings_of_the_commands() -> None:
    summaries = {name: command.help.partition("\n\n")[0] for name, command in LazyCommands().items()}
    assert {name: command_summary(name) for name in COMMANDS} == summaries


def test_options_and_commands_have_aliases(run: CliRunner, populated_dir: Path) -> None:
    expected = run("search", "--celebrity", "Tavi B", "--since", "2026-11-01", "--limit", "1")
    assert run("search", "--person", "Tavi B", "--from", "2026-11-01", "--max", "1") == expected
    assert run("people", "show", "Tavi B") == run("people", "find", "Tavi B")
    assert "there is no watch 'harbour'" in run("watch", "delete", "harbour").stderr
    assert "there is no watch 'harbour'" in run("watch", "show", "harbour").stderr
    assert run("people", "search", "Tavi B") == run("people", "find", "Tavi B")
    assert run("events", "list") == run("clusters", "list")


def test_command_names_are_case_insensitive(run: CliRunner, populated_dir: Path) -> None:
    assert run("Search", "bakery") == run("search", "bakery")
    assert "cluster 'x' is not in the index" in run("CLUSTERS", "Show", "x").stderr


def test_an_option_before_the_command_gives_a_hint(run: CliRunner) -> None:
    result = run("--limit", "5", "search", "bakery")
    assert result.returncode == 2
    assert result.stdout == ""
    assert "--limit must come after the command: aggregator search" in " ".join(result.stderr.replace("│", " ").split())
    assert "No such option: --limit" in run("--limit").stderr


@pytest.mark.parametrize(
    "command",
    ["schedule", "quarantine list", "stats", "quality", "health", "watch list", "trending", "keys list", "people log",
     "people newcomers", "people words odalys-merrowick", "people with odalys-merrowick", "sites list", "clusters list",
     "search", "export"],
)  # fmt: skip
def test_listing_commands_accept_json_and_jsonl(run: CliRunner, populated_dir: Path, command: str) -> None:
    for output_format in ("json", "jsonl"):
        result = run(*command.split(), "--format", output_format)
        assert result.returncode != 2, result.stderr
        assert (
            result.json if output_format == "json" and command in ("search", "export") else result.records is not None
        )
