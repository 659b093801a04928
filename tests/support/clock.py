"""A clock that tests control."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

NOON = datetime(2026, 11, 25, 12, tzinfo=UTC)


@dataclass
class FakeClock:
    """A callable that returns the same time until the test advances it."""

    now: datetime = NOON

    def __call__(self) -> datetime:
        return self.now

    def advance(self, **duration: float) -> None:
        """Move the clock forward. Takes the keyword arguments of `timedelta`."""
        self.now += timedelta(**duration)
