"""Workbooks as people bring them: with several sheets, merged cells, comments and formatted empty rows."""

import tracemalloc
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from openpyxl import Workbook
from openpyxl.utils import range_boundaries

from aggregator.utils.opendocument import MIME_TYPE
from aggregator.utils.tables import read_cells, read_table

COLUMNS = {"name": ("name",), "to": ("to",)}
HEADER = ("Name", "To")
NAMESPACES = " ".join(
    f"xmlns:{kind}='urn:oasis:names:tc:opendocument:xmlns:{kind}:1.0'" for kind in ("office", "table", "text", "style")
)


def write_excel(path, sheets, merged=(), hidden=()):
    book = Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        sheet.sheet_state = "hidden" if name in hidden else "visible"
        for row in rows:
            sheet.append(row)
    book.active = next(n for n, name in enumerate(sheets) if name not in hidden)
    for cells in merged:
        book.worksheets[0].merge_cells(cells)
    book.save(path)


def write_opendocument(path, sheets, merged=(), hidden=()):
    heights = {(top, left): bottom - top + 1 for left, top, _, bottom in map(range_boundaries, merged)}
    xml = "<style:style style:name='hidden'><style:table-properties table:display='false'/></style:style>"
    for name, rows in sheets.items():
        xml += f"<table:table table:name='{name}' table:style-name='{'hidden' if name in hidden else 'shown'}'>"
        for line, row in enumerate(rows, 1):
            xml += "<table:table-row>"
            for column, text in enumerate(row, 1):
                content = text if "<text:p>" in text else f"<text:p>{text}</text:p>"
                height = heights.get((line, column), 1)
                xml += f"<table:table-cell table:number-rows-spanned='{height}'>{content}</table:table-cell>"
            xml += "</table:table-row>"
        xml += "</table:table>"
    with ZipFile(path, "w") as file:
        file.writestr("mimetype", MIME_TYPE)
        file.writestr("content.xml", f"<office:body {NAMESPACES}>{xml}</office:body>")


@pytest.fixture(params=[write_excel, write_opendocument])
def write(request):
    return request.param


@pytest.fixture
def path(tmp_path):
    return tmp_path / "book"


def read(path):
    notes = []
    rows = read_table(path, COLUMNS, ("name",), notes.append)
    return [(f"line {row.line}", row.text("name"), row.text("to")) for row in rows], notes


SHEETS = {
    "Old": [HEADER, ("Cy", "c")],
    "Stage": [HEADER, ("Ada", "a")],
    "Blank": [],
    "Music": [("Our musicians",), ("to", "name"), ("b", "Ben")],
    "Notes": [("Ask Nell",)],
}


def test_the_first_visible_table_is_read_and_the_other_sheets_are_named(write, path):
    write(path, SHEETS, hidden=["Old"])
    rows, (note,) = read(path)
    assert rows == [("line 2", "Ada", "a")]
    assert "not read: 'Old' (hidden), 'Music', 'Notes'." in note


@pytest.mark.parametrize(
    "drafts", [[HEADER, ("Ben", "b")], [(*HEADER, "Hold until"), ("Ben", "b", "May")]], ids=["same", "wider"]
)
def test_a_later_sheet_of_drafts_is_named_and_not_read(write, path, drafts):
    write(path, {"Cover": [("Name", "Our desk")], "Published": [("May",), HEADER, ("Ada", "a")], "Drafts": drafts})
    notes = []
    assert [row.text("name") for row in read_table(path, COLUMNS, ("name", "to"), notes.append)] == ["Ada"]
    assert notes == ["sheets that are not read: 'Cover', 'Drafts'. To import one, save it as a file of its own"]


def test_a_list_without_a_header_names_the_other_sheets(write, path):
    write(path, {"Stage": [("Ada",)], "Music": [("Ben",)]})
    notes = []
    assert list(read_cells(path, notes.append)) == [(1, ["Ada"])]
    assert "'Music'" in notes[0]


def test_a_merged_cell_counts_for_all_its_rows(write, path):
    write(path, {"Watches": [HEADER, ("Ada", "desk"), ("Ben",), ("Cy", ""), ("Di",)]}, merged=["B2:B4"])
    assert [to for _, _, to in read(path)[0]] == ["desk", "desk", "desk", ""]


def test_a_merged_cell_counts_only_in_its_first_column(write, path):
    write(path, {"Watches": [(*HEADER, "Note"), ("Ada", "", "x"), ("", "", "y")]}, merged=["A2:B3"])
    assert read(path)[0] == [("line 2", "Ada", ""), ("line 3", "Ada", "")]


def test_a_merged_header_is_no_value(write, path):
    write(path, {"Watches": [HEADER, ("Ada", "")]}, merged=["B1:B2"])
    assert read(path)[0] == [("line 2", "Ada", "")]


def test_a_record_that_is_merged_over_two_rows_is_read_once(write, path):
    write(path, {"Watches": [HEADER, ("Ada", "a"), ("", ""), ("Ben", "b")]}, merged=["A2:A3", "B2:B3"])
    assert read(path)[0] == [("line 2", "Ada", "a"), ("line 4", "Ben", "b")]


def test_a_cell_is_read_without_its_comment_and_with_its_white_space(path):
    comment = "<office:annotation><text:p>Ask the lawyer</text:p></office:annotation>"
    text = "<text:p>Ada<text:line-break/>van<text:s/>der<text:tab/>Lind</text:p>"
    write_opendocument(path, {"Stage": [HEADER, (comment + text, comment)]})
    assert read(path)[0] == [("line 2", "Ada\nvan der\tLind", "")]


@pytest.mark.parametrize("empty_row", ['<row r="{0}" ht="15"/>', '<row ht="15" r="{0}"><c r="A{0}" s="0"/></row>'])
def test_formatted_empty_rows_take_no_memory_and_keep_the_line_numbers(tmp_path, path, empty_row):
    write_excel(tmp_path / "short.xlsx", {"Stage": [HEADER, ("Ada", "a")]})
    padding = "".join(map(empty_row.format, range(3, 30_000)))
    last_row = '<row r="30000"><c r="A30000" t="inlineStr"><is><t>Ben</t></is></c></row></sheetData>'
    with ZipFile(tmp_path / "short.xlsx") as short, ZipFile(path, "w", ZIP_DEFLATED) as padded:
        for name in short.namelist():
            padded.writestr(name, short.read(name).replace(b"</sheetData>", (padding + last_row).encode()))
    tracemalloc.start()
    try:
        rows, _ = read(path)
        _, peak_bytes = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert rows == [("line 2", "Ada", "a"), ("line 30000", "Ben", "")]
    assert peak_bytes < 5_000_000
