"""The embedded index's inverted index: a tantivy folder, derived from the record and always rebuildable."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from itertools import pairwise, takewhile
from pathlib import Path
from typing import Any, NamedTuple
from uuid import uuid4

import tantivy
from tantivy import Occur, Query

from aggregator.index.base import AggregationField, FacetField
from aggregator.index.epoch import to_microseconds
from aggregator.model import Story
from aggregator.query.analysis import (
    escape_joiners,
    fuzzy_matches,
    normalize_name,
    prepare_text,
    replace_surrogates,
    stem_analyzer,
    stems,
    word_analyzer,
)
from aggregator.query.states import credited_outlets, salience_terms, story_states

SCHEMA = 7  # raised by every change of the fields or of the analysis; part of the folder's name
HEAP_BYTES = 48_000_000  # of the writer; 2,000 stories of 3 KB fit
FACETS: Mapping[str, str] = {
    "celebrity": "celebrity",
    "site": "site",
    "author": "author_name",
    "cites": "cites",
    "language": "language",
    "kind": "kind",
}
LOOKED_AT = 400  # characters at either end of a text
MOST_ALIKE = 1_000  # misspelt words whose like ones are kept
_VALUES = 10_000  # of a facet that are brought in order
_FEW_STORIES = 2_000  # whose values are counted and timed at once
_KEYWORDS = (
    "id", "site", "celebrity", "about", "salience", "name", "author", "author_name", "language", "kind", "section",
    "duplicate_of", "cites", "cluster", "is",
)  # fmt: skip
_POSITION_GAP = " a " * 100  # stop words take positions but are not indexed, so no phrase spans body and extra text
_COUNTED = (*FACETS.values(), "cluster", "name")

# A story's place among the newest as one integer to sort by: microseconds, then 10 bits of its id, so that few share a
# place even among those without a datetime. The greater place comes first.
_ID_BITS = 10
_EARLIEST = -(2**52)  # the year 1827; what is before it, or after 2112, has the place of the edge


@contextmanager
def sound() -> Iterator[None]:
    """Turns a panic into a ValueError. A damaged file can make tantivy panic, which is no `Exception` in Python."""
    try:
        yield
    except BaseException as error:
        if type(error).__name__ != "PanicException":
            raise
        raise ValueError(f"a file of the inverted index is damaged ({error})") from None


class Busy(Exception):
    """Another thread or process is writing to the folder."""


class Found(NamedTuple):  # a search makes 64 of them; a frozen dataclass takes three times as long
    """A story's row in the record, its score and its place among the newest."""

    row: int
    score: float
    place: int


def place(published: datetime | None, key: str) -> int:
    """Where the story comes among "newest first, None last, then by id"; those that share a place differ by id."""
    beginning = int.from_bytes(replace_surrogates(key).encode()[:2].ljust(2, b"\0"), "big") >> (16 - _ID_BITS)
    moment = 0 if published is None else min(max(to_microseconds(published) - _EARLIEST, 1), 2**53 - 1)
    return (moment << _ID_BITS) + ((1 << _ID_BITS) - 1 - beginning)


def _schema() -> tantivy.Schema:
    builder = tantivy.SchemaBuilder()
    for name in ("title", "body"):
        builder.add_text_field(name, tokenizer_name="stems", index_option="position")
        builder.add_text_field(f"{name}_words", tokenizer_name="words", index_option="basic")
    for name in _KEYWORDS:
        builder.add_text_field(name, tokenizer_name="raw", index_option="basic", fast=name in _COUNTED)
    for name in ("row", "place", "published", "fetched", "is_duplicate"):
        builder.add_integer_field(name, indexed=True, fast=True)
    return builder.build()


SCHEMA_FIELDS = _schema()


