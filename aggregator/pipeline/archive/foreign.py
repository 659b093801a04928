"""Reads the HTML pages in WARC and WACZ files that other programs wrote, as a stream and in constant memory."""

import gzip
import shutil
import zipfile
import zlib
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from io import BufferedReader, BytesIO
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO, Any, cast

from warcio.archiveiterator import ArchiveIterator
from warcio.bufferedreaders import ChunkedDataReader
from warcio.exceptions import ArchiveLoadFailed
from warcio.statusandheaders import StatusAndHeadersParser

from aggregator.errors import ArchiveFull, BadInput
from aggregator.model import Page
from aggregator.pipeline.archive import packed
from aggregator.pipeline.archive.partial_pages import is_partial
from aggregator.utils.files import GZIP_MAGIC

ZIP_MAGIC, WARC_MAGIC = b"PK", b"WARC/"
BLOCK_BYTES = 1 << 16
MAX_HEAD_BYTES = 1 << 20  # of the headers of one record, which the parser would read without a limit
_HTTP_PARSER = StatusAndHeadersParser(["HTTP/"], verify=False)


class DamagedArchive(BadInput):
    """A file is not a web archive, or cannot be read to its end."""


@dataclass(slots=True)
class ScanCounts:
    """size_bytes: of uncompressed WARC. pages: those that were returned. skipped: the other responses, by reason."""

    size_bytes: int = 0
    pages: int = 0
    skipped: Counter[str] = field(default_factory=Counter)


class ForeignReader:
    """Finds the wanted pages in archives. Their bodies still have their Content-Encoding.

    find_site: returns the site of a URL, or an empty string if its page is not wanted.
    max_bytes: larger pages are skipped. temporary_dir: for a WACZ file that arrives as a stream.
    """

    def __init__(self, find_site: Callable[[str], str], max_bytes: int, temporary_dir: Path) -> None:
        self.counts = ScanCounts()
        self._find_site = find_site
        self._max_bytes = max_bytes
        self._temporary_dir = temporary_dir

    def read(self, file: BufferedReader) -> Iterator[Page]:
        """Yield the pages of a WARC or WACZ file.

        Raises DamagedArchive after yielding the pages before the damage, or ArchiveFull.
        """
        if file.peek().startswith(packed.MAGIC):
            raise DamagedArchive(
                "it is a packed day; copy it to done/ in ARCHIVE_DIR, and run `aggregator replay --all`"
            )
        if not file.peek().startswith(ZIP_MAGIC):
            yield from self._read_warc(file)
        elif file.seekable():
            yield from self._read_wacz(file)
        else:
            with self._copy(file) as copy:
                yield from self._read_wacz(copy)

    def _copy(self, file: IO[bytes]) -> IO[bytes]:
        """Copy a stream to a temporary file, and return that file. Raises ArchiveFull.

        A zip file has its table of contents at the end, so it cannot be read as a stream.
        """
        try:
            self._temporary_dir.mkdir(parents=True, exist_ok=True)
            copy = TemporaryFile(dir=self._temporary_dir)  # noqa: SIM115 - the caller closes it
            try:
                shutil.copyfileobj(file, copy)
            except BaseException:
                copy.close()
                raise
        except OSError as error:
            raise ArchiveFull(f"ARCHIVE_DIR: the WACZ file cannot be stored ({error}). Free some disk space") from error
        return copy

    def _read_wacz(self, file: IO[bytes]) -> Iterator[Page]:
        try:
            with zipfile.ZipFile(file) as package:
                names = [name for name in package.namelist() if name.endswith((".warc", ".warc.gz"))]
                if not names:
                    raise DamagedArchive("it is a zip file without a WARC file")
                for name in sorted(names):
                    with package.open(name) as member:
                        yield from self._read_warc(cast("BufferedReader", member))
        except (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError) as error:  # RuntimeError: it is encrypted
            raise DamagedArchive(f"it is not a readable WACZ file ({error})") from error

    def _read_warc(self, file: BufferedReader) -> Iterator[Page]:
        stream = _WarcStream(file, self.counts)
        try:
            for record in ArchiveIterator(stream, no_record_parse=True, block_size=BLOCK_BYTES):
                if record.length is None:
                    raise DamagedArchive("a record is incomplete")
                stream.allow(record.length)
                page = self._read_record(record)
                while record.raw_stream.read(BLOCK_BYTES):
                    pass
                if record.raw_stream.tell() < record.length:
                    raise DamagedArchive("its last record is cut off")
                stream.allow(0)
                if page:
                    self.counts.pages += 1
                    yield page
        except ArchiveLoadFailed as error:
            raise DamagedArchive("it contains data that is not a WARC record") from error

    def _read_record(self, record: Any) -> Page | None:
        if record.rec_type != "response":
            return None
        site = self._find_site(record.rec_headers.get_header("WARC-Target-URI") or "")
        if not site:
            reason = "other site"
        elif record.length > self._max_bytes:
            reason = "too large"
        elif _is_marked_as_partial(record):
            reason = "truncated"
        elif (response := _parse_transferred(record, site)) is None:
            reason = "not a page"
        else:
            page = _join_chunks(response)
            if not is_partial(response.body, page.body, response.headers, self._max_bytes):
                return page
            reason = "truncated"
        self.counts.skipped[reason] += 1
        return None


