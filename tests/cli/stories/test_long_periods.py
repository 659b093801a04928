"""The commands for a long period, on a terminal and for programs."""

import json
from contextlib import closing
from unittest.mock import Mock

import pytest

import aggregator
from aggregator.index import open_index
from tests.support.past_year import CANCELLED, CHARGE, DIVORCE, DROPPED, HER, HIM, make_year, store

EVENTS = ("clusters", "list", "--since", "2025", "--until", "2025")


@pytest.fixture(autouse=True)
def stories(data_dir):
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        store(index, make_year())


@pytest.mark.parametrize("command", [("search", f"{HER} 2025"), ("search", "top stories of 2025"), EVENTS])
def test_a_terminal_gets_the_biggest_news_and_what_overtook_it(run, monkeypatch, command):
    for module in ("stories.search", "events.list"):
        monkeypatch.setattr(f"aggregator.cli.{module}.sys", Mock(**{"stdout.isatty.return_value": True}))
    output = " ".join(run(*command).stdout.split())
    assert output.startswith(DIVORCE)
    assert f"Later headline: “{CANCELLED}”" in output


@pytest.mark.parametrize("command", [("search", f"{HER} in 2025"), EVENTS])
def test_a_pipe_gets_that_order_only_with_top(run, command):
    assert "tortoise" in run(*command).stdout.splitlines()[0]
    assert run(*command, "--sort", "top").stdout.startswith(DIVORCE)


@pytest.mark.parametrize(("sort", "first"), [("top", "divorce from"), ("oldest", "album")])
def test_python_has_the_same_orders(data_dir, sort, first):
    with aggregator.open(f"embedded:{data_dir / 'index'}") as news:
        assert first in news.search(since="2025", until="2025", sort=sort)[0].title


@pytest.mark.parametrize("form", ["text", "html"])
def test_a_report_has_the_timeline(run, form):
    timeline = run("report", HIM, "--period", "2025", "--format", form).stdout.partition("Timeline")[2]
    assert 0 < timeline.index("May 2025") < timeline.index(CHARGE) < timeline.index(DROPPED)


def test_the_json_of_a_report_has_it_in_a_field_of_its_own(run):
    (person,) = json.loads(run("report", HIM, "--period", "2025", "--format", "json").stdout)["people"]
    assert person["chronology"]["lines"][-1]["headline"] == DROPPED
    assert len(person["timeline"]) == 365


@pytest.mark.parametrize("words", [["top stories of 2025"], ["biggest news", "--since", "2025", "-f", "csv"]])
def test_a_pipe_is_told_how_to_get_the_top_stories(run, words):
    result = run("search", *words)
    assert DIVORCE not in result.stdout
    assert "add --sort top" in result.stderr
    assert "fewer words" not in result.stderr

    advised = run("search", *words, "--sort", "top")
    assert DIVORCE in advised.stdout
    assert "--sort top" not in advised.stderr


def test_a_pipe_is_told_how_to_get_a_year(run):
    result = run("search", f"{HER} 2025")
    assert "2025 gala" in result.stdout.splitlines()[0]
    assert f"'{HER} in 2025' --sort top" in result.stderr


@pytest.mark.parametrize("words", [[f"{HER} 1974"], [f"{HER} in 2025"], ["top stories of 2025", "--literal"]])
def test_a_pipe_gets_no_advice_on_words_that_a_terminal_reads_alike(run, words):
    assert "--sort top" not in run("search", *words).stderr


@pytest.mark.parametrize(
    ("words", "is_early"), [(["divorce in 2019"], True), (["--until", "2024"], True), (["zeppelin in 2025"], False)]
)
def test_a_period_before_the_first_story_is_explained(run, words, is_early):
    messages = run("search", *words).stderr
    assert ("before the first story in the index, which is from 2025-01-02" in messages) == is_early
    assert ("fewer words" in messages) != is_early
