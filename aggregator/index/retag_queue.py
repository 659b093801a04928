"""The queue of stored stories that wait to be tagged again, because the rules or the project's people have changed.

It is kept in the key-value store, so any process can continue the work of one that was killed.
"""

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Never

from aggregator.errors import IndexUnavailable
from aggregator.index.base import Index
from aggregator.index.query.nodes import Exact, Node, Phrase, any_of
from aggregator.index.query.visibility import ALL_STORED, including_hidden
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable, VersionedRecord
from aggregator.version import __version__

KIND = "retag"
UPGRADE = "upgrade"  # the key of the task that a new version adds, and so does opening an index of an older schema
TAGGING_VERSION, VERSION_KEY = EntryTable[str].of_field("retag-version", "version"), "version"
# This entry exists while the queue may have other tasks than UPGRADE.
IN_USE, IN_USE_KEY = EntryTable[dict[str, Never]].of_json("retag-queue"), "in-use"
FIRST_RECORDED_VERSION = "0.8.0"  # an index without a TAGGING_VERSION has this version's tags, or had an older schema


@dataclass(frozen=True, slots=True)
class RetagTask:
    """The stories that are tagged with one of the people (ids) or print one of the names. Without either, all stories.

    after: the cursor of the next batch; stories are taken newest first. not_before: when the task may start.
    upgraded_from: the version that has left the stories as they are, or None if that is not known.
    """

    people: tuple[str, ...] = ()
    names: tuple[str, ...] = ()
    after: str | None = None
    not_before: datetime | None = None
    upgraded_from: str | None = None

    def needs_repair(self, first_right_version: str) -> bool:
        """Return whether the stories may be as a version before this one has left them."""
        if self.upgraded_from is None:
            return True
        return _parse_version(self.upgraded_from) < _parse_version(first_right_version)

    @property
    def is_for_all(self) -> bool:
        return not self.people and not self.names

    @property
    def query(self) -> Node:
        if self.is_for_all:
            return ALL_STORED
        people = (Exact("celebrity", person) for person in self.people)
        return including_hidden(any_of([*people, *map(Phrase, self.names)]))


RETAG_TASKS = EntryTable.of_dataclass(KIND, RetagTask)


@dataclass(frozen=True, slots=True)
class QueuedTask:
    task: RetagTask
    entry: VersionedRecord[RetagTask]


def add_task(store: KeyValueStore, key: str, task: RetagTask) -> None:
    """Add a task to the queue for tagging stories again, replacing any task that has the same key."""
    RETAG_TASKS.put(store, key, task)
    if key != UPGRADE:
        IN_USE.put(store, IN_USE_KEY, {})


def has_version_changed(store: Index) -> bool:
    """Return whether the stored stories may have been tagged by another version, with other rules and people."""
    version = TAGGING_VERSION.get(store, VERSION_KEY)
    if version is not None:
        return version != __version__
    return __version__ != FIRST_RECORDED_VERSION and bool(store.sites())


def record_version_if_new(index: Index) -> None:
    """Note that this version tags the first stories of an index, so that they are not taken for older ones."""
    with suppress(IndexUnavailable):  # without the note, the stories are only tagged once more
        if not TAGGING_VERSION.has(index, VERSION_KEY) and not index.sites():
            TAGGING_VERSION.add(index, VERSION_KEY, __version__)


def queue_version_change(store: Index) -> None:
    """Queue all stories, once for each change of the version."""
    record_version_if_new(store)
    if has_version_changed(store):
        add_task(store, UPGRADE, RetagTask(upgraded_from=_find_finished_version(store)))
        TAGGING_VERSION.put(store, VERSION_KEY, __version__)


def _find_finished_version(store: KeyValueStore) -> str | None:
    """Return the recorded version, or None if there is none or an upgrade's task is unfinished."""
    version = TAGGING_VERSION.get(store, VERSION_KEY)
    if version is None or RETAG_TASKS.has(store, UPGRADE):
        return None
    return version


def _parse_version(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]


def may_have_tasks(store: KeyValueStore) -> bool:
    """Return False if the queue is empty. Unlike `list_tasks`, this doesn't make a server refresh."""
    return RETAG_TASKS.has(store, UPGRADE) or IN_USE.has(store, IN_USE_KEY)


def list_tasks(store: KeyValueStore) -> list[QueuedTask]:
    """Return the queued tasks for tagging stories again, those for particular people first.

    This way a change does not wait for a pass over all stories.
    """
    tasks = (QueuedTask(entry.record, entry) for entry in RETAG_TASKS.read_versioned(store))
    return sorted(tasks, key=lambda queued: queued.task.is_for_all)


def save_progress(store: KeyValueStore, queued: QueuedTask, after: str | None) -> None:
    """Store the cursor of the next batch. None ends the task. Does nothing if the task was replaced meanwhile."""
    if after is None:
        RETAG_TASKS.delete_if_unchanged(store, queued.entry)
        _update_in_use(store)
    else:
        RETAG_TASKS.set_fields_if_unchanged(store, queued.entry, after=after)


def _update_in_use(store: KeyValueStore) -> None:
    """Record whether tasks remain, including those that an earlier release has added."""
    in_use = IN_USE.get_versioned(store, IN_USE_KEY)  # first, so that it is not deleted if a task is added meanwhile
    if RETAG_TASKS.list_keys(store):
        IN_USE.put(store, IN_USE_KEY, {})
    elif in_use:
        IN_USE.delete_if_unchanged(store, in_use)
