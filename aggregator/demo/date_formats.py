"""The date formats of the demo's outlets. The templates use them as filters."""

from datetime import datetime
from email.utils import format_datetime
from zoneinfo import ZoneInfo

SPANISH_MONTHS = ("enero", "febrero", "marzo", "abril", "mayo", "junio", "julio", "agosto", "septiembre", "octubre",
                  "noviembre", "diciembre")  # fmt: skip
# Abbreviated as in US newspapers.
SHORT_MONTHS = ("Jan.", "Feb.", "March", "April", "May", "June", "July", "Aug.", "Sept.", "Oct.", "Nov.", "Dec.")


def iso(moment: datetime, zone: str = "UTC") -> str:
    """Format a time in this zone as ISO 8601, such as "2026-11-05T15:45:00-05:00"."""
    return moment.astimezone(ZoneInfo(zone)).isoformat(timespec="seconds")


def rfc822(moment: datetime) -> str:
    """Format a time as RFC 822, such as "Thu, 05 Nov 2026 20:45:00 +0000"."""
    return format_datetime(moment)


def long_date(moment: datetime, zone: str) -> str:
    """Format the date in this zone in the style of "November 5, 2026"."""
    local = moment.astimezone(ZoneInfo(zone))
    return f"{local:%B} {local.day}, {local.year}"


def newspaper_time(moment: datetime, zone: str) -> str:
    """Format a time in this zone in the style of "Nov. 5, 2026 3:45 PM EST"."""
    local = moment.astimezone(ZoneInfo(zone))
    clock = f"{local.hour % 12 or 12}:{local.minute:02d} {'PM' if local.hour >= 12 else 'AM'}"
    return f"{SHORT_MONTHS[local.month - 1]} {local.day}, {local.year} {clock} {local.tzname()}"


def relative_time(moment: datetime, zone: str, now: datetime) -> str:
    """Format a time relative to now, such as "2 hours ago", or like `newspaper_time` if it is 12 hours ago or more."""
    minutes = int((now - moment).total_seconds() // 60)
    if minutes >= 12 * 60:
        return newspaper_time(moment, zone)
    count, unit = (minutes // 60, "hour") if minutes >= 60 else (minutes, "minute")
    return f"{count} {unit}{'' if count == 1 else 's'} ago"


def spanish_time(moment: datetime, zone: str) -> str:
    """Format a time in this zone in Spanish, such as "5 de noviembre de 2026, 15:45 h"."""
    local = moment.astimezone(ZoneInfo(zone))
    return f"{local.day} de {SPANISH_MONTHS[local.month - 1]} de {local.year}, {local:%H:%M} h"
