"""`aggregator forget`."""

import re
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.errors import ArchiveFull
from tests.support.cli import CliRunner

URL = "https://www.quaystreet.example/celebrity/bakery/amp?utm_source=mail"


def list_stored_slugs(run: CliRunner) -> set[str]:
    return {row["url"].rpartition("/")[2] for row in run("export").records}


def test_a_story_is_deleted_by_a_variant_of_its_url(run: CliRunner, populated_dir: Path) -> None:
    result = run("forget", URL, "--reason", "asked\x1b[31m to", "--yes")
    assert result.returncode == 0
    assert result.stdout == ""
    assert "deleted: 1 story, 0 notes, 0 pages, 0 digests, 0 alerts\n" in result.stderr
    assert "1 duplicate at another URL remains" in result.stderr
    assert list_stored_slugs(run) == {"copy", "divorce", "undated", "hostile"}
    (line,) = run("forget", "--list").stdout.splitlines()
    assert "quaystreet.example/celebrity/bakery  asked to" in line


def test_the_removal_from_the_index_is_reported_before_the_archive_is_read(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert "left the index" not in run("forget", URL, "--dry-run").stderr
    monkeypatch.setattr(
        "aggregator.pipeline.archive.runs.walk_files", Mock(side_effect=ArchiveFull("the disk has failed"))
    )
    assert re.search("(?s)1 story has left the index.*the disk has failed", run("forget", URL, "--yes").stderr)
    assert "bakery" not in list_stored_slugs(run)


def test_a_url_without_a_story_is_reported(run: CliRunner, populated_dir: Path) -> None:
    assert "nothing is stored for http://www.quay.example/a" in run("forget", "www.quay.example/a", "--dry-run").stderr
    assert "is stored" not in run("forget", URL, "--dry-run").stderr


def test_all_stories_of_a_site_without_a_spider_are_deleted(run: CliRunner, populated_dir: Path) -> None:
    assert "deleted: 2 stories" in run("forget", "harbourpost", "--yes").stderr
    assert list_stored_slugs(run) == {"bakery", "undated", "hostile"}


def test_a_dry_run_changes_nothing_and_needs_no_confirmation(run: CliRunner, populated_dir: Path) -> None:
    assert "would delete: 1 story" in run("forget", URL, "--dry-run").stderr
    assert "bakery" in list_stored_slugs(run)
    assert run("forget", "--list").stdout == ""


def test_the_yes_option_is_required_without_a_terminal(run: CliRunner, populated_dir: Path) -> None:
    result = run("forget", URL)
    assert result.returncode == 1
    assert "pass --yes" in result.stderr
    assert "bakery" in list_stored_slugs(run)


def test_a_takedown_can_be_undone(run: CliRunner, populated_dir: Path) -> None:
    run("forget", URL, "--yes")
    assert "may be crawled again" in run("forget", URL, "--undo", "--reason", "wrong one").stderr
    assert "(lifted" in run("forget", "--list").stdout
    assert run("forget", URL, "--undo").returncode == 1


def test_a_written_digest_is_redacted(run: CliRunner, populated_dir: Path) -> None:
    run("digest", "--date", "2026-11-20")
    before = (populated_dir / "digests" / "digest-2026-11-20.html").read_text()
    assert "opens a bakery" in before
    result = run("forget", URL, "--yes")
    assert "1 digest," in result.stderr
    after = (populated_dir / "digests" / "digest-2026-11-20.html").read_text()
    assert "removed on request" in after
    assert "quaystreet.example/celebrity/bakery" not in after


@pytest.mark.parametrize(
    ("target", "message"), [("tattler", "is neither a site nor a URL"), ("ftp://x/y", "not the URL of a web page")]
)
def test_an_invalid_target_is_rejected(run: CliRunner, populated_dir: Path, target: str, message: str) -> None:
    result = run("forget", target, "--yes")
    assert result.returncode == 1, result.stderr
    assert message in result.stderr, result.stderr


def test_a_missing_target_is_an_error(run: CliRunner, populated_dir: Path) -> None:
    assert "nothing to forget" in run("forget").stderr


@pytest.mark.parametrize("target", [URL, "harbourpost"])
def test_only_a_terminal_shows_the_progress_of_the_scan(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch, target: str
) -> None:
    assert "reading all stories" not in run("forget", target, "--dry-run").stderr
    monkeypatch.setenv("TTY_COMPATIBLE", "1")
    monkeypatch.setenv("TERM", "xterm")
    assert re.search(r"reading all stories.*[1-9]\d+%", run("forget", target, "--dry-run").stderr)


def test_the_takedown_of_a_site_without_a_spider_can_be_repeated_and_lifted(
    run: CliRunner, populated_dir: Path
) -> None:
    for option in ("--yes", "--yes", "--undo"):
        assert run("forget", "harbourpost", option).returncode == 0


def test_a_takedown_that_finds_nothing_needs_attention_but_blocks_the_url(run, populated_dir):
    for _ in range(2):
        result = run("forget", "https://www.quaystreet.example/moved/bakery", "--yes")
        assert result.returncode == 3
        assert "no story was found" in result.stderr
    assert "only blocked" in run("forget", "--list").stdout


def test_a_repeated_takedown_succeeds_in_any_spelling_of_its_url(run, populated_dir):
    for url in (URL, URL, URL.replace("www.", "")):
        assert run("forget", url, "--yes").returncode == 0
    assert "only blocked" not in run("forget", "--list").stdout
