"""The coverage report, on every backend and in every format."""

from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile
from zoneinfo import ZoneInfo

import pytest
from lxml import html
from openpyxl import load_workbook

from aggregator.errors import BadInput
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Between, Exact, all_of
from aggregator.model import Claim, Evidence, Span, Story
from aggregator.utils.days import Clock
from aggregator.watch.report import (
    CoverageReport,
    build_report,
    parse_report_period,
    report_mail,
    report_workbook,
    section_builder,
)
from aggregator.watch.report.compared_periods import close_period, previous_period
from aggregator.watch.report.sections import CoverageTotals, ReportCount
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, MILO, ZORA
from tests.support.stories import day, make_person, make_story

CLOCK = Clock(ZoneInfo("UTC"), day(15))  # Monday, 16 November 2026
WEEK = parse_report_period(CLOCK)
HOSTILE = '=SUM(1) <script>alert("x")</script> says Zora Quill'
LAWSUIT_TITLE = "Zora Quill is sued by her gardener over wages"
DENIAL = "A spokesman for Quill denied it."


def make_event_story(key: str, title: str, at: float, event: str = "", **fields: Any) -> Story:
    return make_story(key, title, f"{DENIAL} {key}", at=at, cluster=event or key, **{"people": (ZORA,), **fields})


DENIAL_FIELDS = {"evidence": Evidence("denial", DENIAL), "main_claim": Claim("denied", "spokesperson", "spokesperson")}
STORIES = (
    make_event_story("before", "Zora Quill opens a bakery in the harbour", 3),
    make_event_story("suit", LAWSUIT_TITLE, 9, authors=("Ada Lind",), thread="suit"),
    make_event_story(
        "suit-2",
        "Why Zora Quill is sued:",
        9.1,
        "suit",
        site="quay",
        publisher="The Quay",
        thread="suit",
        **DENIAL_FIELDS,
    ),
    make_event_story(
        "suit-3", "Zora Quill sued!", 9.2, "suit", site="quay", publisher="The Quay", thread="suit", **DENIAL_FIELDS
    ),
    make_event_story(
        "copy", LAWSUIT_TITLE, 9.3, "suit", site="copycat", duplicate_of="suit", duplicate_kind="copy", thread="suit"
    ),
    make_event_story("hostile", HOSTILE, 11, authors=("Ada Lind",)),
    make_event_story(
        "run", "Milo Vance runs a marathon in the rain", 12, people=(MILO, make_person("zora-quill", "mention"))
    ),
    make_event_story("today", "Zora Quill takes the ferry to Ober", 14.9),
)


@pytest.fixture(scope="module", params=BACKENDS)
def filled_index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index((), request, tmp_path_factory) as index:
        index.load(STORIES)
        index.refresh()
        yield index


@pytest.fixture(scope="module")
def report(filled_index: Index) -> CoverageReport:
    return build_report(
        filled_index, GAZETTEER, ["zora-quill", "milo-vance", "kit-ambrose"], WEEK, CLOCK, with_stories=True
    )


def test_the_counts_match_those_of_a_search(report: CoverageReport, filled_index: Index) -> None:
    zora, milo, kit = report.people
    assert zora.totals == CoverageTotals(5, 3, 2)
    assert zora.previous_totals == CoverageTotals(1, 1, 1)
    assert zora.totals.stories == filled_index.search(Search(all_of(Exact("celebrity", "zora-quill"), WEEK))).total
    assert [period.stories for period in zora.timeline] == [0, 3, 0, 1, 1, 0, 0]
    assert zora.share == 0.833
    assert milo.share == 0.167
    assert kit.share == 0.0
    assert zora.outlets == (ReportCount("tattle", 3), ReportCount("The Quay", 2))
    assert zora.authors == (ReportCount("Ada Lind", 2),)


def test_threads_events_and_denials_quote_an_outlet(report: CoverageReport) -> None:
    zora = report.people[0]
    assert [(thread.id, thread.headline, thread.stories) for thread in zora.threads] == [("suit", LAWSUIT_TITLE, 3)]
    assert [(event.id, event.stories) for event in zora.events] == [("hostile", 1), ("suit", 3)]
    assert zora.events[-1].headline == LAWSUIT_TITLE
    assert zora.events[-1].url == "https://news.example/suit"
    assert [(item.heading, item.sentence, item.outlet) for item in zora.statements] == [
        ("Denial reported", DENIAL, "The Quay")
    ]
    assert zora.statement_stories == 2


def test_a_report_shows_only_the_reliable_forms_of_labels(tmp_path: Path) -> None:
    far_down = Span(900, 930)
    denial = {"evidence": Evidence("denial", DENIAL), "main_claim": Claim("denied", "none", denial=far_down)}
    source = {
        "evidence": Evidence("unnamed_source", "So says a source."),
        "main_claim": Claim("rumour", "insider", evidence=far_down),
    }
    stories = [make_event_story("a", LAWSUIT_TITLE, 9, **denial), make_event_story("b", HOSTILE, 11, **source)]
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load(stories)
        index.refresh()
        report = build_report(index, GAZETTEER, ["zora-quill"], WEEK, CLOCK, with_stories=True)
    assert [(item.heading, item.is_red) for item in report.people[0].statements] == [("Also reported", False)]
    assert [story.label for story in report.people[0].story_list] == ["Unnamed source", "Denial reported"]
    rows = load_workbook(BytesIO(report_workbook(report)))["Stories"].iter_rows(min_row=2, values_only=True)
    assert [row[-2:] for row in rows] == [(None, None), ("Also reported", DENIAL)]


