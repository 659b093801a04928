"""The digest as CSV."""

import csv
from dataclasses import replace
from io import StringIO
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.digest import CreditedQuote, Edition, render
from aggregator.digest.contents.items import ItemUpdate
from aggregator.digest.contents.quotes import CreditedSummary
from aggregator.digest.files.folder import find_linked_urls, read_file
from aggregator.digest.redaction import redact_edition
from aggregator.digest.rendering.csv_table import COLUMNS
from tests.support.editions import BRIEF, CHANGE, EDITION, EMPTY_EDITION, ENTRY, EVENT, LINK, PEOPLE_EDITION, UNTIL


def read_rows(edition: Edition) -> list[dict[str, str]]:
    return list(csv.DictReader(StringIO(render(edition, "csv")), strict=True))


def test_each_headline_has_one_row() -> None:
    events = (replace(EVENT, related=(LINK,)),)
    edition = replace(EDITION, events=events, since_midnight=(BRIEF,), also=(BRIEF,), watched=(BRIEF,))
    rows = read_rows(replace(edition, changes=(CHANGE,)))
    assert [row["part"] for row in rows] == ["since_midnight", "events", "related", "also", "watched", "changes"]
    stories = (BRIEF, ENTRY, LINK, BRIEF, BRIEF, CHANGE)
    assert [(row["title"], row["url"]) for row in rows] == [(story.title, story.url) for story in stories]


def test_a_digest_about_people_lists_a_story_that_they_share_once() -> None:
    assert [(row["part"], row["story"]) for row in read_rows(PEOPLE_EDITION)] == [("sections", ENTRY.id)]


def test_an_empty_digest_has_only_its_header() -> None:
    assert list(csv.reader(StringIO(render(EMPTY_EDITION, "csv")))) == [list(COLUMNS)]


@pytest.mark.parametrize("text", ["=1+1", "\t=1+1", "\r\n=1+1", "\x1b[31m=1+1", "\ud800=1+1"])
def test_no_cell_is_a_formula(text: str) -> None:
    (row,) = read_rows(replace(EMPTY_EDITION, also=(replace(BRIEF, title=text, outlet=text, editor_note=text),)))
    assert row["title"] == row["outlet"] == row["editor_note"] == "'=1+1"


@pytest.mark.parametrize(("is_day", "expected"), [(False, "2026-11-20T15:00:00Z"), (True, "2026-11-21")])
def test_a_time_is_in_utc_and_a_bare_date_is_kept(is_day: bool, expected: str) -> None:
    lead = replace(ENTRY, published=UNTIL.replace(tzinfo=ZoneInfo("Asia/Tokyo")), is_day=is_day)
    (row,) = read_rows(replace(EDITION, events=(replace(EVENT, lead=lead),)))
    assert row["published"] == expected


def test_a_takedown_finds_every_story_that_a_file_quotes(tmp_path: Path) -> None:
    urls = [f"https://quay.example/{number},0.html" for number in range(4)]
    event = replace(
        EVENT,
        lead=replace(ENTRY, url=urls[0]),
        summary=CreditedSummary("5", urls[1], "Pier", "She has opened a bakery."),
        quote=CreditedQuote("6", urls[2], "Quay", "denial", "Her agent denied it.", shown_heading="Denial reported"),
        updates=(ItemUpdate(ENTRY.id, "overtaken", UNTIL, "7", "The bakery closes", urls[3], "Glimmer"),),
    )
    path = tmp_path / "digest.csv"
    path.write_text(render(replace(EDITION, events=(event,)), "csv"), encoding="utf-8")
    assert find_linked_urls(read_file(path)) == set(urls)


def test_a_story_that_was_taken_down_names_nobody() -> None:
    assert "Merrowick" not in render(redact_edition(EDITION, lambda story, url: True), "csv")
