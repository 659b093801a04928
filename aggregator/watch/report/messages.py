"""Turns the coverage report of a watch into a message for mail, chats and webhooks."""

import shlex
from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from functools import partial
from hashlib import blake2b
from typing import Any

from aggregator.channels import ChatItem, Message
from aggregator.channels.mail import inline_css
from aggregator.channels.mail_layout import MAX_HTML_BYTES, add_notice, count_sent_bytes
from aggregator.channels.message import MailAttachment
from aggregator.config import Config
from aggregator.serialization import to_dict
from aggregator.utils.spreadsheet import XLSX_MEDIA_TYPE
from aggregator.watch.report import CoverageReport, ReportMail, report_mail, report_workbook
from aggregator.watch.report.rendering import report_query
from aggregator.watch.report.report_days import get_period_name
from aggregator.watch.report.sections import MAX_SHORT_EVENTS, PersonCoverage
from aggregator.watch.watch import Watch

MAX_CHAT_EVENTS = 3  # of each person
_SHORTENED = "This mail has room for only the largest events. The workbook has more."
_ONLY_FIGURES = "The main events, allegations and denials are too many for a mail. The workbook has them."
_TOO_LONG = "This mail is long. If your mail program cuts it off, open the whole message."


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
    download = _explain_download(shown, config.web_address)
    note = f"The workbook is too large for a mail, or the mail server refused it. {download}"
    mail = _fit_into_mail(shown, config, note)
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
        attachment=_attach_workbook(shown, note) if has_mail(watch) else None,
    )


def _hide_query(report: CoverageReport) -> CoverageReport:
    """Return the report with its title in place of a query that is the name of its only section."""
    section = report.people[0]
    if section.kind != "search" or not report.title:
        return report
    return replace(report, people=(replace(section, name=report.title),))


def _fit_into_mail(report: CoverageReport, config: Config, note: str) -> ReportMail:
    """Return the longest form of a report that no mail program cuts off. If there is none, it says so at its top.

    note: what a channel may add in place of the workbook.
    """
    for mail in _render_ever_shorter(_without_lists(report), config):
        html = inline_css(mail.html)
        if count_sent_bytes(html + note) <= MAX_HTML_BYTES:
            return replace(mail, html=html)
    return replace(mail, html=add_notice(html, _TOO_LONG))


def _render_ever_shorter(report: CoverageReport, config: Config) -> Iterator[ReportMail]:
    """Yield the whole report, then forms with fewer events, and then only its figures. Each has the whole table."""
    render = partial(report_mail, web=config.web_address, name=config.web_name)
    yield render(report)
    for max_events in range(MAX_SHORT_EVENTS, 0, -1):
        people = tuple(_keep_main_events(person, max_events) for person in report.people)
        if people != report.people:
            yield _with_notice(render(replace(report, people=people)), _SHORTENED)
    if report.is_long_list:
        yield render(report, with_sections=False)
        return
    people = tuple(replace(_keep_main_events(person, 0), statements=()) for person in report.people)
    yield _with_notice(render(replace(report, people=people)), _ONLY_FIGURES)


def _keep_main_events(person: PersonCoverage, max_events: int) -> PersonCoverage:
    """Shorten a person's section to its biggest events, without its threads and chronology.

    Allegations and denials all stay, because keeping only some could show an allegation without its denial.
    """
    return replace(person, events=tuple(person.biggest_events[:max_events]), threads=(), chronology=None)


def _with_notice(mail: ReportMail, notice: str) -> ReportMail:
    return replace(mail, text=f"{notice}\n\n{mail.text}", html=add_notice(mail.html, notice))


def _serialize(report: CoverageReport, total: CoverageReport | None) -> dict[str, Any]:
    fields = to_dict(_without_lists(report))
    if total is None:
        return fields
    total_fields = to_dict(_without_lists(total))
    return total_fields | {"by_name": fields["people"], "together": fields["together"]}


def _without_lists(report: CoverageReport) -> CoverageReport:
    """Return the report without its lists of stories and reprints, which only the workbook shows."""
    people = tuple(replace(person, story_list=(), reprint_list=()) for person in report.people)
    return replace(report, people=people)


def _attach_workbook(report: CoverageReport, note: str) -> MailAttachment:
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
    arguments = names or [*_name_in_command(person) for person in sections]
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
