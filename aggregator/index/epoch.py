"""Converts datetimes to and from microseconds since 1970, which both backends store and sort exactly."""

from datetime import UTC, datetime, timedelta

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def to_microseconds(timestamp: datetime) -> int:
    """Convert a datetime to microseconds since 1970, with integer arithmetic because `datetime.timestamp` rounds."""
    return (timestamp - EPOCH) // timedelta(microseconds=1)


def from_microseconds(microseconds: int) -> datetime:
    """Return an aware datetime in UTC."""
    return EPOCH + timedelta(microseconds=microseconds)


def optional_datetime(microseconds: float | None) -> datetime | None:
    """Convert the result of a min or max aggregation, which is a float, or None if nothing matched."""
    return None if microseconds is None else from_microseconds(int(microseconds))
