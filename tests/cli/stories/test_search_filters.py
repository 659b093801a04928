"""The options of `aggregator search` that narrow it: celebrities, sites and dates."""

from pathlib import Path

import pytest

from aggregator.model import UnlinkedName
from tests.support.backends import fill_index
from tests.support.cli import CliRunner, parse_slugs
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body


def test_a_celebrity_is_found_by_any_alias_in_any_case(run: CliRunner, populated_dir: Path) -> None:
    assert parse_slugs(run("search", "--celebrity", "tavi b").stdout) == ["bakery", "divorce", "undated"]


@pytest.mark.parametrize("arguments", [["--celebrity", "ida umber"], ['name:"Ida Umber"'], ['celebrity:"Ida Umber"']])
def test_a_person_outside_the_gazetteer_is_found_by_name(run: CliRunner, data_dir: Path, arguments: list[str]) -> None:
    matching = make_full_story("known", names=(UnlinkedName("Ida Umber", "mention", 0.2),))
    fill_index(data_dir / "index", [matching, make_full_story("other", title="Another day", body=unique_body("b"))])
    result = run("search", *arguments)
    assert parse_slugs(result.stdout) == ["known"]
    has_note = "not in the gazetteer" in result.stderr or "No celebrity called" in result.stderr
    assert has_note == (not arguments[0].startswith("name:"))


def test_two_celebrity_options_require_both_people(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "-c", "The Merrow", "-c", "tavian-brightwater")
    assert parse_slugs(result.stdout) == ["bakery", "undated"]


def test_celebrities_may_be_written_as_a_list_or_with_the_surname_first(run: CliRunner, populated_dir: Path) -> None:
    def search_celebrity(name: str) -> str:
        return run("search", "--celebrity", name, "--format", "jsonl").stdout

    assert (
        search_celebrity("Odalys Merrowick; Tavi B")
        == run("search", "-c", "Odalys Merrowick", "-c", "Tavi B", "-f", "jsonl").stdout
    )
    expected = search_celebrity("Odalys Merrowick")
    assert expected != ""
    assert search_celebrity("Merrowick, Odalys") == expected
    assert search_celebrity("Odalys Merrowick’s") == expected
    assert "unknown celebrity 'Tavi B, Nobody Known'" in run("search", "--celebrity", "Tavi B, Nobody Known").stderr


def test_an_unknown_celebrity_gets_a_suggestion(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "--celebrity", "Odalys Merowick")
    assert result.returncode == 1
    assert result.stdout == ""
    assert result.stderr.count("\n") == 1
    assert "unknown celebrity 'Odalys Merowick'; did you mean Odalys Merrowick" in result.stderr


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["--site", "harbourpost"], ["copy", "divorce"]),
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
def test_each_option_narrows_the_search(
    run: CliRunner, populated_dir: Path, arguments: list[str], expected: list[str]
) -> None:
    assert parse_slugs(run("search", *arguments).stdout) == expected


def test_options_are_combined_with_the_query(run: CliRunner, populated_dir: Path) -> None:
    assert parse_slugs(run("search", "lighthouse", "--since", "2026-11-20").stdout) == ["hostile"]


def test_an_invalid_date_exits_with_status_1(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "--since", "glorp")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "'glorp' is not a date" in result.stderr


def test_since_after_until_is_rejected(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "--since", "2026-11-05", "--until", "2026-11-01")
    assert result.returncode == 1
    assert "is not before --until" in result.stderr


def test_an_empty_result_lists_the_filters_and_their_valid_values(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "zeppelin", "--site", "nowhere", "--author", "Nobody")
    assert result.returncode == 0
    assert "searched for: zeppelin, site nowhere, author Nobody" in result.stderr
    assert "sites with stories: quaystreet, harbourpost" in result.stderr
    assert "authors with stories: Perpetua Lindgarth" in result.stderr
    assert "languages with stories: en" in run("search", "bakery", "--language", "spanish").stderr


def test_a_known_celebrity_without_stories_gets_no_suggestion(run: CliRunner, populated_dir: Path) -> None:
    stderr = run("search", "odalys merrowick", "--until", "2001").stderr
    assert "that person is in the gazetteer, but in no matching story" in stderr
    assert "--celebrity" not in stderr


def test_a_misspelt_celebrity_in_the_query_gets_a_suggestion(run: CliRunner, populated_dir: Path) -> None:
    assert "Odalys Merrowick" in run("search", "Odalys Merowick").stderr


def test_a_mistyped_site_in_the_query_gets_sites_and_no_people(run: CliRunner, populated_dir: Path) -> None:
    stderr = run("search", "site:rs").stderr
    assert "sites with stories: quaystreet, harbourpost" in stderr
    assert "similar name" not in stderr
