"""`aggregator people roster` and `aggregator people import --roster`."""

import random
from pathlib import Path

import pytest

from aggregator.people import load
from aggregator.people.gazetteer.notation import slug
from aggregator.people.gazetteer.version import version
from tests.support.cli import CliResult, CliRunner, run_in_subprocess
from tests.support.rosters import AMOS, ARTISTS, BAND, CASPAR, CLARA, make_many_names, write_people

NEWCOMER = "Wilma Dorsetti"


@pytest.fixture(autouse=True)
def people_file(data_dir: Path) -> Path:
    write_people(data_dir / "people.toml")
    return data_dir / "people.toml"


def import_rows(run: CliRunner, folder: Path, *rows: str, options: tuple[str, ...] = ()) -> CliResult:
    path = folder / "artists.csv"
    path.write_text("\n".join(("name,occupation", *rows)), encoding="utf-8")
    return run("people", "import", str(path), "--roster", "Clients", *options)


def list_names(run: CliRunner) -> list[str]:
    return [line.partition("  ")[2] for line in run("people", "roster", "Clients").stdout.splitlines()]


def test_an_import_adds_the_missing_people_and_says_who_joined_and_left(run: CliRunner, data_dir: Path) -> None:
    import_rows(run, data_dir, AMOS, CASPAR)
    result = import_rows(run, data_dir, CASPAR, f"{NEWCOMER},singer", f"{BAND},singer", CASPAR)
    assert result.returncode == 0
    assert result.stdout.splitlines()[1:] == [f"joined: {NEWCOMER}; {BAND}", f"left: {AMOS}"]
    assert "skipped" not in result.stderr
    assert list_names(run) == [CASPAR, BAND, NEWCOMER]
    assert run("people", "roster").stdout == "Clients  3 members\n"


@pytest.mark.parametrize(("first_line", "more"), [("Silver Gull", ["Silver Gull"]), ("Our artists", [])])
def test_a_listed_name_on_the_first_line_is_no_heading(
    run: CliRunner, people_file: Path, data_dir: Path, first_line: str, more: list[str]
) -> None:
    write_people(people_file, ["Silver Gull"])
    (data_dir / "artists.txt").write_text(f"{first_line}\n{AMOS}\n", encoding="utf-8")
    run("people", "import", str(data_dir / "artists.txt"), "--roster", "Clients")
    assert list_names(run) == [AMOS, *more]


def test_a_second_import_of_the_same_file_writes_nothing(run: CliRunner, data_dir: Path) -> None:
    import_rows(run, data_dir, AMOS, NEWCOMER)
    assert "nobody joins or leaves" in import_rows(run, data_dir, AMOS, NEWCOMER).stderr
    assert len(run("people", "log").stdout.splitlines()) == 1


@pytest.mark.parametrize(
    ("row", "named"), [("Marble", "Marble"), (f"{CASPAR},athlete", CASPAR), ("A, B, C", "line 3"), ("{}", "line 3")]
)
def test_nobody_leaves_if_a_row_cannot_be_placed(run: CliRunner, data_dir: Path, row: str, named: str) -> None:
    import_rows(run, data_dir, AMOS, CASPAR)
    result = import_rows(run, data_dir, CLARA, row)
    assert result.returncode == 1
    assert f"could not be placed in it: {named}." in result.stderr
    assert list_names(run) == [AMOS, CASPAR, CLARA]


@pytest.mark.parametrize(("count", "message"), [(0, "has no rows"), (201, "the limit is 200")])
def test_a_file_with_too_few_or_too_many_rows_changes_nothing(
    run: CliRunner, data_dir: Path, count: int, message: str
) -> None:
    import_rows(run, data_dir, AMOS)
    result = import_rows(run, data_dir, *make_many_names(count))
    assert (result.returncode, message in result.stderr) == (1, True)
    assert list_names(run) == [AMOS]
    assert not list(data_dir.rglob("artists-*.jsonl"))


def test_neither_a_name_nor_an_undo_takes_a_roster_beyond_its_limit(run: CliRunner, data_dir: Path) -> None:
    import_rows(run, data_dir, AMOS, *make_many_names(199))
    assert "the limit is 200" in run("people", "roster", "Clients", "--add", CASPAR).stderr
    run("people", "roster", "Clients", "--remove", AMOS)
    run("people", "roster", "Clients", "--add", CASPAR)
    assert "more than 200 members" in run("people", "undo", "2").stderr
    assert len(list_names(run)) == 200


def test_a_dry_run_shows_the_change_and_makes_none(run: CliRunner, data_dir: Path) -> None:
    import_rows(run, data_dir, AMOS)
    result = import_rows(run, data_dir, NEWCOMER, options=("--dry-run",))
    assert result.stdout.splitlines()[1:] == [f"would join: {NEWCOMER}", f"would leave: {AMOS}"]
    assert run("people", "roster", "Clients", "--add", CLARA, "--dry-run").stdout == f"would join: {CLARA}\n"
    assert list_names(run) == [AMOS]


