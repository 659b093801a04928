"""The pace "weekly": each Monday, a watch sends the coverage report on its people or title for the week before."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, datetime, timedelta
from hashlib import blake2b

from aggregator.channels import ChatItem, Message, Sender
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
from aggregator.watch.watch import MORNING, Watch

WEEK = timedelta(days=7)
MAX_CHAT_EVENTS = 3  # of each person


def report_people(query: Node, gazetteer: Gazetteer) -> tuple[str, ...]:
    """The ids of the known people whom a query looks for."""
    return tuple(dict.fromkeys(gazetteer.person(id).id for id in WatchScope.from_query(query).people))


def check_weekly(watch: Watch, query: Node, gazetteer: Callable[[], Gazetteer]) -> None:
    """Raises BadInput if the watch has the pace "weekly" but could not send a report. Any query can have one."""
    if watch.pace == "weekly" and watch.channels == ("feed",):
        raise BadInput("a feed has no weekly report; add a mail address or a webhook")


def last_monday(watch: Watch, now: datetime) -> date:
    """The latest Monday whose morning has come."""
    day = watch.last_morning(now).date()
    return day - timedelta(days=day.weekday())


def weekly_report(index: Index, gazetteer: Gazetteer, watch: Watch, query: Node, now: datetime) -> CoverageReport:
    """From Monday to Sunday before `last_monday`. Raises BadInput.

    Each person or title has a section. A query with none or too many of them has one for all its stories.
    """
    clock, monday = Clock(watch.zone, now), last_monday(watch, now)
    week = Between(clock.span(monday - WEEK)[0], clock.span(monday)[0])
    condition = Everything() if _only_lists_people(query) else query
    ids = report_people(query, gazetteer)
    unknown_names = find_unknown_names(query)
    titles = (title_topic(text) for text in _quoted_alternatives(query) if text not in unknown_names)
    people: list[ReportSubject] = [*ids, *map(UnknownName, unknown_names), *titles]
    if not 0 < len(people) <= MAX_PEOPLE:
        people, condition = [query_topic(watch.query, query, ids, gazetteer)], Everything()
    report = build_report(index, gazetteer, people, week, clock, condition)
    if isinstance(condition, Everything):
        return report
    parser = WatchQueryParser.from_gazetteer(lambda: gazetteer, clock, index)
    return replace(
        report, query=watch.query, condition=describe_query(index, parser.for_watch(watch), watch.query, clock)
    )


def report_message(report: CoverageReport, watch: Watch, config: Config, now: datetime) -> Message:
    mail = report_mail(report, config.web_address, config.web_name)
    identity = f"{watch.name} {report.period.start.isoformat()}\n{mail.text}"
    return Message(
        id=blake2b(identity.encode(errors="replace"), digest_size=16).hexdigest(),
        at=now,
        series=watch.name,
        subject=mail.subject,
        text=mail.text,
        html=mail.html,
        data={"type": "report", "watch": watch.name, "report": mail.data},
        headlines=tuple(_chat_items(report)),
        heading=mail.subject,
    )


def delivery_log(index: Index, watch: Watch, channel: str) -> DigestLog:
    """The deliveries of a watch's weekly reports, or else of its digests, to a channel."""
    return DigestLog(index, f"{watch.name}:weekly" if watch.pace == "weekly" else watch.name, channel)


def send_due_report(
    index: Index, sender: Sender, watch: Watch, now: datetime, compose: Callable[[], Message]
) -> Iterator[str]:
    """Send last week's report to each channel that doesn't have it yet. A new watch waits for its first Monday.

    Yields an error message for each attempt, which is empty after a success. Failed channels are retried with backoff.
    """
    monday = last_monday(watch, now)
    if watch.since >= datetime.combine(monday, MORNING, watch.zone):
        return
    message = None
    for channel in watch.parsed_channels:
        deliveries = delivery_log(index, watch, channel.text)
        if channel.kind == "feed" or not deliveries.should_send(monday, now, resend=False, ignore_backoff=False):
            continue
        message = message or compose()
        message_id = deliveries.record_start(monday, message.id, now, resend=False, ignore_backoff=False)
        if message_id is None:
            continue
        try:
            sender.send(replace(message, id=message_id), channel, signing_keys(index, watch.name)(channel.text), now)
        except NotDelivered as error:
            deliveries.record_end(monday, "failed", now)
            yield f"{watch.name}: the report was not sent to {channel.display_name}: {error}"
        else:
            deliveries.record_end(monday, "delivered", now)
            yield ""


def _quoted_alternatives(query: Node) -> list[str]:
    """The quoted phrases that the query joins with OR."""
    query = query.part if isinstance(query, Preferring) else query
    parts = query.parts if isinstance(query, Or) else ()
    return [part.text for part in parts if isinstance(part, Phrase) and part.is_exact]


def _only_lists_people(query: Node) -> bool:
    """Such a query adds no condition, so the report has the same counts as its web page."""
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
        for event in sorted(person.events, key=lambda event: -event.stories)[:MAX_CHAT_EVENTS]:
            yield ChatItem(event.headline, event.url, event.outlet)
