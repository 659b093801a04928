"""A list with one name on each line needs no header."""

from pathlib import Path

import pytest
from openpyxl import Workbook

from aggregator.errors import BadInput
from aggregator.people.gazetteer.imports.foreign import InvalidRow, PersonRow, read_rows

NAMES = ["Ansel Quarrington", "Bryony Fallowmere", "21 Herons"]


def read_names(path: Path) -> list[str]:
    return [row.name for row in read_rows(path) if isinstance(row, PersonRow)]


@pytest.mark.parametrize(
    "text",
    [
        "Ansel Quarrington\nBryony Fallowmere\n21 Herons",
        "\ufeff\r\nAnsel Quarrington \r\n\r\nBryony Fallowmere\r\n21 Herons\r\n",
        "# actors\n- Ansel Quarrington\n- Bryony Fallowmere\n# rappers\n- 21 Herons\n",
        "Our celebrities 2026\n1. Ansel Quarrington\n2. Bryony Fallowmere (actor)\n3. 21 Herons\n",
        '"Ansel Quarrington",\n"Bryony Fallowmere",\n"21 Herons",\n',
        "Glimmerton guests\n\nAnsel Quarrington\nBryony Fallowmere\n21 Herons\n",
        "Quarrington, Ansel\nBryony Fallowmere\n21 Herons\n",
    ],
)
def test_every_name_is_read_including_the_first(tmp_path: Path, text: str) -> None:
    (tmp_path / "stars.txt").write_bytes(text.encode())
    assert read_names(tmp_path / "stars.txt") == NAMES


def test_a_sheet_with_one_column_is_a_list_too(tmp_path: Path) -> None:
    book = Workbook()
    for name in NAMES:
        book.active.append([name])
    book.save(tmp_path / "stars.xlsx")
    assert read_names(tmp_path / "stars.xlsx") == NAMES


def test_a_heading_and_a_line_that_is_no_name_are_reported(tmp_path: Path) -> None:
    lines = ["Guest list", *NAMES, "Corwin Tathersall, Jr.", "Delphine Marrowgate, singer"]
    (tmp_path / "stars.txt").write_text("\n".join(lines))
    notes: list[str] = []
    *_, with_suffix, with_note = read_rows(tmp_path / "stars.txt", notes.append)
    assert "line 1 was taken as a heading: 'Guest list'" in notes[0]
    assert with_suffix.name == "Corwin Tathersall, Jr."
    assert with_note == InvalidRow(5, "is not just a name: 'Delphine Marrowgate, singer'")


@pytest.mark.parametrize(
    "text",
    [
        "Ansel Quarrington,singer,1990\nBryony Fallowmere,actor,1985\n",
        "https://news.example/feed\nhttps://quay.example/feed\n",
        "The ferry to Ober was late again on Monday.\nNobody on the quay was at all surprised.\n",
        "occupation\nopera singer\nfilm actor\n",
    ],
)
def test_another_file_without_a_column_for_names_is_refused(tmp_path: Path, text: str) -> None:
    (tmp_path / "stars.txt").write_text(text)
    with pytest.raises(BadInput, match="column 'name' is missing"):
        read_names(tmp_path / "stars.txt")


@pytest.mark.parametrize("line", ["Delphine Marrowgate - singer", "Delphine Marrowgate, Corwin Tathersall"])
def test_a_line_with_a_note_or_a_second_name_makes_no_person(tmp_path: Path, line: str) -> None:
    (tmp_path / "stars.txt").write_text("\n".join([*NAMES, line]))
    *_, last = read_rows(tmp_path / "stars.txt")
    assert isinstance(last, InvalidRow)
