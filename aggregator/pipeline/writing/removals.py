"""Collects the stories that a run found missing, and marks them as removed unless it looks like an outage."""

import logging
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from urllib.parse import urlsplit

from aggregator.drops import Drop, Gone, LoginWall, NotFound, ReplacedByNotice, SoftError, TakenDown
from aggregator.index import Index
from aggregator.model import Absence, Page, PageRecord, Story
from aggregator.revisions.removal import CONFIRMATION_DELAY, NOTICE_REASON, merge_absences, removal_time
from aggregator.utils.urls import canonical, story_id

log = logging.getLogger(__name__)
ALWAYS_PLAUSIBLE = 5  # so many removals from one site in one run are never an outage: a series may be taken down
OUTAGE_SHARE = 0.1  # if more of a site's pages are missing in one run, it is an outage or bot protection


class RemovalTracker:
    """Collects the missing stories of one run, and writes them to the index when the run ends."""

    def __init__(self) -> None:
        self._pages_by_site: Counter[str] = Counter()
        self._absences: dict[str, dict[str, list[Absence]]] = defaultdict(lambda: defaultdict(list))  # by site, URL

    def count_page(self, site: str) -> None:
        """Count a page that was processed completely, whatever its outcome."""
        self._pages_by_site[site] += 1

    def add_absence(self, record: PageRecord, absence: Absence) -> None:
        """Remember that the story at the record's URL is missing."""
        self._absences[record.site][record.url].append(absence)

    def flush(self, index: Index) -> Mapping[str, int]:
        """Write the collected absences to the page log and the stories.

        Returns, by site, how many were ignored because they look like an outage. Raises IndexUnavailable.
        """
        ignored = {}
        for site, absences in self._absences.items():
            max_plausible = max(ALWAYS_PLAUSIBLE, OUTAGE_SHARE * self._pages_by_site[site])
            if len(absences) > max_plausible:
                log.warning("too many stories missing, none is marked removed site=%s stories=%d", site, len(absences))
                ignored[site] = len(absences)
            else:
                _store_absences(index, site, absences)
        self._absences.clear()
        self._pages_by_site.clear()
        return ignored


def _store_absences(index: Index, site: str, absences: Mapping[str, Iterable[Absence]]) -> None:
    """Add the absences, which are given by URL, to the page log and to the stories at these URLs.

    The page log needs them too, because a replay may see an absence before the story is stored.
    """
    urls = tuple(absences)
    records = []
    for url, record in zip(urls, index.get_pages(urls), strict=True):
        if record is None:
            first_seen = min(absence.at for absence in absences[url])
            record = PageRecord(url, site, first_seen=first_seen)
        records.append(_add_absences(record, absences[record.url]))
    index.put_pages(records)

    ids = {story_id(url) for url in urls} | {record.story for record in records if record.story}
    stories = []
    for story in index.get(list(ids)):
        if story and story.canonical_url in absences:  # a story that has moved to another URL is not missing
            all_absences = merge_absences(story.absences, absences[story.canonical_url])
            stories.append(replace(story, absences=all_absences))
    index.put(stories)
    for story in stories:
        _recheck_copies(index, story)


def _recheck_copies(index: Index, story: Story) -> None:
    """Make the other URLs due at which a backfill has found a missing story, because it may have moved there."""
    if story.is_history:  # a crawl that finds a copy would make it news
        return
    urls = {canonical(fetch.page_url) for fetch in story.fetches if fetch.page_url} - {story.canonical_url}
    missing_at = story.absences[-1].at
    for record in filter(None, index.get_pages(list(urls))):
        is_idle = record.story == story.id and record.dead is None and record.next_due is None
        if is_idle and record.checked and record.checked < missing_at:
            index.put_pages([replace(record, next_due=missing_at)])


def _add_absences(record: PageRecord, absences: Iterable[Absence]) -> PageRecord:
    """Return the record with these absences. If they do not yet prove a removal, the page becomes due once more."""
    updated = replace(record, absences=merge_absences(record.absences, absences))
    if record.is_history:  # a crawl that finds the page again would make it news
        return updated
    has_no_recheck = record.dead is None and record.next_due is None and record.checked is not None
    if has_no_recheck and removal_time(updated.absences, last_seen=None) is None:
        return replace(updated, next_due=updated.absences[-1].at + CONFIRMATION_DELAY)
    return updated


def detect_absence(page: Page, drop: Drop) -> Absence | None:
    """Return the absence that a dropped page indicates for the story at its URL, or None."""
    if isinstance(drop, Gone):
        return Absence(page.fetched, f"http {page.status}")
    if isinstance(drop, ReplacedByNotice):
        return Absence(page.fetched, NOTICE_REASON)
    if isinstance(drop, TakenDown):
        return Absence(page.fetched, "taken down")
    if isinstance(drop, NotFound):
        return Absence(page.fetched, "not found")
    if isinstance(drop, (LoginWall, SoftError)):
        return None
    if _is_redirect_to_parent(page.requested, page.url):
        return Absence(page.fetched, "redirected")
    return None


def _is_redirect_to_parent(requested_url: str, final_url: str) -> bool:
    """Return whether a request for a story ended at the home page of its host, or at the story's section."""
    if not requested_url or canonical(final_url) == canonical(requested_url):
        return False
    requested, final = urlsplit(requested_url), urlsplit(final_url)
    folder = final.path.rstrip("/") + "/"
    is_parent_path = requested.path.startswith(folder)
    return requested.netloc == final.netloc and not final.query and is_parent_path
