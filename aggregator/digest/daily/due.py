"""Sends the digests that are due, and says who is still waiting for one afterwards."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date, timedelta
from functools import cache, partial

from aggregator.channels import Channel
from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.digest.delivery import DigestOutcome, send_digest
from aggregator.digest.rendering.own_templates import BadTemplate
from aggregator.digest.sending.outbox import Outbox
from aggregator.digest.service import DigestService
from aggregator.errors import AggregatorError, BadSetting, IndexUnavailable

RETRY_DAYS = 2  # a failed delivery is retried for this many days

ListOtherSeries = Callable[[], Iterable[DigestService]]  # called late, because users may change them during a run


def send_due(general: DigestService, list_others: ListOtherSeries) -> Iterator[DigestOutcome]:
    """Send yesterday's digests, and retry the undelivered ones of the day before.

    Safe to call from several processes at any time. Raises IndexUnavailable, BadSetting.
    """
    outbox = Outbox(general.index, general.config)
    with outbox.sender.batch:
        try:
            channels = general.recipients(general.clock.day("yesterday"))
        except BadSetting:
            yield from _send_others(list_others(), outbox)  # they don't depend on DIGEST_TO
            raise
        yield from _send_series(general, channels, outbox)
        yield from _send_others(list_others(), outbox)


def _send_others(others: Iterable[DigestService], outbox: Outbox) -> Iterator[DigestOutcome]:
    for digests in others:
        if not digests.series.is_quiet:
            yield from _send_series(digests, digests.recipients(digests.clock.day("yesterday")), outbox)


def _send_series(digests: DigestService, channels: Sequence[Channel], outbox: Outbox) -> Iterator[DigestOutcome]:
    """Send yesterday's digest of one series, after retrying the unfinished deliveries of the days before."""
    yesterday = digests.clock.day("yesterday")
    digests.store.share_older(yesterday)
    for day in _list_retry_days(yesterday):
        due = [each for each in channels if day == yesterday or digests.delivery_log(each).is_unfinished(day)]
        recipients = digests.recipients(day)  # one may have been removed and added again since that day
        due = [channel for channel in due if channel in recipients]
        try:
            yield from send_digest(digests, day, due, at_once=False, outbox=outbox)
        except IndexUnavailable:
            raise
        except AggregatorError as error:
            yield DigestOutcome(
                digests.series.name,
                day,
                "",
                is_delivered=False,
                why=str(error),
                has_bad_template=isinstance(error, BadTemplate),
            )


def _list_retry_days(yesterday: date) -> list[date]:
    return [yesterday - timedelta(days=ago) for ago in reversed(range(RETRY_DAYS))]


def describe_delays(digests: DigestService) -> Iterator[str]:
    """Yield a phrase for each recent digest of a series that has not reached one of its channels, with the reason."""
    name = digests.series.name
    yesterday = digests.clock.day("yesterday")
    has_news = cache(partial(_may_have_news, digests, yesterday))
    for day in _list_retry_days(yesterday):
        for channel in digests.recipients(day):
            state = digests.delivery_log(channel).get_state(day)
            if state == "delivered" or channel.kind == "feed" or has_unsubscribed(digests.index, name, channel):
                continue
            delay = f"{name} of {day} not yet sent to {channel.display_name}"
            if day == yesterday and (obstacle := _find_obstacle(digests, channel)):
                if state or has_news():
                    yield f"{delay} ({obstacle})"
            elif state == "failed":
                yield f"{delay} (the last attempt failed, and a later run repeats it)"
            elif state == "sending":
                yield f"{delay} (an attempt has not ended; if it was cut off, a later run repeats it)"


def _may_have_news(digests: DigestService, day: date) -> bool:
    """Return False if a digest is empty, because nobody waits for such a one."""
    try:
        digest = digests.get_digest(day, retry_empty=False, save=False)
    except AggregatorError:  # the attempt to send it will report that
        return True
    return not digest.edition.is_empty


def _find_obstacle(digests: DigestService, channel: Channel) -> str:
    """Return why a series can send nothing to a channel now, or an empty string."""
    series = digests.series
    if channel.text in series.find_suspended(digests.index):
        return f"it is suspended; fix it, then run `aggregator watch resume {series.name}`"
    if channel.text in series.unconfirmed:
        return "the address is not confirmed"
    return "the watch is in its quiet hours" if series.is_quiet else ""
