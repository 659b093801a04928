"""Recognises a response of which another crawler saved only the beginning."""

import re
import zlib
from collections.abc import Mapping

from aggregator.utils.files import GZIP_MAGIC

TAIL_BYTES = 4096  # in which the end of the document is looked for; scripts and comments may follow it
_DOCUMENT_END = re.compile(rb"</(?:body|html)\s*>", re.IGNORECASE)
_FIRST_CHUNK = re.compile(rb"[0-9a-f]+(?:;.*)?\r\n", re.IGNORECASE)
_LAST_CHUNK = re.compile(rb"(?:^|\n)0+(?:;.*)?\r?(?:\n|$)")
# The end tags of these elements are not optional.
_STORY_TAG = re.compile(rb"<(/?)(?:article|main)[\s>]", re.IGNORECASE)
_CONTAINER_TAG = re.compile(rb"<(/?)(?:article|div|main)[\s>]", re.IGNORECASE)


def is_partial(transferred: bytes, body: bytes, headers: Mapping[str, str], max_bytes: int) -> bool:
    """Return whether a page is clearly cut off.

    One that reaches `</body>` or `</html>` is whole, whatever its headers say.

    transferred: the body as the record has it. body: the same without chunked encoding.
    headers: the HTTP headers, with names in lower case. max_bytes: no more than this is decompressed.
    """
    is_whole = _is_transfer_complete(transferred, headers)
    if body.startswith(GZIP_MAGIC):
        inflater = zlib.decompressobj(wbits=zlib.MAX_WBITS | 16)
        try:
            body = inflater.decompress(body, max_bytes)
        except zlib.error:
            return is_whole is False
        is_whole = inflater.eof or len(body) == max_bytes  # the pipeline deals with a page that is too large
    if _DOCUMENT_END.search(body[-TAIL_BYTES:]):
        return False
    if is_whole is False:
        return True
    ends_mid_text = not body.rstrip().endswith(b">")  # or in the middle of a tag
    has_open_story = _has_open_element(body, _STORY_TAG) and not _DOCUMENT_END.search(body)
    if is_whole:  # a crawler that cuts a page may rewrite its length to match
        return has_open_story and ends_mid_text
    return has_open_story or (ends_mid_text and _has_open_element(body, _CONTAINER_TAG))


def _is_transfer_complete(transferred: bytes, headers: Mapping[str, str]) -> bool | None:
    """Return whether all the announced bytes are there, or None if the response doesn't say where it ends.

    Some crawlers store a body decoded, and keep the headers. It then has no chunks, or is longer than announced.
    """
    if "chunked" in headers.get("transfer-encoding", "").lower():
        has_chunks = _FIRST_CHUNK.match(transferred)
        return bool(_LAST_CHUNK.search(transferred[-TAIL_BYTES:])) if has_chunks else None
    declared = headers.get("content-length", "").strip()
    if not re.fullmatch(r"[0-9]{1,18}", declared) or len(transferred) > int(declared):
        return None
    return len(transferred) == int(declared)


def _has_open_element(markup: bytes, tags: re.Pattern[bytes]) -> bool:
    slashes = tags.findall(markup)
    return slashes.count(b"") > slashes.count(b"/")
