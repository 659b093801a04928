"""`aggregator quarantine`."""

from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import DONE, QUARANTINE, ArchiveWriter
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import load_histories, record_crawl
from tests.support.cli import CliRunner

NOW = datetime(2026, 11, 23, 9, tzinfo=UTC)
HOSTILE = b"<html><body><p>red \x1b[31m and \x07 loud</p></body></html>"


@pytest.fixture
def quarantine(data_dir: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """`data_dir` with two quarantined pages. On a replay, "bad" fails again and "good" succeeds."""
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.faulty_stages.FaultyStage")
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "1")
    writer = ArchiveWriter(data_dir / "archive", QUARANTINE)
    writer.write(Page("https://news.example/bad", b"<p>FAIL</p>" + HOSTILE, "news", NOW), "reading failed \x1b[2J oh")
    writer.write(Page("https://news.example/good", b"<html><p>Good at last.</p></html>", "news", NOW), "took too long")
    writer.close(is_done=False)
    return data_dir


def get_ids_by_slug(run: CliRunner) -> dict[str, str]:
    return {row["url"].rpartition("/")[2]: row["id"] for row in run("quarantine", "list", "--format", "json").records}


def test_an_empty_quarantine_says_so(run: CliRunner) -> None:
    result = run("quarantine", "list")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == "nothing is in quarantine\n"


def test_the_list_shows_time_site_url_and_error(run: CliRunner, quarantine: Path) -> None:
    lines = run("quarantine", "list").stdout.splitlines()
    assert lines[0].endswith("  2026-11-23 09:00  news  https://news.example/bad  reading failed oh")
    assert len(lines) == 2


def test_a_page_is_shown_without_control_characters(run: CliRunner, quarantine: Path) -> None:
    output = run("quarantine", "show", get_ids_by_slug(run)["bad"][:6]).stdout
    assert "error: reading failed oh\n" in output
    assert "url: https://news.example/bad\n" in output
    assert "red and loud" in output
    assert not {character for character in output if character < " "} - {"\n"}


def test_json_has_the_complete_page(run: CliRunner, quarantine: Path) -> None:
    (row,) = run("quarantine", "show", get_ids_by_slug(run)["bad"], "--format", "json").records
    assert row["text"].endswith("</html>")
    assert row["status"] == 200
    assert row["size_bytes"] == len(b"<p>FAIL</p>" + HOSTILE)


def test_an_unknown_id_is_an_error(run: CliRunner, quarantine: Path) -> None:
    for page_id in ("zzz", ""):
        result = run("quarantine", "show", page_id)
        assert result.returncode == 1
        assert f"page {page_id!r} is not in quarantine" in result.stderr


def test_one_page_is_replayed_and_the_other_stays(run: CliRunner, quarantine: Path) -> None:
    before = get_ids_by_slug(run)
    assert run("quarantine", "replay", before["good"]).returncode == 0
    assert [story["title"] for story in run("export").records] == ["good"]
    assert get_ids_by_slug(run) == {"bad": before["bad"]}
    assert len(runs.list_files(quarantine / "archive", DONE)) == 1


def test_a_page_that_fails_again_keeps_its_id(run: CliRunner, quarantine: Path) -> None:
    before = get_ids_by_slug(run)
    assert run("quarantine", "replay").returncode == 3
    assert get_ids_by_slug(run) == {"bad": before["bad"]}


def test_drop_requires_the_yes_option(run: CliRunner, quarantine: Path) -> None:
    before = get_ids_by_slug(run)
    result = run("quarantine", "drop", before["bad"])
    assert result.returncode == 1
    assert "pass --yes" in result.stderr
    assert get_ids_by_slug(run) == before
    assert run("quarantine", "drop", before["bad"], "--yes").stderr.endswith("1 dropped\n")
    assert get_ids_by_slug(run) == {"good": before["good"]}


def test_dropping_the_last_page_of_a_site_ends_its_status(run: CliRunner, quarantine: Path) -> None:
    with closing(open_configured_index(Config.load())) as index:
        record_crawl(index, "news", CrawlCounts(sources=1, discovered=2, fetched=2, quarantined=2), NOW)
        statuses = []
        for page_id in get_ids_by_slug(run).values():
            run("quarantine", "drop", page_id, "--yes")
            statuses.append(load_histories(index)[0].standing)
    assert statuses == ["quarantined", "works"]
