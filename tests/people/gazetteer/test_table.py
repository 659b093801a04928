from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer import notation, table
from aggregator.people.gazetteer.entry import Alias, Relationship

HEADER = ",".join(table.COLUMNS) + "\n"


def write_csv(folder: Path, rows: str, header: str = HEADER) -> Path:
    path = folder / "field.csv"
    path.write_text(header + rows, encoding="utf-8")
    return path


def test_a_row_gives_a_person_with_marked_aliases_and_links(tmp_path: Path) -> None:
    row = 'marble,Marble,"Marble {music, film}; Marbs",singer; actor,1990,Q5,2,spouse:al; ex:bo\n'
    (person,) = table.read_people(write_csv(tmp_path, row))
    assert person.person.aliases == ("Marbs",)
    assert person.aliases[0].needs == {"music", "film"}
    assert person.aliases[1].needs == frozenset()
    assert [(link.kind, link.person) for link in person.links] == [("spouse", "al"), ("ex", "bo")]
    assert person.person.born == 1990
    assert person.person.qid == "Q5"
    assert person.fame == 2
    assert person.source == "field.csv:2"


@pytest.mark.parametrize(
    ("row", "message"),
    [
        ("a,A B,,actor,soon,,1,", "born must be a number or empty, not 'soon'"),
        ("a,A B,,actor,,,one,", "fame must be a number or empty, not 'one'"),
        ("a,A B,{music},actor,,,1,", "invalid alias '{music}'"),
        ("a,A B,!!,actor,,,1,", "invalid alias '!!'"),
        ("a,A B,,actor,,,1,spouse", "link 'spouse' has no kind"),
        ("a,A B,,actor,,,1,spouse:x@soon-", "link 'spouse:x@soon-' has invalid years"),
        ("a,A B,,actor,,,1,spouse:x@2014", "link 'spouse:x@2014' has invalid years"),
        ("a,A B,,actor,,,1,spouse:x@-", "link 'spouse:x@-' has no year"),
        ("a,!!,,actor,,,1,", "name '!!' of 'a'"),
        (",A B,,actor,,,1,", "'A B' has no id"),
        ("a,A B,,actor", "expected 8 columns"),
        ("a,A, B,,actor,,,1,", "expected 8 columns"),
    ],
)
def test_an_invalid_row_is_rejected_with_its_line_number(tmp_path: Path, row: str, message: str) -> None:
    with pytest.raises(BadGazetteer) as error:
        list(table.read_people(write_csv(tmp_path, row + "\n")))
    assert message in str(error.value)
    assert "field.csv:2" in str(error.value)


def test_a_file_with_other_columns_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(BadGazetteer, match="unexpected header"):
        list(table.read_people(write_csv(tmp_path, "", header="name,id\n")))


def test_the_years_of_a_link_are_read_and_either_may_be_missing(tmp_path: Path) -> None:
    row = "a,A B,,actor,,,1,spouse:x@2014-2022; partner:y@2023-; ex:z@-2010; child:w"
    (person,) = table.read_people(write_csv(tmp_path, row + "\n"))
    assert person.links == (
        Relationship("spouse", "x", 2014, 2022),
        Relationship("partner", "y", 2023),
        Relationship("ex", "z", None, 2010),
        Relationship("child", "w"),
    )
    assert "; ".join(map(notation.format_link, person.links)) == row.rpartition(",")[2]


def test_a_row_gives_a_group_with_its_members(tmp_path: Path) -> None:
    header = ",".join(table.GROUP_COLUMNS) + "\n"
    row = "the-quays,The Quays,The Quays {music}; Quays {music},band,al-fenn; bo-tarn\n"
    (group,) = table.read_groups(write_csv(tmp_path, row, header))
    assert group.id == "the-quays"
    assert group.name == "The Quays"
    assert group.kind == "band"
    assert group.members == ("al-fenn", "bo-tarn")
    assert group.aliases == (Alias("The Quays", frozenset({"music"})), Alias("Quays", frozenset({"music"})))
