"""The pace "weekly": each Monday, a watch sends the coverage report on its people or title for the week before."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, datetime, timedelta
from hashlib import blake2b

from aggregator.channels import ChatItem, Message, Sender
from aggregator.channels.mail import inline_css
from aggregator.channels.message import NotDelivered
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.query.nodes import Between, Everything, Exact, Node, Or, Phrase, Preferring
from aggregator.query.unknown_names import find_unknown_names
from aggregator.report import CoverageReport, build_report, report_mail
from aggregator.report.building import MAX_PEOPLE, ReportSubject, UnknownName
from aggregator.report.subjects import query_topic, title_topic
from aggregator.text.days import Clock
from aggregator.watch.descriptions import describe_query
from aggregator.watch.digest_log import DigestLog
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.scope import WatchScope
from aggregator.watch.store import signing_keys
from aggregator.watch.suspension import find_suspended, suspend_channel
from aggregator.watch.watch import MORNING, Watch

WEEK = timedelta(days=7)
MAX_CHAT_EVENTS = 3  # of each person
NO_ERROR = ""  # what `send_due_report` yields for a report that was delivered


def report_people(query: Node, gazetteer: Gazetteer) -> tuple[str, ...]:
    """Return the current ids of the known people whom a query looks for, each once."""
    scope = WatchScope.from_query(query)
    current_ids = [gazetteer.person(id).id for id in scope.people]
    return tuple(dict.fromkeys(current_ids))


def check_weekly(watch: Watch, query: Node, gazetteer: Callable[[], Gazetteer]) -> None:
    """Check that a watch with the pace "weekly" has a channel that can receive a report. Raises BadInput.

    Every query can have a report, so *query* and *gazetteer* are not used.
    """
    if watch.pace == "weekly" and watch.channels == ("feed",):
        raise BadInput("a feed has no weekly report; add a mail address or a webhook")


def last_monday(watch: Watch, now: datetime) -> date:
    """Return the latest Monday whose morning has come in the watch's time zone."""
    day = watch.last_morning(now).date()
    return day - timedelta(days=day.weekday())


def weekly_report(index: Index, gazetteer: Gazetteer, watch: Watch, query: Node, now: datetime) -> CoverageReport:
    """Return a watch's report on the week from Monday to Sunday before `last_monday`. Raises BadInput.

    Each person or title in the query has a section. If the query has none of them, or too many, the report has one
    section for all its stories.
    """
    clock = Clock(watch.zone, now)
    monday = last_monday(watch, now)
    week_start, _ = clock.span(monday - WEEK)
    week_end, _ = clock.span(monday)

    ids = report_people(query, gazetteer)
    unknown_names = find_unknown_names(query)
    subjects: list[ReportSubject] = list(ids)
    subjects += [UnknownName(name) for name in unknown_names]
    subjects += [title_topic(text) for text in _quoted_alternatives(query) if text not in unknown_names]
    condition = Everything() if _only_lists_people(query) else query
    if not subjects or len(subjects) > MAX_PEOPLE:
        subjects = [query_topic(watch.query, query, ids, gazetteer)]
        condition = Everything()

    report = build_report(index, gazetteer, subjects, Between(week_start, week_end), clock, condition)
    if isinstance(condition, Everything):
        return report
    parser = WatchQueryParser.from_gazetteer(lambda: gazetteer, clock, index)
    description = describe_query(index, parser.for_watch(watch), watch.query, clock)
    return replace(report, query=watch.query, condition=description)


def report_message(report: CoverageReport, watch: Watch, config: Config, now: datetime) -> Message:
    """Return the message that delivers a report. The same report always gives the same message id."""
    mail = report_mail(report, config.web_address, config.web_name)
    identity = f"{watch.name} {report.period.start.isoformat()}\n{mail.text}"
    return Message(
        id=blake2b(identity.encode(errors="replace"), digest_size=16).hexdigest(),
        at=now,
        series=watch.name,
        subject=mail.subject,
        text=mail.text,
        html=inline_css(mail.html),
        data={"type": "report", "watch": watch.name, "report": mail.data},
        headlines=tuple(_chat_items(report)),
        heading=mail.subject,
    )


def delivery_log(index: Index, watch: Watch, channel: str) -> DigestLog:
    """Return the log of a watch's deliveries to a channel: of its reports if it is weekly, or else of its digests."""
    series = f"{watch.name}:weekly" if watch.pace == "weekly" else watch.name
    return DigestLog(index, series, channel)


def send_due_report(
    index: Index, sender: Sender, watch: Watch, now: datetime, compose: Callable[[], Message]
) -> Iterator[str]:
    """Send last week's report to each channel that doesn't have it yet. A new watch waits for its first Monday.

    For each attempt it yields NO_ERROR, or else the message that says why the attempt failed. A channel that has
    failed is tried again by a later call, once its backoff is over.

    compose: a function that returns the message. It is called at most once, and only if a channel is due.
    """
    monday = last_monday(watch, now)
    if watch.since >= datetime.combine(monday, MORNING, watch.zone):
        return
    message = None
    suspended = find_suspended(index, watch)
    for channel in watch.parsed_channels:
        if channel.text in suspended:
            continue
        deliveries = delivery_log(index, watch, channel.text)
        if channel.kind == "feed" or not deliveries.should_send(monday, now, resend=False, ignore_backoff=False):
            continue
        message = message or compose()
        message_id = deliveries.record_start(monday, message.id, now, resend=False, ignore_backoff=False)
        if message_id is None:  # another process has taken this delivery
            continue
        key_for = signing_keys(index, watch.name)
        try:
            sender.send(replace(message, id=message_id), channel, key_for(channel.text), now)
        except NotDelivered as error:
            if deliveries.record_failure(monday, error, now).should_stop:
                suspend_channel(index, watch, channel, error, now)
            yield f"{watch.name}: the report was not sent to {channel.display_name}: {error}"
        else:
            deliveries.record_end(monday, "delivered", now)
            yield NO_ERROR


def _quoted_alternatives(query: Node) -> list[str]:
    """Return the quoted phrases that the query joins with OR."""
    if isinstance(query, Preferring):
        query = query.part
    if not isinstance(query, Or):
        return []
    return [part.text for part in query.parts if isinstance(part, Phrase) and part.is_exact]


def _only_lists_people(query: Node) -> bool:
    """Return whether a query is one person, or several joined with OR.

    Such a query adds no condition to the report, which then has the same counts as its web page.
    """
    if isinstance(query, Or):
        return all(map(_only_lists_people, query.parts))
    return isinstance(query, Exact) and query.field in ("about", "celebrity")


def _chat_items(report: CoverageReport) -> Iterator[ChatItem]:
    if report.condition:
        yield ChatItem(f"This report counts only {report.condition}.", "")
    for person in report.people:
        counts = f"Stories: {person.totals.stories:,}."
        if report.has_comparison:
            counts += f" The week before: {person.previous_totals.stories:,}."
        yield ChatItem(person.name, "", counts)
        biggest_first = sorted(person.events, key=lambda event: -event.stories)
        for event in biggest_first[:MAX_CHAT_EVENTS]:
            yield ChatItem(event.headline, event.url, event.outlet)
