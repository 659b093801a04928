import csv
import io
import json
from pathlib import Path

from openpyxl import load_workbook

from aggregator.pipeline.exporting.exports import EXPORT_FIELDS
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import NOON, make_full_story


def test_all_stories_and_duplicates_are_exported_oldest_first(run: CliRunner, populated_dir: Path) -> None:
    result = run("export")
    assert result.records[0]["url"].endswith("/divorce")
    assert len(result.records) == 5
    assert result.records[-1]["published"] is None
    assert sum(record["duplicate_of"] is not None for record in result.records) == 1
    assert result.stderr == ""


def test_an_export_has_the_documented_fields(run: CliRunner, populated_dir: Path) -> None:
    assert tuple(run("export").records[0]) == EXPORT_FIELDS
    assert tuple(next(csv.reader(io.StringIO(run("export", "--format", "csv").stdout)))) == EXPORT_FIELDS


def test_options_narrow_an_export(run: CliRunner, populated_dir: Path) -> None:
    arguments = ("--celebrity", "Tavi B", "--site", "harbourpost", "--since", "2026-11-01", "--until", "2026-11-15")
    assert [record["title"] for record in run("export", *arguments).records] == ["Tavian Brightwater files for divorce"]


def test_an_export_to_a_file_is_complete_and_leaves_no_temporary_file(run: CliRunner, populated_dir: Path) -> None:
    target = populated_dir / "new" / "stories.jsonl"
    result = run("export", "--out", str(target))
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == f"wrote {target}: 5 stories\n"
    assert len([json.loads(line) for line in target.read_text(encoding="utf-8").splitlines()]) == 5
    assert [path.name for path in target.parent.iterdir()] == ["stories.jsonl"]


def test_the_extension_chooses_csv_unless_a_format_is_given(run: CliRunner, populated_dir: Path) -> None:
    target = populated_dir / "stories.CSV"
    run("export", "--out", str(target))
    assert target.read_text(encoding="utf-8").startswith("id,url,")
    run("export", "--out", str(target), "--format", "jsonl")
    assert target.read_text(encoding="utf-8").startswith("{")


def test_a_failed_export_leaves_the_file_as_it_was(run: CliRunner, populated_dir: Path) -> None:
    target = populated_dir / "stories.csv"
    target.write_text("before", encoding="utf-8")
    assert run("export", "--out", str(target), "--celebrity", "Nobody Known").returncode == 1
    assert target.read_text(encoding="utf-8") == "before"


def test_an_unwritable_path_is_an_error(run: CliRunner, populated_dir: Path) -> None:
    (populated_dir / "file").write_text("", encoding="utf-8")
    result = run("export", "--out", str(populated_dir / "file" / "stories.jsonl"))
    assert result.returncode == 1
    assert "cannot be written" in result.stderr


def test_a_folder_is_rejected_as_the_output_file(run: CliRunner, populated_dir: Path) -> None:
    (populated_dir / "taken" / "inner").mkdir(parents=True)
    result = run("export", "--out", str(populated_dir / "taken"))
    assert result.returncode == 1
    assert "cannot be written (it is a folder); give a file name" in result.stderr
    assert sorted(path.name for path in populated_dir.iterdir() if "taken" in path.name) == ["taken"]


def test_an_empty_index_exports_only_the_csv_header(run: CliRunner) -> None:
    assert run("export").stdout == ""
    assert run("export", "--format", "csv").stdout.count("\n") == 1


def test_a_workbook_has_no_formulas_and_truncates_long_cells(run: CliRunner, data_dir: Path) -> None:
    long_body = "A word. " * 5000
    fill_index(
        data_dir / "index",
        [
            make_full_story("sum", title="=1+1"),
            make_full_story("long", body=long_body),
            make_full_story("accents", title="Café Été"),
        ],
    )
    result = run("export", "--out", str(data_dir / "stories.xlsx"))
    assert "1 cells were truncated to Excel's limit of 32,767 characters" in result.stderr
    sheet = load_workbook(data_dir / "stories.xlsx").active
    assert sheet is not None
    names, *rows = sheet.iter_rows(values_only=True)
    assert names == EXPORT_FIELDS
    body_by_title = {row[EXPORT_FIELDS.index("title")]: row[EXPORT_FIELDS.index("body")] for row in rows}
    assert body_by_title.keys() == {"=1+1", "Odalys Merrowick opens a bakery", "Café Été"}
    assert str(body_by_title["Odalys Merrowick opens a bakery"]).endswith("[…]")
    assert {cell.data_type for row in sheet.iter_rows() for cell in row} <= {
        "s",
        "inlineStr",
        "d",  # a time
        "n",  # an empty cell
    }
    assert {row[EXPORT_FIELDS.index("published")] for row in rows} == {NOON.replace(tzinfo=None)}


def test_a_csv_for_excel_begins_with_a_byte_order_mark(run: CliRunner, populated_dir: Path) -> None:
    run("export", "--excel", "--out", str(populated_dir / "stories.csv"))
    assert (populated_dir / "stories.csv").read_bytes().startswith(b"\xef\xbb\xbfid,url,")


def test_an_unknown_extension_falls_back_to_json_lines(run: CliRunner, populated_dir: Path) -> None:
    assert "writing JSON Lines" in run("export", "--out", str(populated_dir / "stories.pdf")).stderr


def test_an_export_without_a_story_says_why(run: CliRunner, populated_dir: Path) -> None:
    stderr = run("export", "--site", "harborpost").stderr
    assert "searched for: site harborpost\nsites with stories: quaystreet, harbourpost" in stderr


def test_the_xls_extension_is_rejected(run: CliRunner, populated_dir: Path) -> None:
    assert "use .xlsx" in run("export", "--out", str(populated_dir / "stories.xls")).stderr
    assert not (populated_dir / "stories.xls").exists()


def test_a_json_file_is_one_document(run: CliRunner, populated_dir: Path) -> None:
    run("export", "--out", str(populated_dir / "stories.json"))
    assert len(json.loads((populated_dir / "stories.json").read_text(encoding="utf-8"))) == 5
    run("export", "--out", str(populated_dir / "stories.json"), "--site", "nowhere")
    assert json.loads((populated_dir / "stories.json").read_text(encoding="utf-8")) == []


def test_a_dash_is_standard_output(run: CliRunner, populated_dir: Path) -> None:
    assert run("export", "--out", "-").stdout == run("export").stdout
    assert not Path("-").exists()


def test_a_query_narrows_an_export(run: CliRunner, populated_dir: Path) -> None:
    assert [record["url"][-8:] for record in run("export", "--query", "url:*/divorce").records] == ["/divorce"]


def test_a_copy_cannot_have_a_query_with_a_time(run: CliRunner, populated_dir: Path) -> None:
    result = run("export", "--changes", "copy", "--query", "divorce -before:yesterday")
    assert "cannot be used with a time in --query" in result.stderr
    assert not (populated_dir / "copy").exists()
