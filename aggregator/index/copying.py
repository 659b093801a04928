"""Copies the contents of one index into another. Either can use either backend."""

from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from itertools import islice
from typing import Protocol

from aggregator.clusters.dedupe.clusterer import CACHE_MARKER
from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index.base import Index
from aggregator.index.completeness import UNFINISHED_COPY, clear_unfinished_copies
from aggregator.index.query.nodes import Exact
from aggregator.index.query.visibility import ALL_STORED, including_hidden
from aggregator.index.rejections import RejectedStory, StoryWriter, write_accepted
from aggregator.index.takedowns import TAKEDOWNS, TakedownCache, load_takedowns
from aggregator.model import PageRecord, Story
from aggregator.revisions.corrections import join_corrections
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.lease import KIND as LEASE_KIND
from aggregator.utils.store.lease import SCHEDULER_KIND

BATCH_SIZE = 500
WRITER_THREADS = 2  # one prepares a batch while the server processes the other's

# These entries only make sense in their own index.
INTERNAL_KINDS = (UNFINISHED_COPY, LEASE_KIND, SCHEDULER_KIND, CACHE_MARKER)


@dataclass(frozen=True, slots=True)
class CopyCounts:
    """How many stories, page records and key-value entries were copied. errors: one for each rejected story."""

    stories: int = 0
    pages: int = 0
    entries: int = 0
    errors: tuple[str, ...] = ()


class CopyEnd(KeyValueStore, Protocol):
    """What a copy needs of its source and its target. `Index` documents the methods."""

    def get(self, ids: Sequence[str]) -> tuple[Story | None, ...]: ...

    def delete(self, ids: Collection[str]) -> int: ...

    def load(self, stories: Sequence[Story]) -> None: ...

    def scan_pages(self, site: str | None) -> Iterator[PageRecord]: ...

    def put_pages(self, records: Collection[PageRecord]) -> None: ...


class CopySteps:
    """The steps that `index copy`, a backup and a restore share. Each `copy_` method returns how much it has copied."""

    def __init__(self, source: CopyEnd, target: CopyEnd, on_progress: Callable[[str], None]) -> None:
        self._source = source
        self._target = target
        self._on_progress = on_progress
        self._rejected: list[RejectedStory] = []

    def copy_stories(self, stories: Iterable[Story], total: int, write: StoryWriter) -> int:
        """Write the stories, and remember those that are rejected. total: their number, for the status messages."""
        self._rejected = []
        write_batch = partial(write_accepted, write, rejected=self._rejected)
        return self.write_batches(stories, write_batch, f"of {total} stories") - len(self._rejected)

    def load_missing(self, stories: Sequence[Story]) -> None:
        """Write the stories that the target doesn't have in this form."""
        existing = self._target.get([story.id for story in stories])
        self._target.load([story for story, stored in zip(stories, existing, strict=True) if story != stored])

    def list_errors(self) -> tuple[str, ...]:
        """Return a message for each rejected story."""
        return tuple(rejection.describe() for rejection in self._rejected)

    def find_missing(self) -> list[Story]:
        """Return the rejected stories of which the target has no earlier text either."""
        return [story for story, _ in self._rejected if not any(self._target.get([story.id]))]

    def release_duplicates(self, missing: Sequence[Story]) -> None:
        """Let the duplicates of missing stories be shown instead of them."""
        if missing:
            self._target.delete([story.id for story in missing])

    def copy_pages(self) -> int:
        """Copy the page log."""
        return self.write_batches(self._source.scan_pages(None), self._target.put_pages, "pages")

    def copy_entries(self, *, overwrite: bool, skipped_kinds: Collection[str] = INTERNAL_KINDS) -> int:
        """Copy the key-value store. Takedowns come first, so that a finished one has cleaned all the other entries."""
        count = 0
        for kind in sorted(self._source.entry_kinds(), key=lambda kind: kind != TAKEDOWNS.kind):
            if kind in skipped_kinds:
                continue
            for entry in self._source.list_entries(kind):
                existing = self._target.get_entry(kind, entry.key)
                if existing is None:
                    self._target.put_entry(kind, entry.key, entry.value, None)
                elif overwrite and existing.value != entry.value:
                    self._target.put_entry(kind, entry.key, entry.value, existing.version)
                count += 1
        return count

    def write_batches[T](self, items: Iterable[T], write: Callable[[Sequence[T]], object], unit: str) -> int:
        """Write with a bounded number of batches in flight. Returns the number of items."""
        count = 0
        in_flight: deque[tuple[int, Future[object]]] = deque()
        with ThreadPoolExecutor(WRITER_THREADS) as pool:
            for batch in batches(items):
                in_flight.append((len(batch), pool.submit(write, batch)))
                if len(in_flight) > WRITER_THREADS:
                    size, future = in_flight.popleft()
                    future.result()
                    count += size
                    self._on_progress(f"{count} {unit}")
            for size, future in in_flight:
                future.result()
                count += size
        return count


