"""Turns the coverage report of a watch into a message for mail, chats and webhooks."""

import shlex
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from hashlib import blake2b
from typing import Any

from aggregator.channels import ChatItem, Message
from aggregator.channels.mail import MAX_MAIL_BYTES, inline_css
from aggregator.channels.message import MailAttachment
from aggregator.config import Config
from aggregator.model import to_dict
from aggregator.report import CoverageReport, ReportMail, report_mail, report_workbook
from aggregator.report.rendering import report_query
from aggregator.report.sections import PersonCoverage
from aggregator.text.spreadsheet import XLSX_MEDIA_TYPE
from aggregator.watch.report_periods import get_period_name
from aggregator.watch.watch import Watch

MAX_CHAT_EVENTS = 3  # of each person
MAX_BODY_BYTES = MAX_MAIL_BYTES - 10_000  # a channel adds the link to unsubscribe, and the note on a missing workbook


def has_mail(watch: Watch) -> bool:
    """Return whether a watch has a channel that takes the workbook."""
    return any(channel.kind == "mail" for channel in watch.parsed_channels)


def report_message(
    report: CoverageReport, watch: Watch, config: Config, now: datetime, *, total: CoverageReport | None = None
) -> Message:
    """Return the message that delivers a report. The same report always gives the same message id.

    total: for a long list, the report with one section for all its names, which programs get as `people`.
    """
    shown = _hide_query(report)
    mail = _render_mail(shown, config)
    identity = f"{watch.name} {report.period.start.isoformat()}\n{mail.text}"

    def list_items(max_events: int) -> tuple[ChatItem, ...]:
        return tuple(_list_chat_items(shown, get_period_name(watch), max_events))

    return Message(
        id=blake2b(identity.encode(errors="replace"), digest_size=16).hexdigest(),
        at=now,
        series=watch.name,
        subject=mail.subject,
        text=mail.text,
        html=mail.html,
        data={"type": "report", "watch": watch.name, "report": _serialize(report, total)},
        headlines=list_items(MAX_CHAT_EVENTS),
        shorter_headlines=(list_items(1), list_items(0)) if report.is_long_list else (),
        heading=mail.subject,
        attachment=_attach_workbook(shown, config) if has_mail(watch) else None,
    )


def _hide_query(report: CoverageReport) -> CoverageReport:
    """Return the report with its title in place of a query that is the name of its only section."""
    section = report.people[0]
    if section.kind != "search" or not report.title:
        return report
    return replace(report, people=(replace(section, name=report.title),))


def _render_mail(report: CoverageReport, config: Config) -> ReportMail:
    """A long list that is too large for a mail goes with its table alone."""
    mail = report_mail(_without_lists(report), config.web_address, config.web_name)
    html = inline_css(mail.html)
    if report.is_long_list and len(mail.text) + len(html) > MAX_BODY_BYTES:
        mail = report_mail(_without_lists(report), config.web_address, config.web_name, with_sections=False)
        html = inline_css(mail.html)
    return replace(mail, html=html)


def _serialize(report: CoverageReport, total: CoverageReport | None) -> dict[str, Any]:
    fields = to_dict(_without_lists(report))
    if total is None:
        return fields
    total_fields = to_dict(_without_lists(total))
    return total_fields | {"by_name": fields["people"], "together": fields["together"]}


def _without_lists(report: CoverageReport) -> CoverageReport:
    """Only the workbook lists every story."""
    people = tuple(replace(person, story_list=(), reprint_list=()) for person in report.people)
    return replace(report, people=people)


def _attach_workbook(report: CoverageReport, config: Config) -> MailAttachment:
    note = f"The workbook is too large for a mail. {_explain_download(report, config.web_address)}"
    return MailAttachment(report.file_name, XLSX_MEDIA_TYPE, report_workbook(report), note)


def _explain_download(report: CoverageReport, web: str) -> str:
    """Return a sentence that says how to get the workbook of a report."""
    if web and report.has_page:
        return f"Download it from {web.rstrip('/')}/report.xlsx?{report_query(report)}"
    period = ["--since", report.period.start.isoformat(), "--until", report.period.end.isoformat()]
    if report.people[0].kind == "search":
        command = ["aggregator", "search", report.people[0].query, *period, "--format", "csv", "--limit", "1000"]
        return f"Whoever runs this service can list its stories, a page at a time, with: {shlex.join(command)}"
    names = [f"roster:{name}" for name in report.rosters]
    sections = [section for section in report.people if section.kind != "search"]
    arguments = names or [word for person in sections for word in _name_in_command(person)]
    command = ["aggregator", "report", *arguments, *period, "--out", report.file_name]
    what = "one with all stories of these names" if report.condition else "it"
    return f"Whoever runs this service can write {what} with: {shlex.join(command)}"


def _name_in_command(section: PersonCoverage) -> tuple[str, str]:
    return "--title" if section.kind == "title" else "--celebrity", section.id


def _list_chat_items(report: CoverageReport, period_name: str, max_events: int) -> Iterator[ChatItem]:
    if report.condition:
        yield ChatItem(f"This report counts only {report.condition}.", "")
    for row in report.rows:
        counts = f"Stories: {row.totals.stories:,}."
        if report.has_comparison:
            counts += f" The {period_name} before: {row.previous_totals.stories:,}."
        if row.reprints:
            counts += f" Reprints: {row.reprints:,}."
        yield ChatItem(row.name, "", counts)
        events = row.biggest_events if isinstance(row, PersonCoverage) else ()
        for event in events[:max_events]:
            yield ChatItem(event.headline, event.url, event.outlet)
