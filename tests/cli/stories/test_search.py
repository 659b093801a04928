"""How `aggregator search` reads a query, and which stories it finds."""

import re
import subprocess
import sys
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.index import open_index
from tests import newsroom
from tests.cli.conftest import Command


def slugs(text: str) -> list[str]:
    return [line.strip().rpartition("/")[2] for line in text.splitlines() if line.strip().startswith("https://")]


def test_an_empty_index_says_how_to_fill_it(run: Command) -> None:
    ended = run("search", "bakery")
    assert ended.status == 0
    assert ended.out == "0 stories\n"
    assert "is empty; fill it with `aggregator crawl`" in ended.err


def test_a_copy_is_folded_unless_all_copies_are_asked_for(run: Command, filled: Path) -> None:
    assert slugs(run("search", "bakery").out) == ["bakery"]
    assert sorted(slugs(run("search", "bakery", "--all-copies").out)) == ["bakery", "copy"]


def test_a_site_is_found_in_any_case(run: Command, filled: Path) -> None:
    assert slugs(run("search", "bakery", "--site", "QuayStreet").out) == ["bakery"]


def test_words_need_no_quotes(run: Command, filled: Path) -> None:
    assert slugs(run("search", "odalys", "merrowick", "bakery", "--limit", "1").out) == ["bakery"]
    for command in ("find", "words", "with"):
        assert run("people", command, "tavi", "b").err == run("people", command, "tavi b").err
        assert run("people", command, "tavi", "b").status == 0


def test_of_an_event_one_story_is_shown_that_says_who_else_has_it(run: Command, home: Path) -> None:
    first, again = newsroom.story(), newsroom.story("again", title="A bakery", body=newsroom.told_otherwise("again"))
    copy = newsroom.story("copy", site="harbourpost", fetched=newsroom.NOON + timedelta(hours=1))
    newsroom.fill(home / "index", [first, copy, again])
    regrouped(home / "index", {again.id: first.id})
    shown = run("search", "bakery").out
    assert slugs(shown) == ["bakery"]
    assert f"\n    and 1 more outlet: aggregator search cluster:{first.id}\n" in shown
    assert shown.endswith("\n2 stories, showing one per event\n")
    (found,) = run("search", "bakery", "--format", "json").json["stories"]
    assert found["event"] == {"stories": 3, "sites": 2}
    for arguments in (["bakery", "--all-stories"], [f"cluster:{first.id}"]):
        assert sorted(slugs(run("search", *arguments).out)) == ["again", "bakery"]
    assert len(run("search", "bakery", "--format", "jsonl").records) == 2
    explained = run("search", "bakery", "--explain").out
    assert slugs(explained) == ["bakery"]
    assert "    score " in explained


def test_the_stories_of_a_search_are_counted_over_time(run: Command, filled: Path) -> None:
    asked = ["search", "--celebrity", "The Merrow", "--since", "2026-11-19", "--until", "2026-11-20", "--over"]
    assert run(*asked, "day").out.splitlines() == ["2026-11-19      0", f"2026-11-20      2 {'█' * 40}"]
    assert [one["stories"] for one in run(*asked, "week", "--format", "json").records] == [2]
    hours = run(*asked, "hour", "--format", "jsonl").records
    assert [one["stories"] for one in hours if one["start"].startswith("2026-11-20T12:")] == [1]
    assert run(*asked, "day", "-f", "csv").out.splitlines() == [
        "start,stories",
        "2026-11-19T00:00:00+00:00,0",
        "2026-11-20T00:00:00+00:00,2",
    ]
    ended = run("search", "--since", "2000-01-01", "--over", "hour")
    assert ended.status == 1
    assert ended.out == ""
    assert "ask for a shorter one" in ended.err


def regrouped(folder: Path, clusters: dict[str, str]) -> None:
    """Put stories into clusters."""
    index = open_index(f"embedded:{folder}")
    index.regroup(clusters)
    index.refresh()
    index.close()


