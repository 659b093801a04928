"""Explains why channels lack a digest although `send_digest` has made no attempt for them."""

from collections.abc import Iterator, Sequence
from datetime import date

from aggregator.channels import Channel, parse_channel
from aggregator.channels.address import unique_channels
from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.digest.delivery import DigestOutcome
from aggregator.digest.receivers import list_receiver_logs
from aggregator.digest.sending.log import SENDING_TIMEOUT
from aggregator.digest.service import DigestService

IN_PROGRESS = (
    "another process may still be sending it; try again when that has ended, "
    f"or in {SENDING_TIMEOUT.seconds // 60} minutes"
)
UNFINISHED = "the attempt of another process has not succeeded; try again"
SKIPPED = "it was skipped after a restore; use --again to send it"
UNCONFIRMED = "the address is not confirmed"


def list_unsent(
    digests: DigestService, day: date, channels: Sequence[Channel], outcomes: Sequence[DigestOutcome]
) -> list[DigestOutcome]:
    """Return an outcome for each channel that has none of `outcomes`, and has not got the digest from anybody else.

    Feeds and unsubscribed or suspended channels are left out. So are all if the digest is empty.
    """
    attempted = {outcome.address for outcome in outcomes}
    others = [channel for channel in unique_channels(channels) if channel.text not in attempted]
    unsent = [
        DigestOutcome(digests.series.name, day, channel.display_name, False, why, is_in_progress=why == IN_PROGRESS)
        for channel, why in _find_reasons(digests, day, others)
    ]
    if unsent and digests.get_digest(day, save=False).edition.is_empty:
        return []
    return unsent


def _find_reasons(digests: DigestService, day: date, channels: Sequence[Channel]) -> Iterator[tuple[Channel, str]]:
    series = digests.series
    for channel in channels:
        if channel.text in series.unconfirmed and not has_unsubscribed(digests.index, series.name, channel):
            yield channel, UNCONFIRMED
    for log in list_receiver_logs(digests, channels):
        attempt = log.get_attempt(day)
        channel = parse_channel(log.channel)
        if attempt and attempt.is_in_progress(digests.now):
            yield channel, IN_PROGRESS
        elif attempt is None or attempt.state != "delivered":
            yield channel, UNFINISHED
        elif attempt.was_skipped:
            yield channel, SKIPPED
