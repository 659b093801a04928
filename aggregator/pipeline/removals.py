"""Collects the stories that a run found gone, and marks them as removed unless they are suspiciously many."""

import logging
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from urllib.parse import urlsplit

from aggregator.drops import Drop, Gone, LoginWall, NotFound, SoftError, TakenDown
from aggregator.index.base import Index
from aggregator.index.texts.removal import APART, joined, removed
from aggregator.model import Absence, Page, PageRecord
from aggregator.text.urls import canonical, story_id

log = logging.getLogger(__name__)
FEW = 5  # stories of a site that may be gone at once, whatever their share: a series may be taken down
OUTAGE_SHARE = (
    0.1  # share of a site's pages in one run; if more are gone at once, it is an outage or a wall against bots
)


class Departures:
    """Collects what the pages of one run say about stories that are gone."""

    def __init__(self) -> None:
        self._asked: Counter[str] = Counter()
        self._gone: dict[str, dict[str, list[Absence]]] = defaultdict(lambda: defaultdict(list))

    def asked(self, site: str) -> None:
        """Count a page of the site that was processed completely."""
        self._asked[site] += 1

    def gone(self, record: PageRecord, absence: Absence) -> None:
        """Note that the story at a URL is gone."""
        self._gone[record.site][record.url].append(absence)

    def settle(self, index: Index) -> Mapping[str, int]:
        """Write everything that was collected to the page log and the stories, and forget it.

        Returns by site how many stories are not believed to be gone. Raises IndexUnavailable.
        """
        doubted = {}
        for site, absences in self._gone.items():
            if len(absences) > max(FEW, OUTAGE_SHARE * self._asked[site]):
                log.warning("stories gone at once, none is marked as removed site=%s stories=%d", site, len(absences))
                doubted[site] = len(absences)
            else:
                _tell(index, site, absences)
        self._gone.clear()
        self._asked.clear()
        return doubted


def _tell(index: Index, site: str, gone: Mapping[str, Iterable[Absence]]) -> None:
    """Write the absences to the page log and to the stories.

    The page log may hear of them before the story is stored.
    """
    urls = tuple(gone)
    notes = dict(zip(urls, index.records(urls), strict=True))
    index.record([_noted(note or _note(url, site, gone[url]), gone[url]) for url, note in notes.items()])
    ids = {story_id(url) for url in urls} | {note.story for note in notes.values() if note and note.story}
    stories = [story for story in index.get([*ids]) if story and story.canonical_url in gone]
    index.put([replace(story, absences=joined(story.absences, gone[story.canonical_url])) for story in stories])


def _note(url: str, site: str, absences: Iterable[Absence]) -> PageRecord:
    return PageRecord(url, site, first_seen=min(absence.at for absence in absences))


def _noted(record: PageRecord, absences: Iterable[Absence]) -> PageRecord:
    """The record with these absences.

    If they do not settle whether the story is gone, the page becomes due once more.
    """
    noted = replace(record, absences=joined(record.absences, absences))
    is_open = record.dead is None and record.next_due is None and record.checked is not None
    if is_open and removed(noted.absences, None) is None:
        return replace(noted, next_due=noted.absences[-1].at + APART)
    return noted


def absence(page: Page, drop: Drop) -> Absence | None:
    """What a dropped page says about the story that stood at its URL. None if it says nothing."""
    if isinstance(drop, Gone):
        return Absence(page.fetched, f"http {page.status}")
    if isinstance(drop, TakenDown):
        return Absence(page.fetched, "taken down")
    if isinstance(drop, NotFound):
        return Absence(page.fetched, "not found")
    if isinstance(drop, (LoginWall, SoftError)) or not _is_above(page.url, page.requested):
        return None
    return Absence(page.fetched, "redirected")


def _is_above(reached: str, requested: str) -> bool:
    """Whether a request for a story was redirected to the home page of its host, or to the section of the story."""
    if not requested or canonical(reached) == canonical(requested):
        return False
    asked, there = urlsplit(requested), urlsplit(reached)
    return asked.netloc == there.netloc and not there.query and asked.path.startswith(f"{there.path.rstrip('/')}/")
