import csv
import io
import json
from pathlib import Path

from openpyxl import load_workbook

from aggregator.pipeline.exports import EXPORT_FIELDS
from tests.cli.conftest import Command
from tests.newsroom import NOON, fill, story


def test_every_story_is_exported_oldest_first_with_its_copies(run: Command, filled: Path) -> None:
    ended = run("export")
    assert ended.records[0]["url"].endswith("/divorce")
    assert len(ended.records) == 5
    assert ended.records[-1]["published"] is None
    assert sum(record["duplicate_of"] is not None for record in ended.records) == 1
    assert ended.err == ""


def test_an_export_has_the_fields_of_the_contract(run: Command, filled: Path) -> None:
    assert tuple(run("export").records[0]) == EXPORT_FIELDS
    assert tuple(next(csv.reader(io.StringIO(run("export", "--format", "csv").out)))) == EXPORT_FIELDS


def test_options_narrow_an_export(run: Command, filled: Path) -> None:
    arguments = ("--celebrity", "Tavi B", "--site", "harbourpost", "--since", "2026-11-01", "--until", "2026-11-15")
    assert [record["title"] for record in run("export", *arguments).records] == ["Tavian Brightwater files for divorce"]


def test_an_export_to_a_file_is_whole_and_leaves_nothing_beside_it(run: Command, filled: Path) -> None:
    target = filled / "new" / "stories.jsonl"
    ended = run("export", "--out", str(target))
    assert ended.status == 0
    assert ended.out == ""
    assert ended.err == f"wrote {target}: 5 stories\n"
    assert len([json.loads(line) for line in target.read_text(encoding="utf-8").splitlines()]) == 5
    assert [path.name for path in target.parent.iterdir()] == ["stories.jsonl"]


def test_a_file_that_ends_in_csv_is_csv(run: Command, filled: Path) -> None:
    target = filled / "stories.CSV"
    run("export", "--out", str(target))
    assert target.read_text(encoding="utf-8").startswith("id,url,")
    run("export", "--out", str(target), "--format", "jsonl")
    assert target.read_text(encoding="utf-8").startswith("{")


def test_a_failed_export_leaves_the_file_as_it_was(run: Command, filled: Path) -> None:
    target = filled / "stories.csv"
    target.write_text("before", encoding="utf-8")
    assert run("export", "--out", str(target), "--celebrity", "Nobody Known").status == 1
    assert target.read_text(encoding="utf-8") == "before"


def test_a_place_that_cannot_be_written_is_one_sentence(run: Command, filled: Path) -> None:
    (filled / "file").write_text("", encoding="utf-8")
    ended = run("export", "--out", str(filled / "file" / "stories.jsonl"))
    assert ended.status == 1
    assert "cannot be written" in ended.err


def test_a_folder_is_no_file_to_write(run: Command, filled: Path) -> None:
    (filled / "taken" / "inner").mkdir(parents=True)
    ended = run("export", "--out", str(filled / "taken"))
    assert ended.status == 1
    assert "cannot be written (it is a folder); give a file name" in ended.err
    assert sorted(path.name for path in filled.iterdir() if "taken" in path.name) == ["taken"]


def test_an_empty_index_exports_nothing_and_a_header(run: Command) -> None:
    assert run("export").out == ""
    assert run("export", "--format", "csv").out.count("\n") == 1


def test_a_workbook_has_each_text_as_text(run: Command, home: Path) -> None:
    long = "A word. " * 5000
    fill(home / "index", [story("sum", title="=1+1"), story("long", body=long), story("accents", title="Café Été")])
    ended = run("export", "--out", str(home / "stories.xlsx"))
    assert "1 cells were truncated to Excel's limit of 32,767 characters" in ended.err
    sheet = load_workbook(home / "stories.xlsx").active
    assert sheet is not None
    names, *rows = sheet.iter_rows(values_only=True)
    assert names == EXPORT_FIELDS
    told = {row[EXPORT_FIELDS.index("title")]: row[EXPORT_FIELDS.index("body")] for row in rows}
    assert told.keys() == {"=1+1", "Odalys Merrowick opens a bakery", "Café Été"}
    assert str(told["Odalys Merrowick opens a bakery"]).endswith("[…]")
    assert {cell.data_type for row in sheet.iter_rows() for cell in row} <= {
        "s",
        "inlineStr",
        "d",  # a time
        "n",  # an empty cell
    }
    assert {row[EXPORT_FIELDS.index("published")] for row in rows} == {NOON.replace(tzinfo=None)}


def test_a_csv_for_excel_begins_with_a_byte_order_mark(run: Command, filled: Path) -> None:
    run("export", "--excel", "--out", str(filled / "stories.csv"))
    assert (filled / "stories.csv").read_bytes().startswith(b"\xef\xbb\xbfid,url,")


def test_an_ending_that_means_no_format_is_reported(run: Command, filled: Path) -> None:
    assert "writing JSON Lines" in run("export", "--out", str(filled / "stories.pdf")).err


def test_an_export_without_a_story_says_why(run: Command, filled: Path) -> None:
    told = run("export", "--site", "harborpost").err
    assert "searched for: site harborpost\nsites with stories: quaystreet, harbourpost" in told


def test_a_spreadsheet_that_cannot_be_written_is_rejected(run: Command, filled: Path) -> None:
    assert "use .xlsx" in run("export", "--out", str(filled / "stories.xls")).err
    assert not (filled / "stories.xls").exists()


def test_a_json_file_is_one_document(run: Command, filled: Path) -> None:
    run("export", "--out", str(filled / "stories.json"))
    assert len(json.loads((filled / "stories.json").read_text(encoding="utf-8"))) == 5
    run("export", "--out", str(filled / "stories.json"), "--site", "nowhere")
    assert json.loads((filled / "stories.json").read_text(encoding="utf-8")) == []


def test_a_dash_is_standard_output(run: Command, filled: Path) -> None:
    assert run("export", "--out", "-").out == run("export").out
    assert not Path("-").exists()
