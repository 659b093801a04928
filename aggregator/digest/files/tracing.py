"""Finds the files in DIGEST_DIR, and the digest from which each was rendered.

Most files are as we wrote them, and the checksum in their record proves their source. The rest of this module is only
for files that were edited, or that were written before there were such records.

Such a file is compared with its record and with the stored digests that have its name. That can't prove its query, so
it is traced to a digest only if it would lose none of its news, and its source then has only the news that it has.
"""

import os
import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from aggregator.digest.editing.corrections import list_shown_stories, shown_story_id
from aggregator.digest.files.folder import find_linked_urls, overwrite_file
from aggregator.digest.files.heading import read_language, read_title
from aggregator.digest.files.news import FileNews, list_printed_links
from aggregator.digest.files.sources import (
    SOURCES_FOLDER,
    FileSource,
    load_source,
    save_source,
    source_path,
    text_checksum,
)
from aggregator.digest.formats import DATA_FORMATS, find_format
from aggregator.digest.layout.printed import PrintedInFiles
from aggregator.digest.rendering.render import file_name
from aggregator.digest.storage import EXPORTS_FOLDER, FOLDER, DigestStore, StoredDigest, stored_paths
from aggregator.errors import BadInput
from aggregator.index.base import Index
from aggregator.index.takedowns import normalise_url

_DAY = re.compile(r"\d{4}-\d\d-\d\d")


@dataclass(frozen=True, slots=True)
class TracedFile:
    """A file with its source.

    record: the path that the source was read from. is_own_record: that is the file's record, not a stored digest.
    """

    path: Path
    source: FileSource
    record: Path
    is_own_record: bool = False

    def rewrite(self, text: str, digest_dir: Path) -> None:
        """Replace the text of the file, and record it so that later edits can be recognised. Raises BadInput."""
        overwrite_file(self.path, text)
        if record := source_path(digest_dir, self.path):
            save_source(record, replace(self.source, checksum=text_checksum(text)))
        self._update_printed(text, digest_dir)

    def _update_printed(self, text: str, digest_dir: Path) -> None:
        """Let the next file print the stories that this one has lost, as when a corrected story takes their line."""
        edition = self.source.edition
        if not edition.is_complete or edition.is_export or self.source.form in DATA_FORMATS:
            return
        links = set(map(normalise_url, find_linked_urls(text)))
        stories = (story for story in list_shown_stories(edition) if story.url)
        linked_ids = {shown_story_id(story) for story in stories if normalise_url(story.url) in links}
        watch = (edition.watch, self.source.query) if edition.watch else ()
        store = DigestStore(digest_dir, edition.timezone, edition.series_ids, watch)
        PrintedInFiles(store).keep_only(edition.day, linked_ids)


@dataclass(frozen=True, slots=True, order=True)
class _SourceFit:
    """How well a digest fits a file. More is better, and each field decides only if those above it are equal."""

    completeness: int  # 0, less one for each item of the digest that the file lacks
    is_own_record: bool  # an edited file keeps its record
    share_of_common_links: float
    has_same_title: bool
    has_known_query: bool


