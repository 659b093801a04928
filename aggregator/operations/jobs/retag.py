"""The job "retag", which works off the queue of stored stories that wait to be tagged again."""

import logging
import time
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import cached_property, partial
from math import inf

from aggregator.clusters.dedupe.event_corrections import follow_gazetteer
from aggregator.clusters.dedupe.originals import is_false_duplicate
from aggregator.config import Config
from aggregator.crawl.schedule.people_changes import have_people_changed, queue_people_changes
from aggregator.errors import BadInput, BadSetting, IndexBehind
from aggregator.happenings.labels import find_gained_topics
from aggregator.index import Index, IndexResponse, Search
from aggregator.index.maintenance import upgrade_fulltext
from aggregator.index.query.nodes import Between, any_of
from aggregator.index.query.visibility import including_hidden
from aggregator.index.retag_queue import UPGRADE, QueuedTask, RetagTask, list_tasks, queue_version_change, save_progress
from aggregator.model import FIRST_YEAR, LAST_YEAR, Story
from aggregator.operations.jobs.maintenance import JobFunction
from aggregator.people.tagger import current_gazetteer
from aggregator.pipeline.reprocess.false_promotions import free_false_promotions
from aggregator.pipeline.reprocess.reanalysis import Reanalyser
from aggregator.pipeline.reprocess.retag import BATCH_SIZE, RetagStats
from aggregator.revisions.merge import restore_summary
from aggregator.watch.alerts.muting import WatchBusy, mute_checked_stories, mute_events, mute_new_matches, mute_stories

log = logging.getLogger(__name__)
WAIT_S = 1.0  # the pause between attempts while the full-text index is being rebuilt or a watch is being checked
MORE_WAITING = "more are waiting"  # ends the summary of a run that reached its time limit
# Each of these versions has stopped making a mistake, and has repaired the stored stories at its upgrade.
RIGHT_DATES_SINCE = "0.9.0"
RIGHT_SUMMARIES_SINCE = "0.9.0"
RIGHT_PROMOTIONS_SINCE = "0.10.0"
RIGHT_DUPLICATES_SINCE = "0.12.0"


def retag_job(limit_s: float = inf) -> JobFunction:
    """Return the function of the job "retag", for `run_job`.

    limit_s: after this time, the job stops at the end of the current batch, and its next run continues.
    """
    return partial(_retag, limit_s=limit_s)


def _retag(index: Index, config: Config, now: datetime, limit_s: float) -> str:
    """Work off the queue until nothing is due or the time is up, and return a summary."""
    upgrade_fulltext(index)
    retagger = QueueRetagger(index, config)
    has_more = True
    deadline = inf
    while has_more and time.monotonic() < deadline:
        try:
            has_more = retagger.run_batch(datetime.now(UTC))
        except IndexBehind, WatchBusy:
            time.sleep(WAIT_S)
        if deadline == inf:  # the time counts from the end of the first batch, which also loads the gazetteer
            deadline = time.monotonic() + limit_s
    index.refresh()
    return summarise(retagger.stats, has_more)


def summarise(stats: RetagStats, has_more: bool) -> str:
    """Return the summary of a run of the job."""
    summary = f"stored stories: {stats.read} tagged again, {stats.changed} changed"
    if stats.failed:
        summary += f", {stats.failed} could not be tagged"
    if has_more:
        summary += f"; {MORE_WAITING}"
    return summary