def test_events_are_counted_beyond_the_limit_of_an_aggregation(
    filled_index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(section_builder, "MAX_BUCKETS", 2)
    assert build_report(filled_index, GAZETTEER, ["zora-quill"], WEEK, CLOCK).people[0].totals.events == 3


def test_a_query_narrows_the_report(filled_index: Index) -> None:
    narrowed = build_report(filled_index, GAZETTEER, ["zora-quill"], WEEK, CLOCK, Exact("site", "quay"))
    assert narrowed.people[0].totals == CoverageTotals(2, 1, 1)


def test_a_period_of_years_is_charted_by_week(filled_index: Index) -> None:
    years = build_report(filled_index, GAZETTEER, ["zora-quill"], Between(day(-800), None), CLOCK)
    assert years.unit == "week"
    assert sum(period.stories for period in years.people[0].timeline) == 7


def test_the_mail_contains_the_report_and_escapes_headlines(report: CoverageReport) -> None:
    mail = report_mail(report, "https://news.example/")
    assert mail.subject == "Coverage of Zora Quill, Milo Vance and Kit Ambrose, 9 to 15 November 2026"
    assert "Stories: 5 (before: 1)" in mail.text
    assert "By day: ·█·▃▃·· up to 3" in mail.text
    page = html.fromstring(mail.html)
    assert not page.cssselect("script")
    assert HOSTILE in page.text_content()
    assert "No story of this period is tagged with Kit Ambrose." in page.text_content()
    assert "https://news.example/threads/suit" in page.xpath("//a/@href")
    assert mail.data["people"][0]["totals"] == {"stories": 5, "events": 3, "outlets": 2}


def test_the_workbook_has_numbers_dates_and_no_formula(report: CoverageReport) -> None:
    workbook = load_workbook(BytesIO(report_workbook(report)))
    assert [cell.value for cell in workbook["Summary"][2]][:8] == ["Zora Quill", 5, 1, 3, 1, 2, 1, 83.3]
    assert [cell.value for cell in workbook["By day"][3]] == [datetime.fromisoformat("2026-11-10"), 3, 0, 0]
    assert workbook["Events"]["B2"].value == HOSTILE
    assert workbook["Events"]["B2"].data_type == "s"


def test_the_workbook_lists_every_story_with_a_link(report: CoverageReport) -> None:
    sheet = load_workbook(BytesIO(report_workbook(report)))["Stories"]
    row = ["Zora Quill", "headline", datetime.fromisoformat("2026-11-12"), "tattle", HOSTILE, "Ada Lind", None, None]
    assert [cell.value for cell in sheet[3]] == row
    assert sheet["E3"].data_type == "s"
    assert sheet["E3"].hyperlink.target == "https://news.example/hostile"
    assert [cell.value for cell in sheet[4]][-2:] == ["Denial reported", DENIAL]
    assert sheet.auto_filter.ref == "A1:H7"


def test_the_workbook_has_a_chart(report: CoverageReport) -> None:
    assert "xl/charts/chart1.xml" in ZipFile(BytesIO(report_workbook(report))).namelist()


def test_the_workbook_says_how_many_stories_it_leaves_out(filled_index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(section_builder, "MAX_LISTED_STORIES", 4)
    monkeypatch.setattr(section_builder, "STORIES_PER_PAGE", 2)
    report = build_report(filled_index, GAZETTEER, ["zora-quill"], WEEK, CLOCK, with_stories=True)
    sheet = load_workbook(BytesIO(report_workbook(report)))["Stories"]
    assert sheet["E6"].value == "Older stories that are not listed: 1. Choose a shorter period."


def test_a_period_in_which_nothing_was_collected_is_not_compared(filled_index: Index) -> None:
    report = build_report(filled_index, GAZETTEER, ["zora-quill"], Between(day(2), day(12)), CLOCK)
    mail = report_mail(report)
    assert "before:" not in mail.text
    assert report.previous_period.name not in mail.text + mail.html
    assert load_workbook(BytesIO(report_workbook(report)))["Summary"]["C2"].value is None


@pytest.mark.parametrize(
    ("arguments", "current", "previous"),
    [
        ({"period": "last week"}, "23 to 29 March 2026", "16 to 22 March 2026"),  # the clocks change on the 29th
        ({"period": "february"}, "1 to 28 February 2026", "1 to 31 January 2026"),
        ({"period": "yesterday"}, "30 March 2026", "29 March 2026"),
        ({"until": "2026-01-03"}, "28 December 2025 to 3 January 2026", "21 to 27 December 2025"),
    ],
)
def test_the_previous_period_has_the_same_calendar_length(
    arguments: dict[str, str], current: str, previous: str
) -> None:
    clock = Clock(ZoneInfo("Europe/London"), datetime(2026, 3, 31, 12, tzinfo=UTC))
    period = close_period(parse_report_period(clock, **arguments), clock)
    assert period.name == current
    assert previous_period(period).name == previous
    assert previous_period(period).start.hour == 0


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"period": "2027-05-01"}, "has not begun"),
        ({"since": "2001-01-01"}, "longer than seven years"),
        ({"period": "last week", "since": "monday"}, "not both"),
        ({"period": "whenever"}, "is not a date"),
    ],
)
def test_an_impossible_period_is_explained(arguments: dict[str, str], message: str) -> None:
    with pytest.raises(BadInput, match=message):
        close_period(parse_report_period(CLOCK, **arguments), CLOCK)
