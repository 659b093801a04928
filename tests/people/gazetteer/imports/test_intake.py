import shutil
from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from aggregator.errors import BadGazetteer, BadInput
from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.changes.operations import Add, AddAlias, Import, Merge, Reject, Retire
from aggregator.people.gazetteer.changes.record import JournalEntry
from aggregator.people.gazetteer.check import find_problems
from aggregator.people.gazetteer.imports.importing import ImportReport
from aggregator.people.gazetteer.imports.intake import import_people
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.gazetteer.sqlite_table import SqliteTable
from tests.support.gazetteer_entries import TODAY
from tests.support.wikidata_exports import make_row, to_csv, to_json, to_sparql_results

pytestmark = pytest.mark.usefixtures("small_gazetteer")

NOW = datetime(2026, 11, 1, 12, tzinfo=UTC)
PEOPLE_TOML = """
[[person]]
name = "Mara Quillon"
aliases = ["The Quillon"]
occupations = ["singer"]
born = 1990

[[person]]
name = "Otto Vanewood"
occupations = ["actor"]
qid = "Q900000002"

[[person]]
id = "sam-twinnerby-1"
name = "Sam Twinnerby {film}"
occupations = ["actor"]
born = 1970

[[person]]
id = "sam-twinnerby-2"
name = "Sam Twinnerby {music}"
occupations = ["singer"]
born = 1971

[[couple]]
names = ["Maratto Quay"]
people = ["Mara Quillon", "Otto Vanewood"]
"""


@pytest.fixture
def people_file(tmp_path: Path) -> Path:
    """Return the path of a people file with four invented people and a couple."""
    path = tmp_path / "people.toml"
    path.write_text(
        PEOPLE_TOML.replace('"Sam Twinnerby {film}"', '"Sam Twinnerby"\naliases = ["Sam Twinnerby {film}"]').replace(
            '"Sam Twinnerby {music}"', '"Sam Twinnerby"\naliases = ["Sam Twinnerby {music}"]'
        ),
        encoding="utf-8",
    )
    return path


def run_import(
    people_file: Path, text: str, name: str = "rows.json", **options: Any
) -> tuple[ImportReport, JournalEntry | None]:
    path = people_file.parent / name
    path.write_text(text, encoding="utf-8")
    return import_people(people_file, path, at=NOW, **options)


ROWS = (
    make_row("Q900000001", "Mara Quillon", "Mara Q. Lindqvist|The Quillon|Quilly", "singer|record producer", "1990"),
    make_row("Q900000002", "Otto van Ewood", "Ottokar Vanewood", "film actor", "1985"),
    make_row(
        "Q900000003", "Perpetua Lindgarth-Moss", "Perpetua L. Moss|Pet", "television presenter", "1979-05-01T00:00:00Z"
    ),
    make_row("Q900000004", "Fenwickia", "", "singer"),
)


@pytest.mark.parametrize("serialize", [to_csv, to_json, to_sparql_results])
def test_only_missing_data_is_imported(people_file: Path, serialize: Any) -> None:
    before, text = load(people_file), people_file.read_text()
    report, entry = run_import(people_file, serialize(ROWS))
    assert report.rows == 4
    assert report.added == 2
    assert report.enriched == 2
    assert report.unreadable == 0
    assert entry is not None
    assert entry.operation == Import("rows-0001.jsonl", "rows.json", 2, 2)
    after = load(people_file)
    mara, otto = after.entries["mara-quillon"], after.entries["otto-vanewood"]
    assert mara.person.qid == "Q900000001"
    assert mara.person.born == 1990
    assert mara.person.occupations == ("singer",)
    assert mara.person.aliases == ("The Quillon", "Mara Q. Lindqvist", "Quilly")
    assert mara.aliases[-1].needs == {"story"}  # a single word
    assert otto.person.name == "Otto Vanewood"
    assert otto.person.born == 1985
    assert otto.person.aliases == ("Otto van Ewood", "Ottokar Vanewood")
    added = after.entries["perpetua-lindgarth-moss"]
    assert added.person.occupations == ("presenter",)
    assert added.person.born == 1979
    assert added.fame == 1
    assert after.entries["fenwickia"].aliases[0].needs == {"music"}
    assert len(after.entries) == len(before.entries) + 2
    assert people_file.read_text() == text
    assert find_problems(after, TODAY) == find_problems(before, TODAY)