class QueueRetagger:
    """Tags the queued stories again, one batch at a time. Only one process may do that at a time."""

    def __init__(self, index: Index, config: Config) -> None:
        self.stats = RetagStats()
        self._index = index
        self._config = config

    def run_batch(self, now: datetime) -> bool:
        """Tag the next batch of the first task that is due, and return whether more is due.

        Raises IndexBehind or WatchBusy, after which it can be called again.
        """
        self._queue_new_changes(now)
        queued = self._next_task(now)
        if queued is None:
            return False
        is_first_batch = queued.task.after is None
        if is_first_batch:
            follow_gazetteer(self._index, current_gazetteer(self._config.people_file))

        response = self._search_next_batch(queued.task)
        stories = [hit.story for hit in response.hits]
        changed = self._find_changed(stories)
        self._mute_gained_topics(stories)
        if queued.entry.key == UPGRADE:
            # The new rules of an upgrade are no news, so the watches are kept from reporting what those rules change.
            if is_first_batch:
                mute_checked_stories(self._index, now)
            mute_events(self._index, self._config, changed, now)
            self._repair(queued.task, stories, now)

        written = self._index.retag(changed) if changed else 0
        if queued.entry.key == UPGRADE and queued.task.needs_repair(RIGHT_PROMOTIONS_SINCE):
            # The watches do report these stories, if they are recent enough.
            written += free_false_promotions(self._index, self._config, stories)
        self.stats += RetagStats(read=len(stories), changed=written)
        save_progress(self._index, queued, response.next)
        return response.next is not None or self._next_task(now) is not None

    def _queue_new_changes(self, now: datetime) -> None:
        """Add tasks to the queue if the program was upgraded or the people have changed."""
        queue_version_change(self._index)
        if have_people_changed(self._index, self._config):
            queue_people_changes(self._index, self._config, now)
            with suppress(AttributeError):  # it may not have been created yet
                del self._reanalyser  # its next use creates one that has the new people

    def _mute_gained_topics(self, stories: Sequence[Story]) -> None:
        """Keep watches from reporting the topics that an upgrade adds, even after a small edit of the story."""
        for story in stories:
            if topics := find_gained_topics(story):
                mute_new_matches(self._index, self._config, story, topics)

    def _repair(self, task: RetagTask, stories: Sequence[Story], now: datetime) -> None:
        """Repair what the version before the upgrade may have stored wrongly in this batch."""
        is_first_batch = task.after is None
        if is_first_batch and task.needs_repair(RIGHT_DATES_SINCE):
            self._remove_placeholder_dates()
        if task.needs_repair(RIGHT_SUMMARIES_SINCE):
            self._restore_summaries(stories)
        if task.needs_repair(RIGHT_DUPLICATES_SINCE):
            self._free_false_duplicates(stories, now)

    def _remove_placeholder_dates(self) -> None:
        """Write the stories again that an earlier release indexed under a date such as the year 1.

        `Story` drops such a date when it is read, but searches use the indexed one.
        """
        too_early = Between(None, datetime(FIRST_YEAR, 1, 1, tzinfo=UTC))
        too_late = Between(datetime(LAST_YEAR + 1, 1, 1, tzinfo=UTC), None)
        query = including_hidden(any_of([too_early, too_late]))
        stories = list(self._index.scan(query))
        for story in stories:
            self._index.update(story.id, lambda stored: stored)

    def _restore_summaries(self, stories: Sequence[Story]) -> None:
        """Give a story its feed's summary back if an earlier release replaced that with a sitemap's bare headline."""
        repaired = []
        for stored in stories:
            restored = restore_summary(stored)
            if restored is not stored:
                repaired.append(self._reanalyser.analyse_new_text(restored))
        self._index.put(repaired)

    def _free_false_duplicates(self, stories: Sequence[Story], now: datetime) -> None:
        """Ungroup the stories that an earlier release wrongly took for duplicates. `Index.refresh` regroups them."""
        duplicates = [story for story in stories if story.duplicate_of]
        originals = self._index.get([story.duplicate_of or "" for story in duplicates])
        false_duplicates = []
        for story, original in zip(duplicates, originals, strict=True):
            if original and is_false_duplicate(story, original):
                false_duplicates.append(story)
        if false_duplicates:
            mute_stories(self._index, false_duplicates, now)
            self._index.regroup({story.id: "" for story in false_duplicates})

    def _next_task(self, now: datetime) -> QueuedTask | None:
        """Return the first task in the queue that may start now, or None."""
        for queued in list_tasks(self._index):
            not_before = queued.task.not_before
            if not_before is None or not_before <= now:
                return queued
        return None

    @cached_property
    def _reanalyser(self) -> Reanalyser:
        try:
            return Reanalyser(self._config)
        except Exception as error:  # a project's own stage may raise anything
            raise BadSetting(f"READ_STAGES cannot be started: {error}") from error

    def _search_next_batch(self, task: RetagTask) -> IndexResponse:
        """Return the stories that come after the task's cursor."""
        try:
            return self._index.search(Search(task.query, "newest", BATCH_SIZE, task.after, deduplicated=False))
        except BadInput:  # the index was copied from another backend, whose cursor is of no use, so start over
            return self._index.search(Search(task.query, "newest", BATCH_SIZE, deduplicated=False))

    def _find_changed(self, stories: Sequence[Story]) -> list[Story]:
        """Analyse the stories again, and return the new versions of those that changed."""
        changed = []
        for stored in stories:
            reanalyser = self._reanalyser  # this is outside `try`, because an error in the settings must end the job
            try:
                story = reanalyser.analyse(stored)
            except Exception as error:  # noqa: BLE001 - one story must not stop the others
                log.warning("could not tag %s again (%s: %s)", stored.url, type(error).__name__, error)
                self.stats += RetagStats(failed=1)
                continue
            if story != stored:
                changed.append(story)
        return changed
