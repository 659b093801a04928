"""What an operator does to an embedded index, while others may read and write it."""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index.embedded.database import NO_ROOM, Database
from aggregator.index.embedded.follower import Follower
from aggregator.index.embedded.rebuilding import Rebuilding
from aggregator.index.embedded.record import Record
from aggregator.index.embedded.record_upkeep import REPLAY, RecordUpkeep, named
from aggregator.index.problem import IndexProblem

RECORD = "record.sqlite"
LOOKS = 3  # at what differs, because others write meanwhile
COMPARED = 500  # stories, spread over all, whose words are compared; of the others it is when they were fetched

_REBUILD = "`aggregator index rebuild` makes the inverted index anew"


@dataclass(frozen=True, slots=True)
class Sizes:
    """Of a folder, in bytes: the record with what lies beside it, and the inverted index."""

    record: int
    fulltext: int


class EmbeddedUpkeep:
    """Of the index in a folder. Raises BadInput if there is none: none is made."""

    def __init__(self, folder: Path) -> None:
        if not (folder / RECORD).is_file():
            raise BadInput(f"INDEX: there is no index in {folder}; a crawl makes one")
        self._folder = folder

    def check(self, told: Callable[[str], None]) -> Iterator[IndexProblem]:
        """What is wrong, as it is found. told: gets what is being looked at."""
        try:
            with closing(Database(self._folder / RECORD)) as database:
                upkeep = RecordUpkeep(database)
                told("looking for damage in the record")
                damage = upkeep.damage()
                for text in damage:
                    yield IndexProblem(f"the record is damaged: {' '.join(text.split())[:200]}", REPLAY)
                if damage:
                    return
                yield from upkeep.faults()
                told("reading all stories")
                stored, strange = upkeep.fetched()
                if strange:
                    yield named("stories whose id is not that of their text", strange, REPLAY)
        except IndexUnavailable as error:
            if getattr(error.__cause__, "sqlite_errorcode", None) in NO_ROOM:
                raise
            yield IndexProblem(str(error), REPLAY)
            return
        yield from self._followed(stored, told)

    def rebuild(self, told: Callable[[str], None]) -> int:
        """The inverted index anew; how many stories are in it."""
        with self._opened() as (record, upkeep, follower):
            follower.snapshot()  # which makes one if there is none
            return Rebuilding(self._folder, record, upkeep).run(told)

    def compact(self, told: Callable[[str], None]) -> tuple[Sizes, Sizes, bool]:
        """Write the inverted index and the record anew, without what they no longer need.

        (the sizes before, after, whether the record could be made smaller in the time that crawls wait for it).
        """
        before = self._sizes()
        self.rebuild(told)
        with self._opened() as (record, upkeep, _):
            Rebuilding(self._folder, record, upkeep).remove_unused()
            told("the record")
            is_done = not upkeep.is_loose() or upkeep.vacuum()
            is_done = upkeep.checkpoint() and is_done
        return before, self._sizes(), is_done

    @contextmanager
    def _opened(self) -> Iterator[tuple[Record, RecordUpkeep, Follower]]:
        file = self._folder / RECORD
        with (
            closing(Record(file)) as record,
            closing(Database(file)) as database,
            closing(Follower(self._folder, record)) as follower,
        ):
            yield record, RecordUpkeep(database), follower

    def _followed(self, stored: Mapping[int, int], told: Callable[[str], None]) -> Iterator[IndexProblem]:
        """What the inverted index has that the record has not, or the other way round.

        stored: when the story in each row of the record was last fetched.
        """
        told(f"comparing {len(stored):,} stories with the inverted index")
        with self._opened() as (record, upkeep, follower):
            follower.refresh()
            found = _differing(stored, follower, upkeep)
            for _ in range(LOOKS - 1):
                if not any(found):
                    break
                follower.refresh()
                again = _differing(upkeep.fetched()[0], follower, upkeep)
                found = tuple(before & now for before, now in zip(found, again, strict=True))
            missing, surplus, stale = found
            told(f"comparing the words of {min(COMPARED, len(stored)):,} stories")
            some = [row for row in [*stored][:: len(stored) // COMPARED + 1] if not any(row in rows for rows in found)]
            stale = stale.union(self._with_another_text(record, upkeep, follower, some))
            if missing:
                yield IndexProblem(f"{_stories(missing)} not in the inverted index", _REBUILD)
            if surplus:
                yield IndexProblem(f"{_stories(surplus)} in the inverted index twice, or though deleted", _REBUILD)
            if stale:
                yield IndexProblem(f"{_stories(stale)} in the inverted index with another text", _REBUILD)

    def _with_another_text(
        self, record: Record, upkeep: RecordUpkeep, follower: Follower, rows: Collection[int]
    ) -> Collection[int]:
        """Those of the rows whose first or last words the inverted index does not have."""
        for _ in range(2):  # the first time some may have changed since
            snapshot = follower.snapshot()
            rows = [row for row, story in record.stories(rows).items() if not snapshot.has(row, story)]
            if not rows:
                break
            follower.refresh()
        return set(rows) - upkeep.pending() if rows else rows

    def _sizes(self) -> Sizes:
        record = sum(path.stat().st_size for path in self._folder.glob(f"{RECORD}*"))
        return Sizes(record, sum(_size_bytes(path) for path in self._folder.glob("fulltext-*/*")))


def _differing(stored: Mapping[int, int], follower: Follower, upkeep: RecordUpkeep) -> tuple[set[int], ...]:
    """(rows that only the record has, rows that only the inverted index has, or has twice, rows with another text)."""
    found = follower.snapshot().fetched()
    pending = upkeep.pending()
    there = dict(found)
    twice = {row for row, count in Counter(row for row, _ in found).items() if count > 1}
    changed = {row for row, moment in there.items() if stored.get(row, moment) != moment}
    return stored.keys() - there.keys() - pending, (there.keys() - stored.keys() | twice) - pending, changed - pending


def _stories(rows: Collection[int]) -> str:
    return "1 story is" if len(rows) == 1 else f"{len(rows)} stories are"


def _size_bytes(path: Path) -> int:
    try:
        return path.stat().st_size
    except OSError:  # merged away meanwhile
        return 0
