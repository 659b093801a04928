"""`aggregator search --queries`."""

from pathlib import Path

import pytest

from tests.cli.conftest import Command


def test_many_queries_are_answered_over_the_index(run: Command, filled: Path) -> None:
    asked = b'{"qid": "a", "query": "divorce"}\n{"qid": 2, "query": "about:\\"Odalys Merrowick\\" lighthouse"}\n'
    ended = run("search", "--queries", "-", "--format", "jsonl", stdin=asked)
    assert [(row["qid"], len(row["ids"])) for row in ended.records] == [("a", 1), (2, 2)]
    elsewhere = run("search", "--queries", "-", "--index", f"embedded:{filled / 'empty'}", stdin=asked)
    assert [row["ids"] for row in elsewhere.records] == [[], []]


def test_many_queries_are_answered_over_the_stories_of_a_file(run: Command, home: Path) -> None:
    stories, asked = home / "stories.jsonl", home / "queries.jsonl"
    stories.write_text(
        '{"id": "x", "title": "A bakery", "text": "Odalys Merrowick baked bread."}\n'
        '{"id": "y", "title": "A mill", "text": "The miller ground corn.", "published": "2026-11-05"}\n'
    )
    asked.write_text('{"qid": 1, "query": "the merrow"}\n{"qid": 2, "query": "published:2026-11"}\n')
    ended = run("search", "--from-jsonl", str(stories), "--queries", str(asked), "--format", "jsonl")
    assert ended.records == [{"qid": 1, "ids": ["x"]}, {"qid": 2, "ids": ["y"]}]
    assert ended.err == "2 stories\n"


def test_a_bad_line_never_stops_the_rest_of_a_batch(run: Command, home: Path) -> None:
    stories = home / "stories.jsonl"
    stories.write_text('{"title": "A mill"}\nnonsense\n{"id": "x", "title": "A bakery"}\n')
    ended = run("search", "--from-jsonl", str(stories), "--queries", "-", stdin=b'[]\n{"qid": 1, "query": "bakery"}\n')
    bad, good = ended.records
    assert bad["qid"] is None
    assert bad["ids"] == []
    assert "line 1 is not a JSON object" in bad["error"]
    assert good == {"qid": 1, "ids": ["x"]}
    assert "skipped: line 1 has no id" in ended.err
    assert "skipped: line 2 is not JSON" in ended.err


@pytest.mark.parametrize(
    ("arguments", "why"),
    [
        (["--from-jsonl", "stories.jsonl"], "requires --queries"),
        (["--queries", "nowhere.jsonl"], "--queries 'nowhere.jsonl' cannot be read"),
        (["--from-jsonl", "nowhere.jsonl", "--queries", "-"], "--from-jsonl 'nowhere.jsonl' cannot be read"),
    ],
)
def test_a_batch_that_cannot_be_asked_is_one_sentence(run: Command, home: Path, arguments: list[str], why: str) -> None:
    ended = run("search", *arguments, stdin=b'{"query": "x"}\n')
    assert ended.status == 1
    assert ended.out == ""
    assert ended.err.count("\n") == 1
    assert why in ended.err
