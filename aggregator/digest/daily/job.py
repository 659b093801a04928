"""The daily job, which writes the missing digests into DIGEST_DIR, sends those that are due, and sums up both."""

import logging
import os
from datetime import date, timedelta

from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.digest.daily.daily_files import DailyFiles
from aggregator.digest.daily.due import ListOtherSeries, describe_delays, send_due
from aggregator.digest.rendering.own_templates import list_template_warnings
from aggregator.digest.sending.day_ranges import describe_skipped_days, was_empty
from aggregator.digest.service import DigestService
from aggregator.errors import AggregatorError

log = logging.getLogger(__name__)
CATCH_UP_DAYS = 7  # missing digests are written for this many past days
MAX_NAMED_DELAYS = 5  # in the summary


class NotSent(AggregatorError):
    """A digest could not be written to a file, or delivered to a channel. It will be retried."""


def write_and_send(general: DigestService, list_others: ListOtherSeries) -> str:
    """Write the missing digests, send those that are due, and return a summary. Raises NotSent."""
    for warning in list_template_warnings(general.config.templates_dir):
        log.warning("%s", warning)
    general.index.refresh()
    written, failures = _write_missing(general)
    deliveries = []
    for outcome in send_due(general, list_others):
        if outcome.is_delivered:
            deliveries.append(f"{outcome.series} of {outcome.day} sent to {outcome.channel}")
        elif outcome.has_bad_template:
            failures.append(outcome.why)
        else:
            receiver = f" to {outcome.channel}" if outcome.channel else ""
            failures.append(f"{outcome.series} of {outcome.day} not sent{receiver}: {outcome.why}")
    if failures:
        raise NotSent("; ".join(dict.fromkeys(failures)))  # all files and series share the error of a template
    all_series = [general, *list_others()]
    delays = [*describe_delays(digests) for digests in all_series]
    if len(delays) > MAX_NAMED_DELAYS:
        delays[MAX_NAMED_DELAYS:] = [f"{len(delays) - MAX_NAMED_DELAYS:,} more not yet sent"]
    summary = ", ".join(written + deliveries + delays) or _describe_idle_run(general)
    faults = [*digests.series.list_faults() for digests in all_series]
    return "; ".join([summary, *faults])


def _describe_idle_run(digests: DigestService) -> str:
    recipients = digests.recipients(digests.clock.day("yesterday"))
    if all(has_unsubscribed(digests.index, digests.series.name, channel) for channel in recipients):
        return "all are written; the general digest has no recipient"
    return "all are written and sent"


def _write_missing(digests: DigestService) -> tuple[list[str], list[str]]:
    """Write the missing digests, name the days that are skipped, and return the parts of the summary and the errors."""
    days = _missing_days(digests)
    skipped = _find_gap_before(digests, days[0]) if days else None
    files = DailyFiles(digests)
    files.write(_recent_days(digests), days)
    summary = list(files.names)
    if skipped:
        log.warning("after a long pause, no digest files are written for %s", describe_skipped_days(*skipped))
        summary.append("earlier days skipped (see the log)")
    return summary, files.errors


def _recent_days(digests: DigestService) -> list[date]:
    """Return the days whose files are written if they are missing, beginning with yesterday."""
    today = digests.clock.day("today")
    return [today - timedelta(days=ago) for ago in range(1, CATCH_UP_DAYS + 1)]


def _find_gap_before(digests: DigestService, day: date) -> tuple[date, date] | None:
    """Return the first and the last day between the latest stored digest and *day*, unless that is stored already."""
    store = digests.store
    path = store.path(day)
    earlier_paths = [other for other in path.parent.glob("????-??-??.json") if other <= path]
    if not earlier_paths:
        return None
    first_day = date.fromisoformat(max(earlier_paths).stem) + timedelta(days=1)
    last_day = day - timedelta(days=1)
    if first_day > last_day or store.load_shared(last_day) is not None:  # another machine has written it
        return None
    return first_day, last_day


def _missing_days(digests: DigestService) -> list[date]:
    """Return the days since the last stored digest, oldest first. Without a recent digest, return only yesterday.

    Yesterday also counts as missing if its digest is empty and stories for it have arrived since.
    """
    store = digests.store
    recent_days = _recent_days(digests)
    yesterday = recent_days[0]
    stored_days = [day for day in recent_days if os.path.exists(store.path(day))]
    if not stored_days:
        return [yesterday]
    if was_empty(store, yesterday):
        current_edition = digests.get_digest(yesterday).edition
        if not current_edition.is_empty:
            return [yesterday]
    last_stored_day = max(stored_days)
    return sorted(day for day in recent_days if day > last_stored_day)
