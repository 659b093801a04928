"""Reports on more than ten names, and reprints, on every backend."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest
from lxml import html

from aggregator.index import Index
from aggregator.model import Claim, Evidence, Story
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.notation import slug
from aggregator.utils import spreadsheet
from aggregator.utils.days import Clock
from aggregator.watch.report import (
    CoverageReport,
    build_report,
    parse_report_period,
    render_html,
    render_text,
    report_workbook,
    reprints,
)
from aggregator.watch.report.sections import CoverageTotals
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.gazetteer_entries import make_entry
from tests.support.rosters import AMOS, ARTISTS, CASPAR, CLARA, make_many_names, read_sheets
from tests.support.stories import day, make_named_person, make_story

CLOCK = Clock(ZoneInfo("UTC"), day(15))
WEEK = parse_report_period(CLOCK)
GAZETTEER = Gazetteer.of(map(make_entry, (*ARTISTS, *make_many_names(48))))
DENIAL = "A spokesman for Teague denied it."


def make_original(key: str, title: str, at: float, *names: str, **fields: Any) -> Story:
    people = tuple(map(make_named_person, names))
    return make_story(key, title, f"{DENIAL} {key}", at=at, cluster=key, people=people, **fields)


def make_copy(original: Story, key: str, site: str, at: float, **fields: Any) -> Story:
    links = {"cluster": original.id, "duplicate_of": original.id, "duplicate_kind": "copy"}
    return make_story(key, original.title, original.body, at=at, site=site, people=original.people, **links, **fields)


DUET = make_original("duet", f"{AMOS} and {CASPAR} sing a duet", 10, AMOS, CASPAR)
EARLIER = make_original("earlier", f"{CLARA} opens a bakery", 3, CLARA)
STORIES = (
    DUET,
    make_copy(DUET, "reprint", "quay", 10.1),
    make_copy(DUET, "removed", "dock", 10.2, removed=day(11)),
    make_copy(DUET, "update", "tattle", 10.3),
    make_copy(DUET, "edition", "tattle-us", 10.4),
    EARLIER,
    make_copy(EARLIER, "early", "dock", 4),
    make_copy(EARLIER, "late", "quay", 9),
    make_original(
        "suit",
        f"{AMOS} is sued by his gardener",
        11,
        AMOS,
        evidence=Evidence("denial", DENIAL),
        main_claim=Claim("denied", "spokesperson", "spokesperson"),
    ),
)


@pytest.fixture(scope="module", params=BACKENDS)
def filled_index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index((), request, tmp_path_factory) as index:
        index.load(STORIES)
        index.refresh()
        yield index


def build(index: Index, *names: str) -> CoverageReport:
    def name_outlet(site: str) -> str:
        return site.removesuffix("-us").title()

    ids = [slug(name) for name in names]
    return build_report(index, GAZETTEER, ids, WEEK, CLOCK, site_name=name_outlet, with_stories=True, limit=200)


def test_a_reprint_is_a_duplicate_at_another_outlet(filled_index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reprints, "COPIES_PER_PAGE", 3)
    (caspar,) = build(filled_index, CASPAR).people
    assert caspar.totals == CoverageTotals(stories=1, events=1, outlets=1)
    assert (caspar.reprints, caspar.outlets_with_reprints) == (2, 3)


def test_a_reprint_of_an_earlier_period_s_story_counts_as_a_story_as_in_a_search(filled_index: Index) -> None:
    report = build(filled_index, CLARA)
    assert (report.people[0].totals.stories, report.people[0].reprints, report.people[0].previous_reprints) == (1, 0, 1)
    assert not report.is_empty
    assert "Reprints: 0 (before: 1)" in render_text(report)
    assert "No story of this period" not in render_html(report)


def test_the_workbook_lists_the_reprints_with_their_links(filled_index: Index) -> None:
    sheets = read_sheets(report_workbook(build(filled_index, CASPAR)))
    assert [(row["outlet"], row["headline"], row["url"]) for row in sheets["Reprints"]] == [
        ("Dock", f"[Removed] {DUET.title}", "https://news.example/removed"),
        ("Quay", DUET.title, "https://news.example/reprint"),
    ]
    assert [(row["stories"], row["outlets"], row["reprints"]) for row in sheets["Summary"]] == [(1, 1, 2)]


def test_a_long_list_begins_with_a_table_whose_last_row_counts_each_story_once(filled_index: Index) -> None:
    report = build(filled_index, *ARTISTS)
    lines = [line.split() for line in render_text(report).splitlines()]
    assert lines[3:7] == [
        ["Stories", "Before", "Events", "Outlets", "Reprints"],
        ["2", "0", "2", "1", "2", *AMOS.split()],
        ["1", "0", "1", "1", "2", *CASPAR.split()],
        ["1", "1", "1", "1", "0", *CLARA.split()],
    ]
    assert lines[16] == ["3", "1", "3", "2", "2", "All", "together"]
    rows = html.fromstring(render_html(report)).cssselect("table th[scope=row]")
    assert [row.text for row in rows] == [*ARTISTS, "All together"]
    last_row = read_sheets(report_workbook(report))["Summary"][-1]
    assert (last_row["person"], last_row["stories"], last_row["reprints"]) == ("All together", 3, 2)


def test_a_short_section_keeps_allegations_and_denials(filled_index: Index) -> None:
    report = build(filled_index, *ARTISTS)
    amos = replace(report.people[0], events=())
    report = replace(report, people=(amos, *report.people[1:]))
    for page in (render_text(report, "https://news.example"), render_html(report, "https://news.example")):
        assert (DENIAL in page, "Top outlets" in page, "/report?" in page) == (True, False, False)


def test_ten_names_have_whole_sections_and_no_row_for_all(filled_index: Index) -> None:
    text = render_text(build(filled_index, *ARTISTS[:10]))
    assert ("Top outlets" in text, "All together" in text) == (True, False)


def test_the_work_grows_in_proportion_to_the_names(filled_index: Index) -> None:
    def measure_queries(count: int) -> int:
        index = Mock(wraps=filled_index)
        build(index, *make_many_names(count))
        return len(str(index.method_calls))

    assert measure_queries(48) < 4.2 * measure_queries(12)


def test_links_beyond_the_limit_of_a_sheet_stay_as_text(filled_index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(spreadsheet, "MAX_SHEET_LINKS", 2)
    rows = read_sheets(report_workbook(build(filled_index, AMOS, CASPAR)))["Stories"]
    assert [row["headline"] for row in rows[1:]] == [DUET.title, f"{DUET.title} {DUET.url}"]
