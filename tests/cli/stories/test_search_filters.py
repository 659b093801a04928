"""The options of `aggregator search` that narrow it: celebrities, sites and dates."""

from pathlib import Path

import pytest

from aggregator.model import UnlinkedName
from tests import newsroom
from tests.cli.conftest import Command
from tests.cli.stories.test_search import slugs


def test_a_celebrity_is_found_by_any_alias_in_any_case(run: Command, filled: Path) -> None:
    assert slugs(run("search", "--celebrity", "tavi b").out) == ["bakery", "divorce", "undated"]


@pytest.mark.parametrize("arguments", [["--celebrity", "ida umber"], ['name:"Ida Umber"'], ['celebrity:"Ida Umber"']])
def test_somebody_unknown_is_found_by_the_name_in_print(run: Command, home: Path, arguments: list[str]) -> None:
    known = newsroom.story("known", names=(UnlinkedName("Ida Umber", "mention", 0.2),))
    newsroom.fill(
        home / "index", [known, newsroom.story("other", title="Another day", body=newsroom.told_otherwise("b"))]
    )
    ended = run("search", *arguments)
    assert slugs(ended.out) == ["known"]
    has_note = "not in the gazetteer" in ended.err or "No celebrity called" in ended.err
    assert has_note == (not arguments[0].startswith("name:"))


def test_two_celebrities_ask_for_stories_that_name_both(run: Command, filled: Path) -> None:
    ended = run("search", "-c", "The Merrow", "-c", "tavian-brightwater")
    assert slugs(ended.out) == ["bakery", "undated"]


def test_celebrities_may_be_written_as_a_list_or_with_the_surname_first(run: Command, filled: Path) -> None:
    def found(name: str) -> str:
        return run("search", "--celebrity", name, "--format", "jsonl").out

    assert (
        found("Odalys Merrowick; Tavi B") == run("search", "-c", "Odalys Merrowick", "-c", "Tavi B", "-f", "jsonl").out
    )
    assert found("Merrowick, Odalys") == found("Odalys Merrowick’s") == found("Odalys Merrowick") != ""
    assert "unknown celebrity 'Tavi B, Nobody Known'" in run("search", "--celebrity", "Tavi B, Nobody Known").err


def test_an_unknown_celebrity_is_answered_with_the_nearest_names(run: Command, filled: Path) -> None:
    ended = run("search", "--celebrity", "Odalys Merowick")
    assert ended.status == 1
    assert ended.out == ""
    assert ended.err.count("\n") == 1
    assert "unknown celebrity 'Odalys Merowick'; did you mean Odalys Merrowick" in ended.err


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["--site", "harbourpost"], ["divorce"]),
        (["--site", "harbourpost", "--site", "quaystreet", "--since", "2026-11-20"], ["hostile", "bakery"]),
        (["--author", "ottoline fennimore"], ["divorce"]),
        (["--language", "EN", "--until", "2026-11-10"], ["divorce"]),
        (["--since", "2026-11-10", "--until", "2026-11-10"], ["divorce"]),
        (["--since", "2026-11-11", "--until", "2026-11-19"], []),
        (["--language", "fi"], []),
        (["--happening", "split"], ["divorce"]),
        (["--happening", "birth"], []),
    ],
)
def test_each_option_narrows_the_search(run: Command, filled: Path, arguments: list[str], expected: list[str]) -> None:
    assert slugs(run("search", *arguments).out) == expected


def test_options_and_query_are_both_asked_for(run: Command, filled: Path) -> None:
    assert slugs(run("search", "lighthouse", "--since", "2026-11-20").out) == ["hostile"]


def test_a_date_that_is_none_says_how_to_write_one(run: Command, filled: Path) -> None:
    ended = run("search", "--since", "glorp")
    assert ended.status == 1
    assert ended.out == ""
    assert "'glorp' is not a date" in ended.err


def test_since_after_until_is_rejected(run: Command, filled: Path) -> None:
    ended = run("search", "--since", "2026-11-05", "--until", "2026-11-01")
    assert ended.status == 1
    assert "is not before --until" in ended.err


def test_no_result_says_what_was_searched_for_and_which_sites_there_are(run: Command, filled: Path) -> None:
    ended = run("search", "zeppelin", "--site", "nowhere", "--author", "Nobody")
    assert ended.status == 0
    assert "searched for: zeppelin, site nowhere, author Nobody" in ended.err
    assert "sites with stories: quaystreet, harbourpost" in ended.err
    assert "authors with stories: Perpetua Lindgarth" in ended.err
    assert "languages with stories: en" in run("search", "bakery", "--language", "spanish").err


def test_a_known_celebrity_without_a_story_is_not_offered_again(run: Command, filled: Path) -> None:
    told = run("search", "odalys merrowick", "--until", "2001").err
    assert "that person is in the gazetteer, but in no matching story" in told
    assert "--celebrity" not in told


def test_a_misspelt_celebrity_in_the_query_is_offered(run: Command, filled: Path) -> None:
    assert "Odalys Merrowick" in run("search", "Odalys Merowick").err
