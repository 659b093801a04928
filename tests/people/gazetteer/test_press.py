from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer import table
from aggregator.people.gazetteer.entry import Alias
from aggregator.people.gazetteer.rows import Rows

HEADER = ",".join(table.COLUMNS)


def write_csvs(folder: Path, press: str) -> tuple[Path, Path]:
    people_file, press_file = folder / "people.csv", folder / table.PRESS_FILE
    people_file.write_text(f"{HEADER}\nal-fenn,Al Fenn,Fenno {{music}}; Big Al,singer,,,1,\n", encoding="utf-8")
    press_file.write_text(f"id,aliases\n{press}\n", encoding="utf-8")
    return people_file, press_file


def test_press_aliases_are_added_to_the_person(tmp_path: Path) -> None:
    paths = write_csvs(tmp_path, "al-fenn,Fenn {de}; Alfredo Fenn")
    (person,) = table.read_people(*paths)
    assert Alias("Fenn", frozenset({"de"})) in person.aliases
    assert Alias("Alfredo Fenn") in person.aliases
    assert list(Rows(paths).values()) == [person]


def test_an_alias_in_both_files_matches_under_either_condition(tmp_path: Path) -> None:
    (person,) = table.read_people(*write_csvs(tmp_path, "al-fenn,Fenno {de}; Big Al {de}"))
    assert person.aliases[1:] == (Alias("Fenno", frozenset({"music", "de"})), Alias("Big Al"))


def test_press_aliases_for_an_unknown_id_are_rejected(tmp_path: Path) -> None:
    with pytest.raises(BadGazetteer, match="unknown person id 'bo-fenn'"):
        list(table.read_people(*write_csvs(tmp_path, "bo-fenn,Bo")))
