"""`aggregator index check`, `rebuild`, `compact`, `copy` and `migrate`."""

import re
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from secrets import token_hex

import pytest

from tests.support.cli import CliResult, CliRunner
from tests.support.cli_stories import make_cli_stories


@pytest.fixture
def index_dir(data_dir: Path, sample_index_dir: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The folder of a writable copy of the sample index. INDEX points to it."""
    folder = tmp_path / "copy"
    shutil.copytree(sample_index_dir, folder)
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{folder}")
    return folder


def test_check_passes_on_an_intact_index_and_gives_advice_on_a_damaged_one(run: CliRunner, index_dir: Path) -> None:
    assert run("index", "check") == CliResult(0, "no problems found\n", "")
    with closing(sqlite3.connect(index_dir / "record.sqlite")) as db:
        db.execute("UPDATE stories SET cluster = '' WHERE row = 1")
        db.commit()
    result = run("index", "check")
    assert result.returncode == 1
    assert "stories in no cluster: " in result.stdout
    assert "keep this project with its archive, and run `aggregator restore BACKUP`" in result.stdout


def test_rebuild_and_compact_print_a_summary(run: CliRunner, index_dir: Path) -> None:
    assert run("index", "rebuild").stdout == f"rebuilt the full-text index with {len(make_cli_stories())} stories\n"
    result = run("index", "compact")
    assert result.returncode == 0
    assert [line.split()[0] for line in result.stdout.splitlines()] == ["database", "full-text"]
    assert run("index", "check").returncode == 0


def test_a_copy_returns_the_same_results_as_its_source(
    run: CliRunner, index_dir: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = run("search", "lighthouse OR bakery", "--format", "jsonl").stdout
    result = run("index", "copy", f"embedded:{index_dir}", f"embedded:{tmp_path / 'other'}")
    assert re.fullmatch(
        rf"copied {len(make_cli_stories())} stories, 0 pages and \d+ key-value entries\n", result.stdout
    )
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / 'other'}")
    assert run("search", "lighthouse OR bakery", "--format", "jsonl").stdout == before
    second_copy = run("index", "copy", f"embedded:{index_dir}", f"embedded:{tmp_path / 'other'}")
    assert second_copy.returncode == 1
    assert second_copy.stdout == ""
    assert "choose an empty index, or add --into-existing" in second_copy.stderr
    merge_result = run("index", "copy", f"embedded:{index_dir}", f"embedded:{tmp_path / 'other'}", "--into-existing")
    assert merge_result.returncode == 0
    assert run("search", "lighthouse OR bakery", "--format", "jsonl").stdout == before


def test_invalid_arguments_are_rejected(run: CliRunner, index_dir: Path, tmp_path: Path) -> None:
    existing, missing = f"embedded:{index_dir}", f"embedded:{tmp_path / 'nowhere'}"
    for arguments, message in (
        (("migrate",), "is embedded and needs no migration"),
        (("copy", existing, existing), "is both the source and the target"),
        (("copy", missing, existing), "there is no index in"),
    ):
        result = run("index", *arguments)
        assert result.returncode == 1
        assert result.stdout == ""
        assert message in result.stderr
    assert not (tmp_path / "nowhere").exists()


@pytest.mark.elasticsearch
def test_migrate_keeps_the_old_elasticsearch_indexes_until_drop_old(
    run: CliRunner, index_dir: Path, elasticsearch: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    address = f"{elasticsearch}/cli-{token_hex(4)}"
    assert run("index", "copy", f"embedded:{index_dir}", address).returncode == 0
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    before = run("search", "lighthouse OR bakery", "--format", "jsonl").stdout
    result = run("index", "migrate")
    assert result.returncode == 0
    assert [line.split()[0] for line in result.stdout.splitlines()] == [*["in"] * 3, *["kept"] * 3]
    assert run("search", "lighthouse OR bakery", "--format", "jsonl").stdout == before
    drop_result = run("index", "migrate", "--drop-old")
    assert [line.split()[0] for line in drop_result.stdout.splitlines()] == ["deleted"] * 3
    assert run("index", "check").stdout == "no problems found\n"
    assert "a server, which compacts itself" in run("index", "compact").stderr
