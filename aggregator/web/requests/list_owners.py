"""Says under which entry of the key-value store the lists of a browser or of an API key are."""

from collections.abc import Mapping
from hashlib import blake2b
from typing import Any

from aggregator.index import Index
from aggregator.utils.store.entries import READER_KIND
from aggregator.utils.store.table import EntryTable

# By `entry_key`. Besides the lists of a `ReaderState`, an entry has "used", the day of its last change in ISO 8601.
StoredLists = Mapping[str, Any]
READER_LISTS = EntryTable[StoredLists].of_json(READER_KIND)


def entry_key(token: str) -> str:
    """Return a hash, so that somebody who can read the index doesn't learn the cookie."""
    return blake2b(token.encode(), digest_size=16).hexdigest()


def key_token(key_name: str) -> str:
    """Return what stands for a cookie in the lists of a key. No valid cookie has a colon."""
    return f"key:{key_name}"


def delete_key_lists(index: Index, key_name: str) -> None:
    """Delete the lists of the key with this name, if it has any."""
    READER_LISTS.delete(index, entry_key(key_token(key_name)))
