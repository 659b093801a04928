"""When a source last listed a new story, and whether it has been quiet for unusually long."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from urllib.parse import urlsplit

from aggregator.crawl.discovery.scope import common_folders

MIN_SILENCE = timedelta(days=2)
MAX_SILENCE = timedelta(days=14)
MISSING_STORIES = 5  # at the source's usual rate, for a silence to be unusual
RECENT_STORIES = 10  # from which that rate is taken
_WORD = re.compile(r"[a-z][a-z_-]+")


@dataclass(frozen=True, slots=True)
class SourceActivity:
    """The field names are stored, and must not change.

    newest: the time of its latest story. patience_s: the longest silence that is usual for it.
    section: a path segment that its own URL and those of all its stories have; empty if there is none.
    folders: the path segments that many of its stories have.
    """

    newest: datetime
    patience_s: float = MIN_SILENCE.total_seconds()
    section: str = ""
    folders: tuple[str, ...] = ()

    def is_quiet(self, now: datetime, factor: float = 1.0) -> bool:
        """Return whether the source has listed nothing new for *factor* times its longest usual silence.

        If all sources of a site are quiet, the crawl looks for another. If only some are, it doesn't, and reports them
        only after a longer silence (REPORT_FACTOR in `sources.py`).
        """
        return (now - self.newest).total_seconds() >= factor * self.patience_s


def measure_activity(source_url: str, story_urls: Collection[str], dates: Sequence[datetime]) -> SourceActivity:
    """Measure when a source last listed a story, how long it may stay silent, and which section it covers.

    dates: those of the source's stories; at least one.
    """
    recent = sorted(dates)[-RECENT_STORIES:]
    interval = (recent[-1] - recent[0]) / max(len(recent) - 1, 1)
    patience = min(max(MISSING_STORIES * interval, MIN_SILENCE), MAX_SILENCE)
    sections = [word for word in _WORD.findall(urlsplit(source_url).path.lower()) if _all_in_section(story_urls, word)]
    section = sections[-1] if sections else ""
    return SourceActivity(recent[-1], patience.total_seconds(), section, common_folders(story_urls))


def is_in_section(url: str, section: str) -> bool:
    """Return whether the section is a segment of the URL's path. Every URL is in the empty section."""
    return not section or section in urlsplit(url).path.lower().split("/")


def _all_in_section(urls: Collection[str], section: str) -> bool:
    return bool(urls) and all(is_in_section(url, section) for url in urls)
