"""What `aggregator search` prints: pages, formats and facets."""

import csv
import io
from pathlib import Path

import pytest

from tests.support.cli import CliRunner, parse_slugs


def test_paging_with_the_cursor_returns_every_story_once(run: CliRunner, populated_dir: Path) -> None:
    urls: list[str] = []
    arguments = ["--format", "json", "--limit", "2", "--sort", "newest"]
    page = run("search", *arguments).json
    for _ in range(3):
        urls += [hit["url"] for hit in page["stories"]]
        if page["next"] is None:
            break
        page = run("search", *arguments, "--page-after", page["next"]).json
    assert page["next"] is None
    assert page["total"] == len(urls) == len(set(urls)) == 4


def test_the_table_shows_the_cursor_of_the_next_page(run: CliRunner, populated_dir: Path) -> None:
    last_line = run("search", "--limit", "1").stdout.splitlines()[-1]
    assert last_line.startswith("4 stories; next page: --page-after ")
    next_page = run("search", "--limit", "3", "--page-after", last_line.rpartition(" ")[2])
    assert next_page.stdout.splitlines()[-1] == "4 stories, showing one per event"


def test_page_after_accepts_an_offset(run: CliRunner, populated_dir: Path) -> None:
    first = run("search", "odalys merrowick", "--limit", "1").stdout
    second = run("search", "odalys merrowick", "--limit", "1", "--page-after", "1").stdout
    assert first.endswith("--page-after 1\n")
    assert parse_slugs(first) + parse_slugs(second) == parse_slugs(
        run("search", "odalys merrowick", "--limit", "2").stdout
    )
    past_the_end = run("search", "odalys merrowick", "--page-after", "50")
    assert past_the_end.returncode == 1
    assert "--page-after 50 is past the end; this search has" in past_the_end.stderr


def test_an_invalid_query_in_a_file_does_not_stop_the_others(run: CliRunner, populated_dir: Path) -> None:
    queries = populated_dir / "queries.jsonl"
    queries.write_text('{"qid": 1, "query": "happening:money"}\n{"qid": 2, "query": "happening:split"}\n')
    invalid, valid = run("search", "--queries", str(queries)).records
    assert "Unknown happening 'money'" in invalid["error"]
    assert len(valid["ids"]) == 1


def test_an_invalid_cursor_is_rejected(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "--page-after", "nonsense")
    assert result.returncode == 1
    assert "is not a cursor" in result.stderr


def test_with_jsonl_only_stories_go_to_stdout(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "bakery", "--format", "jsonl", "--facets", "--all-copies")
    assert sorted(record["site"] for record in result.records) == ["harbourpost", "quaystreet"]
    assert result.records[0]["people"][0]["name"] == "Odalys Merrowick"
    assert "site: harbourpost (1), quaystreet (1)" in result.stderr
    assert "2 stories" in result.stderr


def test_csv_is_valid_and_escapes_formulas(run: CliRunner, populated_dir: Path) -> None:
    result = run("search", "lighthouse", "--format", "csv", "--sort", "newest")
    rows = list(csv.DictReader(io.StringIO(result.stdout, newline="")))
    assert [row["site"] for row in rows] == ["quaystreet", "quaystreet"]
    assert rows[0]["title"].startswith("'=HYPERLINK")
    assert rows[0]["people"] == "Odalys Merrowick"


def test_facets_are_counted_in_the_table_and_in_json(run: CliRunner, populated_dir: Path) -> None:
    assert "celebrity: Odalys Merrowick (3), Tavian Brightwater (3)" in run("search", "--facets").stdout
    assert (
        "celebrity: Odalys Merrowick (3), Tavian"
        in run("search", "--facets", "--limit", "1", "--sort", "newest").stdout
    )
    facets = run("search", "--facets", "--format", "json").json["facets"]
    assert facets["site"] == {"quaystreet": 3, "harbourpost": 1}
    assert run("search", "--format", "json").json["facets"] == {}


def test_facets_show_the_id_of_a_person_who_left_the_gazetteer(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(populated_dir / "none.toml"))
    assert "Odalys Merrowick (3), tavian-brightwater (3)" in run("search", "--facets", "--limit", "1").stdout


def test_a_narrow_terminal_highlights_matches_and_does_not_wrap_urls(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setenv("COLUMNS", "30")
    monkeypatch.delenv("NO_COLOR", raising=False)
    lines = run("search", "harbour OR lighthouse", "--limit", "1", "--sort", "newest").stdout.splitlines()
    assert any("\x1b[1;33mlighthouse" in line for line in lines)
    assert any("https://www.quaystreet.example/celebrity/hostile" in line for line in lines)
    assert lines[-1].endswith("next page: --page-after 1")
    assert "\x1b[31m" not in "".join(lines)


def test_control_characters_are_removed_in_every_format(run: CliRunner, populated_dir: Path) -> None:
    for output_format in ("table", "json", "jsonl", "csv"):
        output = run("search", "lighthouse", "--format", output_format).stdout
        assert not set(output) & {"\x1b", "\x07"}
    table = run("search", "lighthouse").stdout
    assert "\u202e" not in table
    assert "red reversed <script>alert(1)</script>" in table