def test_each_person_and_alias_records_its_source(people_file: Path) -> None:
    run_import(people_file, to_csv(ROWS), "wikidata.csv")
    gazetteer = load(people_file)
    assert gazetteer.entries["perpetua-lindgarth-moss"].source == "wikidata.csv row 3, journal entry 1 of 2026-11-01"
    assert [alias.source for alias in gazetteer.entries["mara-quillon"].aliases] == [
        "",
        "",
        "wikidata.csv row 1, journal entry 1 of 2026-11-01",
        "wikidata.csv row 1, journal entry 1 of 2026-11-01",
    ]


def test_importing_the_same_file_again_changes_nothing(people_file: Path) -> None:
    run_import(people_file, to_csv(ROWS))
    before = sorted(path.name for path in people_file.parent.rglob("*"))
    report, entry = run_import(people_file, to_csv(ROWS))
    assert report.added == 0
    assert report.enriched == 0
    assert report.unchanged == 4
    assert entry is None
    assert sorted(path.name for path in people_file.parent.rglob("*")) == before


def test_an_import_is_undone_as_a_whole(people_file: Path) -> None:
    before = load(people_file)
    run_import(people_file, to_csv(ROWS))
    assert Journal(people_file).undo(at=NOW)[1].number == 1
    assert load(people_file) == before
    assert run_import(people_file, to_csv(ROWS))[0].added == 2


def test_a_dry_run_previews_and_writes_nothing(people_file: Path) -> None:
    previewed_ids: list[str] = []
    report, entry = run_import(people_file, to_csv(ROWS), preview=lambda person: previewed_ids.append(person.id))
    assert previewed_ids == ["mara-quillon", "otto-vanewood", "perpetua-lindgarth-moss", "fenwickia"]
    assert report.added == 2
    assert report.enriched == 2
    assert entry is None
    assert sorted(path.name for path in people_file.parent.iterdir()) == ["people.toml", "rows.json"]


