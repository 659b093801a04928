"""Stories of files come into the index with their people."""

import json
from pathlib import Path

import pytest

from aggregator.people.spelling.language import detect_language
from aggregator.pipeline.exports import EXPORT_FIELDS
from tests.cli.conftest import Command

OTHERS = (  # as other programs write them
    '{"headline": "Odalys Merrowick sells a loaf", "link": "https://quay.example/loaf", "date": "2026-11-05", '
    '"author": "Perpetua Lindgarth; Ada Marsh", "content": "Tavian Brightwater bought it."}'
)


@pytest.mark.parametrize("name", ["a.jsonl", "a.json", "a.csv", "a.tsv", "a.xlsx", "a.jsonl.gz", "a.csv.gz"])
def test_an_export_is_read_back(run: Command, filled: Path, monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    before = {one["url"]: (one["authors"], one["published"]) for one in run("export").records}
    run("export", "--out", str(filled / name))
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{filled / 'index'}")
    added = run("index", "add", str(filled / name))
    assert added.status == 0
    assert added.out == f"{len(before)} stories added\n"
    assert {one["url"]: (one["authors"], one["published"]) for one in run("export").records} == before


def test_records_of_another_program_are_stories(run: Command, home: Path) -> None:
    (home / "others.jsonl").write_text(f"{OTHERS}\n\n{{}}\nnonsense\n", encoding="utf-8")
    added = run("index", "add", str(home / "others.jsonl"), "--site", "quay")
    assert added.status == 3
    assert added.out == "1 stories added\n"
    assert "record 3: it has no url" in added.err
    assert "record 4: line 4 is not JSON" in added.err
    (record,) = run("export").records
    assert tuple(record) == EXPORT_FIELDS
    assert record["site"] == "quay"
    assert record["authors"] == ["Perpetua Lindgarth", "Ada Marsh"]
    assert record["published"] == "2026-11-05T00:00:00Z"
    assert {person["name"] for person in record["people"]} == {"Odalys Merrowick", "Tavian Brightwater"}


def test_a_table_with_semicolons_from_windows_is_read(run: Command, home: Path) -> None:
    table = "Title;URL;Text\r\nCafé Été opens;https://quay.example/cafe;A quiet place.\r\n"
    (home / "table.csv").write_bytes(table.encode("utf-16"))
    assert run("index", "add", str(home / "table.csv")).out == "1 stories added\n"
    assert run("export").records[0]["title"] == "Café Été opens"


def test_a_file_that_is_not_there_is_one_sentence(run: Command, home: Path) -> None:
    ended = run("index", "add", str(home / "nowhere.jsonl"))
    assert ended.status == 1
    assert "cannot be read" in ended.err


def test_days_of_the_country_are_read_by_a_date_that_allows_one_reading(run: Command, home: Path) -> None:
    table = home / "table.csv"
    rows = "{}Title,URL,Date\nThe quay opens,https://quay.example/{},{}\nThe lamp is lit,https://quay.example/{},{}\n"
    table.write_text(rows.format("Our stories\n\n", 1, "05/11/2026", 2, "25/11/2026"))
    assert run("index", "add", str(table)).out == "2 stories added\n"
    assert {one["published"] for one in run("export").records} == {"2026-11-05T00:00:00Z", "2026-11-25T00:00:00Z"}
    table.write_text(rows.format("", 5, "46331", 6, "46331.5"))
    run("index", "add", str(table))
    days = {one["url"]: one["published"] for one in run("export").records}
    assert days["https://quay.example/5"] == "2026-11-05T00:00:00Z"
    assert days["https://quay.example/6"] == "2026-11-05T12:00:00Z"
    table.write_text(rows.format("", 3, "05/11/2026", 4, "06/11/2026"))
    ended = run("index", "add", str(table))
    assert ended.status == 3
    assert "line 2: published: '05/11/2026' may be one of two days; write it as 2026-11-05" in ended.err


def test_the_answer_of_a_programming_interface_has_stories(run: Command, home: Path) -> None:
    told = {
        "title": {"rendered": "The quay &amp; <i>the</i>\u0000 lamp"},
        "link": "https://quay.example/story.php?id=1&section=lamp",
        "publishedAt": "2026-11-05T10:00:00Z",
        "author": {"name": "Ada Marsh"},
        "content": "<p>The lamp is <b>lit</b>.</p><p>It is new.</p>",
    }
    (home / "answer.json").write_text(json.dumps({"status": "ok", "articles": [told]}, indent=2))
    assert run("index", "add", str(home / "answer.json")).out == "1 stories added\n"
    (record,) = run("export").records
    assert record["title"] == "The quay & the lamp"
    assert record["authors"] == ["Ada Marsh"]
    assert record["body"] == "The lamp is lit.\n\nIt is new."
    assert record["url"] == "https://quay.example/story.php?id=1&section=lamp"


def test_a_word_is_no_address(run: Command, home: Path) -> None:
    (home / "table.csv").write_text("Title,Link\nThe quay opens,open\n")
    ended = run("index", "add", str(home / "table.csv"))
    assert ended.status == 3
    assert "line 2: url: 'open' is not a URL" in ended.err


@pytest.mark.parametrize(
    ("text", "language"),
    [
        ("The singer has bought an old lighthouse and will live in it with her two dogs.", "en"),
        ("Die Sängerin hat einen alten Leuchtturm gekauft und will dort mit ihren zwei Hunden wohnen.", "de"),
        ("Sångerskan har köpt en gammal fyr och ska bo där med sina två hundar.", None),
        ("", None),
    ],
)
def test_the_language_of_a_record_is_found_if_its_words_are_clear(text: str, language: str | None) -> None:
    assert detect_language(text) == language
