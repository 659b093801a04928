"""Records the stories that the takedown of a site has yet to remove from alerts and digests.

The stories leave the index first, so without this record, a second try would not know what to look for. Pictures that
could not be deleted get such a record too, with their URLs as the ids.
"""

from collections.abc import Collection
from hashlib import blake2b
from itertools import batched

from aggregator.index.base import Index
from aggregator.utils.store.entries import StoreEntry

KIND = "unfinished-takedown"
IDS_PER_ENTRY = 500


def load_unfinished(index: Index, site: str) -> set[str]:
    """Return the ids of the stories that earlier tries have deleted, and that an alert or a digest may still have."""
    return {*entry.value["ids"] for entry in _list_entries(index, site)}


def save_unfinished(index: Index, site: str, story_ids: Collection[str]) -> None:
    """Add ids to the record of a site. Raises IndexUnavailable."""
    ordered = sorted(story_ids)
    for ids in batched(ordered, IDS_PER_ENTRY):
        key = blake2b("\n".join((site, *ids)).encode(), digest_size=16).hexdigest()
        index.put_entry(KIND, key, {"site": site, "ids": ids}, None)  # an entry with this key has the same ids


def delete_unfinished(index: Index, site: str) -> None:
    """Delete the record of a site. Raises IndexUnavailable."""
    for entry in _list_entries(index, site):
        index.delete_entry(KIND, entry.key, entry.version)


def _list_entries(index: Index, site: str) -> list[StoreEntry]:
    return [entry for entry in index.list_entries(KIND) if entry.value["site"] == site]
