"""Removes what takedowns cover outside the stories of the index: in alerts, digests, corrections and the archive."""

from collections.abc import Callable, Mapping, Set
from dataclasses import replace
from datetime import datetime
from functools import partial
from pathlib import Path

from aggregator.config import Config
from aggregator.digest.files.folder import find_linked_urls
from aggregator.digest.outside_files import OutsideFile, load_outside_files
from aggregator.digest.redaction import StoryFilter, redact_folder
from aggregator.errors import ArchiveFull, BadInput
from aggregator.index.audit_log import load_changes, save_change
from aggregator.index.base import Index
from aggregator.index.corrections import BULK_COUNT, CORRECTION_IDS, DECISIONS
from aggregator.index.takedowns import normalise_url
from aggregator.index.unfinished_takedowns import load_unfinished
from aggregator.operations.corrections.digest_files import open_digest_folder, render_corrected
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.page_removal import PageFilter, remove_pages
from aggregator.pipeline.archive.rewriting import delete_leftovers
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE, ArchivedPage
from aggregator.pipeline.takedowns.target import TakedownTarget, merge_targets
from aggregator.utils.file_locks import lock_directory
from aggregator.utils.part_files import delete_abandoned_parts, is_own_part_file
from aggregator.utils.urls import story_id

CORRECTION_TEXT = "Corrected a story that was later taken down"
BULK_CORRECTION_TEXT = "Corrected a selection of {count:,}, of which a story was later taken down"
MAX_READ_CHARS = 16 << 20  # far more than a digest has


class TraceFilter:
    """Accepts what any of several targets covers. targets: by the URL or the site of their takedown.

    matched: the keys of the targets that have covered something so far.
    """

    def __init__(self, index: Index, targets: Mapping[str, TakedownTarget]) -> None:
        self.matched: set[str] = set()
        self._targets = targets
        self._merged = merge_targets(targets.values())  # rules out nearly everything in one step
        self._deleted_ids = load_unfinished(index, self._merged.site) if self._merged.site else set()

    def covers_story(self, story: str, url: str) -> bool:
        """Return whether a takedown covers the story with this id and URL, and note the takedown in `matched`.

        This includes the stories of a site that an earlier try has deleted from the index.
        """
        if self._deleted_ids and not self._deleted_ids.isdisjoint((story, story_id(normalise_url(url)))):
            self.matched.add(self._merged.site)
            return True
        return self._is_covered(lambda target: target.covers_story(story, url))

    def covers_record(self, record: ArchivedPage) -> bool:
        """Return whether a takedown covers this archived page, and note the takedown in `matched`.

        See `TakedownTarget.covers_record`.
        """
        return self._is_covered(lambda target: target.covers_record(record))

    def _is_covered(self, is_covered_by: Callable[[TakedownTarget], bool]) -> bool:
        if not is_covered_by(self._merged):
            return False
        keys = {key for key, target in self._targets.items() if is_covered_by(target)}
        self.matched |= keys
        return bool(keys)


def clean_digests(config: Config, index: Index, now: datetime, is_unwanted: StoryFilter, *, dry_run: bool) -> int:
    """Return how many digests had the story. Raises BadInput for a file after it has cleaned all others."""
    # These come first, so that a file which gets its final name meanwhile is found under that name.
    failures = [] if dry_run else _clean_temporary_files(config.digest_dir, is_unwanted)
    render = partial(render_corrected, config, index, now)
    digests = redact_folder(open_digest_folder(config, index), is_unwanted, render, dry_run)
    if failures:
        raise BadInput("\n".join(failures))
    return digests


