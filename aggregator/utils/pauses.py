"""The pause before something that has failed is tried again."""

from datetime import timedelta

MAX_DOUBLINGS = 20  # more could overflow a timedelta


def growing_pause(failures: int, *, first: timedelta, longest: timedelta) -> timedelta:
    """Return the pause after this many consecutive failures. It is *first* after one, and doubles with each other."""
    doublings = min(max(failures - 1, 0), MAX_DOUBLINGS)
    factor: int = 2**doublings
    return min(first * factor, longest)
