"""What `aggregator search` prints: pages, formats and facets."""

import csv
import io
from pathlib import Path

import pytest

from tests.cli.conftest import Command
from tests.cli.stories.test_search import slugs


def test_pages_follow_each_other_by_the_cursor(run: Command, filled: Path) -> None:
    seen: list[str] = []
    arguments = ["--format", "json", "--limit", "2", "--sort", "newest"]
    page = run("search", *arguments).json
    for _ in range(3):
        seen += [found["url"] for found in page["stories"]]
        if page["next"] is None:
            break
        page = run("search", *arguments, "--page-after", page["next"]).json
    assert page["next"] is None
    assert page["total"] == len(seen) == len(set(seen)) == 4


def test_the_table_tells_the_cursor_of_the_next_page(run: Command, filled: Path) -> None:
    last = run("search", "--limit", "1").out.splitlines()[-1]
    assert last.startswith("4 stories; next page: --page-after ")
    again = run("search", "--limit", "3", "--page-after", last.rpartition(" ")[2])
    assert again.out.splitlines()[-1] == "4 stories, showing one per event"


def test_the_next_page_is_asked_for_by_the_number_of_results_so_far(run: Command, filled: Path) -> None:
    first = run("search", "odalys merrowick", "--limit", "1").out
    second = run("search", "odalys merrowick", "--limit", "1", "--page-after", "1").out
    assert first.endswith("--page-after 1\n")
    assert slugs(first) + slugs(second) == slugs(run("search", "odalys merrowick", "--limit", "2").out)
    beyond = run("search", "odalys merrowick", "--page-after", "50")
    assert beyond.status == 1
    assert "--page-after 50 is past the end; this search has" in beyond.err


def test_an_invalid_query_in_a_file_does_not_stop_the_others(run: Command, filled: Path) -> None:
    queries = filled / "queries.jsonl"
    queries.write_text('{"qid": 1, "query": "happening:money"}\n{"qid": 2, "query": "happening:split"}\n')
    invalid, valid = run("search", "--queries", str(queries)).records
    assert "Unknown happening 'money'" in invalid["error"]
    assert len(valid["ids"]) == 1


def test_a_cursor_of_nothing_is_rejected_in_a_sentence(run: Command, filled: Path) -> None:
    ended = run("search", "--page-after", "nonsense")
    assert ended.status == 1
    assert "is not a cursor" in ended.err


def test_json_lines_hold_nothing_but_stories(run: Command, filled: Path) -> None:
    ended = run("search", "bakery", "--format", "jsonl", "--facets", "--all-copies")
    assert sorted(record["site"] for record in ended.records) == ["harbourpost", "quaystreet"]
    assert ended.records[0]["people"][0]["name"] == "Odalys Merrowick"
    assert "site: harbourpost (1), quaystreet (1)" in ended.err
    assert "2 stories" in ended.err


def test_csv_is_read_back_whole_and_runs_no_formula(run: Command, filled: Path) -> None:
    ended = run("search", "lighthouse", "--format", "csv", "--sort", "newest")
    rows = list(csv.DictReader(io.StringIO(ended.out, newline="")))
    assert [row["site"] for row in rows] == ["quaystreet", "quaystreet"]
    assert rows[0]["title"].startswith("'=HYPERLINK")
    assert rows[0]["people"] == "Odalys Merrowick"


def test_facets_are_counted_in_the_table_and_in_json(run: Command, filled: Path) -> None:
    assert "celebrity: Odalys Merrowick (3), Tavian Brightwater (3)" in run("search", "--facets").out
    assert (
        "celebrity: Odalys Merrowick (3), Tavian" in run("search", "--facets", "--limit", "1", "--sort", "newest").out
    )
    facets = run("search", "--facets", "--format", "json").json["facets"]
    assert facets["site"] == {"quaystreet": 3, "harbourpost": 1}
    assert run("search", "--format", "json").json["facets"] == {}


def test_facets_show_the_id_of_somebody_whom_nobody_knows_any_more(
    run: Command, filled: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(filled / "none.toml"))
    assert "Odalys Merrowick (3), tavian-brightwater (3)" in run("search", "--facets", "--limit", "1").out


def test_a_terminal_shows_the_found_words_marked_and_urls_and_cursors_whole(
    run: Command, filled: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setenv("COLUMNS", "30")
    monkeypatch.delenv("NO_COLOR", raising=False)
    lines = run("search", "harbour OR lighthouse", "--limit", "1", "--sort", "newest").out.splitlines()
    assert any("\x1b[1;33mlighthouse" in line for line in lines)
    assert any("https://www.quaystreet.example/celebrity/hostile" in line for line in lines)
    assert lines[-1].endswith("next page: --page-after 1")
    assert "\x1b[31m" not in "".join(lines)


def test_nothing_of_a_page_reaches_the_terminal_as_a_command(run: Command, filled: Path) -> None:
    for form in ("table", "json", "jsonl", "csv"):
        out = run("search", "lighthouse", "--format", form).out
        assert not set(out) & {"\x1b", "\x07"}
    shown = run("search", "lighthouse").out
    assert "\u202e" not in shown
    assert "red reversed <script>alert(1)</script>" in shown
