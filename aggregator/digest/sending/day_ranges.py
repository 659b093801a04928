"""Ranges of days: those that somebody asks for with `since`, and those that scheduled digests skip after a pause."""

import logging
from datetime import date, timedelta

from aggregator.digest.storage import DigestStore
from aggregator.errors import BadInput
from aggregator.utils.days import Clock

MAX_DAYS = 31
log = logging.getLogger(__name__)
MAX_COMMANDS = 12  # a year; a longer pause is more likely a wrong clock


def parse_first_day(text: str, last_day: date, clock: Clock) -> date:
    """Return the day on which a date or a period, such as "friday" or "last week", begins.

    Raises BadInput if the text is neither, or if the days from there to `last_day` make no digest.
    """
    first_day = clock.since(text).astimezone(clock.zone).date()
    if first_day > last_day:
        raise BadInput(
            f"the digest would begin on {first_day}, after its last day, {last_day}; "
            f'choose an earlier day, such as "last {first_day:%A}", or a later last day'
        )
    if last_day - first_day >= timedelta(days=MAX_DAYS):
        earliest = last_day - timedelta(days=MAX_DAYS - 1)
        raise BadInput(f"a digest covers at most {MAX_DAYS} days; begin on {earliest} or later")
    return first_day


def describe_skipped_days(first_day: date, last_day: date) -> str:
    """Return the days, and the commands that write their general digests, as the end of a sentence."""
    commands = []
    for offset in range(0, (last_day - first_day).days + 1, MAX_DAYS):
        start = first_day + timedelta(days=offset)
        end = min(last_day, start + timedelta(days=MAX_DAYS - 1))
        commands.append(f"`aggregator digest --since {start} --date {end}`")
    if len(commands) > MAX_COMMANDS:
        commands[MAX_COMMANDS:] = ["and so on"]
    days = str(first_day) if first_day == last_day else f"{first_day} to {last_day}"
    return f"{days}; to write the news of that time to a file, run {', '.join(commands)}"


def report_unsent_days(store: DigestStore, receiver: str, first_due: date, first_sent: date) -> None:
    """Warn of the days from *first_due* on that were too old for a message, unless their digests were empty."""
    days = (first_due + timedelta(days=offset) for offset in range((first_sent - first_due).days))
    if skipped := [day for day in days if not was_empty(store, day)]:
        log.warning("%s: it is too late to send %s", receiver, describe_skipped_days(skipped[0], skipped[-1]))


def was_empty(store: DigestStore, day: date) -> bool:
    """Return whether a day has a stored digest that can be read, and is empty."""
    try:
        digest = store.load(day)
    except BadInput:
        return False
    return digest is not None and digest.edition.is_empty
