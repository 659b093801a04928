"""A row with the occupation "private" makes its person private."""

from pathlib import Path

import pytest

from aggregator.people import Gazetteer, load
from aggregator.people.facts import is_listed
from aggregator.people.gazetteer.imports.importing import SkipReason
from aggregator.people.gazetteer.imports.intake import import_people, import_roster
from tests.support.gazetteer_entries import TODAY

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def write_table(folder: Path, *rows: str) -> Path:
    path = folder / "table.csv"
    path.write_text("\n".join(("name,occupation,born", *rows, "")), encoding="utf-8")
    return path


@pytest.mark.parametrize("listed", ["", '[[person]]\nname = "Hetty Quorn"\noccupations = ["singer"]\n'])
@pytest.mark.parametrize(
    ("cell", "is_private"), [("private", True), ("singer; Private", True), ("private investigator", False)]
)
def test_the_word_makes_a_new_or_a_listed_person_private(tmp_path, listed, cell, is_private):
    people_file = tmp_path / "people.toml"
    people_file.write_text(listed, encoding="utf-8")
    import_people(people_file, write_table(tmp_path, f"Hetty Quorn,{cell},1971"))
    gazetteer = load(people_file)
    assert gazetteer.person("hetty-quorn").born == 1971
    assert is_listed(gazetteer, "hetty-quorn", TODAY) != is_private


def test_a_private_row_that_matches_a_shipped_person_is_reported_and_skipped(tmp_path: Path) -> None:
    shipped: Gazetteer = load()
    person = next(entry.person for entry in shipped.entries.values() if is_listed(shipped, entry.person.id, TODAY))
    table = write_table(tmp_path, f"{person.name},private,", "Hetty Quorn,singer,")
    report, roster, _ = import_roster(tmp_path / "people.toml", table, "Clients")
    assert report.skipped_names == {SkipReason.SHIPPED: [person.name]}
    assert roster.unplaced == (person.name,)
    assert load(tmp_path / "people.toml").person(person.id) == person
