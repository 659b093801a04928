"""`aggregator index add` imports stories from files and tags their people."""

import json
from pathlib import Path

import pytest

from aggregator.people.spelling.language import detect_language
from aggregator.pipeline.exporting.exports import EXPORT_FIELDS
from tests.support.cli import CliRunner

FOREIGN_RECORD = (  # with field names that other programs use
    '{"headline": "Odalys Merrowick sells a loaf", "link": "https://quay.example/loaf", "date": "2026-11-05", '
    '"author": "Perpetua Lindgarth; Ada Marsh", "content": "Tavian Brightwater bought it."}'
)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["a.jsonl", "a.json", "a.csv", "a.tsv", "a.xlsx", "a.jsonl.gz", "a.csv.gz"])
def test_an_export_is_read_back(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    before = {record["url"]: (record["authors"], record["published"]) for record in run("export").records}
    run("export", "--out", str(populated_dir / name))
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{populated_dir / 'index'}")
    result = run("index", "add", str(populated_dir / name))
    assert result.returncode == 0
    assert result.stdout == f"{len(before)} stories added\n"
    assert {record["url"]: (record["authors"], record["published"]) for record in run("export").records} == before


def test_records_with_other_field_names_are_imported(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "others.jsonl").write_text(f"{FOREIGN_RECORD}\n\n{{}}\nnonsense\n", encoding="utf-8")
    result = run("index", "add", str(data_dir / "others.jsonl"), "--site", "quay")
    assert result.returncode == 3
    assert result.stdout == "1 story added\n"
    assert "record 3: it has no url" in result.stderr
    assert "record 4: line 4 is not JSON" in result.stderr
    (record,) = run("export").records
    assert tuple(record) == EXPORT_FIELDS
    assert record["site"] == "quay"
    assert record["authors"] == ["Perpetua Lindgarth", "Ada Marsh"]
    assert record["published"] == "2026-11-05T00:00:00Z"
    assert {person["name"] for person in record["people"]} == {"Odalys Merrowick", "Tavian Brightwater"}


def test_a_utf16_csv_with_semicolons_is_read(run: CliRunner, data_dir: Path) -> None:
    table = "Title;URL;Text\r\nCafé Été opens;https://quay.example/cafe;A quiet place.\r\n"
    (data_dir / "table.csv").write_bytes(table.encode("utf-16"))
    assert run("index", "add", str(data_dir / "table.csv")).stdout == "1 story added\n"
    assert run("export").records[0]["title"] == "Café Été opens"


def test_a_missing_file_is_an_error(run: CliRunner, data_dir: Path) -> None:
    result = run("index", "add", str(data_dir / "nowhere.jsonl"))
    assert result.returncode == 1
    assert "cannot be read" in result.stderr


def test_the_date_format_is_inferred_from_an_unambiguous_date(run: CliRunner, data_dir: Path) -> None:
    table = data_dir / "table.csv"
    rows = "{}Title,URL,Date\nThe quay opens,https://quay.example/{},{}\nThe lamp is lit,https://quay.example/{},{}\n"
    table.write_text(rows.format("Our stories\n\n", 1, "05/11/2026", 2, "25/11/2026"))
    assert run("index", "add", str(table)).stdout == "2 stories added\n"
    assert {record["published"] for record in run("export").records} == {"2026-11-05T00:00:00Z", "2026-11-25T00:00:00Z"}
    table.write_text(rows.format("", 5, "46331", 6, "46331.5"))
    run("index", "add", str(table))
    date_by_url = {record["url"]: record["published"] for record in run("export").records}
    assert date_by_url["https://quay.example/5"] == "2026-11-05T00:00:00Z"
    assert date_by_url["https://quay.example/6"] == "2026-11-05T12:00:00Z"
    table.write_text(rows.format("", 3, "05/11/2026", 4, "06/11/2026"))
    result = run("index", "add", str(table))
    assert result.returncode == 3
    assert "line 2: published: '05/11/2026' may be one of two days; write it as 2026-11-05" in result.stderr


def test_stories_are_imported_from_a_nested_api_response(run: CliRunner, data_dir: Path) -> None:
    article = {
        "title": {"rendered": "The quay &amp; <i>the</i>\u0000 lamp"},
        "link": "https://quay.example/story.php?id=1&section=lamp",
        "publishedAt": "2026-11-05T10:00:00Z",
        "author": {"name": "Ada Marsh"},
        "content": "<p>The lamp is <b>lit</b>.</p><p>It is new.</p>",
    }
    (data_dir / "answer.json").write_text(json.dumps({"status": "ok", "articles": [article]}, indent=2))
    assert run("index", "add", str(data_dir / "answer.json")).stdout == "1 story added\n"
    (record,) = run("export").records
    assert record["title"] == "The quay & the lamp"
    assert record["authors"] == ["Ada Marsh"]
    assert record["body"] == "The lamp is lit.\n\nIt is new."
    assert record["url"] == "https://quay.example/story.php?id=1&section=lamp"


def test_a_record_with_an_invalid_url_is_rejected(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "table.csv").write_text("Title,Link\nThe quay opens,open\n")
    result = run("index", "add", str(data_dir / "table.csv"))
    assert result.returncode == 3
    assert "line 2: url: 'open' is not a URL" in result.stderr


@pytest.mark.parametrize(
    ("text", "language"),
    [
        ("The singer has bought an old lighthouse and will live in it with her two dogs.", "en"),
        ("Die Sängerin hat einen alten Leuchtturm gekauft und will dort mit ihren zwei Hunden wohnen.", "de"),
        ("Sångerskan har köpt en gammal fyr och ska bo där med sina två hundar.", None),
        ("", None),
    ],
)
def test_the_language_is_detected_only_if_it_is_clear(text: str, language: str | None) -> None:
    assert detect_language(text) == language


@pytest.mark.parametrize(
    ("text", "body"),
    [
        ('{"title": "A loaf", "url": "https://quay.example/loaf", "snippet": "It was sold."}', "It was sold."),
        ("Headlines,Links,Excerpt,Text\nA loaf,https://quay.example/loaf,It was sold.,", "It was sold."),
        ("title,url,Snippet,Summary\nA loaf,https://quay.example/loaf,It was,It was sold.", "It was sold."),
    ],
)
def test_a_snippet_is_the_text_if_there_is_no_other(run: CliRunner, data_dir: Path, text: str, body: str) -> None:
    assert run("index", "add", "-", stdin=text.encode()).returncode == 0
    assert run("export").json["body"] == body


@pytest.mark.parametrize("text", ["", "The ferry left at dawn, and it was full of singers. " * 20])
def test_a_snippet_replaces_no_text_and_is_no_edit(run: CliRunner, data_dir: Path, text: str) -> None:
    snippet = "and it was full of singers. The ferry left"
    for column, value in (("Text", text), ("Snippet", snippet)):
        table = f'Title,URL,{column}\nA ferry sails,https://quay.example/ferry,"{value}"\n'
        (data_dir / "table.csv").write_text(table, encoding="utf-8")
        assert run("index", "add", str(data_dir / "table.csv")).stdout == "1 story added\n"
    story = run("export").json
    assert (story["body"], story["revision"], story["marks"]) == (text.strip() or snippet, 1, [])
