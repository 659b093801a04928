"""`aggregator search --queries`."""

from pathlib import Path

import pytest

from tests.support.cli import CliRunner


def test_a_batch_of_queries_runs_against_the_index(run: CliRunner, populated_dir: Path) -> None:
    queries = b'{"qid": "a", "query": "divorce"}\n{"qid": 2, "query": "about:\\"Odalys Merrowick\\" lighthouse"}\n'
    result = run("search", "--queries", "-", "--format", "jsonl", stdin=queries)
    assert [(row["qid"], len(row["ids"])) for row in result.records] == [("a", 1), (2, 2)]
    other_index_result = run(
        "search", "--queries", "-", "--index", f"embedded:{populated_dir / 'empty'}", stdin=queries
    )
    assert [row["ids"] for row in other_index_result.records] == [[], []]


def test_a_batch_of_queries_runs_against_a_jsonl_file(run: CliRunner, data_dir: Path) -> None:
    stories, queries = data_dir / "stories.jsonl", data_dir / "queries.jsonl"
    stories.write_text(
        '{"id": "x", "title": "A bakery", "text": "Odalys Merrowick baked bread."}\n'
        '{"id": "y", "title": "A mill", "text": "The miller ground corn.", "published": "2026-11-05"}\n'
    )
    queries.write_text('{"qid": 1, "query": "the merrow"}\n{"qid": 2, "query": "published:2026-11"}\n')
    result = run("search", "--from-jsonl", str(stories), "--queries", str(queries), "--format", "jsonl")
    assert result.records == [{"qid": 1, "ids": ["x"]}, {"qid": 2, "ids": ["y"]}]
    assert result.stderr == "2 stories\n"


def test_a_bad_line_never_stops_the_rest_of_a_batch(run: CliRunner, data_dir: Path) -> None:
    stories = data_dir / "stories.jsonl"
    stories.write_text('{"title": "A mill"}\nnonsense\n{"id": "x", "title": "A bakery"}\n')
    result = run("search", "--from-jsonl", str(stories), "--queries", "-", stdin=b'[]\n{"qid": 1, "query": "bakery"}\n')
    bad, good = result.records
    assert bad["qid"] is None
    assert bad["ids"] == []
    assert "line 1 is not a JSON object" in bad["error"]
    assert good == {"qid": 1, "ids": ["x"]}
    assert "skipped: line 1 has no id" in result.stderr
    assert "skipped: line 2 is not JSON" in result.stderr


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--from-jsonl", "stories.jsonl"], "requires --queries"),
        (["--queries", "nowhere.jsonl"], "--queries 'nowhere.jsonl' cannot be read"),
        (["--from-jsonl", "nowhere.jsonl", "--queries", "-"], "--from-jsonl 'nowhere.jsonl' cannot be read"),
    ],
)
def test_invalid_batch_options_give_a_one_line_error(
    run: CliRunner, data_dir: Path, arguments: list[str], message: str
) -> None:
    result = run("search", *arguments, stdin=b'{"query": "x"}\n')
    assert result.returncode == 1
    assert result.stdout == ""
    assert result.stderr.count("\n") == 1
    assert message in result.stderr
