"""`aggregator forget`."""

from pathlib import Path

import pytest

from tests import newsroom
from tests.cli.conftest import Command, stories

URL = "https://www.quaystreet.example/celebrity/bakery/amp?utm_source=mail"


@pytest.fixture
def kept(home: Path) -> Path:
    newsroom.fill(home / "index", stories())
    return home


def ids(run: Command) -> set[str]:
    return {row["url"].rpartition("/")[2] for row in run("export").records}


def test_a_story_is_forgotten_by_any_of_its_addresses(run: Command, kept: Path) -> None:
    ended = run("forget", URL, "--reason", "asked\x1b[31m to", "--yes")
    assert ended.status == 0
    assert ended.out == ""
    assert "deleted: 1 stories, 0 notes, 0 pages, 0 digests, 0 alerts\n" in ended.err
    assert "1 duplicates at other URLs remain" in ended.err
    assert ids(run) == {"copy", "divorce", "undated", "hostile"}
    (line,) = run("forget", "--list").out.splitlines()
    assert "quaystreet.example/celebrity/bakery  asked to" in line


def test_an_address_of_no_story_is_reported(run: Command, kept: Path) -> None:
    assert "nothing is stored for http://www.quay.example/a" in run("forget", "www.quay.example/a", "--dry-run").err
    assert "is stored" not in run("forget", URL, "--dry-run").err


def test_all_stories_of_a_site_that_was_never_crawled_here_are_forgotten(run: Command, kept: Path) -> None:
    assert "deleted: 2 stories" in run("forget", "harbourpost", "--yes").err
    assert ids(run) == {"bakery", "undated", "hostile"}


def test_a_dry_run_changes_nothing_and_asks_nothing(run: Command, kept: Path) -> None:
    assert "would delete: 1 stories" in run("forget", URL, "--dry-run").err
    assert "bakery" in ids(run)
    assert run("forget", "--list").out == ""


def test_without_a_terminal_it_needs_a_yes(run: Command, kept: Path) -> None:
    ended = run("forget", URL)
    assert ended.status == 1
    assert "pass --yes" in ended.err
    assert "bakery" in ids(run)


def test_it_can_be_undone(run: Command, kept: Path) -> None:
    run("forget", URL, "--yes")
    assert "may be crawled again" in run("forget", URL, "--undo", "--reason", "wrong one").err
    assert "(lifted" in run("forget", "--list").out
    assert run("forget", URL, "--undo").status == 1


def test_a_written_digest_is_redacted(run: Command, kept: Path) -> None:
    run("digest", "--date", "2026-11-20")
    before = (kept / "digests" / "digest-2026-11-20.html").read_text()
    assert "opens a bakery" in before
    ended = run("forget", URL, "--yes")
    assert "1 digests" in ended.err
    after = (kept / "digests" / "digest-2026-11-20.html").read_text()
    assert "removed on request" in after
    assert "quaystreet.example/celebrity/bakery" not in after


@pytest.mark.parametrize(
    ("what", "message"), [("tattler", "is neither a site nor a URL"), ("ftp://x/y", "not the URL of a web page")]
)
def test_what_is_nothing_is_one_sentence(run: Command, kept: Path, what: str, message: str) -> None:
    ended = run("forget", what, "--yes")
    assert ended.status == 1, ended.err
    assert message in ended.err, ended.err


def test_nothing_to_forget_is_one_sentence(run: Command, kept: Path) -> None:
    assert "nothing to forget" in run("forget").err
