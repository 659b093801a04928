"""What sites answered during a check, as a WARC file."""

import gzip
import zlib
from collections import defaultdict
from dataclasses import dataclass
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from typing import Any, Self

from warcio.archiveiterator import ArchiveIterator
from warcio.statusandheaders import StatusAndHeaders
from warcio.warcwriter import WARCWriter

from aggregator.errors import BadInput
from aggregator.utils.files import GZIP_MAGIC
from aggregator.version import __version__

MAX_BYTES = 64 << 20  # of a file without compression
COUNT_HEADER = "X-Aggregator-Answers"  # of the first record; it shows a file that was cut off between two records


@dataclass(frozen=True, slots=True)
class SavedResponse:
    status: int
    headers: dict[str, str]
    body: bytes


class Recording:
    """The answers of one check. at: when it started. is_replay: they come from a file, and no request is sent.

    answers: by URL, in order. Each is a response, or the reason why there was none.
    secrets: the replacement for each text that must not be saved, in the order in which they apply.
    """

    def __init__(self, at: datetime | None = None, *, is_replay: bool = False) -> None:
        self.at = at or datetime.now(UTC).replace(microsecond=0)
        self.is_replay = is_replay
        self.answers: dict[str, list[SavedResponse | str]] = defaultdict(list)
        self.secrets: dict[str, str] = {}

    def hide_secrets(self, text: str) -> str:
        """Return a URL or another text as it may be saved."""
        for secret, replacement in self.secrets.items():
            text = text.replace(secret, replacement)
        return text

    def to_warc(self, file_name: str) -> bytes:
        """Return the recording as the bytes of a WARC file, which is compressed if its name ends in ".gz".

        Raises BadInput if the answers are too large.
        """
        data = BytesIO()
        writer = WARCWriter(data, gzip=file_name.lower().endswith(".gz"))
        answers = [(url, answer) for url, answers in self.answers.items() for answer in answers]
        if sum(len(answer.body) for _, answer in answers if isinstance(answer, SavedResponse)) > MAX_BYTES:
            raise BadInput(f"the answers have more than {MAX_BYTES >> 20} MiB; save the check of fewer sites")
        info = writer.create_warcinfo_record(file_name, {"software": f"celebrity-aggregator/{__version__}"})
        info.rec_headers.replace_header("WARC-Date", f"{self.at:%Y-%m-%dT%H:%M:%SZ}")
        info.rec_headers.add_header(COUNT_HEADER, str(len(answers)))
        writer.write_record(info)
        for url, answer in answers:
            if isinstance(answer, str):
                kind, body, head = "metadata", answer.encode(), None
            else:
                kind, body = "response", answer.body
                head = StatusAndHeaders(f"{answer.status} -", list(answer.headers.items()), "HTTP/1.1")
            writer.write_record(writer.create_warc_record(url, kind, BytesIO(body), len(body), http_headers=head))
        return data.getvalue()

    @classmethod
    def load(cls, path: Path) -> Self:
        """Read a file that `to_warc` made. Raises BadInput."""
        records = ArchiveIterator(BytesIO(_read_file(path)), check_digests="raise")
        try:
            info = next(records).rec_headers
            count = int(info.get_header(COUNT_HEADER))
            recording = cls(datetime.fromisoformat(info.get_header("WARC-Date")).astimezone(UTC), is_replay=True)
            for _ in range(count):
                record = next(records)
                url = record.rec_headers.get_header("WARC-Target-URI")
                recording.answers[url].append(_parse_answer(url, record))
        except Exception as error:  # warcio raises all kinds of errors for a damaged file
            raise _unreadable(path, "it is damaged, or is no saved check") from error
        return recording


def _read_file(path: Path) -> bytes:
    try:
        with path.open("rb") as file:
            stream = gzip.GzipFile(fileobj=file) if file.peek().startswith(GZIP_MAGIC) else file
            data = stream.read(MAX_BYTES + 1)
    except (OSError, EOFError, zlib.error) as error:
        raise _unreadable(path, getattr(error, "strerror", None) or "it is damaged") from error
    if len(data) > MAX_BYTES:
        raise _unreadable(path, f"it has more than {MAX_BYTES >> 20} MiB")
    if not data.startswith(b"WARC/"):  # warcio would decompress it once more, without a limit
        raise _unreadable(path, "it is no WARC file")
    return data


def _parse_answer(url: str, record: Any) -> SavedResponse | str:
    body: bytes = record.raw_stream.read()
    if not record.digest_checker.passed:
        raise ValueError("the record is incomplete")
    if record.rec_type != "response":
        return body.decode()
    return SavedResponse(int(record.http_headers.get_statuscode()), dict(record.http_headers.headers), body)


def _unreadable(path: Path, reason: str) -> BadInput:
    return BadInput(f"{str(path)!r} cannot be read ({reason}); write it with `aggregator sites check NAME --save FILE`")
