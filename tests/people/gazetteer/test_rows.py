from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer import Gazetteer, table
from aggregator.people.gazetteer.entry import Relationship
from aggregator.people.gazetteer.loading import load
from aggregator.people.gazetteer.rows import Rows, iter_outlines

PEOPLE = """\
al-fenn,Al Fenn,"Fenner {music}; Albert; Al Fenn {title}",singer; actor,1990,Q1,3,spouse:bo-tarn@2014-; child:cy-tarn
bo-tarn,Bo Tarn,,actor,,,,
cy-tarn,Cy Tarn,Cy,other,2015,,1,
al-fenn,Another Fenn,,actor,,,,
"""


@pytest.fixture
def path(tmp_path: Path) -> Path:
    file = tmp_path / "film.csv"
    file.write_text(f"{','.join(table.COLUMNS)}\n{PEOPLE}", encoding="utf-8")
    return file


def test_rows_match_the_table_and_the_first_duplicate_id_wins(path: Path) -> None:
    rows = Rows([path])
    assert list(rows.values()) == list(table.read_people(path))[:3]
    assert rows["al-fenn"].source == "film.csv:2"
    assert rows["al-fenn"] is rows["al-fenn"]


def test_the_outline_of_a_row_matches_its_entry(path: Path) -> None:
    rows = Rows([path])
    assert list(iter_outlines(rows)) == list(iter_outlines(dict(rows)))


def test_entries_are_parsed_lazily(path: Path) -> None:
    path.write_text(f"{','.join(table.COLUMNS)}\nal,Al,,actor,19x0,,,\nbo,Bo,,actor,,,,\n", encoding="utf-8")
    rows = Rows([path])
    assert [outline.slug for outline in iter_outlines(rows)] == ["al", "bo"]
    assert rows["bo"].person.name == "Bo"
    with pytest.raises(BadGazetteer, match=r"film\.csv:2: born must be a number or empty, not '19x0'"):
        rows["al"]


def test_links_are_symmetric(path: Path) -> None:
    gazetteer = Gazetteer(Rows([path]))
    assert gazetteer.link("bo-tarn", "al-fenn") == Relationship("spouse", "al-fenn", 2014)
    assert gazetteer.link("cy-tarn", "al-fenn") == Relationship("parent", "al-fenn")
    assert gazetteer.link("al-fenn", "cy-tarn") == Relationship("child", "cy-tarn")


@pytest.mark.parametrize("text", ["", "# nobody yet\n"])
def test_an_empty_people_file_keeps_loading_lazy(tmp_path: Path, text: str) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text(text, encoding="utf-8")
    assert isinstance(load(people_file).entries, Rows)
