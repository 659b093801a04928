"""Compares the machine's time zone with the project's."""

from datetime import UTC, datetime, timedelta, tzinfo
from zoneinfo import ZoneInfo

from tzlocal import get_localzone_name


def is_machine_zone(zone: tzinfo) -> bool:
    """Return whether the machine's clock shows this zone's time all year."""
    times = (datetime.now(UTC) + timedelta(weeks=weeks) for weeks in range(52))
    return all(time.astimezone().utcoffset() == time.astimezone(zone).utcoffset() for time in times)


def describe_zone_mismatch(project_zone: str) -> str:
    """Return a one-line warning that the project's time zone is not the machine's, with the setting to write.

    The result is empty if the zones agree.
    """
    if is_machine_zone(ZoneInfo(project_zone)):
        return ""
    try:
        name = get_localzone_name()
    except LookupError, ValueError, OSError:  # the machine's files contradict each other
        name = ""
    if not name or not is_machine_zone(ZoneInfo(name)):  # TZ may be a rule, such as "JST-9"
        name = "Region/City"
    advice = f'to use that, write TIMEZONE = "{name}" in settings/digest.py'
    return f"times and schedules are in {project_zone}, which is not this machine's zone; {advice}"
