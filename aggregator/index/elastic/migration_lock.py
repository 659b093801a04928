"""Lets one process at a time migrate an Elasticsearch index, and stores its progress.

The lease and the progress are in a separate index, `NAME-migration`, because a migration blocks writes to the usual
key-value store.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from elasticsearch import BadRequestError

from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index.elastic.documents import read_documents
from aggregator.index.elastic.entries import ElasticKeyValueStore
from aggregator.index.elastic.mapping import mapping
from aggregator.index.elastic.server import ElasticServer
from aggregator.index.elastic.writes import BulkAction, bulk_write
from aggregator.utils.store.lease import LeaseHeld, LeaseLost, LeaseManager

_KEY = "migration"  # of the lease, and the id of the progress document
_SETTINGS = {"number_of_shards": 1, "auto_expand_replicas": "0-1"}
_FIELDS = {"state": {"type": "object", "enabled": False}, **mapping("register")["properties"]}


@dataclass(frozen=True, slots=True)
class MigrationProgress:
    """What a later process needs to resume a migration. The field names are stored.

    new: old index → the index that replaces it; empty when no migration is under way.
    asked: the schema, shards and replicas of the new indices.
    copied: old index → shard → the last sequence number that was copied.
    blocked: the indices on which the migration has set a write block.
    left: the indices that earlier migrations replaced, until `--drop-old` deletes them.
    """

    new: Mapping[str, str] = field(default_factory=dict)
    asked: str = ""
    copied: Mapping[str, Mapping[str, int]] = field(default_factory=dict)
    blocked: tuple[str, ...] = ()
    left: tuple[str, ...] = ()


class MigrationLock:
    """Held from construction until `release`. Raises BadInput if another process is migrating."""

    def __init__(self, server: ElasticServer, name: str) -> None:
        self._server = server
        index = f"{name}-migration"
        self._write_alias = f"{index}-write"
        self._ensure_index(index)
        self._leases = LeaseManager(ElasticKeyValueStore(server, index))
        try:
            self._lease = self._leases.acquire(_KEY)
        except LeaseHeld as error:
            raise BadInput(
                f"INDEX: {name!r} at {server.url} is being migrated ({error}); wait for that to finish"
            ) from None
        (document,) = read_documents(server, [(self._write_alias, _KEY)])
        self._version = document.version
        self.progress = _parse_progress((document.fields or {}).get("state", {}).get("progress", {}))
        self.save()  # from now on, a previous holder's saves fail

    def save(self, **changed: Any) -> None:
        """Update fields of `progress` and store it.

        Raises IndexUnavailable if the lease expired and another process has taken over.
        """
        self.renew()
        self.progress = replace(self.progress, **changed)
        fields = {"state": {"progress": asdict(self.progress)}}
        (version,) = bulk_write(self._server, [BulkAction(self._write_alias, _KEY, fields, self._version)])
        if version is None:
            raise self._takeover_error()
        self._version = version

    def renew(self) -> None:
        """Keep the lease alive. Call this or `save` at least once a minute."""
        try:
            self._lease = self._leases.renew_if_due(self._lease)
        except LeaseLost:
            raise self._takeover_error() from None

    def release(self) -> None:
        """Let other processes migrate."""
        self._leases.release(self._lease)

    def _ensure_index(self, index: str) -> None:
        mappings = {"dynamic": "strict", "properties": _FIELDS}
        with self._server.client() as client:
            try:
                self._server.create_index(index, aliases={self._write_alias: {}}, settings=_SETTINGS, mappings=mappings)
            except BadRequestError as error:
                if error.error != "resource_already_exists_exception":
                    raise
                client.indices.put_mapping(index=index, properties=_FIELDS)  # it may lack the fields of the lease

    def _takeover_error(self) -> IndexUnavailable:
        return IndexUnavailable(f"{self._server.label}: another migration has taken over; let it finish")


def _parse_progress(stored: Mapping[str, Any]) -> MigrationProgress:
    return MigrationProgress(
        new=stored.get("new", {}),
        asked=stored.get("asked", ""),
        copied=stored.get("copied", {}),
        blocked=tuple(stored.get("blocked", ())),
        left=tuple(stored.get("left", ())),
    )
