import json
from pathlib import Path

import pytest

from tests.support.cli import CliRunner


def test_a_person_is_added_found_and_tagged(run: CliRunner) -> None:
    result = run("people", "add", "Wrenna Foxglove", "--occupation", "baker", "--alias", "The Fox", "--born", "1990")
    assert result.returncode == 0
    assert result.stdout == "1 add Wrenna Foxglove as wrenna-foxglove\n"
    assert "wrenna-foxglove" in run("people", "find", "the fox").stdout
    line = json.dumps({"id": "a", "title": "Wrenna Foxglove bakes", "text": ""})
    (record,) = run("people", "tag", stdin=line.encode()).records
    assert [person["id"] for person in record["celebrities"]] == ["wrenna-foxglove"]


def test_find_shows_aliases_links_and_their_sources(run: CliRunner) -> None:
    run("people", "add", "Wrenna Foxglove {music}", "--link", "partner:Tavian Brightwater@2023-")
    run("people", "alias", "wrenna-foxglove", "Wren {film, music}")
    output = run("people", "find", "wren").stdout
    for fact in (
        "Wrenna Foxglove needs music",
        "Wren needs film or music (journal entry 2 of 20",
        "Tavian Brightwater (partner, since 2023)",
        "defined in  journal entry 1 of 20",
    ):
        assert fact in output
    assert "Wrenna Foxglove (partner, since 2023)" in run("people", "find", "tavi b").stdout


def test_two_people_are_merged_and_the_search_finds_the_stories_of_both(run: CliRunner, populated_dir: Path) -> None:
    before = run("search", "-c", "Odalys Merrowick", "--format", "json", "--all-copies").json["total"]
    assert run("people", "merge", "Tavi B", "the merrow", "--reason", "one").returncode == 0
    output = run("people", "find", "tavian-brightwater").stdout
    assert output.startswith("Odalys Merrowick\n")
    assert "merged      tavian-brightwater" in output
    response = run("search", "-c", "Odalys Merrowick", "--format", "json", "--all-copies").json
    assert response["total"] == 5 > before
    assert "Tavian Brightwater" not in run("stats").stdout


def test_the_stories_of_a_retired_person_are_still_found(run: CliRunner, populated_dir: Path) -> None:
    before = run("search", "-c", "tavi b", "--format", "json").json["total"]
    assert run("people", "retire", "Tavian Brightwater").returncode == 0
    assert run("search", "-c", "tavi b", "--format", "json").json["total"] == before > 0
    assert "retired" in run("people", "find", "tavi b").stdout
    line = json.dumps({"id": "a", "title": "Tavian Brightwater", "text": ""})
    assert run("people", "tag", stdin=line.encode()).records[0]["celebrities"] == []


def test_retiring_an_unlisted_name_points_to_reject(run: CliRunner) -> None:
    result = run("people", "retire", "Beacon Hill")
    assert result.returncode == 1
    assert "run `aggregator people reject 'Beacon Hill'`" in result.stderr


def test_split_turns_an_alias_into_a_new_person(run: CliRunner) -> None:
    assert run("people", "split", "the merrow", "Merry Odalys", "--occupation", "dancer").returncode == 0
    assert "merry-odalys" in run("people", "find", "merry odalys").stdout
    assert "Merry Odalys" not in run("people", "find", "the merrow").stdout


def test_the_log_lists_changes_and_marks_undone_ones(run: CliRunner) -> None:
    run("people", "reject", "Beacon Hill", "-r", "a street")
    run("people", "retire", "Tavian Brightwater")
    assert run("people", "undo").stdout == "3 undo 2: retire tavian-brightwater\n"
    first, second, third = run("people", "log").stdout.splitlines()
    assert first.endswith("reject Beacon Hill  # a street")
    assert second.endswith("retire tavian-brightwater (undone)")
    assert third.endswith("undo 2")
    records = run("people", "log", "--format", "json").records
    assert [(record["number"], record["do"], record["undone"]) for record in records] == [
        (1, "reject", False),
        (2, "retire", True),
        (3, "undo", False),
    ]
    assert run("people", "undo", "1").returncode == 0
    assert run("people", "undo").stderr == "aggregator: There is nothing to undo. See `aggregator people log`\n"


@pytest.mark.parametrize(
    ("command", "message"),
    [
        (["add", "Tavian Brightwater"], "id 'tavian-brightwater' of 'Tavian Brightwater' is already in use"),
        (["add", "Odalys Quay", "--alias", "the merrow"], "'the merrow' is already a name of Odalys Merrowick"),
        (["alias", "Nobody Atall Qqq", "X"], "unknown celebrity 'Nobody Atall Qqq'"),
        (["alias", "Kimye", "Kimmye"], "'Kimye' matches 2 people; use one of the ids"),
        (["merge", "tavi b", "tavi b"], "are already the same person"),
        (["undo", "7"], "Journal entry 7 does not exist"),
    ],
)
def test_an_invalid_change_is_rejected_and_not_written(
    run: CliRunner, data_dir: Path, command: list[str], message: str
) -> None:
    result = run("people", *command)
    assert result.returncode == 1
    assert result.stdout == ""
    assert message in result.stderr
    assert "Traceback" not in result.stderr
    assert not (data_dir / "people.jsonl").exists()


def test_a_truncated_journal_line_is_reported_and_skipped(run: CliRunner, data_dir: Path) -> None:
    run("people", "reject", "Beacon Hill")
    with (data_dir / "people.jsonl").open("a") as file:
        file.write('{"number": 2, "at"')
    result = run("people", "check")
    assert result.returncode == 1
    assert "people.jsonl: line 2 is not a valid operation" in result.stdout
    assert "1 change left out" in run("doctor").stdout
    assert "line 2 is not a valid operation" in run("people", "log").stderr
    assert run("people", "find", "tavi b").returncode == 0


