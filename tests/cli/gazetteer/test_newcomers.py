import json
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.cli.gazetteer import newcomers
from aggregator.model import UnlinkedName
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import NOON, make_full_story

BODY = "It rained. {} sang of the {}. It rained."


@pytest.fixture
def newcomer_stories(data_dir: Path) -> None:
    """Three stories from two outlets mention Ida Umber. One of them also mentions Ole Fenn."""
    fill_index(
        data_dir / "index",
        [
            make_full_story(
                key,
                title=f"Of the {key}",
                body=BODY.format("Ida Umber", key),
                site="quaystreet" if number else "harbourpost",
                published=NOON - timedelta(days=number),
                names=[UnlinkedName(name, "about", 0.5) for name in ("Ida Umber", *["Ole Fenn"] * (number == 2))],
            )
            for number, key in enumerate(("harbour", "lamp", "boat"))
        ],
    )


@pytest.mark.usefixtures("newcomer_stories")
def test_newcomers_are_listed_with_counts_and_example_sentences(run: CliRunner) -> None:
    result = run("people", "newcomers")
    assert result.stdout.splitlines() == [
        "Ida Umber",
        "    3 stories (3 about), quaystreet, harbourpost, 2026-11-18 to 2026-11-20",
        "    with Odalys Merrowick, Tavian Brightwater",
        "    harbourpost: Ida Umber sang of the harbour.",
        "    quaystreet: Ida Umber sang of the lamp.",
        "    quaystreet: Ida Umber sang of the boat.",
    ]
    assert result.stderr == "1 name to review\n"


@pytest.mark.usefixtures("newcomer_stories")
def test_newcomers_as_json_lines(run: CliRunner) -> None:
    (newcomer,) = run("people", "newcomers", "--format", "jsonl").records
    assert newcomer["name"] == "Ida Umber"
    assert newcomer["stories"] == 3
    assert newcomer["outlets"] == ["quaystreet", "harbourpost"]
    assert newcomer["first"] == "2026-11-18T12:00:00Z"
    assert newcomer["last"] == "2026-11-20T12:00:00Z"
    assert newcomer["contexts"][0]["text"] == "Ida Umber sang of the harbour."


@pytest.mark.usefixtures("newcomer_stories")
def test_a_name_argument_shows_only_that_newcomer(run: CliRunner) -> None:
    assert run("people", "newcomers", "ole fenn").stdout.startswith("Ole Fenn\n    1 story (")
    result = run("people", "newcomers", "Nobody Here")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "no story contains 'Nobody Here'" in result.stderr


def test_an_empty_index_has_no_newcomers(run: CliRunner) -> None:
    result = run("people", "newcomers")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == "0 names to review\n"


@pytest.mark.usefixtures("newcomer_stories")
@pytest.mark.parametrize(
    ("decision", "message"),
    [
        (["--accept"], "1 add Ida Umber as ida-umber\n"),
        (["--alias-of", "the merrow"], "1 add alias Ida Umber to odalys-merrowick\n"),
        (["--reject"], "1 reject Ida Umber\n"),
    ],
)
def test_a_reviewed_name_is_no_longer_listed(run: CliRunner, decision: list[str], message: str) -> None:
    result = run("people", "newcomers", "ida umber", *decision)
    assert result.returncode == 0
    assert result.stdout == message
    assert run("people", "newcomers").stdout == ""
    assert "a newcomer in 3 stories of quaystreet, harbourpost" in run("people", "log").stdout


@pytest.fixture
def press_keys(monkeypatch: pytest.MonkeyPatch) -> Callable[[str], None]:
    """A function that simulates a terminal on which the given keys are pressed in order."""

    def press_keys(keys: str) -> None:
        remaining = iter(keys)
        monkeypatch.setattr("typer.getchar", lambda: next(remaining))
        monkeypatch.setattr(newcomers, "is_terminal", lambda: True)

    return press_keys


@pytest.mark.usefixtures("newcomer_stories")
@pytest.mark.parametrize(
    ("keys", "log"),
    [
        ("a", ["add Ida Umber as ida-umber"]),
        ("?xA", ["add Ida Umber as ida-umber"]),
        ("n", ["reject Ida Umber"]),
        ("s", []),
        ("q", []),
    ],
)
def test_on_a_terminal_a_name_is_reviewed_with_one_key(
    run: CliRunner, press_keys: Callable[[str], None], keys: str, log: list[str]
) -> None:
    press_keys(keys)
    result = run("people", "newcomers")
    assert result.stdout.startswith("Ida Umber\n    3 stories")
    assert "a: add, n: not a person, s: skip, q: quit" in result.stderr
    assert [line[24:].partition("  #")[0] for line in run("people", "log").stdout.splitlines()] == log


@pytest.mark.usefixtures("newcomer_stories")
def test_an_accepted_name_links_the_earlier_stories(run: CliRunner) -> None:
    run("people", "newcomers", "Ida Umber", "--accept")
    (first, *_) = records = run("search", "--celebrity", "ida-umber", "--format", "jsonl").records
    assert len(records) == 3
    assert "ida-umber" in [person["id"] for person in first["people"]]


@pytest.mark.usefixtures("newcomer_stories")
@pytest.mark.parametrize("options", [["--accept"], ["Ida Umber", "--accept", "--reject"], ["--reject"]])
def test_a_review_needs_exactly_one_name_and_one_decision(run: CliRunner, options: list[str]) -> None:
    result = run("people", "newcomers", *options)
    assert result.returncode == 1
    assert result.stdout == ""
    assert "pass one NAME with only one of" in result.stderr


def test_rejected_names_and_retired_people_are_not_tagged(run: CliRunner) -> None:
    text = "Harriet Blumquist met Tavian Brightwater, 34, and Oliver Trank."
    run("people", "reject", "Harriet Blumquist")
    run("people", "retire", "Tavian Brightwater")
    (record,) = run("people", "tag", stdin=json.dumps({"id": 1, "title": "", "text": text}).encode()).records
    assert [person["name"] for person in record["celebrities"]] == ["Oliver Trank"]