class IndexCopier:
    """source_name: identifies the source when an interrupted copy is resumed. on_progress: gets status messages."""

    def __init__(self, source: Index, target: Index, source_name: str, on_progress: Callable[[str], None]) -> None:
        self._source = source
        self._target = target
        self._source_name = source_name
        self._steps = CopySteps(source, target, on_progress)

    def fill(self) -> CopyCounts:
        """Make an exact copy in an empty target, or resume one that was interrupted.

        Raises BadInput if the target has other data, and IndexUnavailable if the counts differ at the end.
        """
        if self._target.get_entry(UNFINISHED_COPY, self._source_name) is None:
            self._require_empty_target()
            self._target.put_entry(UNFINISHED_COPY, self._source_name, {}, None)
            story_count = self._copy_stories(self._target.load)
        else:
            story_count = self._copy_stories(self._steps.load_missing)
        page_count = self._steps.copy_pages()
        entry_count = self._steps.copy_entries(overwrite=True)
        missing = self._steps.find_missing()
        self._verify_counts(missing)
        if missing:
            self._steps.release_duplicates(missing)
            self._target.refresh()
        clear_unfinished_copies(self._target)
        return CopyCounts(story_count, page_count, entry_count, self._steps.list_errors())

    def merge(self) -> CopyCounts:
        """Add the source to a target that already has stories.

        A story that both have is merged like a new fetch. A new story keeps its revisions and is clustered with the
        target's stories. Existing key-value entries are not changed. Both sides' takedowns and corrections hold.
        """
        entry_count = self._steps.copy_entries(overwrite=False)
        takedowns = TakedownCache(self._target)
        story_count = self._copy_stories(self._merge_stories, takedowns)
        pages = (record for record in self._source.scan_pages(None) if not takedowns.has(record.site, record.url))
        page_count = self._steps.write_batches(pages, self._target.put_pages, "pages")
        self._target.refresh()
        self._delete_taken_down()
        if marker := self._target.get_entry(UNFINISHED_COPY, self._source_name):  # this has finished that copy
            self._target.delete_entry(UNFINISHED_COPY, self._source_name, marker.version)
        return CopyCounts(story_count, page_count, entry_count, self._steps.list_errors())

    def _delete_taken_down(self) -> None:
        """Apply the takedowns that came from the source to the stories that the target had."""
        for takedown in load_takedowns(self._target):
            ids = takedown.keys
            if takedown.is_site and not takedown.lifted:
                ids = frozenset(story.id for story in self._target.scan(including_hidden(Exact("site", takedown.what))))
            for batch in batches(ids):
                self._target.delete(batch)
        self._target.refresh()

    def _require_empty_target(self) -> None:
        counts = self._target.counts()
        if counts.stories or counts.pages:
            raise BadInput(
                f"the target already has {counts.stories} stories and {counts.pages} pages; "
                "choose an empty index, or add --into-existing"
            )
        if self._target.list_entries(TAKEDOWNS.kind):
            raise BadInput("the target already has takedowns; choose an empty index, or add --into-existing")

    def _merge_stories(self, stories: Sequence[Story]) -> None:
        existing = self._target.get([story.id for story in stories])
        new_stories = [
            replace(story, duplicate_of=None, duplicate_kind=None, cluster=None, joined="", thread=None)
            for story, stored in zip(stories, existing, strict=True)
            if stored is None
        ]
        self._target.load(new_stories)
        stories = [replace(story, id=(stored or story).id) for story, stored in zip(stories, existing, strict=True)]
        self._target.put(stories)
        if corrected := {story.id: story for story in stories if story.corrections}:
            self._target.correct(list(corrected), lambda stored: join_corrections(stored, corrected[stored.id]))

    def _copy_stories(self, write: StoryWriter, excluded: TakedownCache | None = None) -> int:
        self._source.refresh()
        total = self._source.counts().stories
        stories = self._source.scan(ALL_STORED)
        if excluded:
            stories = (story for story in stories if not excluded.has_story(story))
        return self._steps.copy_stories(stories, total, write)

    def _verify_counts(self, missing: Sequence[Story]) -> None:
        """Check that the target has everything but the *missing* stories, which it has rejected."""
        self._target.refresh()
        source, target = self._source.counts(), self._target.counts()
        missing_duplicates = sum(story.duplicate_of is not None for story in missing)
        expected = (source.stories - len(missing), source.duplicates - missing_duplicates, source.pages)
        if expected != (target.stories, target.duplicates, target.pages):
            raise IndexUnavailable(
                f"{self._source_name} has {source.stories} stories, {source.duplicates} duplicates and {source.pages} "
                f"pages, but the copy has {target.stories}, {target.duplicates} and {target.pages}: one of them is "
                "being written to; stop the writer and copy again"
            )


def batches[T](items: Iterable[T]) -> Iterator[list[T]]:
    iterator = iter(items)
    while batch := list(islice(iterator, BATCH_SIZE)):
        yield batch
