"""Records which digests were sent to which channel, so that none is sent twice."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from hashlib import blake2b
from typing import Literal
from uuid import uuid4

from aggregator.channels.message import Message, NotDelivered
from aggregator.channels.retries import RetryDecision, RetryPolicy
from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.utils.days import days_between
from aggregator.utils.store.entries import ALERT_KIND
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.table import EntryTable

SENDING_TIMEOUT = timedelta(minutes=10)  # a process that has not ended its attempt after this long counts as dead
MAX_AHEAD = timedelta(days=1)  # an attempt that is further in the future came from a wrong clock
FIRST_BACKOFF = timedelta(minutes=15)  # it doubles with each failure
MAX_BACKOFF = timedelta(hours=4)
RETRIES = RetryPolicy(FIRST_BACKOFF, MAX_BACKOFF)
MAX_DAYS = 60  # that are recorded
SKIPPED_ID = "skipped"  # of the attempt for a day that counts as delivered without a message

State = Literal["sending", "delivered", "failed"]


@dataclass(frozen=True, slots=True)
class DigestAttempt:
    """The latest attempt to send a day's digest. id: of its message. at: the last change. failures: consecutive.

    is_alone: it was sent without the days that the channel had missed before it, which are still due.
    retry: after a failure, the earliest time for the next attempt. Earlier releases didn't record it.
    sender: the process that is making the attempt. is_interrupted: that process has given it up after Ctrl-C.
    """

    state: State
    id: str
    at: datetime
    failures: int = 0
    is_alone: bool = False
    retry: datetime | None = None
    sender: LeaseHolder | None = None
    is_interrupted: bool = False

    @property
    def was_skipped(self) -> bool:
        """Return whether no message is known to have been sent, although the day counts as delivered."""
        return self.id == SKIPPED_ID

    def is_in_progress(self, now: datetime) -> bool:
        """Return whether a process may still be making the attempt. Only its own machine can see that it has ended."""
        if self.state != "sending" or self.is_interrupted or now - self.at >= SENDING_TIMEOUT:
            return False
        return self.sender is None or not self.sender.has_ended

    def counts_as_sent(self, now: datetime) -> bool:
        """Return whether the digest was delivered, or another process is delivering it."""
        return self.blocks_sending(now, resend=False, ignore_backoff=True)

    def blocks_sending(self, now: datetime, *, resend: bool, ignore_backoff: bool) -> bool:
        if self.at > now + MAX_AHEAD:  # the clock was wrong then
            return False
        if self.state == "delivered":
            return not resend
        if self.state == "sending":
            return self.is_in_progress(now)
        retry = self.retry or self.at + RETRIES.pause(self.failures)
        return not ignore_backoff and now < retry


@dataclass(frozen=True, slots=True)
class DigestAttempts:
    """The stored entry of one channel. days: by ISO date. first_due: the first day for which it was due a digest."""

    channel: str
    days: Mapping[str, DigestAttempt] = field(default_factory=dict)
    first_due: date | None = None

    def sent_days(self, now: datetime) -> set[date]:
        return {date.fromisoformat(day) for day, attempt in self.days.items() if attempt.counts_as_sent(now)}

    def with_attempt(self, days: Iterable[date], attempt: DigestAttempt) -> DigestAttempts:
        by_day = {**self.days, **{day.isoformat(): attempt for day in days}}
        return replace(self, days=dict(sorted(by_day.items())[-MAX_DAYS:]))


DIGEST_ATTEMPTS = EntryTable.of_dataclass(ALERT_KIND, DigestAttempts)  # removing a watch deletes its logs


@dataclass(frozen=True)
class DigestLog:
    """The deliveries of one series of digests to one channel. series: the name of a watch, or "digest"."""

    index: Index
    series: str
    channel: str

    @property
    def key(self) -> str:
        """Its key in the key-value store."""
        return f"digest:{self.series}:{blake2b(self.channel.encode(), digest_size=8).hexdigest()}"

    def get_attempt(self, day: date) -> DigestAttempt | None:
        """Return the latest attempt to send the digest of a day, or None if there was none."""
        return self._load().days.get(day.isoformat())

    def get_state(self, day: date) -> State | None:
        """Return the state of the latest attempt to send the digest of a day, or None if there was none."""
        attempt = self.get_attempt(day)
        return attempt.state if attempt else None

    def is_unfinished(self, day: date) -> bool:
        """Return whether sending the digest of a day was attempted without success."""
        return self.get_state(day) in ("sending", "failed")

    def is_failing(self) -> bool:
        """Return whether the attempt to send the latest day's digest failed."""
        days = self._load().days
        return bool(days) and days[max(days)].state == "failed"

    def was_sent(self, day: date, now: datetime) -> bool:
        """Return whether the digest of a day was delivered, or another process is delivering it."""
        attempt = self.get_attempt(day)
        return attempt is not None and attempt.counts_as_sent(now)

    def covers(self, day: date) -> bool:
        """Return whether the channel was due to get digests by this day, and the log still reaches back to it."""
        attempts = self._load()
        if any(other <= day.isoformat() for other in attempts.days):
            return True
        return len(attempts.days) < MAX_DAYS and attempts.first_due is not None and attempts.first_due <= day

    def first_unsent_day(self, day: date, now: datetime) -> date:
        """Return the day after the last digest before `day` that was sent with all missed days.

        If there is none, that is the first day that was due.
        """
        attempts = self._load()
        earlier = {other: attempt for key, attempt in attempts.days.items() if (other := date.fromisoformat(key)) < day}
        sent = [other for other, attempt in earlier.items() if attempt.counts_as_sent(now) and not attempt.is_alone]
        if sent:
            return max(sent) + timedelta(days=1)
        return min(day, attempts.first_due or day, *earlier)

    def unsent_days(self, first_day: date, day: date, now: datetime) -> tuple[date, ...]:
        """Return the days from `first_day` to the one before `day` whose digests were not sent."""
        sent = self._load().sent_days(now)
        return tuple(other for other in days_between(first_day, day)[:-1] if other not in sent)

    def record_due(self, day: date) -> None:
        """Remember the first day of a new channel, so that it misses no later day even if this one is empty."""
        if DIGEST_ATTEMPTS.get(self.index, self.key) is None:
            DIGEST_ATTEMPTS.add(self.index, self.key, DigestAttempts(self.channel, first_due=day))

    def should_send(self, day: date, now: datetime, *, resend: bool, ignore_backoff: bool) -> bool:
        attempt = self.get_attempt(day)
        return attempt is None or not attempt.blocks_sending(now, resend=resend, ignore_backoff=ignore_backoff)

    def send_once(
        self,
        day: date,
        message: Message,
        now: datetime,
        send: Callable[[Message], None],
        suspend: Callable[[NotDelivered], None],
        first_day: date | None = None,
        *,
        resend: bool = False,
        ignore_backoff: bool = False,
        is_alone: bool = False,
    ) -> bool:
        """Send the message of a day, and record how that went. Returns False if it must not be sent now.

        The attempt is stored before it is made, so that after a crash the message is resent with the same id. If `send`
        raises NotDelivered, so does this, after it has called `suspend` for a channel that wants no more messages.
        """
        id = self.record_start(day, message.id, now, resend=resend, ignore_backoff=ignore_backoff, is_alone=is_alone)
        if id is None:
            return False
        try:
            send(replace(message, id=id))
        except NotDelivered as error:
            if self.record_failure(day, error, now).should_stop:
                suspend(error)
            raise
        except KeyboardInterrupt:
            with suppress(IndexUnavailable):
                self._record_interruption(day, now)
            raise
        self.record_end(day, "delivered", now, first_day=first_day)
        return True

    def record_start(
        self, day: date, message_id: str, now: datetime, *, resend: bool, ignore_backoff: bool, is_alone: bool = False
    ) -> str | None:
        """Record that a day's digest is being sent, and return the message id to use, or None if it must not be sent.

        If an earlier attempt may have arrived, its id is used, so that the receiver can recognise the repetition.
        Otherwise a digest that is resent on purpose gets a new id, because receivers drop one that they have seen.
        """
        new_id = uuid4().hex if resend else message_id
        new = DigestAttempt("sending", new_id, now, is_alone=is_alone, sender=LeaseHolder.current())
        started: DigestAttempt | None = None

        def start(attempts: DigestAttempts) -> DigestAttempts | None:
            nonlocal started
            previous = attempts.days.get(day.isoformat())
            if previous and previous.blocks_sending(now, resend=resend, ignore_backoff=ignore_backoff):
                started = None  # another process may have started since an earlier call
                return None
            started = new
            if previous and previous.state != "delivered":
                started = replace(new, id=previous.id, failures=previous.failures)
            return attempts.with_attempt([day], started)

        DIGEST_ATTEMPTS.update(self.index, self.key, start, DigestAttempts(self.channel))
        return started.id if started else None

    def record_failure(self, day: date, error: NotDelivered, now: datetime) -> RetryDecision:
        """Record that an attempt has failed, and return what follows from that."""
        attempt = self.get_attempt(day)
        failures = attempt.failures + 1 if attempt else 1
        decision = RETRIES.decide(error, failures, now)
        self.record_end(day, "failed", now, retry=decision.retry)
        return decision

    def record_end(
        self, day: date, state: State, now: datetime, *, first_day: date | None = None, retry: datetime | None = None
    ) -> None:
        """Record how an attempt has ended.

        first_day: that of a digest for several days. Once it is delivered, all of them count as delivered.
        """
        days = days_between(first_day, day) if first_day and state == "delivered" else [day]

        def end(attempts: DigestAttempts) -> DigestAttempts | None:
            attempt = attempts.days.get(day.isoformat())
            if attempt is None:
                return None
            failures = attempt.failures + 1 if state == "failed" else 0
            ended = replace(attempt, state=state, at=now, failures=failures, retry=retry, sender=None)
            return attempts.with_attempt(days, ended)

        DIGEST_ATTEMPTS.update(self.index, self.key, end)

    def _record_interruption(self, day: date, started: datetime) -> None:
        """Let the next try begin at once. The channel has not failed, so it gets no backoff."""

        def interrupt(attempts: DigestAttempts) -> DigestAttempts | None:
            attempt = attempts.days.get(day.isoformat())
            if attempt is None or (attempt.state, attempt.at) != ("sending", started):  # another process has taken over
                return None
            return attempts.with_attempt([day], replace(attempt, is_interrupted=True))

        DIGEST_ATTEMPTS.update(self.index, self.key, interrupt)

    def _load(self) -> DigestAttempts:
        return DIGEST_ATTEMPTS.get(self.index, self.key) or DigestAttempts(self.channel)


def channels_sent_since(index: Index, series: str, day: date, now: datetime) -> set[str]:
    """Return the channels that were sent the digest of a day, or a later one of the series."""
    entries = (entry for entry in DIGEST_ATTEMPTS.read_versioned(index) if entry.key.startswith(f"digest:{series}:"))
    logs = (entry.record for entry in entries)
    return {log.channel for log in logs if any(sent >= day for sent in log.sent_days(now))}


def list_cut_off(index: Index, since: datetime, now: datetime) -> Iterator[tuple[str, str]]:
    """Yield the series and the ISO day of each attempt since a time whose process has ended without an outcome."""
    for entry in DIGEST_ATTEMPTS.read_versioned(index):
        if not entry.key.startswith("digest:"):
            continue
        series, _, _ = entry.key.removeprefix("digest:").rpartition(":")
        for day, attempt in entry.record.days.items():
            if attempt.state == "sending" and attempt.at >= since and not attempt.is_in_progress(now):
                yield series, day
