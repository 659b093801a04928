import json
from pathlib import Path
from typing import Any

from tests.support.cli import CliRunner
from tests.support.follow_ups import BACKGROUND, DEATH, HOSPITAL
from tests.support.wire_texts import EDITED_WIRE_TEXT, INDEPENDENT_TEXT, WIRE_TEXT


def write_jsonl(path: Path, *records: object) -> str:
    path.write_text("".join(f"{json.dumps(record)}\n" for record in records), encoding="utf-8")
    return str(path)


def write_docs(folder: Path) -> str:
    texts = {"wire": WIRE_TEXT, "copy": EDITED_WIRE_TEXT, "other": INDEPENDENT_TEXT}
    return write_jsonl(folder / "docs.jsonl", *({"id": key, "title": "t", "text": text} for key, text in texts.items()))


def test_pairs_are_scored_in_their_order(run: CliRunner, tmp_path: Path) -> None:
    pairs = write_jsonl(tmp_path / "pairs.jsonl", {"a": "wire", "b": "other"}, {"a": "copy", "b": "wire"})
    unrelated_pair, duplicate_pair = run(
        "duplicates", "score", "--docs", write_docs(tmp_path), "--pairs", pairs
    ).records
    assert unrelated_pair["a"] == "wire"
    assert unrelated_pair["b"] == "other"
    assert unrelated_pair["same"] is False
    assert duplicate_pair["a"] == "copy"
    assert duplicate_pair["b"] == "wire"
    assert duplicate_pair["same"] is True
    assert 0 <= unrelated_pair["score"] < duplicate_pair["score"] <= 1


def test_an_invalid_pair_does_not_stop_the_others(run: CliRunner, tmp_path: Path) -> None:
    pairs = write_jsonl(
        tmp_path / "pairs.jsonl", {"a": "wire", "b": "nobody"}, [1], {"a": ["x"]}, {"a": "wire", "b": "wire"}
    )
    unknown, array, incomplete, good = run(
        "duplicates", "score", "--docs", write_docs(tmp_path), "--pairs", pairs
    ).records
    assert "'nobody'" in unknown["error"]
    assert array["line"] == 2
    assert "expected {a, b}" in incomplete["error"]
    assert good["same"]


def test_an_unreadable_docs_file_gives_a_one_line_error(run: CliRunner, tmp_path: Path) -> None:
    pairs = write_jsonl(tmp_path / "pairs.jsonl")
    for path in (
        write_jsonl(tmp_path / "bad.jsonl", {"text": "no id"}),
        str(tmp_path / "nowhere.jsonl"),
        str(tmp_path),
    ):
        result = run("duplicates", "score", "--docs", path, "--pairs", pairs)
        assert result.returncode == 1
        assert result.stdout == ""
        assert result.stderr.count("\n") == 1
        assert path in result.stderr


def test_variants_of_a_url_are_the_same_page(run: CliRunner) -> None:
    url = "https://www.example.com/2026/11/bakery/?utm_source=x#top"
    assert run("urls", "same", url, "http://m.example.com/2026/11/bakery").stdout == "true\n"
    assert run("urls", "same", url, "https://example.com/2026/11/baker").stdout == "false\n"


def test_url_pairs_are_read_from_stdin(run: CliRunner) -> None:
    pairs: list[dict[str, Any]] = [
        {"a": "https://example.com/a-story", "b": "https://example.com/a-story?fbclid=1"},
        {"a": "no address", "b": "https://example.com/"},
        {"a": 1, "b": 2},
    ]
    stdin = b"\n".join([*(json.dumps(pair).encode() for pair in pairs), b"{broken"])
    same, bad, number, broken = run("urls", "same", stdin=stdin).records
    assert same == {**pairs[0], "same": True}
    assert "no address" in bad["error"]
    assert number["line"] == 3
    assert broken["line"] == 4


def test_a_single_url_is_rejected(run: CliRunner) -> None:
    result = run("urls", "same", "https://example.com/")
    assert result.returncode == 1
    assert "pass two" in result.stderr


def test_a_follow_up_is_derived_from_the_earlier_text_but_not_the_same(run, tmp_path):
    docs = ({"id": title, "title": title, "text": f"{opening}\n\n{BACKGROUND}"} for title, opening in (HOSPITAL, DEATH))
    (tmp_path / "docs").write_text("\n".join(map(json.dumps, docs)))
    (tmp_path / "pairs").write_text(json.dumps({"a": HOSPITAL[0], "b": DEATH[0]}))
    output = run("duplicates", "score", "--docs", str(tmp_path / "docs"), "--pairs", str(tmp_path / "pairs")).stdout
    assert json.loads(output)["score"] > 0.5
    assert not json.loads(output)["same"]
