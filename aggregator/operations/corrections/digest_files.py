"""Keeps the rendered digests in DIGEST_DIR in line with the corrections."""

import logging
from collections.abc import Collection, Sequence, Set
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from aggregator.clusters.dedupe.originals import read_in_chunks
from aggregator.config import Config
from aggregator.digest.editing.corrections import correct_edition
from aggregator.digest.files.edited_copies import save_edited_copy
from aggregator.digest.files.folder import find_linked_urls, read_file, render_file
from aggregator.digest.files.sources import FileSource, text_checksum
from aggregator.digest.files.tracing import DigestFolder, TracedFile
from aggregator.digest.selection import EVERYTHING
from aggregator.digest.takedowns import apply_takedowns
from aggregator.errors import AggregatorError, BadInput
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.index.takedowns import normalise_url
from aggregator.watch.query.parsing import WatchQueryParser
from aggregator.watch.store import list_watches

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class DigestRewrite:
    """The outcome of rewriting the files of digests.

    copies: the names under which edited files were kept.
    is_complete: False if a file that is known to have one of the stories could not be rewritten.
    """

    copies: Sequence[str] = ()
    is_complete: bool = True


def render_digests_again(config: Config, index: Index, now: datetime, story_ids: Collection[str]) -> DigestRewrite:
    """Rewrite the files whose digests have one of these stories. A file that fails is logged and skipped.

    An edited file is first kept under another name, which is logged as a warning.
    """
    if not story_ids:
        return DigestRewrite()
    story_ids = frozenset(story_ids)
    copies: list[str] = []
    outdated: set[Path] = set()
    hidden_urls = {normalise_url(story.url) for story in read_in_chunks(index.get, [*story_ids]) if story.is_hidden}
    folder = open_digest_folder(config, index)
    for path in folder.files:
        try:
            text = read_file(path)
            shows_hidden = _links_to(text, hidden_urls)  # also if its source lacks the story, which replaces a lead
            records = [record for record in folder.list_records(path) if _has_story(record, story_ids)]
            if not shows_hidden and not records:
                continue
            traced = folder.trace(path, text, story_ids)
            if traced and traced.source.is_edited_copy:
                continue
            if traced and (shows_hidden or traced.record in records):
                outdated.add(path)
                copies += _render_again(config, index, now, traced, text, shows_hidden)
                outdated.remove(path)
            elif shows_hidden:
                log.warning("%s has a hidden story, but its digest is not known; remove the story yourself", path)
        except (AggregatorError, OSError, TypeError, ValueError) as error:
            log.warning("could not correct the digest %s: %s", path, error)
    return DigestRewrite(copies, is_complete=not outdated)


def open_digest_folder(config: Config, index: Index) -> DigestFolder:
    """Return the contents of DIGEST_DIR, with all that helps to trace its files."""
    return DigestFolder(config.digest_dir, {watch.name: watch.query for watch in list_watches(index)}, index)


def render_corrected(config: Config, index: Index, now: datetime, source: FileSource) -> str:
    """Return the text of a file with the corrections and takedowns, and the stories that replace a hidden lead."""
    edition = correct_edition(index, source.edition, lambda: _parse_query(config, index, now, source))
    edition = apply_takedowns(index, config, now, edition)
    return render_file(edition, source.form, config, fall_back=True, language=source.language)


def _has_story(record: Path, story_ids: Set[str]) -> bool:
    """Return whether a record has one of the ids. Parsing all records would take too long."""
    return not story_ids.isdisjoint(record.read_text(encoding="utf-8", errors="replace").split('"'))


def _links_to(text: str, urls: set[str]) -> bool:
    return bool(urls) and any(normalise_url(url) in urls for url in find_linked_urls(text))


def _render_again(
    config: Config, index: Index, now: datetime, traced: TracedFile, old_text: str, shows_hidden: bool
) -> list[str]:
    """Rewrite a file, and return the name of its edited copy if one was made."""
    source = traced.source
    text = render_corrected(config, index, now, source)
    if text == old_text:
        if source.checksum and source.is_edited_in(text):  # a run was cut off before it had saved the checksum
            traced.rewrite(text, config.digest_dir)
        return []
    if not shows_hidden and text_checksum(text) == source.checksum:  # this would only undo a user's edits
        return []
    copies = []
    if _may_be_edited(config, source, old_text):
        copy = save_edited_copy(config.digest_dir, traced.path, source)
        log.warning("%s was edited; that version is kept as %s, without the correction", traced.path, copy.name)
        copies.append(copy.name)
    traced.rewrite(text, config.digest_dir)
    return copies


def _may_be_edited(config: Config, source: FileSource, text: str) -> bool:
    """Return False only if a file is known to be as we wrote it. The files of early releases have no checksum."""
    if source.checksum:
        return source.is_edited_in(text)
    return text != render_file(source.edition, source.form, config, fall_back=True, language=source.language)


def _parse_query(config: Config, index: Index, now: datetime, source: FileSource) -> Node:
    """Return the query for which a file was written. Its watch may have been changed or removed since."""
    if not source.query:
        return EVERYTHING
    parser = WatchQueryParser.from_config(config, now, index)
    for watch in list_watches(index):
        if (watch.name, watch.query) == (source.edition.watch, source.query):
            parser = parser.for_watch(watch)
    try:
        return parser.parse(source.query).node
    except BadInput:  # a query that has become invalid must not keep a hidden story in the file
        return EVERYTHING
