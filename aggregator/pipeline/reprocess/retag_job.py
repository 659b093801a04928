"""The job "retag", which works off the queue of stored stories that wait to be tagged again."""

import logging
import time
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import cached_property, partial
from math import inf

from aggregator.config import Config
from aggregator.dedupe.duplicates import is_false_duplicate
from aggregator.dedupe.event_corrections import follow_gazetteer
from aggregator.errors import BadInput, BadSetting, IndexBehind
from aggregator.index import Index, IndexResponse, Search
from aggregator.index.maintenance import upgrade_fulltext
from aggregator.index.retag_queue import UPGRADE, QueuedTask, RetagTask, list_tasks, queue_version_change, save_progress
from aggregator.model import FIRST_YEAR, LAST_YEAR, Story
from aggregator.people.tagger import current_gazetteer
from aggregator.pipeline.reprocess.reanalysis import Reanalyser
from aggregator.pipeline.reprocess.retag import BATCH_SIZE, RetagStats
from aggregator.query.nodes import Between, any_of
from aggregator.query.visibility import including_hidden
from aggregator.revisions.merge import restore_summary
from aggregator.schedule.people_changes import have_people_changed, queue_people_changes
from aggregator.schedule.work.maintenance import JobFunction
from aggregator.watch.muting import WatchBusy, mute_checked_stories, mute_events, mute_stories

log = logging.getLogger(__name__)
WAIT_S = 1.0  # for the full-text index to be rebuilt, or for the check of a watch to end
MORE_WAITING = "more are waiting"  # ends the summary of a run that reached its time limit


def retag_job(limit_s: float = inf) -> JobFunction:
    """The job, for `run_job`. limit_s: it then stops after the current batch, and its next run continues."""
    return partial(_retag, limit_s=limit_s)


def _retag(index: Index, config: Config, now: datetime, limit_s: float) -> str:
    upgrade_fulltext(index)
    retagger = QueueRetagger(index, config)
    has_more, deadline = True, inf
    while has_more and time.monotonic() < deadline:
        try:
            has_more = retagger.run_batch(datetime.now(UTC))
        except (IndexBehind, WatchBusy):
            time.sleep(WAIT_S)
        deadline = min(deadline, time.monotonic() + limit_s)  # the first batch also loads the gazetteer
    index.refresh()
    stats = retagger.stats
    summary = f"stored stories: {stats.read} tagged again, {stats.changed} changed"
    if stats.failed:
        summary += f", {stats.failed} could not be tagged"
    return f"{summary}; {MORE_WAITING}" if has_more else summary


class QueueRetagger:
    """Tags the queued stories again, one batch at a time. Only one process may do that at a time."""

    def __init__(self, index: Index, config: Config) -> None:
        self.stats = RetagStats()
        self._index = index
        self._config = config

    def run_batch(self, now: datetime) -> bool:
        """Returns whether more is due. Raises IndexBehind and WatchBusy, after which it can be called again."""
        queue_version_change(self._index)
        if have_people_changed(self._index, self._config):
            queue_people_changes(self._index, self._config, now)
            with suppress(AttributeError):
                del self._reanalyser
        queued = self._next_task(now)
        if queued is None:
            return False
        if queued.task.after is None:
            follow_gazetteer(self._index, current_gazetteer(self._config.people_file))
        page = self._next_page(queued.task)
        changed = self._find_changed([hit.story for hit in page.hits])
        if queued.entry.key == UPGRADE:
            if queued.task.after is None:
                mute_checked_stories(self._index, now)
                self._remove_placeholder_dates()
            mute_events(self._index, self._config, changed, now)
            restored = [story for hit in page.hits if (story := restore_summary(hit.story)) is not hit.story]
            self._index.put([self._reanalyser.analyse_new_text(story) for story in restored])
            self._free_false_duplicates([hit.story for hit in page.hits if hit.story.duplicate_of], now)
        self.stats += RetagStats(len(page.hits), self._index.retag(changed) if changed else 0)
        save_progress(self._index, queued, page.next)
        return page.next is not None or self._next_task(now) is not None

    def _remove_placeholder_dates(self) -> None:
        """Write the stories again that an earlier release indexed under a date such as the year 1.

        `Story` drops such a date when it is read, but searches use the indexed one.
        """
        too_early = Between(None, datetime(FIRST_YEAR, 1, 1, tzinfo=UTC))
        too_late = Between(datetime(LAST_YEAR + 1, 1, 1, tzinfo=UTC), None)
        for story in list(self._index.scan(including_hidden(any_of([too_early, too_late])))):
            self._index.update(story.id, lambda stored: stored)

    def _free_false_duplicates(self, duplicates: Sequence[Story], now: datetime) -> None:
        """The next `refresh` groups them again."""
        originals = self._index.get([story.duplicate_of or "" for story in duplicates])
        pairs = zip(duplicates, originals, strict=True)
        if freed := [story for story, original in pairs if original and is_false_duplicate(story, original)]:
            mute_stories(self._index, freed, now)
            self._index.regroup({story.id: "" for story in freed})

    def _next_task(self, now: datetime) -> QueuedTask | None:
        return next((queued for queued in list_tasks(self._index) if (queued.task.not_before or now) <= now), None)

    @cached_property
    def _reanalyser(self) -> Reanalyser:
        try:
            return Reanalyser(self._config)
        except Exception as error:  # a project's own stage may raise anything
            raise BadSetting(f"READ_STAGES cannot be started: {error}") from error

    def _next_page(self, task: RetagTask) -> IndexResponse:
        try:
            return self._index.search(Search(task.query, "newest", BATCH_SIZE, task.after, deduplicated=False))
        except BadInput:  # the cursor is from another backend, because the index was copied
            return self._index.search(Search(task.query, "newest", BATCH_SIZE, deduplicated=False))

    def _find_changed(self, stories: Sequence[Story]) -> list[Story]:
        changed = []
        for stored in stories:
            reanalyser = self._reanalyser  # an error in the settings ends the job
            try:
                story = reanalyser.analyse(stored)
            except Exception as error:  # noqa: BLE001 - one story must not stop the others
                log.warning("could not tag %s again (%s: %s)", stored.url, type(error).__name__, error)
                self.stats += RetagStats(failed=1)
                continue
            if story != stored:
                changed.append(story)
        return changed
