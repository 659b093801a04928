"""A line, a cell or a document beyond its limit is refused by name, without being held in memory."""

import io
import json
import tracemalloc
from datetime import UTC, datetime
from zipfile import ZipFile

import openpyxl
import pytest

from aggregator.errors import BadInput
from aggregator.utils import (
    date_parsing,
    encodings,
    json_layout,
    json_lists,
    json_records,
    jsonlines,
    opendocument,
    spreadsheet,
    tables,
    time_expressions,
    workbook,
)
from tests.support.memory import allocating_less_than

LIMIT = 20_000
LONG_TEXT = "a " * 4_000_000
NAMESPACES = " ".join(f"xmlns:{kind}='urn:oasis:names:tc:opendocument:xmlns:{kind}:1.0'" for kind in ("table", "text"))
COLUMNS = {"title": ("title",), "text": ("text",)}


@pytest.fixture
def small_limits(monkeypatch):
    """For tests that would be slow at the real sizes. tests/test_limits.py checks the real values."""
    monkeypatch.setattr(encodings, "MAX_GUESSED_BYTES", 20_000)
    monkeypatch.setattr(jsonlines, "MAX_LINE_BYTES", LIMIT)
    monkeypatch.setattr(json_lists, "MAX_ITEM_CHARS", LIMIT)
    monkeypatch.setattr(json_lists, "CHUNK_CHARS", 1000)
    monkeypatch.setattr(json_records, "MAX_DOCUMENT_BYTES", 4 * LIMIT)
    monkeypatch.setattr(tables, "MAX_CELL_CHARS", LIMIT)
    monkeypatch.setattr(workbook, "CHUNK_BYTES", 1000)


def read_json(path):
    lines = json_records.read_json_records(path, lambda fields: "title" in fields)
    return [line.error or line.fields["title"] for line in lines]


def read_table(path):
    return [row.error or row.text("title") for row in tables.read_table(path, COLUMNS, ("title",))]


def read_in_little_memory(read, path):
    """The titles and errors, or the message with which the file is refused."""
    tracemalloc.start()
    try:
        return read(path)
    except BadInput as error:
        return [str(error)]
    finally:
        peak_bytes = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        assert peak_bytes < len(LONG_TEXT) / 4


@pytest.mark.slow
@pytest.mark.parametrize(
    ("read", "template", "titles"),
    [
        (read_json, '{"title": "Long", "text": "TEXT"}\n{"title": "Ferry"}\n', ["Ferry"]),
        (read_json, '{"title": "Long", "text": "TEXT"}\n', []),
        (read_json, '[{"title": "Long", "text": "TEXT"}]', []),
        (read_json, '{"items": [{"title": "Long", "text": "TEXT"}]}', []),
        (read_table, "title,text\nLong,TEXT\nFerry,Café\n", ["Ferry"]),
        (read_table, 'title;text\r\nLong;"First line\r\nTEXT\r\nlast line"\r\nFerry;\r\n', ["Ferry"]),
    ],
)
@pytest.mark.usefixtures("small_limits")
def test_a_long_line_is_refused_early(tmp_path, read, template, titles):
    path = tmp_path / "stories"
    path.write_bytes(template.replace("TEXT", LONG_TEXT).encode())
    error, *others = read_in_little_memory(read, path)
    assert ("20,000" in error, others) == (True, titles)


def test_a_single_record_beyond_the_limit_is_refused(tmp_path):
    path = tmp_path / "story.json"
    path.write_text(json.dumps({"title": "Long", "text": "a" * 17_000_000}))
    assert read_json(path) == ["it is longer than the limit of 16,777,216 bytes; shorten it"]


@pytest.mark.usefixtures("small_limits")
def test_a_cell_of_many_lines_is_refused_by_its_limit(tmp_path):
    path = tmp_path / "stories.csv"
    text = f"{'a' * 999}\n" * 30
    path.write_text(f'title,text\nLong,"{text}"\n')
    assert "limit of 20,000 characters" in read_table(path)[0]


def test_a_workbook_with_a_long_cell_is_refused(tmp_path):
    book = openpyxl.Workbook()
    book.active.append(["title", "text"])
    book.active.append(["Long", "TEXT"])  # openpyxl would cut a long text
    book.save(tmp_path / "short.xlsx")
    with ZipFile(tmp_path / "short.xlsx") as short, ZipFile(tmp_path / "stories.xlsx", "w") as long:
        for name in short.namelist():
            long.writestr(name, short.read(name).replace(b"TEXT", b"a" * 16_777_217))
    with pytest.raises(BadInput, match="limit of 16,777,216 bytes"):
        read_table(tmp_path / "stories.xlsx")


@pytest.mark.slow
@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig"])
@pytest.mark.usefixtures("small_limits")
def test_a_large_list_is_read_in_little_memory(tmp_path, charset):
    path = tmp_path / "stories.json"
    path.write_text(json.dumps([{"title": str(number), "text": "a" * 8000} for number in range(1000)]), charset)
    assert read_in_little_memory(read_json, path) == [str(number) for number in range(1000)]


