"""`aggregator correct`."""

import getpass
from pathlib import Path

import pytest

from aggregator.operations.corrections import corrector
from aggregator.operations.corrections.digest_files import DigestRewrite
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.cli_stories import make_cli_stories

BAKERY_URL = "https://www.quaystreet.example/celebrity/bakery?utm_source=mail"
DIVORCE_URL = "www.harbourpost.example/celebrity/divorce"


@pytest.fixture(autouse=True)
def _store_stories(data_dir: Path) -> None:
    fill_index(data_dir / "index", make_cli_stories())


def test_a_correction_is_listed_and_undone(run: CliRunner) -> None:
    def is_found() -> bool:
        return "bakery" in run("search", "about:odalys-merrowick").stdout

    change_id = run("correct", BAKERY_URL, "--remove-person", "the merrow").stdout.split()[0]
    assert not is_found()
    (line,) = run("correct", "--list").stdout.splitlines()
    assert f"{getpass.getuser()}  Removed Odalys Merrowick from a story  https://www.quaystreet.example/" in line
    assert "no corrections" in run("correct", DIVORCE_URL, "--list").stderr
    assert run("correct", "--undo", change_id).returncode == 0
    assert is_found()


def test_a_removal_names_the_namesake_and_lists_what_it_covers(run: CliRunner) -> None:
    result = run("correct", BAKERY_URL, "--remove-person", "the merrow", "--occupation", "baker")
    assert result.stdout.endswith("from a story: this is another person with that name (baker)\n")
    assert sorted(url.rpartition("/")[2] for url in result.stderr.splitlines()[1:]) == ["bakery", "copy"]


def test_a_removal_from_one_story_covers_nothing_else(run: CliRunner) -> None:
    assert "covers" not in run("correct", BAKERY_URL, "--remove-person", "the merrow", "--only-story").stderr


def test_a_hidden_story_is_not_exported_until_it_is_shown_again(run: CliRunner) -> None:
    run("correct", DIVORCE_URL, "--hide")
    assert "divorce" not in run("export").stdout
    assert "undone: Hid a story" in run("correct", DIVORCE_URL, "--show").stdout
    assert "divorce" in run("export").stdout


def test_a_value_that_is_already_right_stops_no_other_correction(run: CliRunner) -> None:
    run("correct", DIVORCE_URL, "--author", "Ada Lind")
    assert run("correct", DIVORCE_URL, "--author", "Ada Lind").returncode == 1
    result = run("correct", DIVORCE_URL, "--author", "Ada Lind", "--hide")
    assert result.returncode == 0
    assert "is already" in result.stderr
    assert "divorce" not in run("export").stdout


def test_a_correction_that_misses_a_file_of_a_digest_says_so(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(corrector, "render_digests_again", lambda *_: DigestRewrite(is_complete=False))
    hidden = run("correct", DIVORCE_URL, "--hide")
    assert hidden.returncode == 3
    assert "could not be rewritten" in hidden.stdout
    assert run("correct", "--undo", hidden.stdout.split()[0]).returncode == 3


def test_the_events_of_two_stories_are_merged(run: CliRunner) -> None:
    assert "Merged an event of 1 story" in run("correct", DIVORCE_URL, "--merge-event", BAKERY_URL).stdout
    assert "Took a story out" in run("correct", DIVORCE_URL, "--leave-event").stdout


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ((BAKERY_URL,), "give a story's URL with a correction"),
        (("--hide",), "give a story's URL with a correction"),
        ((BAKERY_URL, "--hide", "--list"), "give a story's URL with a correction"),
        ((BAKERY_URL, "--hide", "--show"), "contradict each other"),
        (("https://quay.example/unknown", "--hide"), "is not in the index"),
        ((BAKERY_URL, "--merge-thread", DIVORCE_URL), "is in no thread"),
        ((BAKERY_URL, "--hide", "--only-story"), "need --remove-person"),
        ((BAKERY_URL, "--remove-person", "the merrow", "--occupation", "x" * 61), "more than 60 characters"),
        (("--undo", "7"), "no correction '7'"),
    ],
)
def test_invalid_arguments_are_rejected(run: CliRunner, arguments: tuple[str, ...], message: str) -> None:
    result = run("correct", *arguments)
    assert result.returncode != 0
    assert result.stdout == ""
    assert message in " ".join(result.stderr.split())
