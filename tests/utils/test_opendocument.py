"""A small OpenDocument file that unpacks to a huge one is never held in memory."""

import subprocess
import sys
from zipfile import ZIP_DEFLATED, ZipFile

import pytest

from aggregator.errors import BadInput
from aggregator.utils import opendocument, workbook
from tests.support.memory import allocating_less_than

NAMESPACES = " ".join(f"xmlns:{kind}='urn:oasis:names:tc:opendocument:xmlns:{kind}:1.0'" for kind in ("table", "text"))
ROW = "<table:table-row><table:table-cell><text:p>Ferry</text:p></table:table-cell></table:table-row>"


def write_spreadsheet(path, row_count, declared_bytes=None):
    """Write a sheet of equal rows, and return its real size when it is unpacked."""
    content = f"<table:table {NAMESPACES}>{ROW * row_count}</table:table>"
    with ZipFile(path, "w", ZIP_DEFLATED) as file:
        file.writestr("mimetype", opendocument.MIME_TYPE)
        file.writestr("content.xml", content)
        file.getinfo("content.xml").file_size = declared_bytes or len(content)
    return len(content)


def read_rows(path):
    with workbook.open_sheets(path) as (sheet,):
        return list(sheet)


def test_a_spreadsheet_that_declares_exactly_the_limit_is_read(tmp_path):
    path = tmp_path / "stories.ods"
    write_spreadsheet(path, 1000, 268_435_456)
    assert read_rows(path) == [["Ferry"]] * 1000


@pytest.mark.parametrize(
    ("declared_bytes", "message"),
    [(268_435_457, "stories.ods' is larger than the limit of 268,435,456 bytes"), (1000, "is not a readable workbook")],
)
def test_a_spreadsheet_that_declares_too_much_or_too_little_is_not_unpacked(tmp_path, declared_bytes, message):
    path = tmp_path / "stories.ods"
    size_bytes = write_spreadsheet(path, 50_000, declared_bytes)
    with allocating_less_than(size_bytes / 4), pytest.raises(BadInput, match=message):
        read_rows(path)


def test_only_the_start_of_an_oversized_media_type_is_unpacked(tmp_path):
    path = tmp_path / "people.ods"
    with ZipFile(path, "w", ZIP_DEFLATED) as file:
        file.writestr("mimetype", opendocument.MIME_TYPE + b" " * 20_000_000)
    with allocating_less_than(1_000_000):
        assert opendocument.is_spreadsheet(path)


def test_sheets_can_be_read_in_turns(tmp_path):
    repeated = ROW.replace("<table:table-cell>", "<table:table-cell table:number-columns-repeated='2'>")
    first = f"<table:table><table:table-row-group>{ROW}{repeated}</table:table-row-group></table:table>"
    second = f"<table:table>{ROW.replace('Ferry', 'Fähre') * 2}</table:table>"
    with ZipFile(tmp_path / "stories.ods", "w") as file:
        file.writestr("content.xml", f"<book {NAMESPACES}>{first}<table:table/>{second}</book>")
    with opendocument.stream_sheets(tmp_path / "stories.ods") as (english, empty, german):
        assert list(zip(german, english, strict=True)) == [(["Fähre"], ["Ferry"]), (["Fähre"], ["Ferry", "Ferry"])]
        assert list(empty) == []


# lxml allocates outside Python, where tracemalloc sees nothing.
MEASURE_GROWTH = """
import pathlib, re, sys
from aggregator.utils.workbook import open_sheets

def peak_kib():
    return int(re.search(r"VmHWM:\\s*(\\d+)", pathlib.Path("/proc/self/status").read_text())[1])

before = peak_kib()
with open_sheets(pathlib.Path(sys.argv[1])) as (sheet,):
    print(sum(1 for row in sheet), peak_kib() - before)
"""


def test_memory_does_not_grow_with_the_number_of_rows(tmp_path):
    write_spreadsheet(tmp_path / "stories.ods", 50_000)
    output = subprocess.check_output([sys.executable, "-c", MEASURE_GROWTH, tmp_path / "stories.ods"])
    row_count, growth_kib = map(int, output.split())
    assert row_count == 50_000
    assert growth_kib < 10_000