def test_the_version_is_the_same_everywhere_and_changes_with_the_people(run: CliRunner, populated_dir: Path) -> None:
    version = run("stats", "--format", "json").json["gazetteer"]["version"]
    for output in (run("stats").stdout, run("people", "check").stderr, run("doctor").stdout):
        assert f"version {version}" in output
    run("people", "add", "Wrenna Foxglove")
    new_version = run("stats", "--format", "json").json["gazetteer"]["version"]
    assert new_version != version
    run("people", "undo")
    assert run("stats", "--format", "json").json["gazetteer"]["version"] == version


WIKIDATA_CSV = (
    "person,personLabel,aliases,occupations,born,sitelinks\r\n"
    "http://www.wikidata.org/entity/Q900000001,Tavian Brightwater,T. J. Brightwater|the merrow,actor,1988,30\r\n"
    "http://www.wikidata.org/entity/Q900000002,Anneka Bellwether,,singer,1990,30\r\n"
    "http://www.wikidata.org/entity/Q900000003,Bettany Bellwether,,singer,1990,3\r\n"
    "nobody,Cy,,,,\r\n"
)


def test_people_are_imported_from_csv_and_the_import_can_be_undone(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "rows.csv").write_text(WIKIDATA_CSV, encoding="utf-8")
    dry_run = run("people", "import", str(data_dir / "rows.csv"), "--dry-run")
    assert dry_run.stdout.splitlines() == [
        "tavian-brightwater: Tavian Brightwater | T. J. Brightwater, born 1988, Q900000001",
        "+ anneka-bellwether: Anneka Bellwether | born 1990, Q900000002",
    ]
    assert not (data_dir / "people.jsonl").exists()
    result = run("people", "import", str(data_dir / "rows.csv"))
    assert result.returncode == 0
    assert result.stdout == "1 import rows.csv: 1 added, 1 enriched\n"
    for message in (
        "4 rows: 1 people added, 1 enriched, 0 unchanged; 1 aliases added",
        "1 aliases skipped",
        "1 people skipped: too few",
        "Bettany Bellwether",
        "line 5 has an invalid Wikidata item 'nobody'",
    ):
        assert message in result.stderr
    assert "T. J. Brightwater (rows.csv row 1, journal entry 1 of 20" in run("people", "find", "tavi b").stdout
    assert "defined in  rows.csv row 2, journal entry 1 of 20" in run("people", "find", "anneka bellwether").stdout
    assert run("people", "import", str(data_dir / "rows.csv")).stdout == ""
    assert run("people", "undo").returncode == 0
    assert run("people", "find", "anneka bellwether").returncode == 1


def test_an_import_names_the_people_that_it_skips(run: CliRunner, data_dir: Path) -> None:
    single_names = [f"Vellamira{number}" for number in range(203)]
    (data_dir / "stars.txt").write_text("\n".join(("Ansel Quarrington", *single_names)), encoding="utf-8")
    message = " ".join(run("people", "import", str(data_dir / "stars.txt")).stderr.split())
    assert "1 people added" in message
    assert "203 people skipped" in message
    assert f"{'; '.join(single_names[:200])} (a single word; give an occupation" in message
    assert "and 3 more" in message


def test_the_wikidata_query_is_printed(run: CliRunner) -> None:
    output = run("people", "import", "--query").stdout
    for column in ("?personLabel", "?aliases", "?occupations", "?born", "?sitelinks"):
        assert column in output


def test_an_import_without_a_file_or_a_name_column_is_an_error(run: CliRunner, data_dir: Path) -> None:
    assert "no file to import" in run("people", "import").stderr
    (data_dir / "rows.csv").write_text("a,b\n1,2\n", encoding="utf-8")
    result = run("people", "import", str(data_dir / "rows.csv"))
    assert result.returncode == 1
    assert result.stderr.count("\n") == 1
    assert "column 'name' is missing" in result.stderr


def test_the_main_name_with_a_condition_restricts_it_and_the_bare_name_lifts_that(run: CliRunner) -> None:
    def list_tags() -> list[str]:
        line = json.dumps({"id": "a", "title": "Library saved", "text": "It stays open, said Wrenna Foxglove."})
        (record,) = run("people", "tag", stdin=line.encode()).records
        return [person["id"] for person in record["celebrities"]]

    run("people", "add", "Wrenna Foxglove", "--occupation", "singer")
    restricted = run("people", "alias", "Wrenna Foxglove", "Wrenna Foxglove {music}")
    assert "news without such words" in restricted.stderr
    assert "`aggregator people alias wrenna-foxglove 'Wrenna Foxglove'`" in restricted.stderr
    assert "wrenna-foxglove" not in list_tags()
    assert "news without such words" not in run("people", "alias", "wrenna-foxglove", "Wrenna Foxglove").stderr
    assert list_tags() == ["wrenna-foxglove"]
    assert "is already the main name" in run("people", "alias", "wrenna-foxglove", "Wrenna Foxglove").stderr


def test_a_restriction_is_not_lifted_if_somebody_else_has_the_name_by_then(run: CliRunner) -> None:
    run("people", "add", "Wrenna Foxglove")
    run("people", "alias", "wrenna-foxglove", "Wrenna Foxglove {music}")
    assert run("people", "add", "Wrenna Foxglove", "--id", "the-baker").returncode == 0
    assert "is already a name of" in run("people", "alias", "wrenna-foxglove", "Wrenna Foxglove").stderr
