"""The pieces of work that `benchmarks.faults` breaks, and what must be true after each."""

import json
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from zoneinfo import ZoneInfo

from aggregator.config import Config
from aggregator.digest.composing import composed, written
from aggregator.digest.written import Shelf
from aggregator.errors import AggregatorError
from aggregator.index import Index, Search, open_index
from aggregator.index.queries.nodes import And, Exact, Words
from aggregator.model import Story
from aggregator.operations.backup import create_backup, verify_backup
from aggregator.operations.backup.creating import list_backups
from aggregator.text.days import Clock
from tests.index.migrators import migration
from tests.index.stories import day, wire

STORIES = 12  # of a case: every third is a copy of the one before it
BATCH = 3
WORKS = ("crawl", "desk", "digest", "backup", "upgrade")
Say = Callable[[str], None]


def works(backend: str) -> tuple[str, ...]:
    """What can be broken on a kind of index."""
    return WORKS


@dataclass(frozen=True, slots=True)
class Case:
    """One fault. address: INDEX of a directly reached index. folder: for files of the case."""

    number: int
    seed: int
    backend: str
    work: str
    fault: str
    address: str
    folder: Path


class Work:
    """A piece of work on the stories of one case, which have a site and a day of their own."""

    def __init__(self, case: Case) -> None:
        self._case, self._turn = case, 0
        self._site, self._start = f"site{case.number}", 10.0 * case.number
        self._clock = Clock(ZoneInfo("UTC"), day(self._start + 3))
        self._config = Config.load().model_copy(
            update={
                "archive_dir": case.folder / "archive",
                "digest_dir": case.folder / "digests",
                "people_file": case.folder / "people.toml",
            }
        )

    def stories(self) -> list[Story]:
        """All stories of the case."""
        return [
            wire(
                f"{self._site}-{n}",
                f"{self._site}text{n - (n % 3 == 2)}of",
                at=self._start + n / 100,
                title=f"Zora {n}",
                site=self._site,
            )
            for n in range(STORIES)
        ]

    def prepare(self) -> None:
        """What is there before the fault: a third of the stories, or for what comes later all of them."""
        self._case.folder.mkdir()
        stories = self.stories()
        with closing(open_index(self._case.address)) as index:
            index.put(stories[: STORIES // 3] if self._case.work in ("crawl", "desk") else stories)
            index.refresh()
        if self._case.work == "upgrade" and self._case.backend == "embedded":
            _make_older(Path(self._case.address.removeprefix("embedded:")))

    def run(self, address: str, say: Say) -> None:
        """Do the work. It may be broken off anywhere."""
        stories = self.stories()
        say("")
        if self._case.work == "upgrade" and self._case.backend == "elasticsearch":
            migration(address).run(1, None)
        with closing(open_index(address)) as index:
            say("")
            match self._case.work:
                case "crawl" | "desk":
                    self._store(index, stories, say)
                case "digest":
                    self._digest(index)
                case "backup":
                    create_backup(index, self._config, self._case.folder / "backups", day(self._start + 3 + self._turn))
            say("")
            index.refresh()

    def _store(self, index: Index, stories: Sequence[Story], say: Say) -> None:
        for start in range(0, STORIES, BATCH):
            batch = stories[start : start + BATCH]
            index.put(batch)
            say(" ".join(story.id for story in batch))
            if self._case.work == "desk":
                index.group()

    def _digest(self, index: Index) -> None:
        shelf, date = Shelf(self._config.digest_dir, "UTC"), day(self._start).date()
        written(
            shelf, date, self._clock.now, lambda: composed(index, shelf, date, self._clock, per_person=5), keeps=True
        )

    def wrong(self, acknowledged: Sequence[str]) -> Iterator[str]:
        """What is lost, twice or silently empty: at once, and after the work was done again."""
        known = STORIES // 3 if self._case.work in ("crawl", "desk") else STORIES
        before = {story.id for story in self.stories()[:known]}
        with closing(open_index(self._case.address)) as index:
            yield from self._lacking(index, before | {*acknowledged})
        yield from self._broken_digest()
        self._turn += 1
        self.run(self._case.address, lambda _: None)
        with closing(open_index(self._case.address)) as index:
            index.refresh()
            yield from self._lacking(index, {story.id for story in self.stories()}, is_done=True)
            yield from self._twice(index)
        yield from self._broken_digest(is_done=self._case.work == "digest")
        yield from self._broken_backup()

    def _lacking(self, index: Index, wanted: set[str], *, is_done: bool = False) -> Iterator[str]:
        try:
            index.refresh()
            there = {one.id for one in index.scan(Exact("site", self._site))}
            found = index.search(Search(And((Words("zora"), Exact("site", self._site))), folded=False, limit=100))
        except AggregatorError as error:  # it says why, and after the next start there is no reason
            if is_done:
                yield f"nothing is answered: {error}"
            return
        if missing := wanted - there:
            yield f"{len(missing)} of {len(wanted)} stories are lost"
        if missing := wanted - {hit.story.id for hit in found.hits}:
            yield f"{len(missing)} of {len(wanted)} stories are not found, and nothing says so"

    def _twice(self, index: Index) -> Iterator[str]:
        ids = [one.id for one in index.scan(Exact("site", self._site))]
        if len(ids) != len({*ids}):
            yield f"{len(ids) - len({*ids})} stories are there twice"
        stored = [one for one in index.get([story.id for story in self.stories()]) if one]
        if any(one.revision != 1 for one in stored):
            yield "a story has a second revision of the same text"
        copies = {one.id for one in stored if one.duplicate_of}
        if len(copies) != STORIES // 3:
            yield f"{len(copies)} copies are folded, not {STORIES // 3}"

    def _broken_digest(self, *, is_done: bool = False) -> Iterator[str]:
        found = Shelf(self._config.digest_dir, "UTC").written(day(self._start).date())
        if found is None and is_done:
            yield "there is no digest"
        if found is not None and len(found.told) < STORIES:
            yield f"the digest tells of {len(found.told)} of {STORIES} stories"

    def _broken_backup(self) -> Iterator[str]:
        folder = self._case.folder / "backups"
        if left := [*folder.glob("*.part")]:
            yield f"{len(left)} parts of a backup stay"
        for one in list_backups(folder) if folder.exists() else ():
            if "index/record.sqlite" in verify_backup(one).files:
                with closing(sqlite3.connect(one / "index/record.sqlite")) as record:
                    ((count,),) = record.execute("SELECT count(*) FROM stories")
                if count < STORIES:
                    yield f"a backup has {count} of {STORIES} stories"
            elif not isinstance(json.loads((one / "index/register.json").read_bytes()), dict):
                yield "a backup has no register"


def _make_older(folder: Path) -> None:
    """Turn an index into one of the first release: schema 3, and an inverted index of other fields."""
    with closing(sqlite3.connect(folder / "record.sqlite")) as record:
        for statement in (
            "DROP TABLE waiting",
            "DROP INDEX stories_by_at",
            "UPDATE fulltext SET name = 'fulltext-v5-old'",
            "PRAGMA user_version = 3",
        ):
            record.execute(statement)
        record.commit()
    for one in folder.glob("fulltext-*"):
        one.rename(folder / "fulltext-v5-old")
