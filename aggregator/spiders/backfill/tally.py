"""Counts each listed page once in the report of a backfill, by its record in the page log."""

from datetime import datetime

from aggregator.index import Index
from aggregator.model import PageRecord
from aggregator.operations.backfill_report import BackfillReport
from aggregator.pipeline.backfill import CUT, find_outcome
from aggregator.spiders.backfill.periods import is_plainly_older

DEAD_LINK = "not found"  # although the status is 200
# These failures usually stay, and say nothing about the site's other pages.
FINAL_FAILURES = frozenset({"http 404", "http 410", DEAD_LINK, "robots", "search=no", "off site", CUT})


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
    """Adds pages to a report. It remembers only hashes, because an archive may have a million URLs."""

    def __init__(self, report: BackfillReport) -> None:
        self._report = report
        self._urls: set[int] = set()
        self._stories: set[int] = set()
        self._fetched: list[PageRecord] = []  # with the stories that the end of the turn may merge

    def __contains__(self, record: PageRecord) -> bool:
        return self.has_url(record.url)

    def has_url(self, url: str) -> bool:
        """Return whether the page at a canonical URL has been counted."""
        return hash(url) in self._urls

    def add(self, record: PageRecord) -> None:
        """Count a page, unless it or its story has been counted."""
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
            self._report.failed[find_failure(record)] += 1
            self._report.is_worth_retry |= find_failure(record) not in FINAL_FAILURES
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
