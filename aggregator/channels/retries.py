"""Decides what follows from a failed delivery, for alerts, digests and reports alike."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from aggregator.channels.message import MailUnavailable, NotDelivered, Unsubscribed
from aggregator.utils.pauses import growing_pause

# A channel is given up only when both limits are reached, because a server may be down for a weekend.
SUSPEND_AFTER_FAILURES = 8
SUSPEND_AFTER = timedelta(days=3)


@dataclass(frozen=True, slots=True)
class RetryDecision:
    """What follows from a failed delivery.

    retry: the earliest time for the next attempt. should_stop: a watch suspends the channel instead. The channels in
    the settings are never suspended, because nobody could resume them.
    """

    retry: datetime
    should_stop: bool


@dataclass(frozen=True, slots=True)
class RetryPolicy:
    """The pauses between the attempts to deliver one kind of message."""

    first_pause: timedelta
    longest_pause: timedelta

    def pause(self, failures: int) -> timedelta:
        """Return the pause after this many consecutive failures, unless the receiver asks for a longer one."""
        return growing_pause(failures, first=self.first_pause, longest=self.longest_pause)

    def decide(self, error: NotDelivered, failures: int, now: datetime, since: datetime | None = None) -> RetryDecision:
        """Decide when to try again, or whether to stop.

        failures: the consecutive ones, with this one. since: the first of them. Without it, only the receiver's own
        wish stops the deliveries.
        """
        retry = now + max(self.pause(failures), timedelta(seconds=error.after_s))
        if isinstance(error, Unsubscribed):
            return RetryDecision(retry, should_stop=True)
        if since is None or isinstance(error, MailUnavailable):
            return RetryDecision(retry, should_stop=False)
        return RetryDecision(retry, should_stop=failures >= SUSPEND_AFTER_FAILURES and now - since >= SUSPEND_AFTER)
