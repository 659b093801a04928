"""Tells the user what has become of the imported stories that have no date."""

from collections.abc import Iterable, Iterator
from datetime import UTC, datetime

from aggregator.model import Story
from aggregator.operations.importing.workers import ParsedRecord


class UndatedStories:
    """Counts the stories of one file that have no date, and says what follows from that."""

    def __init__(self) -> None:
        self._started = datetime.now(UTC)
        self._history_ids: set[str] = set()
        self._news_ids: set[str] = set()

    def count(self, records: Iterable[ParsedRecord], stories: Iterable[Story]) -> None:
        """Count a batch of records. stories: what they were stored as."""
        history_urls = {record.story.canonical_url for record in records if record.story.is_history}
        for story in stories:
            if story.published:  # an earlier record of it may have had no date
                self._history_ids.discard(story.id)
            elif story.is_history and story.canonical_url in history_urls:
                self._history_ids.add(story.id)
            elif not story.is_history and story.first_seen >= self._started:  # an older story keeps its day
                self._news_ids.add(story.id)

    def describe(self) -> Iterator[str]:
        """Yield a note for the history and one for the news, if there is any."""
        advice = "add a column 'published' with dates such as 2026-11-05, and import the file again"
        if count := len(self._history_ids):
            subject = "1 story has no date, so it is" if count == 1 else f"{count:,} stories have no date, so they are"
            yield f"{subject} stored as history, which is in no alert or digest; to change that, {advice}"
        if count := len(self._news_ids):
            subject = (
                "1 story has no date, so it counts" if count == 1 else f"{count:,} stories have no date, so they count"
            )
            yield f"{subject} as today's; for older news, {advice}"
