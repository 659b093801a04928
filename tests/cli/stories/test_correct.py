"""`aggregator correct`."""

import getpass
from pathlib import Path

import pytest

from tests import newsroom
from tests.cli.conftest import Command, stories

URL = "https://www.quaystreet.example/celebrity/bakery?utm_source=mail"
DIVORCE = "www.harbourpost.example/celebrity/divorce"


@pytest.fixture(autouse=True)
def _stories(home: Path) -> None:
    newsroom.fill(home / "index", stories())


def test_a_correction_is_listed_and_undone(run: Command) -> None:
    def is_found() -> bool:
        return "bakery" in run("search", "about:odalys-merrowick").out

    change_id = run("correct", URL, "--remove-person", "the merrow").out.split()[0]
    assert not is_found()
    (line,) = run("correct", "--list").out.splitlines()
    assert f"{getpass.getuser()}  Removed Odalys Merrowick from a story  https://www.quaystreet.example/" in line
    assert "no corrections" in run("correct", DIVORCE, "--list").err
    assert run("correct", "--undo", change_id).status == 0
    assert is_found()


def test_a_hidden_story_is_not_exported_until_it_is_shown_again(run: Command) -> None:
    run("correct", DIVORCE, "--hide")
    assert "divorce" not in run("export").out
    assert "undone: Hid a story" in run("correct", DIVORCE, "--show").out
    assert "divorce" in run("export").out


def test_the_events_of_two_stories_are_merged(run: Command) -> None:
    assert "Merged an event of 1 story" in run("correct", DIVORCE, "--merge-event", URL).out
    assert "Took a story out" in run("correct", DIVORCE, "--leave-event").out


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ((URL,), "give a story's URL with a correction"),
        (("--hide",), "give a story's URL with a correction"),
        ((URL, "--hide", "--list"), "give a story's URL with a correction"),
        ((URL, "--hide", "--show"), "contradict each other"),
        (("https://quay.example/unknown", "--hide"), "is not in the index"),
        ((URL, "--merge-thread", DIVORCE), "is in no thread"),
        (("--undo", "7"), "no correction '7'"),
    ],
)
def test_a_wrong_request_says_what_to_do(run: Command, arguments: tuple[str, ...], message: str) -> None:
    ended = run("correct", *arguments)
    assert ended.status != 0
    assert ended.out == ""
    assert message in " ".join(ended.err.split())
