import json
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.cli.gazetteer import newcomers
from aggregator.model import UnlinkedName
from tests import newsroom
from tests.cli.conftest import Command
from tests.newsroom import NOON, story

BODY = "It rained. {} sang of the {}. It rained."


@pytest.fixture
def named(home: Path) -> None:
    """Three stories of two outlets name Ida Umber, and one of them Ole Fenn."""
    newsroom.fill(
        home / "index",
        [
            story(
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


@pytest.mark.usefixtures("named")
def test_newcomers_are_listed_with_what_is_known_of_them(run: Command) -> None:
    ended = run("people", "newcomers")
    assert ended.out.splitlines() == [
        "Ida Umber",
        "    3 stories (3 about), quaystreet, harbourpost, 2026-11-18 to 2026-11-20",
        "    with Odalys Merrowick, Tavian Brightwater",
        "    harbourpost: Ida Umber sang of the harbour.",
        "    quaystreet: Ida Umber sang of the lamp.",
        "    quaystreet: Ida Umber sang of the boat.",
    ]
    assert ended.err == "1 name to review\n"


@pytest.mark.usefixtures("named")
def test_newcomers_come_as_lines(run: Command) -> None:
    (one,) = run("people", "newcomers", "--format", "jsonl").records
    assert one["name"] == "Ida Umber"
    assert one["stories"] == 3
    assert one["outlets"] == ["quaystreet", "harbourpost"]
    assert one["first"] == "2026-11-18T12:00:00Z"
    assert one["last"] == "2026-11-20T12:00:00Z"
    assert one["contexts"][0]["text"] == "Ida Umber sang of the harbour."


@pytest.mark.usefixtures("named")
def test_one_name_is_shown_alone(run: Command) -> None:
    assert run("people", "newcomers", "ole fenn").out.startswith("Ole Fenn\n    1 story (")
    ended = run("people", "newcomers", "Nobody Here")
    assert ended.status == 1
    assert ended.out == ""
    assert "no story contains 'Nobody Here'" in ended.err


def test_an_empty_index_has_nobody_to_decide_about(run: Command) -> None:
    ended = run("people", "newcomers")
    assert ended.status == 0
    assert ended.out == ""
    assert ended.err == "0 names to review\n"


@pytest.mark.usefixtures("named")
@pytest.mark.parametrize(
    ("decision", "told"),
    [
        (["--accept"], "1 add Ida Umber as ida-umber\n"),
        (["--alias-of", "the merrow"], "1 add alias Ida Umber to odalys-merrowick\n"),
        (["--reject"], "1 reject Ida Umber\n"),
    ],
)
def test_a_decided_name_is_proposed_no_more(run: Command, decision: list[str], told: str) -> None:
    ended = run("people", "newcomers", "ida umber", *decision)
    assert ended.status == 0
    assert ended.out == told
    assert run("people", "newcomers").out == ""
    assert "a newcomer in 3 stories of quaystreet, harbourpost" in run("people", "log").out


@pytest.fixture
def press(monkeypatch: pytest.MonkeyPatch) -> Callable[[str], None]:
    """A terminal on which somebody presses these keys, one after the other."""

    def press(keys: str) -> None:
        pressed = iter(keys)
        monkeypatch.setattr("typer.getchar", lambda: next(pressed))
        monkeypatch.setattr(newcomers, "is_terminal", lambda: True)

    return press


@pytest.mark.usefixtures("named")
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
def test_on_a_terminal_one_key_decides(run: Command, press: Callable[[str], None], keys: str, log: list[str]) -> None:
    press(keys)
    ended = run("people", "newcomers")
    assert ended.out.startswith("Ida Umber\n    3 stories")
    assert "a: add, n: not a person, s: skip, q: quit" in ended.err
    assert [line[24:].partition("  #")[0] for line in run("people", "log").out.splitlines()] == log


@pytest.mark.usefixtures("named")
def test_an_accepted_name_links_the_earlier_stories(run: Command) -> None:
    run("people", "newcomers", "Ida Umber", "--accept")
    (first, *_) = found = run("search", "--celebrity", "ida-umber", "--format", "jsonl").records
    assert len(found) == 3
    assert "ida-umber" in [person["id"] for person in first["people"]]


@pytest.mark.usefixtures("named")
@pytest.mark.parametrize("options", [["--accept"], ["Ida Umber", "--accept", "--reject"], ["--reject"]])
def test_a_decision_is_one_about_one_name(run: Command, options: list[str]) -> None:
    ended = run("people", "newcomers", *options)
    assert ended.status == 1
    assert ended.out == ""
    assert "pass one NAME with only one of" in ended.err


def test_a_rejected_name_and_a_retired_person_are_no_newcomers(run: Command) -> None:
    text = "Harriet Blumquist met Tavian Brightwater, 34, and Oliver Trank."
    run("people", "reject", "Harriet Blumquist")
    run("people", "retire", "Tavian Brightwater")
    (tagged,) = run("people", "tag", stdin=json.dumps({"id": 1, "title": "", "text": text}).encode()).records
    assert [person["name"] for person in tagged["celebrities"]] == ["Oliver Trank"]