def test_a_list_gives_the_same_items_in_pieces_of_any_size(monkeypatch, rng):
    values = [12345, -1.5e10, None, True, "a, ]", '"\\', [], [1, [2]], {"title": "]"}]
    for _ in range(200):
        monkeypatch.setattr(json_lists, "CHUNK_CHARS", rng.randint(1, 20))
        items = rng.choices(values, k=rng.randrange(6))
        text = json.dumps(items, indent=rng.choice((None, 2)))
        assert list(json_lists.read_json_list(io.StringIO(text))) == items


@pytest.mark.parametrize("text", ["[1, 2", '[1, {"a": }]', "[1 2]", "[1] [2]", "["])
def test_a_damaged_list_is_reported(text):
    with pytest.raises(ValueError, match="list"):
        list(json_lists.read_json_list(io.StringIO(text)))


def test_a_line_that_is_too_long_is_skipped_in_pieces(tmp_path):
    with (tmp_path / "stories.jsonl").open("w+b") as file:
        file.seek(150_000_000)  # a sparse file
        file.write(b"\n{}\n")
        file.seek(0)
        with allocating_less_than(100_000_000):
            assert [line.fields for line in jsonlines.load(file)] == [None, {}]


def test_a_list_item_that_is_too_deep_to_parse_is_reported():
    with pytest.raises(ValueError, match="record 1 is not JSON"):
        list(json_lists.read_json_list(io.StringIO("[" * 100_000)))


def test_a_document_that_is_too_deep_to_parse_is_reported(tmp_path):
    path = tmp_path / "stories.json"
    path.write_text("[" * 15_000 + "\n" + "[" * 15_000 + "\n" + "[" * 15_000)
    with pytest.raises(BadInput, match="is not valid JSON"):
        read_json(path)


@pytest.mark.parametrize(("depth", "is_found"), [(json_layout.MAX_DEPTH, True), (json_layout.MAX_DEPTH + 1, False)])
def test_a_list_of_records_is_searched_for_to_a_limited_depth(tmp_path, depth, is_found):
    path = tmp_path / "stories.json"
    path.write_text('{"data": ' * depth + '[{"title": "Ferry"}]' + "}" * depth)
    (line,) = json_records.read_json_records(path, lambda fields: "title" in fields)
    assert (line.fields == {"title": "Ferry"}) == is_found


@pytest.mark.parametrize(("text", "count"), [("Ferry", opendocument.MAX_REPEATS), ("", 1)])
def test_a_row_of_a_spreadsheet_is_repeated_a_limited_number_of_times(tmp_path, text, count):
    cell = f"<table:table-cell><text:p>{text}</text:p></table:table-cell>"
    row = f"<table:table-row table:number-rows-repeated='50000'>{cell}</table:table-row>"
    with ZipFile(tmp_path / "stories.ods", "w") as file:
        file.writestr("content.xml", f"<table:table {NAMESPACES}>{row}</table:table>")
    with opendocument.stream_sheets(tmp_path / "stories.ods") as sheets:
        (rows,) = [list(sheet) for sheet in sheets]
    assert len(rows) == count


def test_a_very_long_text_is_not_parsed_as_a_date():
    now = datetime(2026, 11, 20, tzinfo=UTC)
    assert date_parsing.parse_date("5 November 2026", now)
    assert date_parsing.parse_date("5 November".ljust(date_parsing.MAX_CHARS) + "2026", now) is None


def test_a_very_long_text_is_not_parsed_as_a_period():
    now = datetime(2026, 11, 20, tzinfo=UTC).replace(tzinfo=None)
    assert time_expressions.parse_period("the last week", now)
    assert time_expressions.parse_period("the " * time_expressions.MAX_CHARS + "last week", now) is None


def test_a_link_that_is_too_long_for_excel_is_written_as_text():
    urls = ["https://news.example/", "https://news.example/" + "a" * spreadsheet.MAX_LINK_CHARS]
    content, _ = spreadsheet.build_sheets({"stories": [[spreadsheet.Link(text="Ferry", url=url) for url in urls]]})
    cells = openpyxl.load_workbook(io.BytesIO(content)).active[1]
    assert [cell.hyperlink is not None for cell in cells] == [True, False]


@pytest.mark.usefixtures("small_limits")
def test_a_quotation_mark_that_is_never_closed_is_not_followed_to_the_end_of_the_file(tmp_path):
    path = tmp_path / "stories.csv"
    rows = f"Ferry,{'a' * 999}\n" * 100
    path.write_text(f'title,text\nLong,"never closed\n{rows}')
    error, *titles = read_table(path)
    assert "not closed within the limit of 20,000 characters" in error
    assert titles == ["Ferry"] * 100


@pytest.mark.usefixtures("small_limits")
def test_a_long_cell_of_many_short_paragraphs_is_refused(tmp_path):
    cells = ["<text:p>title</text:p>", f"<text:p>{'a' * 1000}</text:p>" * 30]
    rows = "".join(f"<table:table-row><table:table-cell>{cell}</table:table-cell></table:table-row>" for cell in cells)
    with ZipFile(tmp_path / "stories.ods", "w") as file:
        file.writestr("mimetype", opendocument.MIME_TYPE)
        file.writestr("content.xml", f"<table:table {NAMESPACES}>{rows}</table:table>")
    (error,) = read_table(tmp_path / "stories.ods")
    assert "limit of 20,000" in error
