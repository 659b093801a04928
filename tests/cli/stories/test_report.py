"""`aggregator report`."""

from pathlib import Path
from zipfile import ZipFile

import pytest
import time_machine

from tests.support.cli import CliRunner

NOVEMBER = ("--since", "2026-11-01", "--until", "2026-11-30")


def test_the_story_count_of_each_person_matches_a_search(run: CliRunner, populated_dir: Path) -> None:
    report = run("report", "Odalys Merrowick", "-c", "tavi b", *NOVEMBER, "--format", "json").json
    assert [person["name"] for person in report["people"]] == ["Odalys Merrowick", "Tavian Brightwater"]
    for person in report["people"]:
        search = run("search", "-c", person["id"], *NOVEMBER, "--format", "json").json
        assert person["totals"]["stories"] == search["total"] > 0


@pytest.mark.parametrize(("name", "start"), [("r.xlsx", b"PK"), ("r.html", b"<!doctype"), ("r.txt", b"Coverage of O")])
def test_the_extension_chooses_the_format(run: CliRunner, populated_dir: Path, name: str, start: bytes) -> None:
    assert run("report", "odalys", "merrowick", *NOVEMBER, "--out", str(populated_dir / name)).returncode == 0
    assert (populated_dir / name).read_bytes().startswith(start)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["report"], "name at least one person"),
        (["report", "Odalys Merowick"], "did you mean Odalys Merrowick"),
        (["report", "odalys", "merowick"], "did you mean Odalys Merrowick"),
        (["report", "tavi b", "--out", "report.pdf"], "print it from a browser"),
        (["report", "tavi b", "--period", "2020-01-01"], "no story of 1 January 2020 names Tavian Brightwater"),
        (["digest", "--date", "last week", "-c", "tavi b"], "run: aggregator report 'tavi b' --period 'last week'"),
    ],
)
def test_an_invalid_or_empty_report_is_explained(
    run: CliRunner, populated_dir: Path, arguments: list[str], message: str
) -> None:
    assert message in run(*arguments).stderr


def test_a_title_counts_the_stories_that_a_search_for_the_phrase_finds(run: CliRunner, populated_dir: Path) -> None:
    report = run("report", "bakery", "--title", "Odalys Merrowick", *NOVEMBER, "--format", "json").json
    assert [section["kind"] for section in report["people"]] == ["title", "title"]
    for section in report["people"]:
        search = run("search", section["query"], *NOVEMBER, "--format", "json").json
        assert section["totals"]["stories"] == search["total"] > 0


@pytest.mark.parametrize(
    ("day", "period", "dates", "has_note"),
    [
        (16, "monday to sunday", "9 to 15 November 2026", True),
        (16, "Mon-Fri", "9 to 13 November 2026", True),
        (20, "between friday and monday", "13 to 16 November 2026", True),
        (17, "monday to sunday", "16 to 17 November 2026", False),
        (16, "this monday to sunday", "16 November 2026", False),
        (16, "monday 16 november to sunday 22 november", "16 November 2026", False),
        (16, "monday", "16 November 2026", False),
    ],
)
def test_weekdays_that_begin_today_are_those_of_last_week(
    run: CliRunner, populated_dir: Path, day: int, period: str, dates: str, has_note: bool
) -> None:
    with time_machine.travel(f"2026-11-{day}T10:00:00+00:00"):
        result = run("report", "tavi b", "--period", period)
    assert dates in result.stdout
    assert (f"the report covers {dates}" in result.stderr) == has_note


def test_the_bars_of_a_chart_of_several_years_have_the_year(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.watch.report.sections.PersonCoverage.has_chart", True)
    path = populated_dir / "years.xlsx"
    run("report", "tavi b", "--since", "2024-01-01", "--until", "2026-11-30", "--out", str(path))
    with ZipFile(path) as book:
        assert b'formatCode="mmm yyyy"' in book.read("xl/charts/chart1.xml")
