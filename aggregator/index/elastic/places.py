"""Where the stories of one Elasticsearch index belong."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import asdict, replace
from datetime import datetime
from typing import Any

from aggregator.dedupe.assignments import Assignment, ClusteredStory, fallback_profile, profile_from_dict, reassign
from aggregator.index.elastic.documents import Document, attempts, read
from aggregator.index.elastic.server import Server
from aggregator.index.elastic.writes import Version, Write, write
from aggregator.index.epoch import from_microseconds, to_microseconds
from aggregator.model import Profile

_POINTERS = ("duplicate_of", "duplicate_kind", "cluster", "joined")


class ElasticPlaces:
    """`Places` of the index. index: the name to write to, and to look in."""

    def __init__(self, server: Server, index: str) -> None:
        self._server = server
        self._index = index

    def pending(self, limit: int) -> dict[str, Version]:
        """See `Places.waiting`."""
        self._server.refresh(self._index)
        body = {
            "query": {"term": {"waits": True}},
            "sort": ["first_seen_us", "id"],
            "size": limit,
            "_source": False,
            "seq_no_primary_term": True,
            "track_total_hits": False,
        }
        hits = self._server.search(body, self._index)["hits"]["hits"]
        return {hit["_id"]: Version(hit["_seq_no"], hit["_primary_term"], hit["_index"]) for hit in hits}

    def clustered_between(self, since: datetime, until: datetime) -> Iterator[ClusteredStory]:
        """See `Places.told`."""
        self._server.refresh(self._index)  # else a story that was moved just now still seems to wait, and is left out
        window = {"gte": to_microseconds(since), "lt": to_microseconds(until)}
        body = {
            "query": {"bool": {"filter": {"range": {"told_us": window}}, "must_not": {"term": {"waits": True}}}},
            "sort": [{"told_us": "desc"}, "id"],
            "_source": [*_POINTERS, "profile", "first_seen", "told_us"],
        }
        for hit in self._server.walk(body, self._index):
            fields = hit["_source"]
            kept = fields.get("profile")
            compared = profile_from_dict(kept) if kept else self._profile(hit["_id"])
            seen = datetime.fromisoformat(fields["first_seen"])
            yield _place(hit["_id"], fields), compared, from_microseconds(fields["told_us"]), seen

    def save(self, places: Collection[Assignment], taken: Mapping[str, object]) -> None:
        """See `Places.move`."""
        moved = {one.id: one for one in places}

        def change(id: str, found: Document) -> dict[str, Any]:
            fields = _pointers(moved[id]) if moved[id].replaces(_place(id, found.fields or {})) else {}
            return fields | ({"waits": False} if taken.get(id) == found.version else {})

        self._change(moved, change)

    def regroup(self, clusters: Mapping[str, str], by: str) -> int:
        """See `Index.regroup`."""

        def change(id: str, found: Document) -> dict[str, Any]:
            waits = {} if clusters[id] else {"waits": True}
            moved = reassign([_place(id, found.fields or {})], clusters, by)
            return _pointers(moved[0]) | waits if moved else {}

        changed = self._change(clusters, change)
        copies = self._copies(changed)
        self.save(
            [replace(one, cluster=clusters[one.duplicate_of or ""] or one.duplicate_of or "") for one in copies], {}
        )
        return len(changed) + len(copies)

    def free(self, gone: Collection[str]) -> None:
        """Have the copies of stories that are gone stand alone until a desk takes them."""
        copies = [one.id for one in self._copies(gone)]
        self._change(copies, lambda id, _: _pointers(Assignment(id, id)) | {"waits": True})

    def _change(self, ids: Iterable[str], change: Callable[[str, Document], dict[str, Any]]) -> set[str]:
        """Give stories other fields, again if another writer was quicker. The ids of those that have changed."""
        left, changed = {*ids}, set[str]()
        for _ in attempts():
            fields = {id: (change(id, found), found.version) for id, found in self._read(left).items()}
            writes = [Write(self._index, id, new, at, is_partial=True) for id, (new, at) in fields.items() if new]
            versions = write(self._server, writes)
            left = {one.key for one, version in zip(writes, versions, strict=True) if version is None}
            changed |= {one.key for one in writes} - left
            if not left:
                break
        return changed

    def _profile(self, story: str) -> Profile:
        """The profile of a story that was stored without one."""
        (found,) = read(self._server, [(self._index, story)], fields=("title", "body", "raw"))
        fields = found.fields or {}
        texts = fields.get("raw", fields)
        return fallback_profile(texts.get("title", ""), texts.get("body", ""))

    def _copies(self, firsts: Collection[str]) -> list[Assignment]:
        if not firsts:
            return []
        self._server.refresh(self._index)
        body = {"query": {"terms": {"duplicate_of": sorted(firsts)}}, "sort": "id", "_source": [*_POINTERS]}
        return [_place(hit["_id"], hit["_source"]) for hit in self._server.walk(body, self._index)]

    def _read(self, ids: Iterable[str]) -> dict[str, Document]:
        """Those that there are."""
        ordered = sorted(ids)
        documents = read(self._server, [(self._index, one) for one in ordered], fields=_POINTERS)
        return {one: found for one, found in zip(ordered, documents, strict=True) if found.fields is not None}


def _place(story: str, fields: Mapping[str, Any]) -> Assignment:
    """Of a document, which lacks what its schema did not have."""
    cluster, joined = fields.get("cluster") or story, fields.get("joined") or ""
    return Assignment(story, cluster, joined, fields.get("duplicate_of"), fields.get("duplicate_kind"))


def _pointers(place: Assignment) -> dict[str, Any]:
    return {name: value for name, value in asdict(place).items() if name in _POINTERS}
