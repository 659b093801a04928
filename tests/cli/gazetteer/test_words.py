from pathlib import Path

from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import ODALYS, TAVIAN, make_full_story
from tests.support.stories import unique_body


def test_the_distinctive_words_of_a_celebrity_are_listed(run: CliRunner, data_dir: Path) -> None:
    odalys_stories = [
        make_full_story(f"h{n}", title="A zeppelin", body=f"The zeppelin {unique_body(f'h{n}x')}", people=[ODALYS])
        for n in range(5)
    ]
    other_stories = [
        make_full_story(f"o{n}", title=f"title{n}x", body=unique_body(f"o{n}x"), people=[TAVIAN]) for n in range(20)
    ]
    fill_index(data_dir / "index", [*odalys_stories, *other_stories])
    assert run("people", "words", "The Merrow").stdout == "zeppelin (5)\n"
    (word,) = run("people", "words", "odalys-merrowick", "--format", "jsonl").records
    assert word["text"] == "zeppelin"
    assert word["stories"] == 5
    assert word["weight"] > 0
    result = run("people", "words", "Tavi B")
    assert result.stdout == ""
    assert "too few" in result.stderr


def test_an_unknown_celebrity_is_rejected(run: CliRunner) -> None:
    result = run("people", "words", "Odalys Merowick")
    assert result.returncode == 1
    assert "did you mean Odalys Merrowick" in result.stderr
