from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest
import time_machine

from aggregator.index import open_index
from aggregator.model import Story
from tests.support.cli import CliRunner
from tests.support.newsroom import NOON, make_full_story


def make_old_and_new_stories(authors: tuple[str, ...]) -> list[Story]:
    """Return 40 older stories of one site, and 8 from the last hour that have the given authors."""
    old = [make_full_story(f"old{number}", fetched=NOON - timedelta(days=2 + number / 10)) for number in range(40)]
    new = [make_full_story(f"new{number}", fetched=NOON - timedelta(hours=1)) for number in range(8)]
    return [*old, *(replace(story, authors=authors) for story in new)]


@pytest.fixture
def missing_bylines(data_dir: Path) -> Path:
    """An index in which the newest stories of a site have no byline."""
    index = open_index(f"embedded:{data_dir / 'index'}")
    index.put(make_old_and_new_stories(()))
    index.close()
    return data_dir


def test_a_drop_in_quality_exits_with_status_3(run: CliRunner, missing_bylines: Path) -> None:
    with time_machine.travel(NOON, tick=False):
        result = run("quality")
    assert result.returncode == 3
    assert "8 (40)" in result.stdout
    assert "byline 0%, was 100%" in result.stdout
    assert "worse for 1 of 1 sites" in result.stderr


def test_quality_as_json_has_the_numbers(run: CliRunner, missing_bylines: Path) -> None:
    with time_machine.travel(NOON, tick=False):
        (row,) = run("quality", "--site", "quaystreet", "--format", "json").records
    assert row["site"] == "quaystreet"
    assert row["recent"]["stories"] == 8
    assert row["recent"]["byline"] == 0.0
    assert row["past"]["byline"] == 1.0
    assert row["drifts"] == ["byline 0%, was 100%"]


def test_the_days_option_extends_the_recent_period(run: CliRunner, missing_bylines: Path) -> None:
    with time_machine.travel(NOON, tick=False):
        (row,) = run("quality", "--days", "3", "--past", "10", "--format", "json").records
    assert row["recent"]["stories"] == 19


def test_an_empty_index_gets_a_hint_to_crawl(run: CliRunner) -> None:
    result = run("quality")
    assert result.returncode == 0
    assert result.stdout == ""
    assert "run `aggregator crawl`" in result.stderr


def test_doctor_names_the_sites_whose_quality_dropped(run: CliRunner, missing_bylines: Path) -> None:
    with time_machine.travel(NOON, tick=False):
        output = run("doctor").stdout
    line = next(line for line in output.splitlines() if line.split()[1] == "quality")
    assert line.startswith("warn")
    assert "quaystreet" in line
    assert "run `aggregator quality`" in line


def test_doubtful_bodies_are_counted_per_site(run: CliRunner, data_dir: Path) -> None:
    fetched = NOON - timedelta(hours=1)
    doubtful = [make_full_story(f"doubt{number}", fetched=fetched, body_doubt="much shorter") for number in range(3)]
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        index.put([*doubtful, make_full_story(fetched=fetched), make_full_story(site="harbourpost", fetched=fetched)])
    with time_machine.travel(NOON, tick=False):
        heading, *rows = run("quality").stdout.splitlines()
    start = heading.index("doubtful bodies")
    counts = {row.split()[0]: row[start : start + len("doubtful bodies")].strip() for row in rows}
    assert counts == {"quaystreet": "3 (0)", "harbourpost": "0 (0)"}
