from datetime import timedelta
from pathlib import Path

import pytest

from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import NOON, ODALYS, TAVIAN, make_full_story
from tests.support.stories import make_named_person, unique_body

PERIOD = ("--since", "2026-11-01", "--until", "2026-11-20")


@pytest.fixture
def shared_stories(data_dir: Path) -> None:
    """Odalys is in three stories, with Tavian in two of them."""
    fill_index(
        data_dir / "index",
        [
            make_full_story("a"),
            make_full_story("b", title="Another day", body=unique_body("b"), published=NOON - timedelta(days=9)),
            make_full_story(
                "c",
                title="A third day",
                body=unique_body("c"),
                people=[ODALYS, make_named_person("Lost Since", "mention")],
            ),
            make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1)),
            make_full_story("d", title="A day without her", body=unique_body("d"), people=[TAVIAN]),
        ],
    )


@pytest.mark.usefixtures("shared_stories")
def test_companions_as_json_lines_are_sorted_by_story_count(run: CliRunner) -> None:
    result = run("people", "with", "The Merrow", *PERIOD, "--format", "jsonl")
    tavian, unknown = result.records
    counts_by_day = tavian.pop("over")
    assert tavian == {
        "id": "tavian-brightwater", "name": "Tavian Brightwater", "stories": 2, "share": 0.667,
        "first": "2026-11-11T12:00:00Z", "last": "2026-11-20T12:00:00Z", "trend": "steady",
    }  # fmt: skip
    assert len(counts_by_day) == 20
    assert {name: count for name, count in counts_by_day.items() if count} == {"2026-11-11": 1, "2026-11-20": 1}
    assert unknown["name"] == "lost-since"
    assert unknown["stories"] == 1
    assert result.stderr == "3 stories with Odalys Merrowick\n"


@pytest.mark.usefixtures("shared_stories")
def test_companions_as_a_table(run: CliRunner) -> None:
    output = run("people", "with", "odalys-merrowick", *PERIOD, "--limit", "1").stdout.splitlines()
    assert len(output) == 2
    assert output[1].split() == [
        "Tavian", "Brightwater", "2", "67%", "2026-11-11", "2026-11-20", "steady", "··········█········█",
    ]  # fmt: skip


def test_an_unknown_person_and_a_reversed_period_are_errors(run: CliRunner) -> None:
    assert "did you mean Tavian Brightwater" in run("people", "with", "Tavian Brightwatter").stderr
    assert "Swap them" in run("people", "with", "The Merrow", "--since", "2026-11-02", "--until", "2026-11-01").stderr


def test_an_empty_index_has_no_companions(run: CliRunner) -> None:
    result = run("people", "with", "The Merrow")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == "0 stories with Odalys Merrowick\n"


def test_the_note_option_records_frequent_companions_in_the_journal(run: CliRunner, data_dir: Path) -> None:
    stories = [make_full_story(f"s{number}", body=unique_body(f"s{number}of")) for number in range(6)]
    fill_index(
        data_dir / "index",
        [*stories, make_full_story("e", body=unique_body("e"), people=[ODALYS, make_named_person("Lost Since")])],
    )
    result = run("people", "with", "The Merrow", "--note")
    assert "1 odalys-merrowick is seen with tavian-brightwater\n" in result.stdout
    assert "odalys-merrowick is seen with tavian-brightwater" in run("people", "log").stdout


@pytest.mark.usefixtures("shared_stories")
def test_the_note_option_skips_rare_companions(run: CliRunner) -> None:
    result = run("people", "with", "The Merrow", "--note")
    assert "not" not in run("people", "log").stdout
    assert "often enough" in result.stderr