class DigestFolder:
    """The contents of DIGEST_DIR and its subfolders.

    files: all that have the suffix of a digest's format. stored: the paths of the stored digests.
    watch_queries: the current query of each watch, by its name. index: see `FileNews`.
    """

    def __init__(
        self, digest_dir: Path, watch_queries: Mapping[str, str] | None = None, index: Index | None = None
    ) -> None:
        self._index = index
        self.files: list[Path] = []
        self.stored: list[Path] = []
        self.digest_dir = digest_dir
        self._watch_queries = watch_queries or {}
        self._stored_by_day: dict[tuple[Path, str], list[Path]] = defaultdict(list)  # by the folder and the day
        for parent, subfolders, names in os.walk(digest_dir):
            subfolders[:] = sorted(set(subfolders) - {FOLDER, EXPORTS_FOLDER, SOURCES_FOLDER})
            folder = Path(parent)
            self.files += filter(self._may_be_digest, (folder / name for name in sorted(names)))
            for path in stored_paths(folder):  # before 0.20, a folder that was given to `--out` got its own
                self.stored.append(path)
                self._stored_by_day[folder, path.stem].append(path)

    def list_records(self, file: Path) -> list[Path]:
        """Return the paths of what a file may have been rendered from, without reading them."""
        own_record = self._find_own_record(file)
        stored = self._list_stored(file)
        return [own_record, *stored] if own_record else stored

    def list_candidates(self, file: Path) -> Iterator[TracedFile]:
        """Yield a file with each source that it may have, its own record first. This asks nothing of the index."""
        if record := self._find_own_record(file):
            with suppress(BadInput):
                yield TracedFile(file, load_source(record), record, is_own_record=True)
        for path in self._list_stored(file):
            with suppress(BadInput):
                if candidate := self._trace_to_stored(file, path):
                    yield candidate

    def trace(self, file: Path, text: str, returning_ids: Collection[str] = ()) -> TracedFile | None:
        """Return a file with its source, or None if it fits no digest. A damaged record is skipped.

        returning_ids: see `FileNews`.
        """
        candidates = []
        for candidate in self.list_candidates(file):
            if candidate.source.is_edited_copy:
                return candidate
            if candidate.is_own_record and candidate.source.checksum == text_checksum(text):
                return candidate
            source = replace(candidate.source, language=read_language(text, candidate.source))
            candidates.append(replace(candidate, source=source))
        if not candidates:
            return None
        if len(candidates) == 1 and not candidates[0].is_own_record and _is_settled_by_name(candidates[0]):
            return candidates[0]

        news = FileNews(text, self._index, returning_ids)
        fitting = [candidate for candidate in candidates if _may_fit(candidate, news)]
        best = max(fitting, key=lambda candidate: _measure_fit(candidate, text, news), default=None)
        if best is None or _is_settled_by_name(best):
            return best
        edition = best.source.edition
        if news.count_missing(best.source):
            edition = news.narrow(best.source)
        edition = replace(edition, watch_title=read_title(text, best.source))
        return replace(best, source=replace(best.source, edition=edition))

    def _may_be_digest(self, path: Path) -> bool:
        if not find_format(path.suffix) or not path.is_file():
            return False
        is_second_name = path.is_symlink() and path.resolve().is_relative_to(self.digest_dir.resolve())
        return not is_second_name or bool(self._list_stored(path))

    def _find_own_record(self, file: Path) -> Path | None:
        path = source_path(self.digest_dir, file)
        return path if path and path.exists() else None

    def _list_stored(self, file: Path) -> list[Path]:
        days = dict.fromkeys(_DAY.findall(file.name))
        return [*self._stored_by_day.get((file.parent, day), ()) for day in days]

    def _trace_to_stored(self, file: Path, path: Path) -> TracedFile | None:
        """Return the file with a stored digest as its source, or None if that has files of another name."""
        edition = load_stored(path).edition
        form = find_format(file.suffix)
        if form is None or file.name != file_name(edition, form):
            return None
        query = self._watch_queries.get(edition.watch, "")
        store = DigestStore(file.parent, edition.timezone, edition.series_ids, (edition.watch, query))
        source = FileSource(edition, form, query if store.is_of_series(path) else "", language="")
        return TracedFile(file, source, path)


def load_stored(path: Path) -> StoredDigest:
    """Read a stored digest. Raises BadInput."""
    try:
        date.fromisoformat(path.stem)  # raises ValueError unless the file is named after a day
        return StoredDigest.from_json(path.read_bytes())
    except (OSError, TypeError, ValueError) as error:
        raise BadInput(f"{str(path)!r} cannot be read as a digest; remove it and try again") from error


def _has_default_name(candidate: TracedFile) -> bool:
    return candidate.path.name == file_name(candidate.source.edition, candidate.source.form)


def _is_settled_by_name(candidate: TracedFile) -> bool:
    """Return whether the name of a file settles that a digest has its query. A watch may have had several."""
    return _has_default_name(candidate) and not candidate.source.edition.watch


def _may_fit(candidate: TracedFile, news: FileNews) -> bool:
    """Return whether a file may have been rendered from a digest."""
    edition = candidate.source.edition
    other_news = news.list_other_news(edition)
    if not _has_default_name(candidate):  # any other digest may have been written over it
        return not other_news and not news.count_missing(candidate.source)
    if candidate.is_own_record:
        return not other_news
    if _is_settled_by_name(candidate):
        return True
    # A stored digest may have been updated or composed again. That changes its news of other days, and which of the
    # stories that it covers are shown.
    covered_ids = load_stored(candidate.record).told
    of_its_period = [story for story in other_news if edition.start <= story.time < edition.until]
    if any(story.id not in covered_ids for story in of_its_period):
        return False
    return news.shares_news(edition) or bool(candidate.source.query)  # editors may have hidden all its stories


def _measure_fit(candidate: TracedFile, text: str, news: FileNews) -> _SourceFit:
    source = candidate.source
    missing = 0 if _is_settled_by_name(candidate) else news.count_missing(source)
    own_links = list_printed_links(source)
    return _SourceFit(
        completeness=-missing,
        is_own_record=candidate.is_own_record,
        share_of_common_links=len(news.links & own_links) / max(len(news.links | own_links), 1),
        has_same_title=read_title(text, source) == source.edition.watch_title,
        has_known_query=bool(source.query),
    )
