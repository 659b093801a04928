"""Recognising the columns of dates and addresses by their content."""

import csv
import json
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest
from hypothesis import given, strategies

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.query.nodes import Everything
from aggregator.operations.importing.guesses import parse_past_date
from aggregator.operations.importing.importer import import_files, parse_story
from aggregator.operations.importing.reader import ImportReader
from tests.support.newsroom import NOON

TITLES = ["Marla Quill buys a boat", "Otto Vane joins a jury"]
URLS = ["https://tattler.example/boat", "https://tattler.example/jury"]
DAYS = ["2025-11-05", "2025-11-25"]
Columns = dict[str, list[str]]
Writer = Callable[..., Path]


@pytest.fixture(params=["csv", "json"])
def write(request: pytest.FixtureRequest, tmp_path: Path) -> Writer:
    """A function that writes two records, which have titles and the given columns."""

    def write_file(**columns: list[str]) -> Path:
        columns["title"] = TITLES
        rows = list(zip(*columns.values(), strict=True))
        path = tmp_path / f"list.{request.param}"
        with path.open("w", encoding="utf-8", newline="") as file:
            if request.param == "csv":
                csv.writer(file).writerows([list(columns), *rows])
            else:
                items = [dict(zip(columns, row, strict=True)) for row in rows]
                json.dump({"title": "Saved", "feed_url": "https://tattler.example/feed", "items": items}, file)
        return path

    return write_file


def read_days(path: Path) -> list[str | None]:
    reader = ImportReader(path, NOON)
    days = []
    for _, fields in reader.read(lambda note: None):
        assert not isinstance(fields, str)
        story = parse_story(fields, "", NOON, is_day_first=reader.is_day_first)
        days.append(f"{story.published:%Y-%m-%d}" if story.published else None)
    return days


def read_urls(path: Path) -> list[str]:
    records = ImportReader(path, NOON).read(lambda note: None)
    return [fields["url"] for _, fields in records if not isinstance(fields, str) and fields.get("url")]


def read_notes(path: Path) -> list[str]:
    notes: list[str] = []
    list(ImportReader(path, NOON).read(notes.append))
    return notes


@pytest.mark.parametrize(
    ("name", "dates"),
    [
        ("seendate", ["20251105T101500Z", "20251125T101500Z"]),
        ("Posted on", ["Nov 5, 2025", "25 November 2025"]),
        ("Date of publication", DAYS),
        ("Timestamp", DAYS),
        ("time", DAYS),
        ("Datum", ["05/11/2025", "25/11/2025"]),
    ],
)
def test_a_column_of_dates_is_recognised_and_named(write: Writer, name: str, dates: list[str]) -> None:
    path = write(url=URLS, **{name: dates})
    assert read_days(path) == DAYS
    assert read_notes(path) == [f"the dates are taken from the column {name!r}"]


@pytest.mark.parametrize(
    "columns",
    [
        *({name: DAYS} for name in ("dateofbirth", "DOB", "Release date", "lastModified", "updated_at", "airdate")),
        *({name: DAYS} for name in ("graduation_date", "sentenced_on", "opening_night", "user_created")),
        *({name: DAYS} for name in ("sentenced", "sentencing_time", "postponed_date")),
        {"number": ["20251105", "1762336800"]},
        {"views": ["45966", "45986.5"]},
        {"season": ["May 2019", "2019-2020"]},
        {"version": ["1.2.10", "3.4.11"]},
        {"day": ["1984-03-01", "1979-04-02"]},
        {"day": ["2027-03-01", "2027-04-02"]},
        {"day": ["05/11/2025", "06/11/2025"]},
        {"seen": DAYS, "created": DAYS},
        {"seen": DAYS, "published": ["", ""]},
        {"seen": DAYS, "id": ["a" * 32, "b" * 32], "fetched": [NOON.isoformat()] * 2},
    ],
    ids=str,
)
def test_doubtful_dates_are_not_taken(write: Writer, columns: Columns) -> None:
    assert read_days(write(url=URLS, **columns)) == [None, None]


def test_a_placeholder_in_a_guessed_column_is_no_date(write: Writer) -> None:
    assert read_days(write(url=URLS, seen=[DAYS[0], "1900-01-01"])) == [DAYS[0], None]


def test_a_column_for_another_date_is_no_rival(write: Writer) -> None:
    assert read_days(write(url=URLS, updated=DAYS[::-1], created=DAYS)) == DAYS


@pytest.mark.usefixtures("small_gazetteer")
def test_a_story_with_an_unreadable_date_is_imported_and_counted(write: Writer, index: Index) -> None:
    steps = list(import_files(index, Config.load(), [write(url=URLS, seen=[DAYS[0], "unknown"])]))
    assert len(list(index.scan(Everything()))) == 2
    assert "1 story has no date, so it is stored as history" in steps[-1].note


@given(strategies.from_regex(r"[0-9]{1,4}[-/.][0-9]{1,2}[-/.]20[0-9]{2}", fullmatch=True))
def test_a_guessed_date_never_rejects_its_record(text: str) -> None:
    if date := parse_past_date(text, NOON, None):
        assert parse_story({"url": URLS[0], "title": TITLES[0], "published": text}, "", NOON).published == date


def test_a_column_of_addresses_is_recognised_and_named(write: Writer) -> None:
    urls = [url.removeprefix("https://") for url in URLS]
    path = write(news_url=urls, lead=[f"{url}.jpg" for url in URLS], listing=["https://tattler.example/news"] * 2)
    assert read_urls(path) == urls
    assert "the urls are taken from the column 'news_url'" in read_notes(path)


@pytest.mark.parametrize(
    "columns",
    [
        {"page": [URLS[0], f"{URLS[0]}?utm_source=mail"]},
        {"page": URLS, "other": URLS[::-1]},
        {"page": ["https://tattler.example/", "https://glint.example/"]},
        {"author_page": URLS},
    ],
    ids=str,
)
def test_doubtful_addresses_are_not_taken(write: Writer, columns: Columns) -> None:
    assert read_urls(write(**columns)) == []


def test_one_repeated_address_rules_out_its_column(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text(f"title,page\nBoat,{URLS[0]}\nJury,{URLS[1]}\nPrize,{URLS[1]}\n", encoding="utf-8")
    assert read_urls(path) == []


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize(
    ("kind", "known", "column", "expected"),
    [
        ("article", "2025-10-01", "saved", ["2025-10-01"] * 2),
        ("headline", "2025-10-01", "saved", ["2025-10-01"] * 2),
        ("article", "2025-10-01", "published", DAYS),
        ("article", "", "saved", [DAYS[0], None]),
    ],
)
def test_a_guess_dates_only_an_undated_story_that_was_not_seen_earlier(write, index, kind, known, column, expected):
    seen = datetime(2025, 11, 10, tzinfo=UTC)
    records = [{"url": url, "title": title, "published": known} for url, title in zip(URLS, TITLES, strict=True)]
    stored = index.put([replace(parse_story(record, "", seen), kind=kind) for record in records])
    list(import_files(index, Config.load(), [write(url=URLS, **{column: DAYS})]))
    dates = [story.published for story in index.get([story.id for story in stored])]
    assert [date and f"{date:%Y-%m-%d}" for date in dates] == expected
