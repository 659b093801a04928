"""Writes a coverage report as an Excel workbook."""

from collections.abc import Iterator
from dataclasses import astuple

from aggregator.search.ranking.caveats import Caveats, format_caveat
from aggregator.utils.spreadsheet import Cell, Chart, Link, build_sheets
from aggregator.watch.report.sections import CoverageReport, PersonCoverage, ReportReprint, ReportStory

MAX_COLUMN_CHARS = 90
BAR_LABELS = {"day": "d mmm", "month": "mmm yyyy"}

Rows = Iterator[tuple[Cell, ...]]


def report_workbook(report: CoverageReport) -> bytes:
    """Build an XLSX file with a sheet for each part of the report. Times are in the report's zone."""
    sheets = {
        "Summary": _summary(report),
        f"By {report.unit}": _timeline(report, "timeline", report.unit),
        "Threads": _headlines(report, "threads"),
        "Events": _headlines(report, "events"),
        "Outlets": _counts(report, "outlets", "outlet"),
        "Authors": _counts(report, "authors", "author"),
        "Allegations and denials": _statements(report),
    }
    if any(person.story_list for person in report.people):
        sheets["Stories"] = _stories(report)
    if any(person.has_chronology for person in report.people):
        sheets["Timeline"] = _chronology(report)
    chart_sheet = f"By {report.chart_unit}"
    sheets.setdefault(chart_sheet, _timeline(report, "chart", report.chart_unit))
    if any(person.reprint_list for person in report.people):
        sheets["Reprints"] = _reprints(report)
    tables = {name: list(rows) for name, rows in sheets.items()}
    widths = {name: _column_widths(rows) for name, rows in tables.items()}
    has_chart = not report.is_long_list and any(person.has_chart for person in report.people)
    date_format = BAR_LABELS.get(report.chart_unit, "d mmm yyyy")
    chart = Chart(f"Stories by {report.chart_unit}", chart_sheet, "Summary", date_format) if has_chart else None
    return build_sheets(tables, widths, has_filters=True, chart=chart)[0]


def _column_widths(rows: list[tuple[Cell, ...]]) -> list[int]:
    longest = (max(len(str(cell)) for cell in column) for column in zip(*rows, strict=True))
    return [min(MAX_COLUMN_CHARS, length + 2) for length in longest]


def _summary(report: CoverageReport) -> Rows:
    untagged = {person.id: person.untagged for person in report.people if person.untagged}
    yield (
        *("person", "stories", "stories before", "events", "events before", "outlets", "outlets before"),
        *("share in %", "period", "period before", "time zone"),
        *(("counts only",) if report.condition else ()),
        *("reprints", "reprints before", "outlets with reprints included"),
        *(("further headlines with the name but not the tag",) if untagged else ()),
    )
    for person in report.rows:
        now = astuple(person.totals)
        before = astuple(person.previous_totals) if report.has_comparison else ("", "", "")
        yield (
            person.name,
            *(count for pair in zip(now, before, strict=True) for count in pair),
            round(100 * person.share, 1) if isinstance(person, PersonCoverage) else "",
            report.period.name,
            report.previous_period.name if report.has_comparison else "",
            report.timezone,
            *((report.condition,) if report.condition else ()),
            person.reprints,
            person.previous_reprints if report.has_comparison else "",
            person.outlets_with_reprints,
            *((untagged.get(person.id, 0),) if untagged and isinstance(person, PersonCoverage) else ()),
        )


def _timeline(report: CoverageReport, field: str, unit: str) -> Rows:
    yield (unit, *(person.name for person in report.people))
    for periods in zip(*(getattr(person, field) for person in report.people), strict=True):
        yield (periods[0].start.date(), *(period.stories for period in periods))


def _headlines(report: CoverageReport, field: str) -> Rows:
    yield "person", "headline", "outlet", "published", "stories in the period", "url", "caveats"
    for person in report.people:
        for item in getattr(person, field):
            headline, caveats = Link(item.headline, item.url), _format_caveats(item.caveats)
            yield person.name, headline, item.outlet, item.at.date(), item.stories, item.url, caveats


def _chronology(report: CoverageReport) -> Rows:
    yield "person", "published", "headline", "outlet", "outlets of the event", "note", "url", "caveats"
    for person in report.people:
        if person.chronology is None:
            continue
        for line in person.chronology.lines:
            notes = [f"{quote.heading}: “{quote.text}” ({quote.outlet}, {quote.at.date()})" for quote in line.quotes]
            if "corrected" in line.marks:
                notes.append("The outlet has corrected this story.")
            headline, caveats = Link(line.headline, line.url), _format_caveats(line.caveats)
            yield person.name, line.at.date(), headline, line.outlet, line.outlets, " ".join(notes), line.url, caveats
        yield person.name, "", "", "", "", f"{person.chronology.selection} {person.chronology.reach}".strip(), "", ""


def _format_caveats(caveats: Caveats) -> str:
    quotes = [format_caveat(quote, quote.at.date().isoformat()) for quote in caveats.quotes]
    return "; ".join(caveats.warnings + quotes)


def _counts(report: CoverageReport, field: str, heading: str) -> Rows:
    yield "person", heading, "stories"
    for person in report.people:
        for row in getattr(person, field):
            yield person.name, row.name, row.stories


def _statements(report: CoverageReport) -> Rows:
    yield "in a story about", "label", "sentence", "outlet", "published", "url"
    for person in report.people:
        for item in person.statements:
            yield person.name, item.heading, item.sentence, item.outlet, item.at.date(), item.url


def _stories(report: CoverageReport) -> Rows:
    yield "person", "named in", "published", "outlet", "headline", "author", "label", "sentence"
    for person in report.people:
        for story in person.story_list:
            sentence = story.sentence if story.shown_heading else ""
            yield (
                *(person.name, "headline" if story.is_in_headline else "text only", story.at.date(), story.outlet),
                *(_link_headline(story), story.authors, story.shown_heading, sentence),
            )
        if (omitted := person.totals.stories - len(person.story_list)) > 0:
            yield (
                person.name,
                "",
                "",
                "",
                f"Older stories that are not listed: {omitted:,}. Choose a shorter period.",
                "",
                "",
                "",
            )


def _reprints(report: CoverageReport) -> Rows:
    yield "person", "published", "outlet", "headline", "outlet of the original", "url"
    for person in report.people:
        for item in person.reprint_list:
            yield person.name, item.at.date(), item.outlet, _link_headline(item), item.original_outlet, item.url
        if (omitted := person.reprints - len(person.reprint_list)) > 0:
            note = f"Older reprints that are not listed: {omitted:,}. Choose a shorter period."
            yield person.name, "", "", note, "", ""


def _link_headline(story: ReportStory | ReportReprint) -> Link:
    mark = f"[{story.withdrawal.capitalize()}] " if story.withdrawal else ""
    return Link(mark + story.headline, story.url)