@pytest.mark.parametrize(
    ("row", "expected_id"),
    [
        (make_row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby", "film actor"), "sam-twinnerby-1"),
        (make_row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby", "dancer", "1971"), "sam-twinnerby-2"),
        (make_row("Q900000010", "SAM TWINNERBY", "Sammo Twinnerby", "", "1970"), "sam-twinnerby-1"),
        (make_row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby"), None),  # may be either
        (
            make_row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby", "singer", "1950"),
            None,
        ),  # neither, and the name is taken
        (
            make_row("Q900000011", "Otto Vanewood", "Sammo Twinnerby", "actor"),
            None,
        ),  # another item, and the name is taken
        (make_row("Q900000012", "The Quillon", "Sammo Twinnerby", "singer", "1990"), "mara-quillon"),  # by an alias
    ],
)
def test_namesakes_are_matched_by_wikidata_id_birth_year_and_occupation(
    people_file: Path, row: Mapping[str, str], expected_id: str | None
) -> None:
    report, _ = run_import(people_file, to_csv([row]))
    assert [person.id for person in load(people_file).find("Sammo Twinnerby")] == ([expected_id] if expected_id else [])
    assert report.names_left_out == (0 if expected_id else 1)


@pytest.mark.parametrize(
    ("alias", "left_out"),
    [("Otto Vanewood", 1), ("otto vanewood", 1), ("Maratto Quay", 1), ("Mara Lindqvist", 0), ("A", 0), ("A; B", 0)],
)
def test_an_alias_of_another_person_is_left_out_and_counted(people_file: Path, alias: str, left_out: int) -> None:
    report, _ = run_import(people_file, to_csv([make_row("Q900000001", "Mara Quillon", alias, "singer")]))
    assert report.aliases_left_out == left_out
    assert find_problems(load(people_file), TODAY) == find_problems(load(), TODAY)


def test_the_first_of_two_rows_with_the_same_alias_gets_it(people_file: Path) -> None:
    rows = [
        make_row("Q900000021", "Anneka Bellwether", "The Bell Lady", "actor"),
        make_row("Q900000022", "Bettany Bellwether", "The Bell Lady", "actor"),
    ]
    report, _ = run_import(people_file, to_csv(rows))
    assert report.added == 2
    assert report.aliases_left_out == 1
    assert [person.id for person in load(people_file).find("the bell lady")] == ["anneka-bellwether"]


def test_rows_with_the_same_wikidata_id_are_merged(people_file: Path) -> None:
    rows = [make_row("Q900000021", "Anneka Bellwether", alias, "actor") for alias in ("Anneka B. One", "Anneka B. Two")]
    report, _ = run_import(people_file, to_csv(rows))
    assert report.added == 1
    assert report.enriched == 1
    assert load(people_file).entries["anneka-bellwether"].person.aliases == ("Anneka B. One", "Anneka B. Two")


def test_the_sitelink_minimum_applies_to_new_people_only(people_file: Path) -> None:
    rows = [
        make_row("Q900000021", "Anneka Bellwether", sitelinks="19"),
        make_row("Q900000022", "Bettany Bellwether", sitelinks="20"),
        make_row("Q900000001", "Mara Quillon", sitelinks="1"),
    ]
    report, _ = run_import(people_file, to_csv(rows))
    assert report.added == 1
    assert report.enriched == 1
    assert report.little_known == 1
    assert run_import(people_file, to_csv(rows), min_sitelinks=0)[0].added == 1


def test_retired_people_and_rejected_names_are_not_imported(people_file: Path) -> None:
    journal = Journal(people_file)
    journal.write(Retire("mara-quillon"), at=NOW)
    journal.write(Reject("Anneka Bellwether"), at=NOW)
    rows = [make_row("Q900000001", "Mara Quillon", occupations="singer"), make_row("Q900000021", "Anneka Bellwether")]
    report, entry = run_import(people_file, to_csv(rows))
    assert report.retired == 1
    assert report.names_left_out == 1
    assert entry is None


def test_later_edits_by_the_user_override_an_import(people_file: Path) -> None:
    run_import(people_file, to_csv([make_row("Q900000001", "Mara Quillon", "Empress of Quays", "singer")]))
    journal = Journal(people_file)
    journal.write(AddAlias("otto-vanewood", "Empress of Quays"), at=NOW)
    assert [person.id for person in load(people_file).find("empress of quays")] == ["otto-vanewood"]
    people_file.write_text(
        people_file.read_text().replace('"The Quillon"', '"The Quillon", "Empress of Quays"'), encoding="utf-8"
    )
    assert [person.id for person in load(people_file).find("empress of quays")] == ["mara-quillon"]
    assert "'Empress of Quays' is already a name of Mara Quillon" in load(people_file).faults[0]


@pytest.mark.parametrize("fields", ['name = "Perpetua Lindgarth-Moss"', 'name = "Pet L. Moss"\nqid = "Q900000003"'])
def test_a_person_added_later_replaces_the_imported_one(people_file: Path, fields: str) -> None:
    run_import(people_file, to_csv(ROWS))
    people_file.write_text(
        f'{people_file.read_text()}\n[[person]]\nid = "pet"\n{fields}\noccupations = ["chef"]\n', encoding="utf-8"
    )
    gazetteer = load(people_file)
    assert gazetteer.faults == ()
    assert gazetteer.person("perpetua-lindgarth-moss").id == "pet"
    assert [person.id for person in gazetteer.find("perpetua l. moss")] == ["pet"]
    assert gazetteer.entries["pet"].person.occupations == ("chef",)


def test_an_import_cannot_be_undone_after_one_of_its_people_was_merged(people_file: Path) -> None:
    run_import(people_file, to_csv(ROWS))
    journal = Journal(people_file)
    journal.write(Merge("fenwickia", "otto-vanewood"), at=NOW)
    assert load(people_file).person("fenwickia").id == "otto-vanewood"
    with pytest.raises(BadGazetteer, match=r"journal entry 2 \(merge fenwickia into otto-vanewood\)"):
        journal.undo(1, at=NOW)


def test_a_person_added_through_the_journal_is_enriched(people_file: Path) -> None:
    Journal(people_file).write(Add("Anneka Bellwether", occupations=("actor",)), at=NOW)
    run_import(people_file, to_csv([make_row("Q900000021", "Anneka Bellwether", "Anneka B. One", "actor")]))
    assert load(people_file).entries["anneka-bellwether"].person.qid == "Q900000021"


def test_malformed_rows_are_reported_and_the_rest_imported(people_file: Path) -> None:
    rows = [
        make_row("nobody", "Anneka Bellwether"),
        make_row("Q900000021", "Q900000021"),
        make_row("Q900000022", "!!"),
        make_row("Q900000023", "x" * 200),
        make_row("Q900000024", "Bettany Bellwether", "y" * 500 + "|Bet B. One", "actor", "t2345"),
    ]
    report, _ = run_import(people_file, to_csv(rows) + "only,two\r\n" + "".join(to_csv([ROWS[2]]).splitlines(True)[1:]))
    assert report.added == 2
    assert report.unreadable == 5
    assert [(row.row, row.reason.partition(" '")[0]) for row in report.invalid_rows] == [
        (1, "has an invalid Wikidata item"),
        (2, "has no English name for Q900000021"),
        (3, "has an invalid name"),
        (4, "has a name of more than 80 characters:"),
        (6, "has an invalid Wikidata item"),
    ]
    assert load(people_file).entries["bettany-bellwether"].person.aliases == ("Bet B. One",)


def test_an_unknown_format_is_rejected_and_nothing_is_written(people_file: Path) -> None:
    with pytest.raises(BadInput, match="column 'name' is missing"):
        run_import(people_file, "shoe size,colour\n9,red\n")
    assert not (people_file.parent / "people.jsonl").exists()
    assert load(people_file).faults == ()


def test_a_missing_file_is_an_error(people_file: Path) -> None:
    with pytest.raises(BadInput, match=r"none\.csv' cannot be read"):
        import_people(people_file, people_file.parent / "none.csv")


def test_a_cached_message_does_not_name_the_file_of_another_project(
    people_file: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path_factory.mktemp("cache")))
    run_import(people_file, to_csv(ROWS))
    (people_file.parent / "people.imports" / "rows-0001.jsonl").unlink()
    copy = shutil.copytree(people_file.parent, tmp_path_factory.mktemp("copy"), dirs_exist_ok=True)
    original = load(people_file)
    assert str(copy) in load(copy / people_file.name).faults[0]
    reloaded = load(people_file)
    assert reloaded.faults == original.faults
    assert isinstance(reloaded.derived.bearers, SqliteTable)  # it came from the cache


def test_an_import_with_a_missing_or_damaged_file_is_skipped_and_reported(people_file: Path) -> None:
    run_import(people_file, to_csv(ROWS))
    file = people_file.parent / "people.imports" / "rows-0001.jsonl"
    with file.open("a") as stream:
        stream.write('{"id": 5}\n')
    assert "line 5 is not a valid person" in load(people_file).faults[0]
    file.unlink()
    assert f"Could not read {str(file)!r}" in load(people_file).faults[0]
    assert "fenwickia" not in load(people_file).entries


def test_an_import_never_reads_outside_its_folder(people_file: Path) -> None:
    with pytest.raises(BadGazetteer, match="is not a plain file name"):
        Journal(people_file).write(Import("../people.toml", "x"), at=NOW)


def count_people(gazetteer: Gazetteer) -> int:
    return len(gazetteer.entries)


def test_a_thousand_rows_are_imported(people_file: Path) -> None:
    before = count_people(load(people_file))
    rows = [make_row(f"Q8{n:08}", f"Wendeline Oddly{n:05}x", f"Wendy Oddly{n:05}y") for n in range(1000)]
    report, _ = run_import(people_file, to_sparql_results(rows))
    assert report.added == 1000
    assert report.aliases == 1000
    assert count_people(load(people_file)) == before + 1000
