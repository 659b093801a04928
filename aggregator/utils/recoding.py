"""Converts a file to UTF-8 from the charset that the user has named with --encoding."""

import shutil
import tempfile
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from aggregator.errors import BadInput
from aggregator.utils.files import charset, readable_file

CHUNK_CHARS = 1 << 16


def check_encoding(name: str) -> str:
    """Return the name of a charset, which may be empty. Raises BadInput if Python knows no such charset."""
    try:
        "text".encode(name or "utf-8")
    except LookupError, ValueError:
        raise BadInput(
            f"--encoding {name[:40]!r} is not a known charset; use a name such as windows-1250, iso-8859-2 or mac-roman"
        ) from None
    return name


@contextmanager
def recoded_file(file: Path, encoding: str) -> Iterator[Path]:
    """Yield the path that `readable_file` does, or that of a temporary copy in UTF-8. Raises BadInput.

    encoding: the file's charset; empty if it is to be guessed. It doesn't apply to a workbook or a file in Unicode, so
    a script with that option garbles no file that is later saved as UTF-8.
    """
    with readable_file(file) as path:
        if not encoding or zipfile.is_zipfile(path) or _is_unicode(path):
            yield path
            return
        with tempfile.TemporaryDirectory(prefix="aggregator-") as folder:
            copy = Path(folder, path.name)
            try:
                _recode(path, encoding, copy)
            except UnicodeError:
                raise BadInput(
                    f"{str(file)!r} cannot be read as {encoding}; name another charset, or save the file as UTF-8"
                ) from None
            except OSError as error:
                raise BadInput(
                    f"{str(file)!r} cannot be converted in {folder} ({error.strerror}); free some disk space"
                ) from error
            yield copy


def _is_unicode(path: Path) -> bool:
    """Return whether a whole file is valid UTF-8, or UTF-16 with a byte order mark."""
    try:
        with path.open(encoding=charset(path)) as file:
            while chunk := file.read(CHUNK_CHARS):
                if "\0" in chunk or "\x1b" in chunk:  # UTF-16 without that mark and ISO-2022 may be valid UTF-8 too
                    return False
    except UnicodeError:
        return False
    return True


def _recode(source: Path, encoding: str, target: Path) -> None:
    """Copy a text file, with a byte order mark, so that its readers have nothing to guess."""
    with source.open(encoding=encoding, newline="") as text, target.open("w", encoding="utf-8-sig", newline="") as copy:
        shutil.copyfileobj(text, copy)
