from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer import table
from aggregator.people.gazetteer.entry import Alias
from aggregator.people.gazetteer.rows import Rows

HEAD = ",".join(table.COLUMNS)


def written(folder: Path, press: str) -> tuple[Path, Path]:
    people, more = folder / "people.csv", folder / table.PRESS_FILE
    people.write_text(f"{HEAD}\nal-fenn,Al Fenn,Fenno {{music}}; Big Al,singer,,,1,\n", encoding="utf-8")
    more.write_text(f"id,aliases\n{press}\n", encoding="utf-8")
    return people, more


def test_the_names_of_the_press_are_added_to_the_persons_own(tmp_path: Path) -> None:
    paths = written(tmp_path, "al-fenn,Fenn {de}; Alfredo Fenn")
    (one,) = table.read_people(*paths)
    assert Alias("Fenn", frozenset({"de"})) in one.aliases
    assert Alias("Alfredo Fenn") in one.aliases
    assert list(Rows(paths).values()) == [one]


def test_a_name_that_is_known_already_counts_in_either_case(tmp_path: Path) -> None:
    (one,) = table.read_people(*written(tmp_path, "al-fenn,Fenno {de}; Big Al {de}"))
    assert one.aliases[1:] == (Alias("Fenno", frozenset({"music", "de"})), Alias("Big Al"))


def test_names_for_nobody_are_refused(tmp_path: Path) -> None:
    with pytest.raises(BadGazetteer, match="unknown person id 'bo-fenn'"):
        list(table.read_people(*written(tmp_path, "bo-fenn,Bo")))
