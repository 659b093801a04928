"""The index on Elasticsearch 9: for several machines, and for more stories than one disk takes."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from elasticsearch import AuthorizationException, BadRequestError, NotFoundError

from aggregator.dedupe.clusterer import Clusterer
from aggregator.errors import AggregatorError, IndexUnavailable, IndexVersionError
from aggregator.index.base import IndexCounts
from aggregator.index.elastic.claim_migration import ClaimMigration
from aggregator.index.elastic.mapping import SCHEMA, SECTIONS, WITH_FEWER_FIELDS, index_body
from aggregator.index.elastic.pages import Pages
from aggregator.index.elastic.register import Register
from aggregator.index.elastic.search import Searches
from aggregator.index.elastic.server import Address, Server
from aggregator.index.elastic.states import States
from aggregator.index.elastic.stories import Stories
from aggregator.index.epoch import optional_datetime
from aggregator.model import Story


class ElasticIndex:
    """Stories in `NAME-v3`, read through the alias `NAME` and written through `NAME-write`; the page log in
    `NAME-pages-v3` and the register in `NAME-register-v3` likewise. What is missing is made; nothing is ever
    deleted. Indices of an earlier schema that only lack fields keep their names and get the fields.

    address: "https://[USER:PASSWORD@]HOST[:PORT][/PREFIX][/NAME]". api_key: as Elasticsearch gives it out, encoded.
    ca_certs: file of the certificates that are trusted; the system's own if empty. ca_fingerprint: SHA-256, in hex, of
    a certificate that the server must show, its own or its authority's; instead of ca_certs. timeout_s: of one request.
    shards, replicas: of an index that is made now; with more than one shard the ranking is no longer exactly that
    of the embedded index. replicas: None for one as soon as there is a second machine.
    """

    def __init__(
        self,
        address: str,
        *,
        api_key: str = "",
        ca_certs: str = "",
        ca_fingerprint: str = "",
        timeout_s: float = 10.0,
        shards: int = 1,
        replicas: int | None = None,
    ) -> None:
        where = Address.parse(address)
        self._server = Server(
            where, api_key=api_key, ca_certs=ca_certs, ca_fingerprint=ca_fingerprint, timeout_s=timeout_s
        )
        self._names = {section: f"{where.name}{suffix}" for section, suffix in SECTIONS.items()}
        try:
            for section, name in self._names.items():
                self._set_up(name, index_body(section, shards, replicas))
        except AggregatorError:
            self._server.close()
            raise
        self._stories = Stories(self._server, f"{self._names['stories']}-write")
        searches = Searches(self._server, self._names["stories"])
        pages = Pages(self._server, self._names["pages"])
        register = Register(self._server, self._names["register"])
        self._desk = Clusterer(self, self._stories.places)
        self.cluster_pending = self._desk.cluster_pending
        self.put, self.retag, self.get = self._stories.put, self._stories.retag, self._stories.get
        self.search, self.top_values, self.top_clusters = searches.search, searches.top_values, searches.top_clusters
        self.timeline, self.scan, self.scan_fields = searches.timeline, searches.scan, searches.scan_fields
        self.get_pages, self.put_pages, self.delete_pages = pages.get_pages, pages.put_pages, pages.delete_pages
        self.due_pages, self.scan_pages = pages.due_pages, pages.scan_pages
        self.entry_kinds, self.list_entries, self.get_entry = (
            register.entry_kinds,
            register.list_entries,
            register.get_entry,
        )
        self.put_entry, self.delete_entry = register.put_entry, register.delete_entry
        self._claim_migration = ClaimMigration(self._server, self._names["stories"], self._stories)
        self._claim_migration.start()

    def close(self) -> None:
        """See `Index.close`."""
        self._claim_migration.stop()
        self._server.close()

    def _set_up(self, name: str, body: dict[str, Any]) -> None:
        """Make the index if there is none. Two that do so at once are fine."""
        if self._schema(name, body["mappings"]) is not None:
            return
        aliases: dict[str, Any] = {name: {}, f"{name}-write": {"is_write_index": True}}
        reason = ""
        with self._server.reached() as client:
            try:
                client.indices.create(index=f"{name}-v{SCHEMA}", aliases=aliases, **body)
            except AuthorizationException:
                raise IndexUnavailable(
                    f"INDEX: {name!r} at {self._server.url} is not there or may not be seen, and may not be made; "
                    "check the API key and its privileges, or open the index once with a key that may make it"
                ) from None
            except BadRequestError as error:  # there is one by now; or the names are taken by something else
                reason = error.message
        if reason and self._schema(name, body["mappings"]) is None:
            raise IndexVersionError(
                f"INDEX: {name!r} at {self._server.url} cannot be made ({reason}): something else has its names; "
                "choose another NAME"
            )

    def _schema(self, name: str, mappings: dict[str, Any]) -> int | None:
        """Of the index behind the name; None if there is none. Raises IndexVersionError if it is not ours.

        mappings: what it gets if it only lacks fields.
        """
        with self._server.reached() as client:
            try:
                found = client.indices.get_mapping(index=f"{name}-write")
            except NotFoundError:
                return None
        for index, body in found.items():
            schema = body["mappings"].get("_meta", {}).get("schema")
            if schema in WITH_FEWER_FIELDS:
                self._give_fields(index, mappings)
            elif schema != SCHEMA:
                raise IndexVersionError(
                    f"INDEX: {index!r} at {self._server.url} has schema {schema}, this program writes {SCHEMA}; "
                    f"{_advice(schema)}"
                )
        return SCHEMA

    def _give_fields(self, index: str, mappings: dict[str, Any]) -> None:
        with self._server.reached() as client:
            try:
                client.indices.put_mapping(index=index, **mappings)
            except AuthorizationException:
                raise IndexUnavailable(
                    f"INDEX: {index!r} at {self._server.url} lacks fields, and this API key may not give them to it; "
                    "open the index once with a key that may"
                ) from None

    def load(self, stories: Sequence[Story]) -> None:
        """See `Index.load`."""
        self._stories.load(stories)
        self._desk.invalidate_caches()

    def regroup(self, clusters: Mapping[str, str], by: str = "") -> int:
        """See `Index.regroup`."""
        changed = self._stories.places.regroup(clusters, by)
        self._desk.invalidate_caches()
        return changed

    def delete(self, ids: Collection[str]) -> int:
        """See `Index.delete`."""
        deleted = self._stories.delete(ids)
        self._desk.invalidate_caches()
        return deleted

    def change_token(self) -> str:
        """See `Index.state`. It does not change when stories are only put into other clusters."""
        latest = {"latest": {"max": {"field": "fetched_us"}}}
        found = self._server.search({"size": 0, "track_total_hits": True, "aggs": latest}, self._names["stories"])
        return f"{found['hits']['total']['value']} {found['aggregations']['latest']['value']}"

    def counts(self) -> IndexCounts:
        """See `Index.counts`. sites: to within some per cent if they are more than 10,000."""
        self._show()
        asked = {
            "sites": {"cardinality": {"field": "site", "precision_threshold": 10_000}},
            "duplicates": {"filter": {"exists": {"field": "duplicate_of"}}},
            "newest": {"max": {"field": "published_us"}},
        }
        found = self._server.search({"size": 0, "track_total_hits": True, "aggs": asked}, self._names["stories"])
        with self._server.reached() as client:
            pages = client.count(index=self._names["pages"])["count"]
            sizes = client.indices.stats(index=list(self._names.values()), metric="store")
        values = found["aggregations"]
        newest = values["newest"]["value"]
        return IndexCounts(
            stories=found["hits"]["total"]["value"],
            duplicates=values["duplicates"]["doc_count"],
            pages=pages,
            sites=values["sites"]["value"],
            size_bytes=sizes["_all"]["total"]["store"]["size_in_bytes"],
            newest=optional_datetime(newest),
        )

    def refresh(self) -> None:
        """See `Index.refresh`."""
        self._desk.cluster_pending()
        self._show()

    def _show(self) -> None:
        """Make what was written visible to search."""
        with self._server.reached() as client:
            client.indices.refresh(index=list(self._names.values()))
        States.refreshes += 1


def _advice(schema: object) -> str:
    """What to do about an index of another schema."""
    if isinstance(schema, int) and schema < SCHEMA:
        return "`aggregator index migrate` brings it up"
    return "name another index and rebuild it from the archive, or use the program that wrote it"
