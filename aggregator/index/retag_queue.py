"""The queue of stored stories that wait to be tagged again, because the rules or the project's people have changed.

It is kept in the key-value store, so any process can continue the work of one that was killed.
"""

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from aggregator.errors import IndexUnavailable
from aggregator.index.base import Index
from aggregator.index.query.nodes import Exact, Node, Phrase, any_of
from aggregator.index.query.visibility import ALL_STORED, including_hidden
from aggregator.serialization import from_dict, to_dict
from aggregator.utils.store.entries import KeyValueStore, StoreEntry, update_entry
from aggregator.version import __version__

KIND = "retag"
UPGRADE = "upgrade"  # the key of the task that a new version adds, and so does opening an index of an older schema
VERSION_ENTRY = ("retag-version", "version")  # kind and key
IN_USE_ENTRY = ("retag-queue", "in-use")  # exists while the queue may have other tasks than UPGRADE
FIRST_RECORDED_VERSION = "0.8.0"  # an index without that entry has this version's tags, or had an older schema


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


@dataclass(frozen=True, slots=True)
class QueuedTask:
    task: RetagTask
    entry: StoreEntry


def add_task(store: KeyValueStore, key: str, task: RetagTask) -> None:
    """Replaces a task that has the same key."""
    update_entry(store, KIND, key, lambda _: to_dict(task))
    if key != UPGRADE:
        update_entry(store, *IN_USE_ENTRY, lambda _: {})


def has_version_changed(store: Index) -> bool:
    """Whether another version of the program, with other rules and people, may have tagged the stored stories."""
    entry = store.get_entry(*VERSION_ENTRY)
    if entry:
        return bool(entry.value["version"] != __version__)
    return __version__ != FIRST_RECORDED_VERSION and bool(store.sites())


def record_version_if_new(index: Index) -> None:
    """Note that this version tags the first stories of an index, so that they are not taken for older ones."""
    with suppress(IndexUnavailable):  # without the note, the stories are only tagged once more
        if index.get_entry(*VERSION_ENTRY) is None and not index.sites():
            index.put_entry(*VERSION_ENTRY, {"version": __version__}, None)


def queue_version_change(store: Index) -> None:
    """Queue all stories, once for each change of the version."""
    record_version_if_new(store)
    if has_version_changed(store):
        add_task(store, UPGRADE, RetagTask(upgraded_from=_find_finished_version(store)))
        update_entry(store, *VERSION_ENTRY, lambda _: {"version": __version__})


def _find_finished_version(store: KeyValueStore) -> str | None:
    """Return the recorded version, or None if there is none or an upgrade's task is unfinished."""
    entry = store.get_entry(*VERSION_ENTRY)
    if entry is None or store.get_entry(KIND, UPGRADE):
        return None
    return str(entry.value["version"])


def _parse_version(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]


def may_have_tasks(store: KeyValueStore) -> bool:
    """Return False if the queue is empty. Unlike `list_tasks`, this doesn't make a server refresh."""
    return bool(store.get_entry(KIND, UPGRADE) or store.get_entry(*IN_USE_ENTRY))


def list_tasks(store: KeyValueStore) -> list[QueuedTask]:
    """Tasks for some people come first, so that a change does not wait for a pass over all stories."""
    tasks = (QueuedTask(from_dict(RetagTask, entry.value), entry) for entry in store.list_entries(KIND))
    return sorted(tasks, key=lambda queued: queued.task.is_for_all)


def save_progress(store: KeyValueStore, queued: QueuedTask, after: str | None) -> None:
    """Store the cursor of the next batch. None ends the task. Does nothing if the task was replaced meanwhile."""
    entry = queued.entry
    if after is None:
        store.delete_entry(KIND, entry.key, entry.version)
        _update_in_use(store)
    else:
        store.put_entry(KIND, entry.key, {**entry.value, "after": after}, entry.version)


def _update_in_use(store: KeyValueStore) -> None:
    """Record whether tasks remain, including those that an earlier release has added."""
    in_use = store.get_entry(*IN_USE_ENTRY)  # first, so that it is not deleted if a task is added meanwhile
    if store.list_entries(KIND):
        update_entry(store, *IN_USE_ENTRY, lambda _: {})
    elif in_use:
        store.delete_entry(*IN_USE_ENTRY, in_use.version)
