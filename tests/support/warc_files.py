"""Builds web archives as other programs write them."""

import gzip
import zipfile
from io import BytesIO

HTML = "Content-Type: text/html; charset=utf-8"


def make_warc_record(
    kind: str, url: str, block: bytes, *extra_headers: str, date: str = "2026-11-02T10:00:00Z"
) -> bytes:
    head = ("WARC/1.0", f"WARC-Type: {kind}", f"WARC-Target-URI: {url}", f"WARC-Date: {date}", *extra_headers)
    return "\r\n".join((*head, f"Content-Length: {len(block)}", "", "")).encode() + block + b"\r\n\r\n"


def make_http_response(body: bytes, *headers: str, status: str = "200 OK") -> bytes:
    return "\r\n".join((f"HTTP/1.1 {status}", *(headers or (HTML,)), "", "")).encode() + body


def encode_chunked(body: bytes) -> bytes:
    chunks = (body[start : start + 30] for start in range(0, len(body), 30))
    return b"".join(b"%x\r\n%b\r\n" % (len(chunk), chunk) for chunk in chunks) + b"0\r\n\r\n"


def make_warc_gz(*records: bytes) -> bytes:
    return b"".join(map(gzip.compress, records))


def make_wacz(warc: bytes, name: str = "archive/data.warc.gz") -> bytes:
    file = BytesIO()
    with zipfile.ZipFile(file, "w") as package:
        package.writestr("datapackage.json", "{}")
        package.writestr(name, warc)
    return file.getvalue()
