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
from tests.people.catalogue import as_csv, as_json, as_results, row
from tests.people.conftest import TODAY

pytestmark = pytest.mark.usefixtures("small_gazetteer")

AT = datetime(2026, 11, 1, 12, tzinfo=UTC)
OWN = """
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
    """The file of four invented people and a couple."""
    path = tmp_path / "people.toml"
    path.write_text(
        OWN.replace('"Sam Twinnerby {film}"', '"Sam Twinnerby"\naliases = ["Sam Twinnerby {film}"]').replace(
            '"Sam Twinnerby {music}"', '"Sam Twinnerby"\naliases = ["Sam Twinnerby {music}"]'
        ),
        encoding="utf-8",
    )
    return path


def imported(
    people_file: Path, text: str, name: str = "rows.json", **options: Any
) -> tuple[ImportReport, JournalEntry | None]:
    path = people_file.parent / name
    path.write_text(text, encoding="utf-8")
    return import_people(people_file, path, at=AT, **options)


ROWS = (
    row("Q900000001", "Mara Quillon", "Mara Q. Lindqvist|The Quillon|Quilly", "singer|record producer", "1990"),
    row("Q900000002", "Otto van Ewood", "Ottokar Vanewood", "film actor", "1985"),
    row(
        "Q900000003", "Perpetua Lindgarth-Moss", "Perpetua L. Moss|Pet", "television presenter", "1979-05-01T00:00:00Z"
    ),
    row("Q900000004", "Fenwickia", "", "singer"),
)


@pytest.mark.parametrize("form", [as_csv, as_json, as_results])
def test_only_missing_data_is_imported(people_file: Path, form: Any) -> None:
    before, text = load(people_file), people_file.read_text()
    report, entry = imported(people_file, form(ROWS))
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
    new = after.entries["perpetua-lindgarth-moss"]
    assert new.person.occupations == ("presenter",)
    assert new.person.born == 1979
    assert new.fame == 1
    assert after.entries["fenwickia"].aliases[0].needs == {"music"}
    assert len(after.entries) == len(before.entries) + 2
    assert people_file.read_text() == text
    assert find_problems(after, TODAY) == find_problems(before, TODAY)


def test_each_person_and_alias_says_where_it_came_from(people_file: Path) -> None:
    imported(people_file, as_csv(ROWS), "wikidata.csv")
    now = load(people_file)
    assert now.entries["perpetua-lindgarth-moss"].source == "wikidata.csv row 3, journal entry 1 of 2026-11-01"
    assert [alias.source for alias in now.entries["mara-quillon"].aliases] == [
        "",
        "",
        "wikidata.csv row 1, journal entry 1 of 2026-11-01",
        "wikidata.csv row 1, journal entry 1 of 2026-11-01",
    ]


def test_the_same_file_again_changes_nothing(people_file: Path) -> None:
    imported(people_file, as_csv(ROWS))
    before = sorted(path.name for path in people_file.parent.rglob("*"))
    report, entry = imported(people_file, as_csv(ROWS))
    assert report.added == 0
    assert report.enriched == 0
    assert report.unchanged == 4
    assert entry is None
    assert sorted(path.name for path in people_file.parent.rglob("*")) == before


def test_an_import_is_undone_as_a_whole(people_file: Path) -> None:
    before = load(people_file)
    imported(people_file, as_csv(ROWS))
    assert Journal(people_file).undo(at=AT)[1].number == 1
    assert load(people_file) == before
    assert imported(people_file, as_csv(ROWS))[0].added == 2


def test_a_dry_run_previews_and_writes_nothing(people_file: Path) -> None:
    previewed: list[str] = []
    report, entry = imported(people_file, as_csv(ROWS), preview=lambda one: previewed.append(one.id))
    assert previewed == ["mara-quillon", "otto-vanewood", "perpetua-lindgarth-moss", "fenwickia"]
    assert report.added == 2
    assert report.enriched == 2
    assert entry is None
    assert sorted(path.name for path in people_file.parent.iterdir()) == ["people.toml", "rows.json"]


@pytest.mark.parametrize(
    ("one", "who"),
    [
        (row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby", "film actor"), "sam-twinnerby-1"),
        (row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby", "dancer", "1971"), "sam-twinnerby-2"),
        (row("Q900000010", "SAM TWINNERBY", "Sammo Twinnerby", "", "1970"), "sam-twinnerby-1"),
        (row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby"), None),  # may be either
        (
            row("Q900000010", "Sam Twinnerby", "Sammo Twinnerby", "singer", "1950"),
            None,
        ),  # neither, and the name is taken
        (row("Q900000011", "Otto Vanewood", "Sammo Twinnerby", "actor"), None),  # another item, and the name is taken
        (row("Q900000012", "The Quillon", "Sammo Twinnerby", "singer", "1990"), "mara-quillon"),  # by an alias
    ],
)
def test_people_of_one_name_are_told_apart_by_item_birth_and_occupation(
    people_file: Path, one: Mapping[str, str], who: str | None
) -> None:
    report, _ = imported(people_file, as_csv([one]))
    assert [person.id for person in load(people_file).find("Sammo Twinnerby")] == ([who] if who else [])
    assert report.names_left_out == (0 if who else 1)


@pytest.mark.parametrize(
    ("alias", "left_out"),
    [("Otto Vanewood", 1), ("otto vanewood", 1), ("Maratto Quay", 1), ("Mara Lindqvist", 0), ("A", 0), ("A; B", 0)],
)
def test_an_alias_that_is_somebody_elses_is_left_out_and_counted(people_file: Path, alias: str, left_out: int) -> None:
    report, _ = imported(people_file, as_csv([row("Q900000001", "Mara Quillon", alias, "singer")]))
    assert report.aliases_left_out == left_out
    assert find_problems(load(people_file), TODAY) == find_problems(load(), TODAY)


def test_of_two_rows_that_claim_one_alias_the_first_has_it(people_file: Path) -> None:
    rows = [
        row("Q900000021", "Anneka Bellwether", "The Bell Lady", "actor"),
        row("Q900000022", "Bettany Bellwether", "The Bell Lady", "actor"),
    ]
    report, _ = imported(people_file, as_csv(rows))
    assert report.added == 2
    assert report.aliases_left_out == 1
    assert [person.id for person in load(people_file).find("the bell lady")] == ["anneka-bellwether"]


def test_rows_of_one_item_are_one_person(people_file: Path) -> None:
    rows = [row("Q900000021", "Anneka Bellwether", alias, "actor") for alias in ("Anneka B. One", "Anneka B. Two")]
    report, _ = imported(people_file, as_csv(rows))
    assert report.added == 1
    assert report.enriched == 1
    assert load(people_file).entries["anneka-bellwether"].person.aliases == ("Anneka B. One", "Anneka B. Two")


def test_the_sitelink_minimum_applies_to_new_people_only(people_file: Path) -> None:
    rows = [
        row("Q900000021", "Anneka Bellwether", sitelinks="19"),
        row("Q900000022", "Bettany Bellwether", sitelinks="20"),
        row("Q900000001", "Mara Quillon", sitelinks="1"),
    ]
    report, _ = imported(people_file, as_csv(rows))
    assert report.added == 1
    assert report.enriched == 1
    assert report.little_known == 1
    assert imported(people_file, as_csv(rows), min_sitelinks=0)[0].added == 1


def test_retired_people_and_rejected_names_are_not_imported(people_file: Path) -> None:
    journal = Journal(people_file)
    journal.write(Retire("mara-quillon"), at=AT)
    journal.write(Reject("Anneka Bellwether"), at=AT)
    rows = [row("Q900000001", "Mara Quillon", occupations="singer"), row("Q900000021", "Anneka Bellwether")]
    report, entry = imported(people_file, as_csv(rows))
    assert report.retired == 1
    assert report.names_left_out == 1
    assert entry is None


def test_what_a_user_writes_later_wins_over_what_was_imported(people_file: Path) -> None:
    imported(people_file, as_csv([row("Q900000001", "Mara Quillon", "Empress of Quays", "singer")]))
    journal = Journal(people_file)
    journal.write(AddAlias("otto-vanewood", "Empress of Quays"), at=AT)
    assert [person.id for person in load(people_file).find("empress of quays")] == ["otto-vanewood"]
    people_file.write_text(
        people_file.read_text().replace('"The Quillon"', '"The Quillon", "Empress of Quays"'), encoding="utf-8"
    )
    assert [person.id for person in load(people_file).find("empress of quays")] == ["mara-quillon"]
    assert "'Empress of Quays' is already a name of Mara Quillon" in load(people_file).faults[0]


@pytest.mark.parametrize("more", ['name = "Perpetua Lindgarth-Moss"', 'name = "Pet L. Moss"\nqid = "Q900000003"'])
def test_a_person_added_later_replaces_the_imported_one(people_file: Path, more: str) -> None:
    imported(people_file, as_csv(ROWS))
    people_file.write_text(
        f'{people_file.read_text()}\n[[person]]\nid = "pet"\n{more}\noccupations = ["chef"]\n', encoding="utf-8"
    )
    now = load(people_file)
    assert now.faults == ()
    assert now.person("perpetua-lindgarth-moss").id == "pet"
    assert [person.id for person in now.find("perpetua l. moss")] == ["pet"]
    assert now.entries["pet"].person.occupations == ("chef",)


def test_an_imported_person_can_be_merged_and_the_import_then_not_be_undone(people_file: Path) -> None:
    imported(people_file, as_csv(ROWS))
    journal = Journal(people_file)
    journal.write(Merge("fenwickia", "otto-vanewood"), at=AT)
    assert load(people_file).person("fenwickia").id == "otto-vanewood"
    with pytest.raises(BadGazetteer, match=r"journal entry 2 \(merge fenwickia into otto-vanewood\)"):
        journal.undo(1, at=AT)


def test_a_person_of_the_journal_is_enriched(people_file: Path) -> None:
    Journal(people_file).write(Add("Anneka Bellwether", occupations=("actor",)), at=AT)
    imported(people_file, as_csv([row("Q900000021", "Anneka Bellwether", "Anneka B. One", "actor")]))
    assert load(people_file).entries["anneka-bellwether"].person.qid == "Q900000021"


def test_malformed_rows_are_reported_and_the_rest_imported(people_file: Path) -> None:
    rows = [
        row("nobody", "Anneka Bellwether"),
        row("Q900000021", "Q900000021"),
        row("Q900000022", "!!"),
        row("Q900000023", "x" * 200),
        row("Q900000024", "Bettany Bellwether", "y" * 500 + "|Bet B. One", "actor", "t2345"),
    ]
    report, _ = imported(people_file, as_csv(rows) + "only,two\r\n" + "".join(as_csv([ROWS[2]]).splitlines(True)[1:]))
    assert report.added == 2
    assert report.unreadable == 5
    assert [(one.row, one.reason.partition(" '")[0]) for one in report.invalid_rows] == [
        (1, "has an invalid Wikidata item"),
        (2, "has no English name for Q900000021"),
        (3, "has an invalid name"),
        (4, "has an invalid name"),
        (6, "has an invalid Wikidata item"),
    ]
    assert load(people_file).entries["bettany-bellwether"].person.aliases == ("Bet B. One",)


def test_another_format_is_refused_and_nothing_is_written(people_file: Path) -> None:
    with pytest.raises(BadInput, match="column 'name' is missing"):
        imported(people_file, "shoe size,colour\n9,red\n")
    assert not (people_file.parent / "people.jsonl").exists()
    assert load(people_file).faults == ()


def test_a_missing_file_is_an_error(people_file: Path) -> None:
    with pytest.raises(BadInput, match=r"none\.csv' cannot be read"):
        import_people(people_file, people_file.parent / "none.csv")


def test_an_import_with_a_missing_or_damaged_file_is_skipped_and_reported(people_file: Path) -> None:
    imported(people_file, as_csv(ROWS))
    file = people_file.parent / "people.imports" / "rows-0001.jsonl"
    with file.open("a") as end:
        end.write('{"id": 5}\n')
    assert "line 5 is not a valid person" in load(people_file).faults[0]
    file.unlink()
    assert f"Could not read {str(file)!r}" in load(people_file).faults[0]
    assert "fenwickia" not in load(people_file).entries


def test_an_import_never_reads_outside_its_folder(people_file: Path) -> None:
    with pytest.raises(BadGazetteer, match="is not a plain file name"):
        Journal(people_file).write(Import("../people.toml", "x"), at=AT)


def people_of(gazetteer: Gazetteer) -> int:
    return len(gazetteer.entries)


def test_a_thousand_rows_are_imported(people_file: Path) -> None:
    before = people_of(load(people_file))
    rows = [row(f"Q8{n:08}", f"Wendeline Oddly{n:05}x", f"Wendy Oddly{n:05}y") for n in range(1000)]
    report, _ = imported(people_file, as_results(rows))
    assert report.added == 1000
    assert report.aliases == 1000
    assert people_of(load(people_file)) == before + 1000
