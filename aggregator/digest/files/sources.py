"""Records what each file in DIGEST_DIR was rendered from, so that takedowns and corrections can render it again.

The stored digests can't tell that. The digest of today has none, and the name of a file has neither the query nor the
title of its watch. No digest is ever composed or sent from these records.
"""

import json
from dataclasses import dataclass
from hashlib import blake2b, sha256
from pathlib import Path

from aggregator.config.settings import ENGLISH
from aggregator.digest.contents.edition import Edition
from aggregator.digest.formats import Format
from aggregator.digest.storage import write_record
from aggregator.errors import BadInput
from aggregator.serialization import from_dict, to_dict
from aggregator.utils import jsonlines

SOURCES_FOLDER = "sources"  # within DIGEST_DIR


@dataclass(frozen=True, slots=True)
class FileSource:
    """What a file is rendered from.

    edition: without editors' corrections, because they can be undone.
    query: that of the edition's watch, or empty if it has none or the query is unknown.
    checksum: that of the text which was last written, or empty.
    language: that of our own words in the file, or empty if it is unknown.
    is_edited_copy: the file only keeps somebody's edits of that text, and is never rendered again.
    """

    edition: Edition
    form: Format
    query: str = ""
    checksum: str = ""
    language: str = ENGLISH
    is_edited_copy: bool = False

    def is_edited_in(self, text: str) -> bool:
        """Return whether the text of its file is known to differ from what we last wrote."""
        return bool(self.checksum) and self.checksum != text_checksum(text)


def text_checksum(text: str) -> str:
    return sha256(text.encode("utf-8", "replace")).hexdigest()


def source_path(digest_dir: Path, file: Path) -> Path | None:
    """Return the path at which the source of a file is recorded, or None if the file is not in DIGEST_DIR."""
    root = digest_dir.resolve()
    for path in (file.resolve(), file.parent.resolve() / file.name):  # a symbolic link may lead out of the folder
        if path.is_relative_to(root):
            name = blake2b(bytes(path.relative_to(root)), digest_size=8).hexdigest()
            return digest_dir / SOURCES_FOLDER / f"{name}.source"
    return None


def list_source_paths(digest_dir: Path) -> list[Path]:
    """Return the paths of all records, including those whose file has been moved or deleted."""
    return sorted((digest_dir / SOURCES_FOLDER).glob("*.source"))


def load_source(path: Path) -> FileSource:
    """Read a record. Raises BadInput."""
    try:
        return from_dict(FileSource, json.loads(path.read_bytes()))
    except (OSError, TypeError, ValueError) as error:
        raise BadInput(f"{str(path)!r} cannot be read as a digest; remove it and try again") from error


def save_source(path: Path, source: FileSource) -> None:
    """Write a record atomically. Raises BadInput."""
    write_record(path, f"{jsonlines.dump(to_dict(source))}\n")
