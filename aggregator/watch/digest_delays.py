"""Says who is still waiting for a digest after those that were due have been sent."""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import cache, partial

from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.errors import AggregatorError
from aggregator.watch.digest_log import DigestLog
from aggregator.watch.digests import RETRY_DAYS, DigestService
from aggregator.watch.store import list_watches
from aggregator.watch.suspension import find_suspended
from aggregator.watch.watch import Watch


def describe_delays(digests: DigestService) -> Iterator[str]:
    """Yield a phrase for each recent digest that has not reached one of its channels, with the reason."""
    yield from _describe_series(digests, None)
    for watch in list_watches(digests.index):
        if watch.pace == "digest" and not watch.is_paused:
            yield from _describe_series(digests, watch)


def _describe_series(digests: DigestService, watch: Watch | None) -> Iterator[str]:
    series = watch.name if watch else "digest"
    yesterday = digests.clock(watch).day("yesterday")
    has_news = cache(partial(_may_have_news, digests, watch, yesterday))
    for days_ago in reversed(range(RETRY_DAYS)):
        day = yesterday - timedelta(days=days_ago)
        channels = watch.parsed_channels if watch else digests.recipients(day)
        for channel in channels:
            state = DigestLog(digests.index, series, channel.text).get_state(day)
            if state == "delivered" or channel.kind == "feed" or has_unsubscribed(digests.index, series, channel):
                continue
            delay = f"{series} of {day} not yet sent to {channel.display_name}"
            if watch and day == yesterday and (obstacle := _find_obstacle(digests, watch, channel.text)):
                if state or has_news():
                    yield f"{delay} ({obstacle})"
            elif state == "failed":
                yield f"{delay} (the last attempt failed, and a later run repeats it)"
            elif state == "sending":
                yield f"{delay} (an attempt has not ended; if it was cut off, a later run repeats it)"


def _may_have_news(digests: DigestService, watch: Watch | None, day: date) -> bool:
    """Return False if a digest is empty, because nobody waits for such a one."""
    try:
        digest, _ = digests.load_digest(day, watch, retry_empty=False, save=False)
    except AggregatorError:  # the attempt to send it will report that
        return True
    return not digest.edition.is_empty


def _find_obstacle(digests: DigestService, watch: Watch, channel: str) -> str:
    """Return why a watch can send nothing to a channel now, or an empty string."""
    if channel in find_suspended(digests.index, watch):
        return f"it is suspended; fix it, then run `aggregator watch resume {watch.name}`"
    if channel in watch.unconfirmed:
        return "the address is not confirmed"
    return "the watch is in its quiet hours" if watch.is_quiet(digests.now) else ""
