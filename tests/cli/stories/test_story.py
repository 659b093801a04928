import io
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest
from rich.console import Console

from aggregator.cli.stories import revisions
from aggregator.index import open_index
from aggregator.model import Absence, Notice, PageRecord, Story
from aggregator.revisions.merge import merge_story
from aggregator.utils.days import Clock
from aggregator.utils.urls import canonical
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import BODY, NOON, make_full_story

LATER = NOON + timedelta(hours=6)
CORRECTION = Notice("correction", "Correction: It was \x1b[31mFriday.")


@pytest.mark.parametrize(
    "id_or_url",
    [
        make_full_story().id,
        "https://www.quaystreet.example/celebrity/bakery",
        "www.quaystreet.example/celebrity/bakery",
        "https://www.quaystreet.example/celebrity/bakery/?utm_source=feed#top",
        " https://www.quaystreet.example/celebrity/bakery/amp/ ",
    ],
)
def test_a_story_is_found_by_its_id_and_by_any_variant_of_its_url(
    run: CliRunner, populated_dir: Path, id_or_url: str
) -> None:
    result = run("story", id_or_url)
    assert result.returncode == 0
    assert result.stdout.startswith("Odalys Merrowick opens a bakery\n")
    assert "2026-11-20 12:00 (json-ld)" in result.stdout
    assert "Tavian Brightwater (mention, 0.20)" in result.stdout
    assert "Her neighbours queued around the block." in result.stdout


def test_a_story_is_found_by_a_non_canonical_url(run: CliRunner, data_dir: Path) -> None:
    fill_index(data_dir / "index", [make_full_story()])
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        alternate_url = canonical("https://www.quaystreet.example/?p=77")
        index.put_pages(
            [
                PageRecord(
                    url=alternate_url, site="quaystreet", first_seen=NOON, checked=NOON, story=make_full_story().id
                )
            ]
        )
    assert run("story", "https://www.quaystreet.example/?p=77").stdout.startswith("Odalys Merrowick opens a bakery\n")
    assert run("story", "https://www.quaystreet.example/?p=78").returncode == 1


def test_a_duplicate_names_its_original(run: CliRunner, populated_dir: Path) -> None:
    copy = run("story", make_full_story("copy", site="harbourpost").id, "--format", "json").json
    original = make_full_story()
    assert copy["duplicate_of"] == original.id
    assert copy["original"] == {"title": original.title, "outlet": "quaystreet", "url": original.url}
    assert f"{original.title} (quaystreet) {original.url}" in run("story", copy["id"]).stdout


def test_a_duplicate_does_not_name_an_original_that_was_taken_down(run: CliRunner, populated_dir: Path) -> None:
    assert run("forget", make_full_story().url, "--yes").returncode == 0
    copy = run("story", make_full_story("copy", site="harbourpost").id, "--format", "json").json
    assert "original" not in copy


def test_an_unknown_story_is_an_error(run: CliRunner, populated_dir: Path) -> None:
    result = run("story", "\x1b[31mnope")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "is not in the index" in result.stderr
    assert "\x1b" not in result.stderr


def test_the_revisions_option_shows_earlier_texts(run: CliRunner, data_dir: Path) -> None:
    first = make_full_story(body="The bakery is shut. So it was.")
    fill_index(data_dir / "index", [first])
    fill_index(data_dir / "index", [make_full_story(fetched=NOON + timedelta(hours=6))])
    assert "The bakery is shut" not in run("story", first.id).stdout
    assert "2 (1 earlier stored; see --revisions)" in run("story", first.id).stdout
    output = run("story", first.id, "--revisions").stdout
    assert "revision 1, 2026-11-20 12:00" in output
    assert "The bakery is shut. So it was." in output
    assert "revisions" not in run("story", first.id, "--format", "json").json
    (earlier,) = run("story", first.id, "--format", "json", "--revisions").json["revisions"]
    assert earlier["number"] == 1


def store_corrected_story(data_dir: Path) -> Story:
    """Store a story and a corrected revision of it. Return the first revision."""
    first = make_full_story(body=BODY.replace("Friday", "Thursday"), title="Odalys Merrowick opens a shop")
    fill_index(data_dir / "index", [first])
    fill_index(data_dir / "index", [replace(make_full_story(fetched=LATER), notices=(CORRECTION,))])
    return first


def test_a_diff_marks_removed_and_added_words(run: CliRunner, data_dir: Path) -> None:
    output = run("story", store_corrected_story(data_dir).id, "--revisions", "--diff").stdout
    assert "revision 1 to 2, 2026-11-20 18:00: corrected, 2.7% of the words" in output
    assert "Odalys Merrowick opens a [-shop-] {+bakery+}" in output
    assert "opened a small bakery in the harbour on [-Thursday.-] {+Friday.+} Dr. Quillfeather" in output
    assert output.count("Nobody knows yet") == 1  # only in the body; the diff omits text far from a change
    assert "on Thursday. Dr." not in output


def test_a_diff_uses_colours_on_a_terminal(data_dir: Path) -> None:
    first = make_full_story(body="She sang on \x1b[31mThursday.\n\nAll of it.")
    revised = merge_story(
        merge_story(None, first), make_full_story(body="She sang on Friday.\n\nAll of it.", fetched=LATER)
    )
    stream = io.StringIO()
    revisions.print_diffs(revised, Clock.of("UTC"), Console(file=stream, force_terminal=True, color_system="standard"))
    assert "\x1b[9;31m Thursday.\x1b[0m" in stream.getvalue()
    assert "\x1b[32m Friday.\x1b[0m" in stream.getvalue()
    assert "[-" not in stream.getvalue()


def test_a_diff_as_json_gives_both_texts(run: CliRunner, data_dir: Path) -> None:
    first = store_corrected_story(data_dir)
    record = run("story", first.id, "--diff", "--format", "json").json
    (diff,) = record["diffs"]
    assert diff["from"] == 1
    assert diff["to"] == 2
    assert diff["edit"]["kind"] == "corrected"
    assert diff["edit"]["is_minor"] is False
    assert "".join(piece["text"] for piece in diff["body"] if piece["op"] != "new") == first.body
    assert "".join(piece["text"] for piece in diff["body"] if piece["op"] != "gone") == record["body"]
    assert "revisions" not in record


def test_edits_notices_and_a_removal_are_shown(run: CliRunner, data_dir: Path) -> None:
    first = store_corrected_story(data_dir)
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        (stored,) = index.get([first.id])
        assert stored
        absence = Absence(LATER + timedelta(hours=1), "http 410")
        index.put([replace(stored, absences=(absence,))])
        index.refresh()
    output = run("story", first.id).stdout
    assert "2: corrected, 2.7% of the words" in output
    assert "Correction: It was Friday." in output
    assert "2026-11-20 19:00 (http 410)" in output
    search_output = run("search", "bakery").stdout
    assert "by Perpetua Lindgarth · removed by its site · corrected" in search_output
    (record,) = run("search", "bakery", "--format", "jsonl").records
    assert record["marks"] == ["removed", "corrected"]
    assert record["removed"] == "2026-11-20T19:00:00Z"
