import json
from pathlib import Path
from typing import Any

import pytest

from tests.support.cli import CliRunner
from tests.support.cluster_inputs import BAKERY, TRIAL, make_title_and_body
from tests.support.newsroom import make_full_story


def make_input_line(id: object, event: Any, seed: int, **fields: object) -> bytes:
    title, text = make_title_and_body(event, seed)
    return json.dumps({"id": id, "title": title, "text": text, **fields}).encode()


def test_assign_returns_the_cluster_of_each_story_in_order(run: CliRunner) -> None:
    stdin = b"\n".join(
        [
            make_input_line("a", BAKERY, 1),
            make_input_line(7, TRIAL, 2),
            make_input_line("c", BAKERY, 3),
            make_input_line("7", TRIAL, 4),
        ]
    )
    assert run("clusters", "assign", stdin=stdin).records == [
        {"id": "a", "cluster": "a"},
        {"id": 7, "cluster": 7},
        {"id": "c", "cluster": "a"},
        {"id": "7", "cluster": 7},
    ]


def test_a_much_later_story_starts_a_new_cluster(run: CliRunner, tmp_path: Path) -> None:
    file = tmp_path / "stories.jsonl"
    dates = ("2026-11-05T10:00:00Z", "2026-11-05T14:00", "2026-11-19")
    file.write_bytes(
        b"\n".join(make_input_line(number, TRIAL, number, published=date) for number, date in enumerate(dates))
    )
    assert [record["cluster"] for record in run("clusters", "assign", str(file)).records] == [0, 0, 2]


def test_an_invalid_line_does_not_stop_the_others(run: CliRunner) -> None:
    bad = (b"{broken", make_input_line(None, BAKERY, 1), make_input_line("a", BAKERY, 2), b'{"id": "x", "title": 1}')
    stdin = b"\n".join(
        (
            make_input_line("a", BAKERY, 1),
            *bad,
            make_input_line("y", BAKERY, 2, published="soon"),
            make_input_line("b", BAKERY, 3),
        )
    )
    first, broken, without_id, repeated_id, bad_title, bad_date, last = run("clusters", "assign", stdin=stdin).records
    assert first["cluster"] == "a"
    assert last["cluster"] == "a"
    assert broken["line"] == 2
    assert without_id["line"] == 3
    assert "earlier line" in repeated_id["error"]
    assert "title: 1 is not text" in bad_title["error"]
    assert "'soon' is not a timestamp" in bad_date["error"]


def test_a_missing_file_gives_a_one_line_error(run: CliRunner, tmp_path: Path) -> None:
    result = run("clusters", "assign", str(tmp_path / "nowhere.jsonl"))
    assert result.returncode == 1
    assert result.stdout == ""
    assert "nowhere.jsonl" in result.stderr
    assert result.stderr.count("\n") == 1


def test_cluster_ids_are_not_truncated_on_a_narrow_terminal(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TTY_COMPATIBLE", "1")  # as on a terminal
    monkeypatch.setenv("COLUMNS", "60")
    output = run("clusters", "list").stdout
    assert "Odalys Merrowick opens a bakery" in output
    assert make_full_story().id in output
