"""Delivers bulletins to their channels. A channel that fails is tried again, and at last given up."""

import logging
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from aggregator.channels import Message, Sender, parse_channel
from aggregator.channels.message import MailUnavailable, NotDelivered, Unsubscribed
from aggregator.watch.bulletin import Bulletin, Delivery, Outgoing
from aggregator.watch.ledger import Book, Health, Slot
from aggregator.watch.watch import Watch

log = logging.getLogger(__name__)
LONGEST_PAUSE = timedelta(hours=1)  # between two attempts; the first pause is a minute, then it doubles each time
# A channel is given up after this many failures in a row, but not before this time: a server may be down for a weekend.
PARKED_FAILURES = 8
PARKED_AFTER = timedelta(days=3)

Printed = Callable[[Bulletin], Message]


@dataclass
class Post:
    """Delivers the bulletins of a book.

    key: gives that of a channel. now: the beginning of the round, from which pauses count. hour: gives the present
    time, for claims. later: when channels that failed are tried again, by channel, if something waits for them.
    """

    sender: Sender
    watch: Watch
    key: Callable[[str], str]
    printed: Printed
    now: datetime
    hour: Callable[[], datetime]
    delivered: int = 0
    failed: int = 0
    later: dict[str, datetime] = field(default_factory=dict)

    def deliver(self, book: Book) -> None:
        """Send what is pending, the oldest first. A channel that fails is skipped for a while. Raises Lost."""
        for slot in list(book.slots):
            for delivery in slot.outgoing.pending(self.watch.channels):
                if self._may_try(book, delivery.channel):
                    slot = self._try(book, slot, delivery)

    def _may_try(self, book: Book, channel: str) -> bool:
        health = book.ledger.of(channel)
        if health and health.parked is None and health.retry > self.now:
            self.later[channel] = health.retry
        return health is None or (health.parked is None and health.retry <= self.now)

    def _try(self, book: Book, slot: Slot, delivery: Delivery) -> Slot:
        """Make one attempt. Its beginning is stored first, so that after a crash the same message is sent again with
        the same id.
        """
        now = self.hour()
        book.renew(now)
        begun = replace(delivery, state="sending", attempts=delivery.attempts + 1, at=now)
        slot = book.note(slot, _with(slot.outgoing, begun))
        try:
            message = self.printed(slot.outgoing.bulletin)
            self.sender.send(message, parse_channel(delivery.channel), self.key(delivery.channel), now)
        except NotDelivered as error:
            self.failed += 1
            self._failed(book, delivery.channel, error)
            return book.note(slot, _with(slot.outgoing, replace(begun, state="queued")))
        self.delivered += 1
        if book.ledger.of(delivery.channel):
            book.amend(lambda ledger: ledger.with_health(delivery.channel, None))
        return book.note(slot, _with(slot.outgoing, replace(begun, state="delivered")))

    def _failed(self, book: Book, channel: str, error: NotDelivered) -> None:
        now, before = self.now, book.ledger.of(channel)
        failures = before.failures + 1 if before else 1
        since = before.since if before else now
        pause = min(timedelta(minutes=2 ** min(failures - 1, 10)), LONGEST_PAUSE)
        pause = max(pause, timedelta(seconds=error.after_s))
        is_dead = failures >= PARKED_FAILURES and now - since >= PARKED_AFTER and not isinstance(error, MailUnavailable)
        is_dead |= isinstance(error, Unsubscribed)
        parked = now if is_dead else None
        health = Health(channel, failures, since, now + pause, str(error)[:300], parked)
        book.amend(lambda ledger: ledger.with_health(channel, health))
        shown = parse_channel(channel).shown
        if parked:
            log.error("channel parked watch=%s failures=%d %s: %s", self.watch.name, failures, shown, error)
        else:
            log.warning("not delivered watch=%s failures=%d %s: %s", self.watch.name, failures, shown, error)


def _with(outgoing: Outgoing, changed: Delivery) -> Outgoing:
    deliveries = tuple(changed if one.channel == changed.channel else one for one in outgoing.deliveries)
    return replace(outgoing, deliveries=deliveries)
