"""`roster:NAME` in the commands, on both indexes."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
import time_machine

from aggregator.index import open_index
from tests.support.backends import BACKENDS, temporary_index
from tests.support.cli import CliRunner
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.rosters import (
    AMOS,
    ARTISTS,
    BAND,
    BAND_MEMBERS,
    CASPAR,
    CLARA,
    OUTSIDER,
    join_roster,
    make_artist_story,
    make_many_names,
    write_people,
)

OWN, MENTION, IN_BAND = f"{AMOS} sings", f"{OUTSIDER} dances", f"{BAND_MEMBERS[0]} drums"
WORD = f"{OUTSIDER} keeps a roster: clients wait"
STORIES = (
    make_artist_story(AMOS),
    make_artist_story(OUTSIDER, "dances", NOON, CASPAR),
    make_artist_story(BAND_MEMBERS[0], "drums"),
    make_artist_story(OUTSIDER, "keeps a roster: clients wait"),
)


@pytest.fixture(scope="module", params=BACKENDS)
def address(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with temporary_index(request, tmp_path_factory.mktemp("rosters")) as address:
        with closing(open_index(address)) as index:
            index.put(STORIES)
            index.refresh()
        yield address


@pytest.fixture(autouse=True)
def people_file(address: str, data_dir: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    path = data_dir / "people.toml"
    write_people(path)
    join_roster(path, AMOS, CASPAR, CLARA, BAND)
    with time_machine.travel(NOON + DAY):
        yield path


def find_titles(run: CliRunner, *arguments: str) -> set[str]:
    result = run("search", *arguments, "--format", "jsonl")
    assert result.returncode == 0, result.stderr
    return {story["title"] for story in result.records}


@pytest.mark.parametrize(
    ("arguments", "titles"),
    [
        (["roster:Clients"], {OWN, MENTION, IN_BAND}),
        (["Roster:clients", "sings"], {OWN}),
        (["roster:Clients yesterday"], {OWN, MENTION, IN_BAND}),
        (["-roster:Clients"], {WORD}),
        (["--celebrity", "roster:Clients"], {OWN, MENTION, IN_BAND}),
        (["--about", "roster:Clients"], {OWN, IN_BAND}),
        (["clients"], {WORD}),
        (["roster: Clients"], {WORD}),
        (['"roster:Clients"'], {WORD}),
        (["roster:"], {WORD}),
    ],
)
def test_a_search_takes_a_roster_and_leaves_the_word_alone(
    run: CliRunner, arguments: list[str], titles: set[str]
) -> None:
    assert find_titles(run, *arguments) == titles


@pytest.mark.parametrize(
    "name", ["Spring Tour", "Tour 2026", "A-List", "R&B", "Now or Never", "Künstler", "The Who's who", "2027"]
)
def test_a_name_may_lose_its_quotation_marks_to_the_shell(run: CliRunner, people_file: Path, name: str) -> None:
    join_roster(people_file, AMOS, roster=name)
    for typed in (f'roster:"{name}"', f"roster:{name}"):
        assert find_titles(run, typed) == find_titles(run, "--celebrity", typed) == {OWN}


def test_a_watch_stores_such_a_name_in_quotation_marks(run: CliRunner, people_file: Path) -> None:
    join_roster(people_file, AMOS, roster="Spring Tour")
    run("watch", "add", "tour", "roster:Spring Tour", "--to", "feed")
    assert run("watch", "list", "--format", "json").records[0]["query"] == 'roster:"Spring Tour"'
    run("watch", "change", "tour", "--query", "roster:Spring Tour OR ferry")
    assert run("watch", "list", "--format", "json").records[0]["query"] == 'roster:"Spring Tour" OR ferry'
    run("watch", "remove", "tour")


def test_a_search_takes_200_members_and_names_only_the_roster(run: CliRunner, people_file: Path) -> None:
    write_people(people_file, make_many_names(196))
    join_roster(people_file, *make_many_names(196))
    result = run("search", "roster:Clients sings")
    assert OWN in result.stdout
    assert "note: Stories with a member of the roster “Clients” and “sings”.\n" in result.stderr


@pytest.mark.parametrize("roster", ["roster:Clinets", 'roster:""'])
@pytest.mark.parametrize(
    "command",
    [
        "search", "search --celebrity", "search --about", "report", "report -c", "export -c", "digest -c",
        "watch add office --to feed",
    ],
)  # fmt: skip
def test_a_command_refuses_an_unknown_roster_and_names_the_others(run: CliRunner, command: str, roster: str) -> None:
    result = run(*command.split(), roster)
    assert (result.returncode, result.stdout) == (1, "")
    assert "is empty or unknown; the rosters are: Clients" in result.stderr


def test_a_report_has_each_member_and_a_band_as_one(run: CliRunner) -> None:
    report = run("report", "roster:Clients", "--format", "json").json
    counts = {person["name"]: person["totals"]["stories"] for person in report["people"]}
    assert counts == {AMOS: 1, CASPAR: 1, CLARA: 0, BAND: 1}
    assert run("report", "roster:Clients").stdout.startswith("Coverage of the roster Clients\n")


def test_the_heading_of_a_report_with_somebody_else_is_not_the_roster(run: CliRunner) -> None:
    heading = run("report", "roster:Clients", OUTSIDER).stdout.splitlines()[0]
    assert heading == f"Coverage of {AMOS}, {CASPAR}, {CLARA}, {BAND} and {OUTSIDER}"


def test_a_report_takes_more_than_ten_typed_names_but_not_201(run: CliRunner, people_file: Path) -> None:
    assert len(run("report", *ARTISTS, BAND, "--format", "json").json["people"]) == 13
    write_people(people_file, make_many_names(201))
    assert "1 to 200 people" in run("report", *make_many_names(201)).stderr


def test_a_digest_has_a_place_for_each_member(run: CliRunner) -> None:
    text = run("digest", "-c", "roster:Clients", "--format", "text", "--out", "-").stdout.lower()
    assert [part for part in (OWN, IN_BAND, CLARA, BAND) if part.lower() not in text] == []
    assert WORD.lower() not in text