def test_one_undo_cancels_the_people_and_the_roster_of_an_import(run: CliRunner, data_dir: Path) -> None:
    import_rows(run, data_dir, AMOS)
    import_rows(run, data_dir, NEWCOMER)
    run("people", "undo")
    assert list_names(run) == [AMOS]
    assert not load(data_dir / "people.toml").find(NEWCOMER)


def test_a_member_who_was_merged_counts_once_and_can_leave(run: CliRunner) -> None:
    run("people", "roster", "Clients", "--add", AMOS, "--add", CASPAR, "--add", CLARA)
    run("people", "merge", AMOS, CASPAR)
    assert list_names(run) == [CASPAR, CLARA]
    run("people", "roster", "clients", "--remove", CASPAR)
    assert list_names(run) == [CLARA]


def test_a_deleted_person_is_named_and_does_not_cost_the_others(run: CliRunner, people_file: Path) -> None:
    write_people(people_file, [NEWCOMER])
    run("people", "roster", "Clients", "--add", AMOS, "--add", NEWCOMER)
    write_people(people_file)
    assert (
        "wilma-dorsetti is on the roster 'Clients', but no longer in the list"
        in run("people", "roster", "Clients").stderr
    )
    assert list_names(run) == [AMOS]
    assert "left: wilma-dorsetti" in run("people", "roster", "Clients", "--remove", "wilma-dorsetti").stdout


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["Clinets"], "'Clinets' is empty or unknown; the rosters are: Clients"),
        (["Clinets", "--remove", AMOS], "the rosters are: Clients"),
        (["Clients", "--add", CASPAR, "--add", "Amos Teage"], f"did you mean {AMOS}"),
        (["Clients", "--remove", CASPAR], "is not in the roster"),
        (["Clients", "--add", AMOS, "--remove", AMOS], "both --add and --remove"),
        (['Our "A" list', "--add", AMOS], "cannot be the name of a roster"),
        (["", "--add", AMOS], "cannot be the name of a roster"),
        (["--add", AMOS], "name the roster"),
    ],
)
def test_a_mistake_is_explained_and_changes_nothing(run: CliRunner, arguments: list[str], message: str) -> None:
    run("people", "roster", "Clients", "--add", AMOS)
    result = run("people", "roster", *arguments)
    assert (result.returncode, message in result.stderr) == (1, True)
    assert len(run("people", "log").stdout.splitlines()) == 1


def test_a_roster_is_no_part_of_the_version_that_decides_about_tags(run: CliRunner, people_file: Path) -> None:
    before = version(load(people_file))
    run("people", "roster", "Clients", "--add", AMOS)
    assert version(load(people_file)) == before


def test_random_changes_give_the_members_that_a_set_would_have(
    run: CliRunner, data_dir: Path, rng: random.Random
) -> None:
    listed, members = list(ARTISTS), set[str]()
    for _ in range(25):
        first, second, third = rng.sample(listed, 3)
        match rng.choice(("add", "remove", "import", "merge")):
            case "add":
                run("people", "roster", "Clients", "--add", first)
                members.add(first)
            case "remove" if members:
                leaving = rng.choice(sorted(members))
                run("people", "roster", "Clients", "--remove", slug(leaving))
                members.remove(leaving)
            case "import":
                import_rows(run, data_dir, first, second, third)
                members = {first, second, third}
            case "merge" if len(listed) > 3:
                run("people", "merge", first, second)
                listed.remove(first)
                members = {second if name == first else name for name in members}
        assert list_names(run) == sorted(members)


def test_a_restored_project_has_its_rosters(project: Path, tmp_path: Path, small_gazetteer_in_commands: None) -> None:
    (project / "artists.txt").write_text(f"name\n{NEWCOMER}\n", encoding="utf-8")
    run_in_subprocess(project, "people", "import", "artists.txt", "--roster", "Clients")
    run_in_subprocess(project, "backup", str(tmp_path / "backups"))
    (restored := tmp_path / "restored").mkdir()
    run_in_subprocess(restored, "restore", str(tmp_path / "backups"))
    assert run_in_subprocess(restored, "people", "roster", "Clients").stdout == f"wilma-dorsetti  {NEWCOMER}\n"


def test_the_file_of_a_digest_is_named_after_its_roster(run: CliRunner, tmp_path: Path) -> None:
    import_rows(run, tmp_path, *ARTISTS)
    assert run("digest", "--celebrity", "roster:Clients").stdout.rstrip().endswith("-roster-clients.html")


def test_an_import_is_not_undone_while_another_roster_has_one_of_its_people(run: CliRunner, tmp_path: Path) -> None:
    import_rows(run, tmp_path, f"{NEWCOMER},singer")
    run("people", "roster", "Tour", "--add", NEWCOMER)
    result = run("people", "undo", "1")
    assert result.returncode
    assert "is on the roster 'Tour'" in result.stderr
    assert list_names(run) == [NEWCOMER]


def test_a_row_fits_a_person_whose_occupation_the_people_file_spells_differently(
    run: CliRunner, people_file: Path, tmp_path: Path
) -> None:
    people_file.write_text(f'[[person]]\nname = "{NEWCOMER}"\noccupations = ["actress"]\n', encoding="utf-8")
    assert import_rows(run, tmp_path, f"{NEWCOMER},actress").returncode == 0
    assert list_names(run) == [NEWCOMER]
