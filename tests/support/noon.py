"""Keeps the day from ending during a test whose commands run on the real clock."""

from datetime import UTC, datetime


def find_zone_at_noon() -> str:
    """Return the name of a time zone in which it is now between 12:00 and 13:00."""
    return f"Etc/GMT{datetime.now(UTC).hour - 12:+d}"
