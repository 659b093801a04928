from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.cli.terminal.formatting import format_size
from aggregator.model import Page
from aggregator.pipeline.archive.runs import INCOMING, ArchiveWriter
from tests.support.cli import CliRunner

PAGE = Page("https://www.quaystreet.example/a", b"<p>x</p>", "quaystreet", datetime(2026, 11, 20, tzinfo=UTC))


def write_unfinished_run(data_dir: Path) -> str:
    """Leave a run with one page in incoming/, and return its name."""
    archive = ArchiveWriter(data_dir / "archive", INCOMING)
    archive.write(PAGE)
    archive.close(is_done=False)
    return archive.run


def test_stats_count_stories_sites_and_runs(run: CliRunner, populated_dir: Path) -> None:
    name = write_unfinished_run(populated_dir)
    output = run("stats").stdout
    assert "site: quaystreet (3), harbourpost (2)" in output
    assert "celebrity: Odalys Merrowick (4), Tavian Brightwater (4)" in output
    assert "1 incoming, 0 done, 0 quarantine" in output
    assert f"  {name}  incoming\n" in output
    assert name not in run("stats", "--runs", "0").stdout


def test_stats_as_json_have_the_same_numbers(run: CliRunner, populated_dir: Path) -> None:
    name = write_unfinished_run(populated_dir)
    fields = run("stats", "--format", "json").json
    assert fields["index"]["stories"] == 5
    assert fields["index"]["duplicates"] == 1
    assert fields["index"]["site"] == {"quaystreet": 3, "harbourpost": 2}
    assert fields["archive"]["runs"] == [{"run": name, "part": "incoming"}]
    assert fields["archive"]["size_bytes"] > 0


def test_stats_of_an_empty_index_are_zero(run: CliRunner) -> None:
    fields = run("stats", "--format", "json").json
    assert fields["index"]["stories"] == 0
    assert fields["archive"]["incoming"] == 0
    assert "no date" in run("stats").stdout


@pytest.mark.parametrize(
    ("size", "text"),
    [(0, "0 bytes"), (1023, "1023 bytes"), (2048, "2 KiB"), (5 * 1024**2, "5 MiB"), (3 * 1024**4, "3072.0 GiB")],
)
def test_sizes_are_human_readable(size: int, text: str) -> None:
    assert format_size(size) == text
