"""The jobs into which `benchmarks.faults` injects faults, and the checks that follow each."""

import json
import random
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from zoneinfo import ZoneInfo

from aggregator.config import Config
from aggregator.digest.service import DigestService
from aggregator.digest.storage import DigestStore
from aggregator.errors import AggregatorError
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import And, Exact, Words
from aggregator.model import Page, Story
from aggregator.operations.backup import create_backup, verify_backup
from aggregator.operations.backup.manifest import list_backups
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.utils.days import Clock
from tests.support.archive_runs import write_past_run
from tests.support.migration import make_migration
from tests.support.stories import day, make_wire_story

STORIES = 12  # per case; every third is a duplicate of the previous one
BATCH = 3
JOBS = ("crawl", "clustering", "digest", "backup", "upgrade", "packing")
Progress = Callable[[str], None]


@dataclass(frozen=True, slots=True)
class Case:
    """One fault in one job. address: the INDEX setting, without any proxy. folder: for the case's files."""

    number: int
    seed: int
    backend: str
    job: str
    fault: str
    address: str
    folder: Path


class Workload:
    """The job of one case. Each case's stories have their own site and day."""

    def __init__(self, case: Case) -> None:
        self._case, self._attempt = case, 0
        self._site, self._start = f"site{case.number}", 10.0 * case.number
        self._clock = Clock(ZoneInfo("UTC"), day(self._start + 3))
        self._config = Config.load().model_copy(
            update={
                "archive_dir": case.folder / "archive",
                "digest_dir": case.folder / "digests",
                "people_file": case.folder / "people.toml",
            }
        )

    def make_stories(self) -> list[Story]:
        """Return all stories of the case."""
        return [
            make_wire_story(
                f"{self._site}-{n}",
                f"{self._site}text{n - (n % 3 == 2)}of",
                at=self._start + n / 100,
                title=f"Zora {n}",
                site=self._site,
            )
            for n in range(STORIES)
        ]

    def make_pages(self) -> list[Page]:
        """Return the archived pages of the case, which are of three days."""
        rng = random.Random(self._case.seed)
        return [
            Page(f"https://news.example/{n % 5}", rng.randbytes(20_000), self._site, day(self._start + n / 20))
            for n in range(60 if self._case.job == "packing" else 0)
        ]

    def prepare(self) -> None:
        """Store the initial stories: a third of them for jobs that store stories, otherwise all."""
        self._case.folder.mkdir()
        for page in self.make_pages():
            write_past_run(self._config.archive_dir, page)
        stories = self.make_stories()
        with closing(open_index(self._case.address)) as index:
            index.put(stories[: STORIES // 3] if self._case.job in ("crawl", "clustering") else stories)
            index.refresh()
        if self._case.job == "upgrade" and self._case.backend == "embedded":
            _downgrade(Path(self._case.address.removeprefix("embedded:")))

    def run(self, address: str, report: Progress) -> None:
        """Run the job, which may be interrupted anywhere. It reports progress and stored ids through the callback."""
        stories = self.make_stories()
        report("")
        if self._case.job == "packing":
            for days in range(3, 7):
                compact(self._config.archive_dir, day(self._start + days), pack=True)
                report("")
        if self._case.job == "upgrade" and self._case.backend == "elasticsearch":
            make_migration(address).run(1, None)
        with closing(open_index(address)) as index:
            report("")
            match self._case.job:
                case "crawl" | "clustering":
                    self._store(index, stories, report)
                case "digest":
                    self._compose_digest(index)
                case "backup":
                    create_backup(
                        index, self._config, self._case.folder / "backups", day(self._start + 3 + self._attempt)
                    )
            report("")
            index.refresh()

    def _store(self, index: Index, stories: Sequence[Story], report: Progress) -> None:
        for start in range(0, STORIES, BATCH):
            batch = stories[start : start + BATCH]
            index.put(batch)
            report(" ".join(story.id for story in batch))
            if self._case.job == "clustering":
                index.cluster_pending()

    def _compose_digest(self, index: Index) -> None:
        config = self._config.model_copy(update={"timezone": "UTC"})
        DigestService(index, config, self._clock.now).get_digest(day(self._start).date())

    def find_problems(self, acknowledged: Sequence[str]) -> Iterator[str]:
        """Describe lost, duplicated or silently missing data, both now and after running the job again."""
        initial_count = STORIES // 3 if self._case.job in ("crawl", "clustering") else STORIES
        initial_ids = {story.id for story in self.make_stories()[:initial_count]}
        with closing(open_index(self._case.address)) as index:
            yield from self._check_missing(index, initial_ids | {*acknowledged})
        yield from self._check_digest()
        yield from self._check_archive()
        self._attempt += 1
        self.run(self._case.address, lambda _: None)
        with closing(open_index(self._case.address)) as index:
            index.refresh()
            yield from self._check_missing(index, {story.id for story in self.make_stories()}, is_done=True)
            yield from self._check_duplicates(index)
        yield from self._check_digest(is_done=self._case.job == "digest")
        yield from self._check_backup()
        yield from self._check_archive(is_done=True)

    def _check_archive(self, *, is_done: bool = False) -> Iterator[str]:
        folder, expected = self._config.archive_dir, self.make_pages()
        pages = [page for path in runs.list_files(folder, runs.DONE) for page in runs.read_pages(path)]
        if lost := [page for page in expected if page not in pages]:
            yield f"{len(lost)} of {len(expected)} pages are lost"
        elif is_done and pages != expected:
            yield "pages are archived twice, or in another order"
        if is_done and not all(map(runs.is_packed, folder.glob("*/*"))):
            yield "unpacked or temporary files remain in the archive"

    def _check_missing(self, index: Index, expected_ids: set[str], *, is_done: bool = False) -> Iterator[str]:
        try:
            index.refresh()
            stored_ids = {story.id for story in index.scan(Exact("site", self._site))}
            response = index.search(
                Search(And((Words("zora"), Exact("site", self._site))), deduplicated=False, limit=100)
            )
        except AggregatorError as error:  # an explicit error is acceptable until the job has run again
            if is_done:
                yield f"the index still fails: {error}"
            return
        if missing := expected_ids - stored_ids:
            yield f"{len(missing)} of {len(expected_ids)} stories are lost"
        if missing := expected_ids - {hit.story.id for hit in response.hits}:
            yield f"{len(missing)} of {len(expected_ids)} stories are missing from search results without an error"

    def _check_duplicates(self, index: Index) -> Iterator[str]:
        ids = [story.id for story in index.scan(Exact("site", self._site))]
        if len(ids) != len({*ids}):
            yield f"{len(ids) - len({*ids})} stories are stored twice"
        stored = [story for story in index.get([story.id for story in self.make_stories()]) if story]
        if any(story.revision != 1 for story in stored):
            yield "a story has a second revision of the same text"
        duplicate_ids = {story.id for story in stored if story.duplicate_of}
        if len(duplicate_ids) != STORIES // 3:
            yield f"{len(duplicate_ids)} duplicates were detected instead of {STORIES // 3}"

    def _check_digest(self, *, is_done: bool = False) -> Iterator[str]:
        digest = DigestStore(self._config.digest_dir, "UTC").load(day(self._start).date())
        if digest is None and is_done:
            yield "there is no digest"
        if digest is not None and len(digest.told) < STORIES:
            yield f"the digest covers {len(digest.told)} of {STORIES} stories"

    def _check_backup(self) -> Iterator[str]:
        folder = self._case.folder / "backups"
        if partial_files := [*folder.glob("*.part")]:
            yield f"{len(partial_files)} partial backup files remain"
        for backup in list_backups(folder) if folder.exists() else ():
            if "index/record.sqlite" in verify_backup(backup).files:
                with closing(sqlite3.connect(backup / "index/record.sqlite")) as record:
                    ((count,),) = record.execute("SELECT count(*) FROM stories")
                if count < STORIES:
                    yield f"a backup has {count} of {STORIES} stories"
            elif not isinstance(json.loads((backup / "index/register.json").read_bytes()), dict):
                yield "a backup has no key-value store"


def _downgrade(folder: Path) -> None:
    """Downgrade an index to the first release's format: schema 3, and an outdated inverted index."""
    with closing(sqlite3.connect(folder / "record.sqlite")) as record:
        for statement in (
            "DROP TABLE labels",
            "DROP INDEX stories_by_thread",
            "ALTER TABLE stories DROP COLUMN thread",
            "DROP TABLE waiting",
            "DROP INDEX stories_by_at",
            "UPDATE fulltext SET name = 'fulltext-v5-old'",
            "PRAGMA user_version = 3",
        ):
            record.execute(statement)
        record.commit()
    for path in folder.glob("fulltext-*"):
        path.rename(folder / "fulltext-v5-old")
