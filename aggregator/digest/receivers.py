"""Decides which channels get a digest, and which missed days each of them gets with it."""

from collections.abc import Sequence
from datetime import date, timedelta

from aggregator.channels import Channel, parse_channel
from aggregator.channels.address import unique_channels
from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.digest.sending.log import DigestLog
from aggregator.digest.service import DigestService

MAX_BACKLOG = timedelta(days=31)  # older days are left out of the next digest


def list_receiver_logs(digests: DigestService, channels: Sequence[Channel]) -> list[DigestLog]:
    """Return the delivery logs of the channels, except feeds and unsubscribed, unconfirmed or suspended ones."""
    series = digests.series
    suspended = series.find_suspended(digests.index)
    logs = []
    for channel in unique_channels(channels):
        if channel.text in suspended or has_unsubscribed(digests.index, series.name, channel):
            continue
        if channel.text not in series.unconfirmed and channel.kind != "feed":
            logs.append(digests.delivery_log(channel))
    return logs


def find_first_due_day(digests: DigestService, log: DigestLog, day: date) -> date:
    """Return the first day that a channel has missed, or else `day`."""
    first_day = log.first_unsent_day(day, digests.now)
    first_day = digests.series.skip_days_not_due(
        digests.index, digests.store, parse_channel(log.channel), first_day, day
    )
    return min(first_day, day)


def find_backlog(digests: DigestService, log: DigestLog, day: date) -> tuple[date, ...]:
    """Return the days before `day` that a channel is still due, up to MAX_BACKLOG."""
    first_day = max(find_first_due_day(digests, log, day), day - MAX_BACKLOG)
    return log.unsent_days(first_day, day, digests.now)


def list_missed_days(digests: DigestService, day: date) -> list[date]:
    """Return the earlier days that would be sent with the digest of a day, to any of its recipients."""
    now = digests.now
    # Most recipients have missed nothing, which a single request to the index shows.
    behind = [each for each in digests.recipients(day) if digests.delivery_log(each).first_unsent_day(day, now) < day]
    missed: set[date] = set()
    for log in list_receiver_logs(digests, behind):
        if log.should_send(day, now, resend=False, ignore_backoff=True):
            missed.update(find_backlog(digests, log, day))
    return sorted(missed)
