"""Opaque pagination cursors. A cursor holds the sort key of the last hit and a hash of its search."""

import base64
import binascii
import hashlib
import json
import re

from aggregator.errors import BadInput
from aggregator.index.base import Search, SortKey

_DATETIME_REPR = re.compile(r"datetime\.datetime\([^()]*\)")


class ForeignCursor(BadInput):
    """The cursor is valid, but belongs to another search."""


def encode_cursor(search: Search, sort_key: SortKey) -> str:
    """Return the cursor of the page that starts after *sort_key*."""
    return base64.urlsafe_b64encode(json.dumps([_hash_search(search), *sort_key]).encode()).decode()


def decode_cursor(search: Search) -> SortKey | None:
    """Return the sort key in `search.after`, or None on the first page. Raises BadInput for a wrong cursor."""
    if search.after is None:
        return None
    try:
        search_hash, *sort_key = json.loads(base64.b64decode(search.after.encode("ascii"), b"-_", validate=True))
    except ValueError, TypeError, RecursionError, binascii.Error:
        raise BadInput(f"{search.after[:80]!r} is not a valid cursor; use `next` from the previous page") from None
    if search_hash != _hash_search(search):
        raise ForeignCursor("the cursor belongs to another search; start again at the first page")
    return tuple(sort_key)


def _hash_search(search: Search) -> str:
    """Hash what determines the order. Datetimes are left out, because "now" moves between pages."""
    description = _DATETIME_REPR.sub("", repr((search.query, search.sort, search.deduplicated)))
    return hashlib.blake2b(description.encode(errors="replace"), digest_size=9).hexdigest()
