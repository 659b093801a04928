"""Renders a coverage report as text, as one HTML file, and as a mail."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any
from urllib.parse import urlencode

from jinja2 import Environment, PackageLoader, select_autoescape

from aggregator.search.analytics.timeline import label_period
from aggregator.search.ranking.caveats import format_caveat
from aggregator.serialization import to_dict
from aggregator.utils.counts import pluralize, sparkline
from aggregator.utils.templates import make_environment
from aggregator.watch.report.sections import CoverageReport

MAX_SPARKLINE_CHARS = 100


@dataclass(frozen=True, slots=True)
class ReportMail:
    """data: the report as JSON values, for webhooks and files."""

    subject: str
    text: str
    html: str
    data: Mapping[str, Any]


def render_text(report: CoverageReport, web: str = "") -> str:
    """Render a coverage report as plain text.

    web: the address of our pages, if they are public.
    """
    return _render("report.txt.jinja", report, web, "")


def render_html(report: CoverageReport, web: str = "", name: str = "") -> str:
    """Render a coverage report as an HTML page that needs no other file, for printing and for mail.

    name: the name of the service.
    """
    return _render("report.html.jinja", report, web, name)


def report_mail(report: CoverageReport, web: str = "", name: str = "", *, with_sections: bool = True) -> ReportMail:
    """Render a coverage report as the parts of a mail: its subject, text, HTML and data.

    with_sections: if False, a long list of people has only its table. See `render_html` for the other arguments.
    """
    subject = f"{report.heading}, {report.period.name}"
    text = _render("report.txt.jinja", report, web, "", with_sections)
    html = _render("report.html.jinja", report, web, name, with_sections)
    return ReportMail(subject, text, html, to_dict(report))


def report_query(report: CoverageReport) -> str:
    """Return the URL query string of the web page that shows this report."""
    people = [
        ("q" if person.kind == "search" else "celebrity", person.query if person.kind == "title" else person.id)
        for person in report.people
    ]
    period = [("since", report.period.start.isoformat()), ("until", report.period.end.isoformat())]
    condition = [("q", report.query)] if report.query else []
    return urlencode([*people, *period, *condition])


def _render(template: str, report: CoverageReport, web: str, name: str, with_sections: bool = True) -> str:
    web = web.rstrip("/")
    page = f"{web}/report?{report_query(report)}" if web and report.has_page else ""
    values = {"report": report, "web": web, "page": page, "brand": name, "with_sections": with_sections}
    return _environment().get_template(template).render(values)


@cache
def _environment() -> Environment:
    environment = make_environment(
        PackageLoader("aggregator.watch.report"),
        autoescape=select_autoescape(["html.jinja"]),
        keep_trailing_newline=True,
    )
    environment.filters |= {
        "bar_label": label_period,
        "caveat": format_caveat,
        "day": lambda moment: f"{moment.day} {moment:%b %Y}",
        "stories": lambda count: pluralize(count, "story", "stories"),
        "sparkline": lambda counts: sparkline(counts) if len(counts) <= MAX_SPARKLINE_CHARS else "",
    }
    return environment