def find_outside_files(
    digest_dir: Path, index: Index, targets: Mapping[str, TakedownTarget]
) -> tuple[tuple[OutsideFile, ...], set[str]]:
    """Return the files outside DIGEST_DIR that still have a story, and the keys of their targets. Raises BadInput."""
    unwanted, remaining = TraceFilter(index, targets), TraceFilter(index, targets)
    files = []
    for file in load_outside_files(digest_dir):
        stories = file.find_stories(unwanted.covers_story)
        if stories:
            files.append(file)
        for id, url in stories:
            remaining.covers_story(id, url)  # which notes its target
    return tuple(files), remaining.matched


def clean_archive(folder: Path, is_unwanted: PageFilter, progress: Callable[[str], None], *, dry_run: bool) -> int:
    """Return how many pages were unwanted. Raises ArchiveFull for a file after it has cleaned all others."""
    pages, failures = 0, []

    def add_closed(subfolder: Path, error: OSError) -> None:
        failures.append(f"the folder {str(subfolder)!r} cannot be read ({error.strerror})")

    with lock_directory(folder / DONE):
        if not dry_run:
            delete_leftovers(folder)
        for path in runs.walk_files(folder, add_closed):
            progress(f"{path.parent.name}/{path.name}")
            damage: list[int] = []
            try:
                pages += _count_pages(path, is_unwanted) if dry_run else remove_pages(path, is_unwanted, damage)
            except (ArchiveFull, OSError) as error:
                failures.append(f"{path.name}: {error}")
            if damage:
                failures.append(f"{str(path)!r} has a damaged part. Restore the file from a backup, or delete it")
    if failures:
        summary = "the takedown is in force, but these files may still have its pages. Fix them, and repeat it:"
        raise ArchiveFull("\n".join((summary, *failures)))
    return pages


def find_busy_files(folder: Path, is_unwanted: PageFilter) -> tuple[Path, ...]:
    """Return the files that still have unwanted pages after the cleaning, because crawls are writing them."""
    return tuple(path for path in runs.list_files(folder, INCOMING, QUARANTINE) if _count_pages(path, is_unwanted))


def _count_pages(path: Path, is_unwanted: PageFilter) -> int:
    try:
        return sum(map(is_unwanted, runs.read_records(path, any_order=True)))
    except FileNotFoundError:  # its crawl has ended, and cleans it
        return 0


def redact_corrections(index: Index, story_ids: Set[str]) -> None:
    """Remove what corrections hold of these stories, because a text or a query may have a name from one.

    The log keeps who made a correction and when.
    """
    entries = [entry for entry in CORRECTION_IDS.read_versioned(index) if entry.key in story_ids]
    correction_ids = {*entry.record for entry in entries}
    for change in load_changes(index):
        if change.topic == "story" and change.details.get("story") in story_ids:
            save_change(index, replace(change, text=CORRECTION_TEXT))
        elif BULK_COUNT in change.details and change.id in correction_ids:
            save_change(index, replace(change, text=BULK_CORRECTION_TEXT.format(count=change.details[BULK_COUNT])))
    for entry in entries:  # last, because only they lead to a correction of many stories
        DECISIONS.delete(index, entry.key)


def _clean_temporary_files(digest_dir: Path, is_unwanted: StoryFilter) -> list[str]:
    """Delete our abandoned temporary files. Return an error message for each other one that may have the story."""
    advice = "wait until it has been written, or delete it if nothing is writing it, and repeat the takedown"
    remaining = delete_abandoned_parts(digest_dir)
    suspects = [path for path in remaining if _may_have_story(path, is_unwanted)]
    return [f"the temporary file {str(path)!r} may have the story; {advice}" for path in suspects]


def _may_have_story(path: Path, is_unwanted: StoryFilter) -> bool:
    """Judge a file by its links. If one of ours shows none, nothing rules the story out."""
    try:
        with path.open(encoding="utf-8", errors="replace") as file:
            urls = find_linked_urls(file.read(MAX_READ_CHARS))
    except FileNotFoundError:  # it has its final name now
        return False
    except OSError:
        urls = set()
    if not urls:
        return is_own_part_file(path)
    return any(is_unwanted("", url) for url in urls)
