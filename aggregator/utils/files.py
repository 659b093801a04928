"""Writes files atomically and durably, and opens input that may be compressed or come from standard input."""

import codecs
import errno
import gzip
import os
import shutil
import sys
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import BinaryIO, NamedTuple

from aggregator.errors import BadInput
from aggregator.utils.part_files import create_part_file

STDIN = Path("-")
GZIP_MAGIC = b"\x1f\x8b"
GZIP_SUFFIX = ".gz"
_ADVICE = "free some disk space, or choose another path"
_CANNOT_FLUSH = (errno.EINVAL, errno.ENOTSUP, errno.ENOSYS, errno.EBADF)  # answers of file systems without that call


class FileStamp(NamedTuple):
    """Values that change whenever a file does."""

    inode: int
    size_bytes: int
    modified_ns: int


def read_stamp(path: Path) -> FileStamp | None:
    """Return the stamp of a file, or None if it doesn't exist."""
    try:
        status = path.stat()
    except OSError:
        return None
    return FileStamp(status.st_ino, status.st_size, status.st_mtime_ns)


def save(path: Path, pieces: Iterable[str] | bytes) -> None:
    """Write a file completely or not at all, replacing an existing one. Raises BadInput if that fails.

    It is compressed if its name ends in ".gz". A symbolic link is followed. A device or a pipe is written to directly.
    """
    if path.is_symlink():
        path = path.resolve()
    if path.is_dir():
        raise BadInput(f"{str(path)!r} cannot be written (it is a folder); give a file name")
    if path.exists() and not path.is_file():
        with report_write_errors(path, _ADVICE), path.open("wb") as device:
            _write(device, pieces)
        return
    with report_write_errors(path, _ADVICE), ExitStack() as stack:
        with report_write_errors(path, "choose another path"):
            file = stack.enter_context(open_replacement(path))
        is_compressed = isinstance(pieces, bytes) and pieces.startswith(GZIP_MAGIC)
        if path.suffix.lower() == GZIP_SUFFIX and not is_compressed:
            with gzip.GzipFile(path.stem, "wb", fileobj=file, mtime=0) as compressed:
                _write(compressed, pieces)
        else:
            _write(file, pieces)


@contextmanager
def open_replacement(path: Path, *, mode: int = 0o666) -> Iterator[BinaryIO]:
    """Do what `replace_file` does, but yield the open file. On an SMB share, its lock keeps other handles out."""
    make_folder(path.parent)
    with create_part_file(path, mode) as file:
        yield file
        file.flush()
        move_durably(Path(file.name), path)


@contextmanager
def replace_file(path: Path, *, mode: int = 0o666, temporary: Path | None = None) -> Iterator[Path]:
    """Yield an empty file to fill and close. It then becomes *path*, and survives a power cut. Raises OSError.

    If the block raises, the file is deleted and *path* stays as it was. Missing folders are created.

    mode: the permissions, to which the umask applies.
    temporary: a fixed name for the file, if the caller must recognise what a killed process has left. It is not locked.
    """
    if temporary is None:
        with open_replacement(path, mode=mode) as file:
            yield Path(file.name)
        return
    make_folder(path.parent)
    temporary.unlink(missing_ok=True)
    temporary.touch(mode, exist_ok=False)
    try:
        yield temporary
        move_durably(temporary, path)
    finally:
        temporary.unlink(missing_ok=True)


def move_durably(source: Path, target: Path) -> None:
    """Rename a file or a folder, and wait until that is on the disk. Raises OSError."""
    flush_to_disk(source)  # first, or a power cut could leave the new name without the content
    source.replace(target)
    flush_to_disk(target.parent)


def make_folder(folder: Path, mode: int = 0o777) -> None:
    """Create a folder and its parents if they are missing, so that they survive a power cut. Raises OSError."""
    missing = [path for path in (folder, *folder.parents) if not path.exists()]
    folder.mkdir(mode, parents=True, exist_ok=True)
    for path in missing:
        flush_to_disk(path.parent)


def flush_tree(folder: Path) -> None:
    """Wait until a new folder is on the disk, with all that is in it. Raises OSError."""
    for path in (*folder.rglob("*"), folder, folder.parent):
        flush_to_disk(path)


def flush_to_disk(path: Path) -> None:
    """Wait until the content of a file, or the names in a folder, are on the disk. Raises OSError.

    It is no error if that is impossible, as on some network shares, or in a folder that may be written but not read.
    """
    with suppress(PermissionError):
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        except OSError as error:
            if error.errno not in _CANNOT_FLUSH:
                raise
        finally:
            os.close(descriptor)


@contextmanager
def report_write_errors(path: Path, advice: str = "free some disk space and try again") -> Iterator[None]:
    """Turn an OSError into a BadInput that names the file."""
    try:
        yield
    except OSError as error:
        raise BadInput(f"{str(path)!r} cannot be written ({error.strerror}); {advice}") from error


def _write(file: BinaryIO | gzip.GzipFile, pieces: Iterable[str] | bytes) -> None:
    if isinstance(pieces, bytes):
        file.write(pieces)
        return
    for piece in pieces:
        file.write(piece.encode("utf-8", "replace"))


@contextmanager
def readable_file(path: Path) -> Iterator[Path]:
    """Yield the path itself, or that of a temporary copy if the file is compressed or standard input ("-").

    Raises BadInput if it cannot be read.
    """
    with tempfile.TemporaryDirectory(prefix="aggregator-") as folder:
        try:
            if path == STDIN:
                path = Path(folder, "standard input")
                with path.open("wb") as file:
                    shutil.copyfileobj(sys.stdin.buffer, file)
            with path.open("rb") as file:
                is_compressed = file.read(len(GZIP_MAGIC)) == GZIP_MAGIC
            if is_compressed:
                compressed = path
                path = Path(folder, "unpacked", path.name.removesuffix(GZIP_SUFFIX) or "content")
                path.parent.mkdir()  # or the copy of standard input would be overwritten before it is read
                with gzip.open(compressed) as content, path.open("wb") as file:
                    shutil.copyfileobj(content, file)
        except (OSError, EOFError) as error:
            reason = getattr(error, "strerror", None) or "it is damaged"
            raise BadInput(f"{str(path)!r} cannot be read ({reason}); check the file name") from error
        yield path


def charset(path: Path) -> str:
    """Return the encoding of a text file: UTF-16 if its byte order mark says so, otherwise UTF-8. Raises OSError."""
    with path.open("rb") as file:
        is_utf16 = file.read(2) in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
    return "utf-16" if is_utf16 else "utf-8-sig"
