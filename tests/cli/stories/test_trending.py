from datetime import timedelta
from pathlib import Path

import pytest

from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import NOON, ODALYS, TAVIAN, make_full_story
from tests.support.stories import unique_body

UNTIL = ("--until", "2026-11-20")


@pytest.fixture
def trending_stories(data_dir: Path) -> None:
    """Odalys is in seven stories today and in none before. Tavian is in one story a day."""
    fill_index(
        data_dir / "index",
        [
            *(make_full_story(f"o{n}", body=unique_body(f"o{n}x"), people=[ODALYS]) for n in range(7)),
            *(
                make_full_story(
                    f"t{n}", body=unique_body(f"t{n}x"), people=[TAVIAN], published=NOON - timedelta(days=n)
                )
                for n in range(1, 28)
            ),
        ],
    )


@pytest.mark.usefixtures("trending_stories")
def test_trending_people_as_json_lines(run: CliRunner) -> None:
    result = run("trending", *UNTIL, "--format", "jsonl")
    (odalys,) = result.records
    assert odalys["id"] == "odalys-merrowick"
    assert odalys["name"] == "Odalys Merrowick"
    assert odalys["stories"] == 7
    assert odalys["before"] == 0
    assert odalys["lift"] == round(7 / odalys["expected"], 1)
    assert odalys["surprise"] > 3
    assert result.stderr == ""


@pytest.mark.usefixtures("trending_stories")
def test_trending_people_as_a_table(run: CliRunner) -> None:
    header, line = run("trending", *UNTIL).stdout.splitlines()
    assert header.split() == ["person", "stories", "expected", "ratio", "surprise"]
    assert line.split()[:3] == ["Odalys", "Merrowick", "7"]


@pytest.mark.usefixtures("trending_stories")
def test_nobody_trends_in_an_earlier_period(run: CliRunner) -> None:
    result = run("trending", "--until", "2026-11-19", "--hours", "48", "--days", "20")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == "nobody is in the news more than usual\n"


def test_an_invalid_date_exits_with_status_1(run: CliRunner) -> None:
    result = run("trending", "--until", "some day or other")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "is not a date" in result.stderr
