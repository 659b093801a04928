"""Records which digests were sent to which channel, so that none is sent twice."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from hashlib import blake2b
from typing import Literal

from aggregator.index import Index
from aggregator.model import from_dict, to_dict
from aggregator.watch.state import CLAIM_TIMEOUT, MAX_CLAIM_AHEAD
from aggregator.watch.store import ALERT_KIND, MAX_ATTEMPTS

FIRST_BACKOFF = timedelta(minutes=15)  # it doubles with each failure
MAX_BACKOFF = timedelta(hours=4)
MAX_DAYS = 60  # that are recorded

State = Literal["sending", "delivered", "failed"]


@dataclass(frozen=True, slots=True)
class DigestAttempt:
    """The latest attempt to send a day's digest. id: of its message. at: the last change. failures: consecutive."""

    state: State
    id: str
    at: datetime
    failures: int = 0

    def blocks_sending(self, now: datetime, *, resend: bool, ignore_backoff: bool) -> bool:
        if self.at > now + MAX_CLAIM_AHEAD:  # the clock was wrong then
            return False
        if self.state == "delivered":
            return not resend
        if self.state == "sending":
            return now - self.at < CLAIM_TIMEOUT
        backoff = min(FIRST_BACKOFF * 2 ** min(self.failures - 1, 10), MAX_BACKOFF)
        return not ignore_backoff and now - self.at < backoff


@dataclass(frozen=True, slots=True)
class DigestAttempts:
    """The stored entry of one channel. days: by ISO date."""

    channel: str
    days: Mapping[str, DigestAttempt] = field(default_factory=dict)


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

    def is_unfinished(self, day: date) -> bool:
        """Whether sending the digest of a day was attempted without success."""
        attempt = self._attempt(day)
        return attempt is not None and attempt.state != "delivered"

    def is_failing(self) -> bool:
        """Whether the attempt for the latest day failed."""
        days = self._load()[0].days
        return bool(days) and days[max(days)].state == "failed"

    def was_sent(self, day: date, now: datetime) -> bool:
        """Whether the digest of a day was delivered, or another process is delivering it."""
        return not self.should_send(day, now, resend=False, ignore_backoff=True)

    def should_send(self, day: date, now: datetime, *, resend: bool, ignore_backoff: bool) -> bool:
        attempt = self._attempt(day)
        return attempt is None or not attempt.blocks_sending(now, resend=resend, ignore_backoff=ignore_backoff)

    def record_start(
        self, day: date, message_id: str, now: datetime, *, resend: bool, ignore_backoff: bool
    ) -> str | None:
        """Returns the message id to use, or None if the digest must not be sent now.

        If an earlier attempt may have arrived, that is its id, so that the receiver can recognise the repetition.
        """
        for _ in range(MAX_ATTEMPTS):
            attempts, version = self._load()
            previous = attempts.days.get(day.isoformat())
            if previous and previous.blocks_sending(now, resend=resend, ignore_backoff=ignore_backoff):
                return None
            attempt = DigestAttempt("sending", message_id, now)
            if previous and previous.state != "delivered":
                attempt = replace(attempt, id=previous.id, failures=previous.failures)
            if self._save(attempts, day, attempt, version):
                return attempt.id
        return None

    def record_end(self, day: date, state: State, now: datetime) -> None:
        for _ in range(MAX_ATTEMPTS):
            attempts, version = self._load()
            attempt = attempts.days.get(day.isoformat())
            if attempt is None:
                return
            failures = attempt.failures + 1 if state == "failed" else 0
            if self._save(attempts, day, replace(attempt, state=state, at=now, failures=failures), version):
                return

    def _attempt(self, day: date) -> DigestAttempt | None:
        attempts, _ = self._load()
        return attempts.days.get(day.isoformat())

    def _load(self) -> tuple[DigestAttempts, int | None]:
        entry = self.index.get_entry(ALERT_KIND, self.key)
        if entry is None:
            return DigestAttempts(self.channel), None
        return from_dict(DigestAttempts, entry.value), entry.version

    def _save(self, attempts: DigestAttempts, day: date, attempt: DigestAttempt, version: int | None) -> bool:
        """Returns False if another process has changed the entry meanwhile."""
        days = dict(sorted({**attempts.days, day.isoformat(): attempt}.items())[-MAX_DAYS:])
        return self.index.put_entry(ALERT_KIND, self.key, to_dict(replace(attempts, days=days)), version) is not None
