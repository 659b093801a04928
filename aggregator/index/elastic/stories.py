"""The stories of one index."""

from collections.abc import Collection, Mapping, Sequence
from functools import reduce

from aggregator.dedupe.assignments import clustering_inputs
from aggregator.errors import BadInput
from aggregator.index.elastic.documents import attempts, is_key, read
from aggregator.index.elastic.mapping import clean, document, story, waits
from aggregator.index.elastic.places import ElasticPlaces
from aggregator.index.elastic.server import Server
from aggregator.index.elastic.writes import ANY, BATCH, Write, write
from aggregator.index.old_verdicts import without_old_verdict
from aggregator.model import Story
from aggregator.query.analysis import replace_surrogates
from aggregator.revisions.merge import merge_story, retag


class Stories:
    """index: the name to write to."""

    def __init__(self, server: Server, index: str) -> None:
        self._server = server
        self._index = index
        self.places = ElasticPlaces(server, index)

    def put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        """As in the protocol; a batch is one read and one write."""
        stories = [without_old_verdict(one) for one in stories]
        try:
            return self._put(stories)
        except UnicodeEncodeError:  # rare, so it is looked for only now
            return self._put([clean(one) for one in stories])

    def _put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        for one in stories:
            if not is_key(replace_surrogates(one.id)):
                raise BadInput(f"a story's id must have 1 to 512 bytes: {one.id[:80]!r} of {one.url} cannot be stored")
        stored: dict[str, Story] = {}
        for start in range(0, len(stories), BATCH):
            incoming: dict[str, list[Story]] = {}
            for one in stories[start : start + BATCH]:
                incoming.setdefault(one.id, []).append(one)
            stored |= self._merged(incoming)
        return tuple(stored[one.id] for one in stories)

    def load(self, stories: Sequence[Story]) -> None:
        """As in the protocol."""
        latest = {one.id: without_old_verdict(one) for one in stories}
        documents = {id: document(one, waits=one.cluster is None) for id, one in latest.items()}
        write(self._server, [Write(self._index, id, fields, ANY) for id, fields in documents.items()])

    def retag(self, stories: Sequence[Story]) -> int:
        """As in the protocol; a write over a version that another writer has changed is made again."""
        tagged = {one.id: without_old_verdict(one) for one in stories}
        ordered = list(tagged)
        return sum(
            self._retagged({one: tagged[one] for one in ordered[start : start + BATCH]})
            for start in range(0, len(ordered), BATCH)
        )

    def _retagged(self, left: Mapping[str, Story]) -> int:
        changed = 0
        for _ in attempts():
            documents = read(self._server, [(self._index, one) for one in left])
            writes: list[Write] = []
            for one, found in zip(left.values(), documents, strict=True):
                if found.fields is not None and (new := retag(stored := story(found.fields), one)) != stored:
                    fields = document(new, waits=waits(found.fields))
                    writes.append(Write(self._index, one.id, fields, found.version))
            lost = [one.key for one, at in zip(writes, write(self._server, writes), strict=True) if at is None]
            changed += len(writes) - len(lost)
            if not lost:
                break
            left = {one: left[one] for one in lost}
        return changed

    def rewrite(self, ids: Sequence[str]) -> None:
        """Write stories back as this version reads them, which replaces old verdicts."""
        for _ in attempts():
            documents = read(self._server, [(self._index, id) for id in ids])
            writes = [
                Write(self._index, id, document(story(found.fields), waits=waits(found.fields)), found.version)
                for id, found in zip(ids, documents, strict=True)
                if found.fields is not None
            ]
            ids = [one.key for one, version in zip(writes, write(self._server, writes), strict=True) if version is None]
            if not ids:
                return

    def get(self, ids: Sequence[str]) -> tuple[Story | None, ...]:
        """As in the protocol."""
        documents = read(self._server, [(self._index, one) for one in ids])
        return tuple(None if one.fields is None else story(one.fields) for one in documents)

    def delete(self, ids: Collection[str]) -> int:
        """As in the protocol."""
        gone = sorted(set(map(replace_surrogates, ids)))
        deleted = write(self._server, [Write(self._index, one, None) for one in gone if is_key(one)])
        self.places.free(gone)
        return sum(version is not None for version in deleted)

    def _merged(self, incoming: Mapping[str, Sequence[Story]]) -> dict[str, Story]:
        """The stories merged with what is stored, as written. New and changed ones wait for a desk."""
        done: dict[str, Story] = {}
        for _ in attempts():
            left = [one for one in incoming if one not in done]
            if not left:
                break
            found = dict(zip(left, read(self._server, [(self._index, one) for one in left]), strict=True))
            before = {id: story(one.fields) for id, one in found.items() if one.fields}
            after = {
                id: reduce(merge_story, incoming[id][1:], merge_story(before.get(id), incoming[id][0])) for id in left
            }
            writes = []
            for id, one in after.items():
                if one != before.get(id):
                    is_known = id in before and clustering_inputs(one) == clustering_inputs(before[id])
                    fields = document(one, waits=waits(found[id].fields or {}) if is_known else True)
                    writes.append(Write(self._index, id, fields, found[id].version))
            versions = write(self._server, writes)
            lost = {one.key for one, version in zip(writes, versions, strict=True) if version is None}
            done |= {id: one for id, one in after.items() if id not in lost}
        return done
