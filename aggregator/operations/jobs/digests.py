"""Writes the daily files in DIGEST_DIR: yesterday's digest, and the list of new names."""

import logging
import os
from datetime import date, datetime, timedelta
from itertools import islice

from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.config import Config
from aggregator.digest import DigestStore, file_name
from aggregator.digest.own_templates import list_template_warnings
from aggregator.errors import AggregatorError
from aggregator.index.base import Index
from aggregator.model import to_dict
from aggregator.operations.jobs.daily_files import DailyFiles
from aggregator.people import load
from aggregator.search.analytics.newcomers import Proposals
from aggregator.utils import jsonlines
from aggregator.utils.files import save
from aggregator.watch.digest_delays import describe_delays
from aggregator.watch.digests import DigestService
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.skipped_days import describe_skipped_days, was_empty
from aggregator.watch.store import list_watches
from aggregator.watch.tag_wait import FinishTags

log = logging.getLogger(__name__)
CATCH_UP_DAYS = 7  # missing digests are written for this many past days
NEWCOMERS_FILE = "newcomers.jsonl"
MAX_NEWCOMERS = 100
MAX_NAMED_DELAYS = 5  # in the summary


class NotSent(AggregatorError):
    """A digest could not be written to a file, or delivered to a channel. It will be retried."""


def write_and_send(index: Index, config: Config, now: datetime, finish_tags: FinishTags | None = None) -> str:
    """Write the missing digests, send those that are due, and return a summary. Raises NotSent."""
    for warning in list_template_warnings(config.templates_dir):
        log.warning("%s", warning)
    index.refresh()
    digests = DigestService(index, config, now, finish_tags=finish_tags)
    written, failures = _write_missing(digests)
    deliveries = []
    for outcome in digests.send_due():
        if outcome.is_delivered:
            deliveries.append(f"{outcome.series} of {outcome.day} sent to {outcome.channel}")
        elif outcome.has_bad_template:
            failures.append(outcome.why)
        else:
            receiver = f" to {outcome.channel}" if outcome.channel else ""
            failures.append(f"{outcome.series} of {outcome.day} not sent{receiver}: {outcome.why}")
    if failures:
        raise NotSent("; ".join(dict.fromkeys(failures)))  # all files and series share the error of a template
    delays = list(describe_delays(digests))
    if len(delays) > MAX_NAMED_DELAYS:
        delays[MAX_NAMED_DELAYS:] = [f"{len(delays) - MAX_NAMED_DELAYS:,} more not yet sent"]
    summary = ", ".join(written + deliveries + delays) or _describe_idle_run(digests)
    return "; ".join([summary, *_list_roster_faults(digests)])


def _list_roster_faults(digests: DigestService) -> list[str]:
    """Return the faults of the watches whose digests go on without an empty roster."""
    parser = WatchQueryParser.from_config(digests.config, digests.now, digests.index)
    watches = [watch for watch in list_watches(digests.index) if watch.pace == "digest" and not watch.is_paused]
    return [fault for watch in watches for fault in parser.list_faults(watch)]


def _describe_idle_run(digests: DigestService) -> str:
    recipients = digests.recipients(digests.clock(None).day("yesterday"))
    if all(has_unsubscribed(digests.index, "digest", channel) for channel in recipients):
        return "all are written; the general digest has no recipient"
    return "all are written and sent"


def write_html(digests: DigestService, day: date) -> str:
    """Write the general digest of a day into DIGEST_DIR. Returns the name of the file."""
    digest, _ = digests.load_uncorrected(day, None)
    path = digests.config.digest_dir / file_name(digest.edition, "html")
    digests.write_file(path, digest.edition, "html", None)
    return path.name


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
    today = digests.clock(None).day("today")
    return [today - timedelta(days=ago) for ago in range(1, CATCH_UP_DAYS + 1)]


def _find_gap_before(digests: DigestService, day: date) -> tuple[date, date] | None:
    """Return the first and the last day between the latest stored digest and *day*, unless that is stored already."""
    store = DigestStore(digests.config.digest_dir, digests.config.timezone, index=digests.index)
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
    store = DigestStore(digests.config.digest_dir, digests.config.timezone)
    recent_days = _recent_days(digests)
    yesterday = recent_days[0]
    stored_days = [day for day in recent_days if os.path.exists(store.path(day))]
    if not stored_days:
        return [yesterday]
    if was_empty(store, yesterday):
        current_edition = digests.get_digest(yesterday, None).edition
        if not current_edition.is_empty:
            return [yesterday]
    last_stored_day = max(stored_days)
    return sorted(day for day in recent_days if day > last_stored_day)


def write_newcomers(index: Index, config: Config) -> int:
    """Write the output of `aggregator people newcomers --format jsonl` to a file. Returns the number of names."""
    index.refresh()
    gazetteer = load(config.people_file)
    proposals = list(islice(Proposals(index, gazetteer), MAX_NEWCOMERS))
    lines = (f"{jsonlines.dump(to_dict(proposal))}\n" for proposal in proposals)
    save(config.digest_dir / NEWCOMERS_FILE, lines)
    return len(proposals)