class _WarcStream:
    """The uncompressed bytes of a WARC file.

    warcio can decompress, too. But it refuses a file that was compressed as a whole, and does not notice a missing end.
    """

    def __init__(self, file: BufferedReader, counts: ScanCounts) -> None:
        self._file = gzip.GzipFile(fileobj=file, mode="rb") if file.peek().startswith(GZIP_MAGIC) else file
        self._counts = counts
        self._is_at_start = True
        self._allowed_bytes = MAX_HEAD_BYTES

    def allow(self, size_bytes: int) -> None:
        """Permit this many more bytes, and the headers of the next record."""
        self._allowed_bytes = size_bytes + MAX_HEAD_BYTES

    def read(self, size: int) -> bytes:
        try:
            data = self._file.read1(size)  # `read` would lose the bytes before a damaged part
        except EOFError as error:
            raise DamagedArchive("its end is missing") from error
        except (OSError, zlib.error) as error:
            raise DamagedArchive(f"it cannot be read to its end ({error})") from error
        if self._is_at_start and not (data and WARC_MAGIC.startswith(data[: len(WARC_MAGIC)])):
            raise DamagedArchive("it is not a WARC or WACZ file")
        self._is_at_start = False
        self._counts.size_bytes += len(data)
        self._allowed_bytes -= len(data)
        if self._allowed_bytes < 0:
            raise DamagedArchive("the headers of a record do not end")
        return data


def _is_marked_as_partial(record: Any) -> bool:
    """Return whether the crawler says that it stopped early, or that the response continues in another record."""
    get_header = record.rec_headers.get_header
    is_only_segment = get_header("WARC-Segment-Total-Length") == str(record.length)
    return bool(get_header("WARC-Truncated") or (get_header("WARC-Segment-Number") and not is_only_segment))


def parse_response(record: Any, site: str) -> Page | None:
    """Return the page in one of warcio's records, or None unless it is a dated HTML response with status 200."""
    response = _parse_transferred(record, site)
    return _join_chunks(response) if response else None


def _parse_transferred(record: Any, site: str) -> Page | None:
    """Return the page in a record as `parse_response` does, but with its body still in its Transfer-Encoding."""
    url = record.rec_headers.get_header("WARC-Target-URI") or ""
    if record.rec_type != "response" or not url.startswith(("http://", "https://")):
        return None
    try:
        head = record.http_headers or _HTTP_PARSER.parse(record.raw_stream)
        fetched = datetime.fromisoformat(record.rec_headers.get_header("WARC-Date") or "")
        fetched = fetched.astimezone(UTC) if fetched.tzinfo else fetched.replace(tzinfo=UTC)
    except EOFError, ValueError, OverflowError:
        return None
    headers = {name.lower(): value for name, value in head.headers}
    if head.get_statuscode() != "200" or "html" not in headers.get("content-type", "html").lower():
        return None
    body = record.raw_stream.read()
    return Page(url, body, site, min(fetched, datetime.now(UTC)), headers=headers, is_history=True)


def _join_chunks(response: Page) -> Page:
    headers, body = dict(response.headers), response.body
    if "chunked" in headers.pop("transfer-encoding", "").lower():
        body = ChunkedDataReader(BytesIO(body)).read()
    return replace(response, body=body, headers=headers)
