"""Reading tables in any encoding and spreadsheet format."""

from datetime import date
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import Workbook

from aggregator.errors import BadInput
from aggregator.utils.tables import Row, parse_integer, read_table

COLUMNS = {"name": ("name", "who"), "born": ("born", "year of birth")}


def read_rows(path: Path) -> list[Row]:
    return list(read_table(path, COLUMNS, ("name",)))


def write_table(folder: Path, text: str, charset: str = "utf-8") -> Path:
    path = folder / "table.csv"
    path.write_bytes(text.encode(charset))
    return path


@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_every_charset_gives_the_same_cells(tmp_path: Path, charset: str) -> None:
    assert read_rows(write_table(tmp_path, "name\tborn\r\nRenée\t1994\r\n", charset)) == [
        Row(2, {"name": ("Renée",), "born": ("1994",)})
    ]


def test_a_row_with_more_cells_than_the_header_is_reported_with_its_line(tmp_path: Path) -> None:
    good, bad = read_rows(write_table(tmp_path, "A title\n\nwho,born\nAda,1990\nAda,Marsh,1990\n"))
    assert good.line == 4
    assert good.error == ""
    assert bad.line == 5
    assert bad.error == "has 3 columns, not 2; quote any text that contains the separator"


def test_a_workbook_is_read_from_the_sheet_that_has_the_table(tmp_path: Path) -> None:
    book = Workbook()
    book.create_sheet("notes", 0).append(["Exported", date(2026, 11, 5)])
    sheet = book["Sheet"]
    for cells in ([], [None, "Year of birth", "Name"], [None, date(1994, 2, 1), "Ada"], [None, 1990.0, "Ben"]):
        sheet.append(cells)
    book.save(tmp_path / "table.xlsx")
    assert [(row.text("name"), row.text("born")) for row in read_rows(tmp_path / "table.xlsx")] == [
        ("Ada", "1994-02-01"),
        ("Ben", "1990"),
    ]


@pytest.mark.parametrize(
    "start", [b"PK\x03\x04 cut off", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", b"%PDF-1.7", b"\r\n<table>"]
)
def test_an_unreadable_workbook_is_rejected_with_advice(tmp_path: Path, start: bytes) -> None:
    path = tmp_path / "table.xls"
    path.write_bytes(start)
    with pytest.raises(BadInput, match=r"save it as \.xlsx or CSV"):
        read_rows(path)


@pytest.mark.parametrize(
    ("text", "number"),
    [
        *((text, 1994) for text in ("1994", "1,994", "1.994", "1 994", "1994.0", "1994,0", "1.994E+3", "１９９４")),
        ("12.5", None),
        ("1,99", None),
        ("n/a", None),
        ("", None),
    ],
)
def test_parse_integer_accepts_only_whole_numbers(text: str, number: int | None) -> None:
    assert parse_integer(text) == number


def test_an_opendocument_spreadsheet_is_read(tmp_path: Path) -> None:
    namespaces = {kind: f"urn:oasis:names:tc:opendocument:xmlns:{kind}:1.0" for kind in ("office", "table", "text")}
    declarations = " ".join(f"xmlns:{kind}='{name}'" for kind, name in namespaces.items())
    cell_template = "<table:table-cell><text:p>{}</text:p></table:table-cell>"
    cells = (
        cell_template.format("name") + cell_template.format("born"),
        cell_template.format("Zoë") + "<table:table-cell office:value='1994'/>",
    )
    end = "<table:table-cell table:number-columns-repeated='16000'/>"
    table = "".join(f"<table:table-row>{row}{end}</table:table-row>" for row in cells)
    with ZipFile(tmp_path / "table.ods", "w") as file:
        file.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        file.writestr("content.xml", f"<office:body {declarations}><table:table>{table}</table:table></office:body>")
    assert [(row.text("name"), row.text("born")) for row in read_rows(tmp_path / "table.ods")] == [("Zoë", "1994")]