class Fulltext:
    """The folder; opened if it is there, made if not. Raises ValueError if it cannot be read."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        folder.mkdir(parents=True, exist_ok=True)
        with sound():
            self._index = tantivy.Index(SCHEMA_FIELDS, str(folder))
            self._index.register_tokenizer("stems", stem_analyzer())
            self._index.register_tokenizer("words", word_analyzer())
            self._index.config_reader("manual", 0)
            self.reload()

    def reload(self) -> None:
        """See what was committed since."""
        self._index.reload()

    def snapshot(self) -> "Snapshot":
        """What was committed when `reload` was last called."""
        return Snapshot(self._index.searcher())

    @contextmanager
    def writer(self) -> Iterator["Writer"]:
        """The only writer to the folder; the kernel frees it if the process is killed. Raises Busy."""
        try:
            writer = self._index.writer(HEAP_BYTES, 1)
        except ValueError as error:
            if "LockBusy" in str(error):
                raise Busy from error
            raise
        try:
            yield Writer(writer)
        finally:
            writer.wait_merging_threads()


class Writer:
    """What the inverted index follows the record with."""

    def __init__(self, writer: tantivy.IndexWriter) -> None:
        self._writer = writer

    def follow(self, parts: Iterable[Mapping[int, Story | None]]) -> None:
        """Have the rows hold these stories, and commit; a story that is None is forgotten."""
        for part in parts:
            for row, story in part.items():
                self._writer.delete_documents_by_term("row", row)
                if story is not None:
                    self._writer.add_document(_document(row, story))
        self._writer.commit()


def _document(row: int, story: Story) -> tantivy.Document:
    title, body, extra = prepare_text(story.title), prepare_text(story.body), prepare_text(story.extra_text)
    keywords = {
        "id": [story.id],
        "site": [story.site],
        "celebrity": [person.id for person in story.people],
        "about": [person.id for person in story.people if person.role == "about"],
        "name": [normalize_name(person.name) for person in story.names],
        "author": [normalize_name(author) for author in story.authors],
        "author_name": story.authors,
        "language": [story.language],
        "kind": [story.kind],
        "section": [story.section],
        "duplicate_of": [story.duplicate_of],
        "salience": salience_terms(story),
        "cites": credited_outlets(story),
        "cluster": [story.cluster],
        "is": story_states(story),
    }
    moments = {"published": story.published, "fetched": story.fetched}
    return tantivy.Document(
        title=title,
        title_words=title,
        body=f"{body}{_POSITION_GAP}{extra}" if extra else body,
        body_words=f"{body} {extra}" if extra else body,
        row=row,
        place=place(story.published, story.id),
        is_duplicate=int(story.duplicate_of is not None),
        **{name: [*dict.fromkeys(filter(None, values))] for name, values in keywords.items()},
        **{name: to_microseconds(moment) for name, moment in moments.items() if moment is not None},
    )


class Snapshot:
    """The stories as of one commit. id: another for each."""

    def __init__(self, searcher: tantivy.Searcher) -> None:
        self.id = uuid4().hex
        self._searcher = searcher
        self._alike: dict[tuple[str, str, int], tuple[str, ...]] = {}  # what `alike` has answered

    @property
    def size(self) -> int:
        """How many stories there are."""
        return int(self._searcher.num_docs)

    def total(self, query: tantivy.Query) -> int:
        """How many match."""
        return _total(self._searcher.search(query, limit=1, order_by_field="place"))  # which computes no scores

    def best(self, query: tantivy.Query, limit: int, enough: int | None = None) -> tuple[int, list[Found]]:
        """(how many match, those that score most). enough: of more than so many only those that score as the last."""
        found = self._searcher.search(query, limit=max(1, limit))
        hits = _first(found.hits, enough or limit, rounded)
        addresses = [address for _, address in hits]
        rows, places = self._values("row", addresses), self._values("place", addresses)
        return _total(found), [Found(row, hit[0], at) for row, hit, at in zip(rows, hits, places, strict=True)]

    def newest(self, query: tantivy.Query, limit: int, enough: int | None = None) -> tuple[int, list[Found]]:
        """(how many match, those with the greatest places); no scores. enough: as in `best`, of places."""
        found = self._searcher.search(query, limit=max(1, limit), order_by_field="place")
        hits = _first(found.hits, enough or limit, int)
        rows = self._values("row", [address for _, address in hits])
        return _total(found), [Found(row, 0.0, hit[0]) for row, hit in zip(rows, hits, strict=True)]

    def rows(self, query: tantivy.Query) -> list[int]:
        """The rows of all stories that match."""
        return [found.row for found in self.newest(query, self.size)[1]]

    def fetched(self) -> list[tuple[int, int]]:
        """The row of every story, and when it was last fetched."""
        hits = self._searcher.search(Query.all_query(), limit=max(1, self.size), order_by_field="place").hits
        addresses = [address for _, address in hits]
        return [*zip(self._values("row", addresses), self._values("fetched", addresses), strict=True)]

    def has(self, row: int, story: Story) -> bool:
        """Whether the row is there once, with the first and the last words of the story."""
        asked = [(Occur.Must, Query.term_query(SCHEMA_FIELDS, "row", row))]
        for field, text in (("title", story.title), ("body", story.body)):
            found = {escape_joiners(one.text) for one in stems(_ends(text))}
            asked += [(Occur.Must, Query.term_query(SCHEMA_FIELDS, field, one)) for one in found]
        return self.total(Query.boolean_query(asked)) == 1

    def _values(self, field: str, addresses: list[tantivy.DocAddress]) -> list[int]:
        return [int(value or 0) for value in self._searcher.fast_field_values(field, addresses)]

    def counts(self, query: tantivy.Query, field: FacetField | AggregationField) -> list[tuple[str, int]]:
        """The values of a field and how many matching stories have each, most first, ties by value."""
        return self.facets(query, [field])[0]

    def facets(
        self, query: tantivy.Query, fields: Sequence[FacetField | AggregationField]
    ) -> tuple[list[tuple[str, int]], ...]:
        """The same of several fields, for which the stories are looked up once."""
        asked = {
            field: {"terms": {"field": FACETS.get(field, field), "size": _VALUES, "segment_size": _VALUES}}
            for field in fields
        }
        found = self._searcher.aggregate(query, asked) if asked else {}
        return tuple(
            sorted(
                ((one["key"], one["doc_count"]) for one in found[field]["buckets"]), key=lambda one: (-one[1], one[0])
            )
            for field in fields
        )

    def spread(self, query: tantivy.Query, limit: int) -> list[tuple[str, int, int]]:
        """The clusters that most matching stories are in, with how many stories and sites have each."""
        sites = {"terms": {"field": "site", "size": _VALUES, "segment_size": _VALUES}}
        asked = {"terms": {"field": "cluster", "size": limit, "segment_size": _VALUES}, "aggs": {"s": sites}}
        buckets: list[dict[str, Any]] = self._searcher.aggregate(query, {"f": asked})["f"]["buckets"]
        return [(one["key"], one["doc_count"], len(one["s"]["buckets"])) for one in buckets]

    def tallies(
        self, query: tantivy.Query, field: FacetField | AggregationField, limit: int, borders: Sequence[int]
    ) -> list[tuple[str, int, int | None, int | None, tuple[int, ...]]]:
        """As `counts`, at most *limit*, and of the stories of each value what `published` tells."""
        terms: dict[str, Any] = {"field": FACETS.get(field, field), "size": _VALUES, "segment_size": _VALUES}
        if self.total(query) > _FEW_STORIES:  # the times of all their values would take longer than a second look
            values = [value for value, _ in self.counts(query, field)[: max(0, limit)]]
            terms |= {"size": max(1, len(values)), "include": values}
        asked = {"f": {"terms": terms, "aggs": _times(borders)}}
        buckets: list[dict[str, Any]] = self._searcher.aggregate(query, asked)["f"]["buckets"]
        buckets.sort(key=_by_count)
        return [(one["key"], one["doc_count"], *_told_times(one, len(borders))) for one in buckets[: max(0, limit)]]

    def published(self, query: tantivy.Query, borders: Sequence[int]) -> tuple[int | None, int | None, tuple[int, ...]]:
        """(the earliest, the latest, how many between each two borders) of the matching stories; microseconds."""
        return _told_times(self._searcher.aggregate(query, _times(borders)), len(borders))

    def alike(self, field: str, word: str, edits: int) -> Collection[str]:
        """The words of a field that are near this one, as `near` says. Reading the vocabulary takes milliseconds."""
        asked = field, word, edits
        found = self._alike.get(asked)
        if found is None:
            vocabulary = (one for one, _ in self._searcher.terms_with_prefix(field, word[0]))
            found = tuple(fuzzy_matches(word, vocabulary, edits))
            if len(self._alike) < MOST_ALIKE:
                self._alike[asked] = found
        return found


def _times(borders: Sequence[int]) -> dict[str, Any]:
    """What tantivy is asked for: the earliest and the latest, and how many are between each two borders."""
    asked: dict[str, Any] = {"first": {"min": {"field": "published"}}, "last": {"max": {"field": "published"}}}
    ranges = [{"key": str(number), "from": start, "to": end} for number, (start, end) in enumerate(pairwise(borders))]
    return asked | ({"over": {"range": {"field": "published", "ranges": ranges}}} if ranges else {})


def _by_count(bucket: dict[str, Any]) -> tuple[int, str]:
    return -bucket["doc_count"], bucket["key"]


def _told_times(found: dict[str, Any], borders: int) -> tuple[int | None, int | None, tuple[int, ...]]:
    first, last = found["first"]["value"], found["last"]["value"]
    over: tuple[int, ...] = ()
    if borders > 1:
        counts = {bucket["key"]: int(bucket["doc_count"]) for bucket in found["over"]["buckets"]}
        over = tuple(counts.get(str(number), 0) for number in range(borders - 1))
    return None if first is None else int(first), None if last is None else int(last), over


def rounded(score: float) -> float:
    """To 4 significant digits, by which stories are ordered."""
    return float(f"{score:.4g}")


def _first(hits: list[Any], enough: int, value: Callable[[Any], float]) -> list[Any]:
    """The first hits (score or place, address), and those after them that have the value of the last."""
    if len(hits) <= enough:
        return hits
    last = value(hits[enough - 1][0])
    return [*hits[:enough], *takewhile(lambda hit: value(hit[0]) == last, hits[enough:])]


def _ends(text: str) -> str:
    """Whole words from both ends of a text."""
    if len(text) <= 2 * LOOKED_AT:
        return text
    return f"{text[:LOOKED_AT].rpartition(' ')[0]} {text[-LOOKED_AT:].partition(' ')[2]}"


def _total(found: tantivy.SearchResult) -> int:
    total: int = found.count  # type: ignore[attr-defined]  # forgotten in tantivy's stubs
    return total
