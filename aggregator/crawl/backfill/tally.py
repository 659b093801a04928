"""Counts each listed page once in the report of a backfill, by its record in the page log."""

from collections import Counter
from datetime import datetime
from math import inf

from aggregator.crawl.backfill.sitemap_dates import is_plainly_older
from aggregator.fetch.reason_groups import LINK_FAULTS
from aggregator.fetch.reasons import may_pass
from aggregator.index import Index
from aggregator.model import PageRecord
from aggregator.pipeline.stats.backfill_report import BackfillReport
from aggregator.pipeline.writing.backfill_pages import CUT, find_outcome

DEAD_LINK = "not found"  # although the status is 200
FINAL_FAILURES = LINK_FAULTS | {DEAD_LINK, "off site", CUT}  # with those that only the response shows


def find_failure(record: PageRecord) -> str:
    """Return why a page has failed, or an empty string."""
    if find_outcome(record) != "failed":
        return ""
    if record.last_failure:
        return record.last_failure
    if record.rejection:
        return DEAD_LINK if record.rejection.is_dead_link else record.rejection.reason
    return record.outcome or "no item"


def find_date(record: PageRecord) -> datetime | None:
    """Return the date that a page has given its story, if any."""
    return record.published if record.story or find_outcome(record) == "too_old" else None


class Tally:
    """Adds pages to a report. It remembers only hashes, because an archive may have a million URLs.

    max_failures: the number of runs after which even a page's temporary failure counts as lasting.
    lasting: by reason, the pages that have failed again as in an earlier run, and so ask for no further one.
    """

    def __init__(self, report: BackfillReport, max_failures: float = inf) -> None:
        self.lasting: Counter[str] = Counter()
        self._max_failures = max_failures
        self._report = report
        self._urls: set[int] = set()
        self._stories: set[int] = set()
        self._fetched: list[PageRecord] = []  # with the stories that the end of the turn may merge

    def __contains__(self, record: PageRecord) -> bool:
        return self.has_url(record.url)

    def has_url(self, url: str) -> bool:
        """Return whether the page at a canonical URL has been counted."""
        return hash(url) in self._urls

    def add(self, record: PageRecord, earlier_failure: str = "") -> None:
        """Count a page, unless it or its story has been counted. earlier_failure: its reason in an earlier run."""
        if record in self:
            return
        self._urls.add(hash(record.url))
        outcome = find_outcome(record)
        if record.story:
            self._add_story(record)
        if outcome == "too_old":
            self._report.too_old += 1
            self._report.has_older = True
        elif outcome == "failed":
            self._add_failure(record, earlier_failure)
        elif outcome == "quarantined":
            self._report.quarantined += 1
        elif outcome == "dropped":
            self._report.dropped += 1

    def discount_merged(self, index: Index) -> None:
        """Count those stories only once that have been merged since the last call. Raises IndexUnavailable."""
        records, self._fetched = self._fetched, []
        for record, story in zip(records, index.get([record.story or "" for record in records]), strict=True):
            if story is None or story.id == record.story:
                continue
            if hash(story.id) not in self._stories:
                self._stories.add(hash(story.id))
            elif record.published is None:
                self._report.undated -= 1
            elif not is_plainly_older(record.published, self._report.since):
                self._report.remove_story(max(record.published, self._report.since))

    def _add_failure(self, record: PageRecord, earlier_failure: str) -> None:
        reason = find_failure(record)
        self._report.failed[reason] += 1
        if reason in FINAL_FAILURES:
            return
        is_hopeless = not may_pass(reason) or record.failures >= self._max_failures
        if reason == earlier_failure and is_hopeless:
            self.lasting[reason] += 1
        else:
            self._report.is_worth_retry = True

    def _add_story(self, record: PageRecord) -> None:
        if hash(record.story) in self._stories:
            return
        self._stories.add(hash(record.story))
        if record.checked and record.checked >= self._report.began:
            self._fetched.append(record)
        if record.published is None:
            self._report.undated += 1
        elif is_plainly_older(record.published, self._report.since):
            self._report.has_older = True
        else:
            self._report.add_story(max(record.published, self._report.since))  # a bare date is stored as UTC