@pytest.mark.parametrize(
    "query",
    [
        '"unbalanced',
        "AND",
        "bakery OR",
        "((((((",
        "10:30",
        "nosuchfield:x",
        "*",
        "?" * 2000,
        "a" * 100_000,
        "\x00\x1b[31m\x07",
        "/regex.*/",
        "~~~ ^^^ [[[ TO ]]]",
        "bakery AND NOT",
        "'; DROP TABLE stories; --",
        "\udcff\ud800",
        "celebrity:",
        "published:[nonsense TO more]",
    ],
)
def test_a_hostile_query_is_answered(run: Command, filled: Path, query: str) -> None:
    ended = run("search", query)
    assert ended.status == 0
    assert "stor" in ended.out
    assert "\x1b" not in ended.out + ended.err


def test_a_name_in_the_words_finds_the_person_under_another_name(run: Command, filled: Path) -> None:
    assert slugs(run("search", "the merrow").out) == ["bakery", "hostile", "undated"]
    assert slugs(run("search", "the merrow", "--literal").out) == []
    assert "'the merrow' is Odalys Merrowick; use --literal" in run("search", "the merrow").err
    assert run("search", "odalys merrowick").err == ""
    assert slugs(run("search", "tavi b divorce").out)[0] == "divorce"


def test_people_who_were_recognised_and_reasons_are_in_the_json(run: Command, filled: Path) -> None:
    found = run("search", "tavi b divorce", "--format", "json", "--explain").json
    assert found["people"] == [
        {"text": "tavi b", "people": {"tavian-brightwater": "Tavian Brightwater"}, "meant": None, "used": True}
    ]
    assert list(found["stories"][0]["why"]) == [
        "Tavian Brightwater",
        "divorce",
        "how important and recent its event is",
    ]
    assert "why" not in run("search", "tavi b divorce", "--format", "json").json["stories"][0]


def test_the_table_explains_each_story(run: Command, filled: Path) -> None:
    lines = run("search", "tavi b divorce", "--explain").out.splitlines()
    assert sum(1 for line in lines if re.match(r" *score [\d.]+: .*Tavian Brightwater [\d.]+", line)) == 3


def test_an_unknown_field_of_the_query_is_reported(run: Command, filled: Path) -> None:
    assert "note:" in run("search", "titel:bakery").err


def test_an_index_that_cannot_be_reached_is_one_sentence(run: Command, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_INDEX", "https://127.0.0.1:1/x")
    ended = run("search", "bakery")
    assert ended.status == 1
    assert ended.out == ""
    assert ended.err.count("\n") == 1
    assert "127.0.0.1:1" in ended.err
    assert "Traceback" not in ended.err


def test_search_never_loads_scrapy_nor_what_reads_pages(filled: Path) -> None:
    code = (
        "import sys; from aggregator.cli import main; sys.argv = ['aggregator', 'search', 'bakery', '-c', 'Tavi B']\n"
        "try: main()\n"
        "except SystemExit: pass\n"
        "bad = {'scrapy', 'twisted', 'trafilatura', 'elasticsearch', 'jinja2', 'dateparser'} & set(sys.modules)\n"
        "assert not bad, bad"
    )
    ended = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60, check=False)
    assert ended.returncode == 0, ended.stderr
    assert "1 story" in ended.stdout


def test_a_word_with_a_dash_is_left_out_and_is_no_option(run: Command, filled: Path) -> None:
    assert run("search", "tavian", "-divorce", "--format", "jsonl").records == (
        run("search", "tavian -divorce", "--format", "jsonl").records
    )
    assert run("search", "tavian", "-n1", "-fjsonl").out.count("\n") == 1


def test_a_value_may_be_in_capitals(run: Command, filled: Path) -> None:
    assert run("search", "tavian", "--format", "JSONL", "--sort", "Newest").status == 0


@pytest.mark.parametrize("term", ["-soup", "-critics", "-came", "-site:harbourpost", "-celebrity:tavian", "-2026"])
def test_a_term_with_a_dash_is_left_out_whatever_its_first_letter(run: Command, filled: Path, term: str) -> None:
    ended = run("search", "lighthouse OR divorce", term, "-fjsonl")
    assert ended.status == 0
    assert ended.records == run("search", f"lighthouse OR divorce {term}", "-fjsonl").records


@pytest.mark.parametrize(("option", "value"), [("-s", "harbourpost"), ("-c", "tavian brightwater")])
def test_a_known_site_or_person_may_be_attached_to_its_option(
    run: Command, filled: Path, option: str, value: str
) -> None:
    found = run("search", f"{option}{value}", "-fjsonl").records
    assert found == run("search", option, value, "-fjsonl").records != run("search", "-fjsonl").records
