"""`aggregator index migrate`: replaces an Elasticsearch index while other processes keep reading and writing."""

import logging
import re
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from elasticsearch import NotFoundError

from aggregator.errors import BadInput, IndexUnavailable, IndexVersionError
from aggregator.index.elastic.custom_mapping import new_index_body
from aggregator.index.elastic.customisations import find_customisations
from aggregator.index.elastic.index_setup import ROLLOVER_ADVICE
from aggregator.index.elastic.mapping import SCHEMA, SECTIONS
from aggregator.index.elastic.migration_lock import MigrationLock
from aggregator.index.elastic.reindex import Reindexer
from aggregator.index.elastic.server import ElasticServer

log = logging.getLogger(__name__)

MAX_CATCH_UP_ROUNDS = 20  # after that, writers that outpace the copy are blocked anyway
MAX_FINAL_CHANGES = 500  # so many are copied while writers are blocked, in about 0.2 s


@dataclass(frozen=True, slots=True)
class MigrationResult:
    """new: the indices now in use. left: the replaced ones, which remain until `--drop-old`."""

    new: tuple[str, ...]
    left: tuple[str, ...]


class Migration:
    """Migrates the stories, the page log and the key-value store of one index.

    All documents are copied, then the ones that changed meanwhile, until few remain. Then writes to the old indices are
    blocked, the rest is copied, and all aliases are switched atomically. Writers wait during that step. A write that is
    based on a read of an old index fails as a conflict and is retried. The old indices stay, blocked.
    """

    def __init__(self, server: ElasticServer, name: str, on_progress: Callable[[str], None]) -> None:
        self._server = server
        self._name = name
        self._on_progress = on_progress

    def run(self, shards: int, replicas: int | None) -> MigrationResult:
        """Migrate, or resume a migration that was killed. Raises IndexUnavailable, and BadInput if one is running."""
        old = self._current_indices()
        self._require_read_aliases(old)
        with self._server.client() as client:  # the copy needs these statistics, which Elastic Cloud Serverless lacks
            client.indices.stats(index=list(old.values()), metric="docs")
        lock = MigrationLock(self._server, self._name)
        try:
            self._unblock_writes(lock)
            if not self._is_switched(lock):
                self._create_indices(lock, old, shards, replicas)
                self._warn_of_customisations(lock, old)
                self._copy_most(lock)
                self._switch(lock)
            return self._finish(lock)
        finally:
            with suppress(IndexUnavailable):
                self._unblock_writes(lock)
                lock.release()

    def has_older_schema(self) -> bool:
        """Return whether the stories index has another schema than this version writes.

        That means that no process of this version has opened it yet.
        """
        index = self._current_indices()["stories"]
        with self._server.client() as client:
            mappings = client.indices.get_mapping(index=index)[index]["mappings"]
        return bool(mappings.get("_meta", {}).get("schema") != SCHEMA)

    def drop_old(self) -> tuple[str, ...]:
        """Delete the indices that earlier migrations replaced. Returns their names."""
        lock = MigrationLock(self._server, self._name)
        try:
            in_use = set(self._current_indices().values())
            dropped = tuple(index for index in lock.progress.left if index not in in_use)
            for index in dropped:
                with self._server.client() as client:
                    client.options(ignore_status=404).indices.delete(index=index)
            lock.save(left=())
        finally:
            lock.release()
        return dropped

    def _current_indices(self) -> dict[str, str]:
        """Map each section to the index behind its alias. Raises BadInput if there is not exactly one."""
        indices = {}
        for section, suffix in SECTIONS.items():
            alias = f"{self._name}{suffix}-write"
            with self._server.client() as client:
                try:
                    targets = list(client.indices.get_alias(name=alias))
                except NotFoundError:
                    targets = []
            if len(targets) != 1:
                advice = ROLLOVER_ADVICE if targets else "any command that opens the index creates missing ones"
                raise BadInput(
                    f"INDEX: {alias!r} at {self._server.url} points to {len(targets)} indices instead of one; {advice}"
                )
            indices[section] = targets[0]
        return indices

    def _require_read_aliases(self, indices: Mapping[str, str]) -> None:
        """Raise BadInput if an index has lost its read alias, which could then not be switched."""
        for section, index in indices.items():
            alias = f"{self._name}{SECTIONS[section]}"
            with self._server.client() as client:
                aliases = client.indices.get_alias(index=index)[index]["aliases"]
            if alias not in aliases:
                raise BadInput(f"INDEX: {alias!r} at {self._server.url} does not point to {index!r}; {ROLLOVER_ADVICE}")

    def _warn_of_customisations(self, lock: MigrationLock, old: Mapping[str, str]) -> None:
        for section, index in old.items():
            new = lock.progress.new[index]
            if paths := find_customisations(self._server, index, new, f"{self._name}{SECTIONS[section]}"):
                log.warning(
                    "these parts of %r will not be carried over: %s; if you need them, add them to %r afterwards",
                    index,
                    ", ".join(paths),
                    new,
                )

    def _unblock_writes(self, lock: MigrationLock) -> None:
        """Remove the write blocks that a migration has set on the indices in use."""
        if not lock.progress.blocked:
            return
        lock.save()  # raises if another process has taken over, and now relies on the blocks
        for index in self._current_indices().values():
            if index in lock.progress.blocked:
                with self._server.client() as client:
                    client.indices.put_settings(index=index, settings={"index.blocks.write": None})
        lock.save(blocked=())

    def _is_switched(self, lock: MigrationLock) -> bool:
        new = lock.progress.new
        return bool(new) and set(new.values()) == set(self._current_indices().values())

    def _create_indices(self, lock: MigrationLock, old: Mapping[str, str], shards: int, replicas: int | None) -> None:
        """Create the new indices that the migration will fill.

        The indices of an interrupted migration are reused if it had the same source and settings.
        """
        layout = f"schema {SCHEMA}, {shards} shards, {'automatic' if replicas is None else replicas} replicas"
        progress = lock.progress
        unfinished = self._existing(progress.new.values())
        if progress.asked == layout and set(progress.new) == set(old.values()) and len(unfinished) == len(old):
            self._on_progress(f"resuming with {', '.join(unfinished)}")
            return
        self._reject_newer_schema(old.values())
        generation = self._next_generation()
        new = {index: f"{self._name}{SECTIONS[section]}-v{SCHEMA}-{generation}" for section, index in old.items()}
        lock.save(new=new, asked=layout, copied={}, left=(*progress.left, *unfinished))
        for section, index in old.items():
            self._create_index(new[index], section, shards, replicas)
        self._on_progress(f"filling {', '.join(new.values())}")

    def _create_index(self, index: str, section: str, shards: int, replicas: int | None) -> None:
        body = new_index_body(self._server, section, shards, replicas)
        body["settings"]["refresh_interval"] = "-1"  # until it is filled
        with self._server.client():
            self._server.create_index(index, **body)

    def _reject_newer_schema(self, indices: Collection[str]) -> None:
        """Raise IndexVersionError if one of the indices has a newer schema than this version writes.

        Copying it would drop the fields that this version does not know.
        """
        with self._server.client() as client:
            definitions = client.indices.get_mapping(index=list(indices))
        for index, definition in definitions.items():
            schema = definition["mappings"].get("_meta", {}).get("schema", 0)
            if schema > SCHEMA:
                raise IndexVersionError(
                    f"INDEX: {index!r} at {self._server.url} has schema {schema}, this program writes {SCHEMA}; "
                    "migrate with the version that wrote it, or a later one"
                )

    def _existing(self, indices: Collection[str]) -> tuple[str, ...]:
        with self._server.client() as client:
            return tuple(index for index in indices if client.indices.exists(index=index))

    def _next_generation(self) -> int:
        """Return an unused suffix for index names, starting at 2."""
        with self._server.client() as client:
            indices = client.indices.get_alias(index=f"{self._name}*-v*")
        pattern = re.compile(rf"{re.escape(self._name)}({'|'.join(SECTIONS.values())})-v\d+-(?P<generation>\d+)")
        generations = [int(match["generation"]) for index in indices if (match := pattern.fullmatch(index))]
        return max(generations, default=1) + 1

    def _reindexers(self, lock: MigrationLock) -> list[Reindexer]:
        return [
            Reindexer(self._server, lock, section, index, lock.progress.new[index], self._on_progress)
            for section, index in self._current_indices().items()
        ]

    def _copy_most(self, lock: MigrationLock) -> None:
        for reindexer in self._reindexers(lock):
            for _ in range(MAX_CATCH_UP_ROUNDS):
                if reindexer.catch_up() <= MAX_FINAL_CHANGES:
                    break
            reindexer.propagate_deletes()
            reindexer.enable_refresh()

    def _switch(self, lock: MigrationLock) -> None:
        """Block writes, finish copying, and point the aliases at the new indices.

        The new indices are blocked too, so that nothing is written until every node knows the new aliases.
        """
        old = self._current_indices()
        reindexers = self._reindexers(lock)
        self._block_writes(lock, old.values())
        for reindexer in reindexers:
            reindexer.finish()
        self._block_writes(lock, lock.progress.new.values())
        actions = [*self._alias_actions(section, index, lock.progress.new[index]) for section, index in old.items()]
        with self._server.client() as client:
            client.indices.update_aliases(actions=actions)

    def _alias_actions(self, section: str, old: str, new: str) -> list[dict[str, Any]]:
        alias = f"{self._name}{SECTIONS[section]}"
        return [
            {"remove": {"index": old, "alias": alias, "must_exist": True}},
            {"remove": {"index": old, "alias": f"{alias}-write", "must_exist": True}},
            {"add": {"index": new, "alias": alias}},
            {"add": {"index": new, "alias": f"{alias}-write", "is_write_index": True}},
        ]

    def _block_writes(self, lock: MigrationLock, indices: Collection[str]) -> None:
        lock.save(blocked=(*lock.progress.blocked, *indices))
        for index in indices:
            with self._server.client() as client:
                client.indices.add_block(index=index, block="write")

    def _finish(self, lock: MigrationLock) -> MigrationResult:
        self._unblock_writes(lock)
        new_by_old = lock.progress.new
        replaced = (*lock.progress.left, *new_by_old)
        lock.save(new={}, asked="", copied={}, left=replaced)
        return MigrationResult(tuple(new_by_old.values()), replaced)
