"""Decompresses response bodies within a size limit, so that a compression bomb is harmless."""

import re
import zlib
from collections.abc import Callable, Generator, Iterator
from compression import zstd
from itertools import pairwise
from typing import Any

import brotli

from aggregator.fetch.failures import BadEncoding, TooLarge

STEP_BYTES = 64 * 1024  # processed at a time, and so the most that a bomb can exceed the limit by
MAX_LAYERS = 2  # nested encodings; each one can cost as much as the limit
ZSTD_WINDOW_LOG = 23  # 8 MiB of memory, the maximum in RFC 9659
MAX_MEMBERS = 1000  # gzip members or zstd frames in one body; empty ones cost time but never reach the limit
TRAILER_BYTES = 8  # of a gzip file: checksum and length
GZIP_MAGIC = b"\x1f\x8b\x08"
ZSTD_FRAME = re.compile(rb"\x28\xb5\x2f\xfd|[\x50-\x5f]\x2a\x4d\x18")  # a data frame or a skippable frame
Inflater = Callable[[bytes, int], Iterator[bytes]]


def inflate(body: bytes, limit: int, encodings: tuple[str, ...] = ("gzip",)) -> bytes:
    """Decompress a body. If it turns out not to be compressed, it is returned unchanged.

    limit: the maximum bytes after each decoding. encodings: "gzip", "x-gzip", "deflate", "br" or "zstd", in the order
    in which they were applied. Other names are ignored, as in browsers: some servers write "none" or "UTF-8".
    A truncated body yields the part that can be decoded.
    Raises TooLarge beyond the limit, BadEncoding for more than two encodings or a broken body.
    """
    applied = [name for name in (encoding.strip().lower() for encoding in encodings) if name in INFLATERS]
    if len(applied) > MAX_LAYERS:
        raise BadEncoding(f"The body has more than {MAX_LAYERS} encodings: {', '.join(applied)[:100]!r}")
    for name in reversed(applied):
        body = _decode_layer(body, limit, name)
    return body


def _decode_layer(body: bytes, limit: int, name: str) -> bytes:
    output = bytearray()
    try:
        for chunk in INFLATERS[name](body, STEP_BYTES):
            output += chunk
            if len(output) > limit:
                raise TooLarge(
                    f"A {name} body of {len(body)} bytes decompresses to more than {limit}; see DOWNLOAD_MAXSIZE"
                )
    except (zlib.error, brotli.error, zstd.ZstdError) as error:
        if not output:
            raise BadEncoding(f"A body of {len(body)} bytes is not valid {name} ({error})") from error
    return bytes(output)


def _gzip(body: bytes, step: int) -> Iterator[bytes]:
    if not body.startswith(GZIP_MAGIC):
        yield body  # labelled gzip, but not compressed
        return
    start = 0
    for _ in range(MAX_MEMBERS):
        member = zlib.decompressobj(wbits=zlib.MAX_WBITS | 16)
        start = yield from _zlib(member, body, start, step)
        if not body.startswith(GZIP_MAGIC, start):
            return


def _deflate(body: bytes, step: int) -> Iterator[bytes]:
    # RFC 9110 means zlib; some servers send it without zlib's header.
    is_zlib = len(body) > 1 and body[0] & 0x0F == 8 and int.from_bytes(body[:2], "big") % 31 == 0
    yield from _zlib(zlib.decompressobj(wbits=zlib.MAX_WBITS if is_zlib else -zlib.MAX_WBITS), body, 0, step)


def _zlib(inflater: Any, body: bytes, start: int, step: int) -> Generator[bytes, None, int]:
    """Decompress one stream from offset *start*. The generator returns the offset where it ends."""
    # The input is fed in slices, because zlib copies the unread input at every step.
    # The checksum is a slice of its own, so that all data has been yielded before a wrong checksum raises.
    edges: list[int] = sorted({*range(start, len(body), step), max(start, len(body) - TRAILER_BYTES), len(body)})
    for begin, end in pairwise(edges):
        rest = body[begin:end]
        while rest and not inflater.eof:
            yield inflater.decompress(rest, step)
            rest = inflater.unconsumed_tail
        if inflater.eof:
            unused: bytes = inflater.unused_data
            return end - len(unused)
    yield inflater.flush()  # a few bytes at most: all input has been read
    return len(body)


def _brotli(body: bytes, step: int) -> Iterator[bytes]:
    inflater = brotli.Decompressor()
    yield inflater.process(body, output_buffer_limit=step)
    while not inflater.is_finished() and (chunk := inflater.process(b"", output_buffer_limit=step)):
        yield chunk


def _zstd(body: bytes, step: int) -> Iterator[bytes]:
    if not ZSTD_FRAME.match(body):
        yield body
        return
    for _ in range(MAX_MEMBERS):
        inflater = zstd.ZstdDecompressor(options={zstd.DecompressionParameter.window_log_max: ZSTD_WINDOW_LOG})
        chunk = inflater.decompress(body, step)
        while chunk:
            yield chunk
            if inflater.eof or inflater.needs_input:
                break
            chunk = inflater.decompress(b"", step)
        body = inflater.unused_data if inflater.eof else b""
        if not ZSTD_FRAME.match(body):
            return


INFLATERS: dict[str, Inflater] = {"gzip": _gzip, "x-gzip": _gzip, "deflate": _deflate, "br": _brotli, "zstd": _zstd}
