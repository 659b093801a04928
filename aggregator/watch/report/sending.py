"""The paces "weekly" and "monthly": a watch sends the coverage report on its names for the week or month before."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, datetime
from functools import cache, partial

from aggregator.channels import Channel, Message, Sender
from aggregator.channels.message import NotDelivered
from aggregator.config import Config
from aggregator.digest.sending.log import DigestLog
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.people import Gazetteer
from aggregator.search.words.own_synonyms import NO_SYNONYMS, OwnSynonyms, load_synonyms
from aggregator.watch.report import CoverageReport
from aggregator.watch.report.messages import has_mail, report_message
from aggregator.watch.report.of_watch import WatchReportBuilder
from aggregator.watch.report.report_days import last_report_day, list_due_days
from aggregator.watch.store import signing_keys
from aggregator.watch.suspension import find_suspended, suspend_channel
from aggregator.watch.watch import Watch

NO_ERROR = ""  # what `send_due_reports` yields for a report that was delivered


def check_weekly(watch: Watch) -> None:
    """Check that a weekly or monthly watch has a channel that can receive a report. Raises BadInput."""
    if watch.sends_reports and watch.channels == ("feed",):
        raise BadInput(f"a feed has no {watch.pace} report; add a mail address or a webhook")


def weekly_report(
    index: Index, gazetteer: Gazetteer, watch: Watch, query: Node, now: datetime, synonyms: OwnSynonyms = NO_SYNONYMS
) -> CoverageReport:
    """Return the latest report of a watch, which is on a month if that is its pace. Raises BadInput."""
    return WatchReportBuilder(index, gazetteer, watch, query, now, synonyms=synonyms).build(last_report_day(watch, now))


def compose_report(
    index: Index, gazetteer: Gazetteer, config: Config, watch: Watch, query: Node, report_day: date, now: datetime
) -> Message:
    """Return the message with a watch's report on the week or the month before a day. Raises BadInput."""
    synonyms = load_synonyms(config.synonyms_file)
    builder = WatchReportBuilder(index, gazetteer, watch, query, now, with_stories=has_mail(watch), synonyms=synonyms)
    report = builder.build(report_day)
    total = replace(builder, with_stories=False).build_total(report_day) if report.is_long_list else None
    return report_message(report, watch, config, now, total=total)


def delivery_log(index: Index, watch: Watch, channel: str) -> DigestLog:
    """Return the log of a watch's deliveries to a channel: of its reports at its pace, or else of its digests."""
    series = f"{watch.name}:{watch.pace}" if watch.sends_reports else watch.name
    return DigestLog(index, series, channel)


def send_due_reports(
    index: Index, sender: Sender, watch: Watch, now: datetime, compose: Callable[[date], Message]
) -> Iterator[str]:
    """Send each channel the reports that it doesn't have yet, oldest first.

    For each attempt it yields NO_ERROR, or else the message that says why the attempt failed. A channel that has
    failed is tried again by a later call, once its backoff is over.

    compose: returns the message for a report day. It is called at most once for a day, and only if a channel is due.
    """
    compose = cache(compose)
    suspended = find_suspended(index, watch)

    def send(channel: Channel, message: Message) -> None:
        sender.send(message, channel, signing_keys(index, watch.name)(channel.text), now)

    for channel in watch.parsed_channels:
        if channel.kind == "feed" or channel.text in suspended:
            continue
        deliveries = delivery_log(index, watch, channel.text)
        suspend = partial(suspend_channel, index, watch, channel, now=now)
        # A later report waits for an earlier one, because the log takes all days before a sent one for done.
        for day in list_due_days(watch, deliveries, now):
            if not deliveries.should_send(day, now, resend=False, ignore_backoff=False):
                break
            try:
                if not deliveries.send_once(day, compose(day), now, partial(send, channel), suspend):
                    break  # another process has taken this delivery
            except NotDelivered as error:
                yield f"{watch.name}: the report was not sent to {channel.display_name}: {error}"
                break
            yield NO_ERROR
