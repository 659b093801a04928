"""Records the files that `digest --out` writes outside DIGEST_DIR, so that a takedown can name those with its story.

We don't change such a file unasked. Its record has only ids and checksums, so a takedown has nothing to remove from it.
"""

import json
import logging
import shlex
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from hashlib import blake2b
from pathlib import Path

from aggregator.digest.contents.edition import Edition
from aggregator.digest.editing.corrections import list_shown_stories, shown_story_id
from aggregator.digest.files.folder import find_linked_urls, read_file
from aggregator.digest.files.news import extract_letters
from aggregator.digest.files.sources import SOURCES_FOLDER, source_path
from aggregator.digest.redaction import StoryFilter
from aggregator.digest.storage import write_record
from aggregator.errors import BadInput
from aggregator.index.takedowns import normalise_url
from aggregator.serialization import from_dict, to_dict
from aggregator.utils import jsonlines
from aggregator.utils.folders import is_file
from aggregator.utils.urls import story_id

log = logging.getLogger(__name__)
SUFFIX = ".outside"  # of a record in SOURCES_FOLDER


@dataclass(frozen=True, slots=True)
class QuotationChecksum:
    """Recognises a headline or a sentence by the number and the checksum of its letters."""

    length: int
    checksum: str

    def is_in(self, letters: str) -> bool:
        """Return whether the letters of a file have the quotation."""
        starts = range(len(letters) - self.length + 1)
        return any(_hash_text(letters[start : start + self.length]) == self.checksum for start in starts)


@dataclass(frozen=True, slots=True)
class WrittenStory:
    """A story of a file's digest. link_id: the `story_id` of the URL that it had then."""

    id: str
    link_id: str
    quotations: tuple[QuotationChecksum, ...]


@dataclass(frozen=True, slots=True)
class OutsideFile:
    """A file outside DIGEST_DIR. options: those of `aggregator digest` that write it, except for `--out`."""

    uri: str
    options: tuple[str, ...]
    stories: tuple[WrittenStory, ...]

    @property
    def path(self) -> Path:
        return Path.from_uri(self.uri)

    @property
    def command(self) -> str:
        """Return the shell command that writes the file again."""
        return shlex.join(["aggregator", "digest", *self.options, "--out", str(self.path)])

    def find_stories(self, is_unwanted: StoryFilter) -> list[tuple[str, str]]:
        """Return an id and the URL of each unwanted story that the file still has. One of the two may be empty.

        A file that can't be read counts as unchanged.
        """
        unwanted = [(id, story) for story in self.stories for id in {story.id, story.link_id} if is_unwanted(id, "")]
        try:
            if not is_file(self.path):
                return []
            text = read_file(self.path)
        except BadInput, OSError:
            return [(id, "") for id, _ in unwanted]
        urls_by_link_id = {_hash_link(url): url for url in find_linked_urls(text)}
        ids_by_link_id = {story.link_id: story.id for story in self.stories}
        links = [(ids_by_link_id.get(link_id, ""), url) for link_id, url in urls_by_link_id.items()]
        unlinked = [(id, story) for id, story in unwanted if story.link_id not in urls_by_link_id]
        letters = extract_letters(text) if unlinked else ""
        quoted = [(id, "") for id, story in unlinked if any(each.is_in(letters) for each in story.quotations)]
        return [link for link in links if is_unwanted(*link)] + quoted


@contextmanager
def recording_outside_file(digest_dir: Path, path: Path, options: Sequence[str], edition: Edition) -> Iterator[None]:
    """Record a file that the block writes from an edition, unless the file is in DIGEST_DIR.

    Until the block has ended, the record also has the stories of the file that is being replaced.
    """
    if source_path(digest_dir, path):
        yield
        return
    uri = (path.parent.resolve() / path.name).as_uri()
    file = OutsideFile(uri, tuple(options), _list_written_stories(edition))
    record = digest_dir / SOURCES_FOLDER / f"{_hash_text(uri)}{SUFFIX}"
    replaced_stories: tuple[WrittenStory, ...] = ()
    with suppress(BadInput):  # most files are new
        replaced_stories = _load_record(record).stories
    try:
        _save_record(record, replace(file, stories=tuple(dict.fromkeys((*replaced_stories, *file.stories)))))
    except BadInput as error:
        log.warning("`aggregator forget` will not know of %s: %s", path, error)
    yield
    if replaced_stories:
        with suppress(BadInput):  # the record has all stories of the file already
            _save_record(record, file)


def load_outside_files(digest_dir: Path) -> list[OutsideFile]:
    """Return all recorded files, including those that have been deleted since. Raises BadInput."""
    files = map(_load_record, (digest_dir / SOURCES_FOLDER).glob(f"*{SUFFIX}"))
    return sorted(files, key=lambda file: file.uri)


def _list_written_stories(edition: Edition) -> tuple[WrittenStory, ...]:
    stories = []
    for story in list_shown_stories(edition):
        if story.url:
            texts = (extract_letters(getattr(story, name, "")) for name in ("title", "sentence"))
            quotations = tuple(QuotationChecksum(len(text), _hash_text(text)) for text in texts if text)
            stories.append(WrittenStory(shown_story_id(story), _hash_link(story.url), quotations))
    return tuple(dict.fromkeys(stories))


def _load_record(path: Path) -> OutsideFile:
    try:
        return from_dict(OutsideFile, json.loads(path.read_bytes()))
    except (OSError, TypeError, ValueError) as error:
        raise BadInput(f"{str(path)!r} cannot be read as the record of a digest; remove it and try again") from error


def _save_record(path: Path, file: OutsideFile) -> None:
    write_record(path, f"{jsonlines.dump(to_dict(file))}\n")


def _hash_link(url: str) -> str:
    return story_id(normalise_url(url))


def _hash_text(text: str) -> str:
    return blake2b(text.encode(errors="replace"), digest_size=8).hexdigest()
