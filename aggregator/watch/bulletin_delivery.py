"""Delivers bulletins to their channels. A failing channel is retried with backoff, and eventually suspended."""

import logging
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from aggregator.channels import Message, Sender, parse_channel
from aggregator.channels.message import NotDelivered
from aggregator.channels.retries import RetryPolicy
from aggregator.watch.bulletin import Bulletin, Delivery
from aggregator.watch.state import BulletinSlot, ChannelFailure, ClaimedWatch
from aggregator.watch.watch import MAX_CLOCK_SKEW, Watch

log = logging.getLogger(__name__)
MAX_BACKOFF = timedelta(hours=1)
RETRIES = RetryPolicy(timedelta(minutes=1), MAX_BACKOFF)
MAX_ERROR_CHARS = 300


@dataclass
class BulletinSender:
    """Delivers the pending bulletins of one watch, and counts the results.

    signing_key: returns the key for a channel. now: the start of the check, from which backoffs count.
    clock: returns the current time, for renewing the claim.
    retry_times: for each channel with pending bulletins that is backing off, when it will be tried again.
    """

    sender: Sender
    watch: Watch
    signing_key: Callable[[str], str]
    render: Callable[[Bulletin], Message]
    now: datetime
    clock: Callable[[], datetime]
    delivered: int = 0
    failed: int = 0
    retry_times: dict[str, datetime] = field(default_factory=dict)

    def deliver_pending(self, claimed: ClaimedWatch) -> None:
        """Attempt the pending deliveries of a watch's bulletins, oldest first.

        A channel that is suspended, or is not yet due for a retry, is skipped. Raises ClaimLost.
        """
        for slot in list(claimed.slots):
            for delivery in slot.outgoing.pending(self.watch.channels):
                failure = claimed.state.failure_of(delivery.channel)
                if failure and failure.parked:
                    continue
                if failure and failure.retry > self.now and failure.since <= self.now + MAX_CLOCK_SKEW:
                    self.retry_times[delivery.channel] = failure.retry
                else:
                    slot = self._attempt(claimed, slot, delivery)

    def _attempt(self, claimed: ClaimedWatch, slot: BulletinSlot, delivery: Delivery) -> BulletinSlot:
        """Try to send a bulletin to one channel, and return its slot with the outcome recorded.

        The attempt is stored before it is made, so that after a crash the message is resent with the same id.
        """
        now, channel = self.clock(), delivery.channel
        claimed.renew(now)
        attempt = replace(delivery, state="sending", attempts=delivery.attempts + 1, at=now)
        slot = claimed.update_slot(slot, slot.outgoing.with_delivery(attempt))
        try:
            message = self.render(slot.outgoing.bulletin)
            self.sender.send(message, parse_channel(channel), self.signing_key(channel), now)
        except NotDelivered as error:
            self.failed += 1
            self._record_failure(claimed, channel, error)
            return claimed.update_slot(slot, slot.outgoing.with_delivery(replace(attempt, state="queued")))
        self.delivered += 1
        if claimed.state.failure_of(channel):
            claimed.update_state(lambda state: state.with_failure(channel, None))
        return claimed.update_slot(slot, slot.outgoing.with_delivery(replace(attempt, state="delivered")))

    def _record_failure(self, claimed: ClaimedWatch, channel: str, error: NotDelivered) -> None:
        previous = claimed.state.failure_of(channel)
        count = previous.failures + 1 if previous else 1
        since = previous.since if previous else self.now
        decision = RETRIES.decide(error, count, self.now, since)
        suspended_at = self.now if decision.should_stop else None
        failure = ChannelFailure(channel, count, since, decision.retry, str(error)[:MAX_ERROR_CHARS], suspended_at)
        claimed.update_state(lambda state: state.with_failure(channel, failure))
        name = parse_channel(channel).display_name
        if decision.should_stop:
            log.error("channel suspended watch=%s failures=%d %s: %s", self.watch.name, count, name, error)
        else:
            log.warning("not delivered watch=%s failures=%d %s: %s", self.watch.name, count, name, error)
