"""When the reports of a watch fall due, and what they cover. A *report day* is a Monday, or the first of a month."""

from datetime import date, datetime, timedelta

from aggregator.digest.sending.log import DigestLog
from aggregator.index.query.nodes import Between
from aggregator.utils.days import Clock
from aggregator.watch.watch import MORNING, Watch

DAY = timedelta(days=1)
MAX_MISSED_REPORTS = 4  # that are sent late; after a longer outage, the older ones would only flood the recipient


def get_period_name(watch: Watch) -> str:
    """Return "week" or "month"."""
    return "month" if watch.pace == "monthly" else "week"


def last_report_day(watch: Watch, now: datetime) -> date:
    """Return the latest report day whose morning has come in the watch's time zone."""
    return _start_period(watch, watch.last_morning(now).date())


def find_report_period(watch: Watch, report_day: date, clock: Clock) -> Between:
    """Return the week or the month before a report day. clock: has the watch's time zone."""
    start, _ = clock.span(_start_period(watch, report_day - DAY))
    end, _ = clock.span(report_day)
    return Between(start, end)


def list_due_days(watch: Watch, deliveries: DigestLog, now: datetime) -> list[date]:
    """Return the report days whose reports a channel may lack, oldest first. A new watch waits for its first one.

    A channel gets no report from before the first check that found it in the watch, except the latest.
    """
    days = [last_report_day(watch, now)]
    deliveries.record_due(days[0])
    first_day = deliveries.first_unsent_day(days[0], now)
    if not deliveries.was_sent(days[0], now):
        for _ in range(MAX_MISSED_REPORTS):
            days.insert(0, _start_period(watch, days[0] - DAY))
    return [day for day in days if day >= first_day and watch.since < datetime.combine(day, MORNING, watch.zone)]


def _start_period(watch: Watch, day: date) -> date:
    """Return the first day of the week or the month that has this day."""
    if watch.pace == "monthly":
        return day.replace(day=1)
    return day - timedelta(days=day.weekday())
