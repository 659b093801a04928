"""Records the stories that the takedown of a site has yet to remove from alerts and digests.

The stories leave the index first, so without this record, a second try would not know what to look for. Pictures that
could not be deleted get such a record too, with their URLs as the ids.
"""

from collections.abc import Collection, Sequence
from hashlib import blake2b
from itertools import batched
from typing import TypedDict

from aggregator.index.base import Index
from aggregator.utils.store.table import EntryTable, VersionedRecord

KIND = "unfinished-takedown"
IDS_PER_ENTRY = 500


class UnfinishedIds(TypedDict):
    """Up to IDS_PER_ENTRY of a site's ids."""

    site: str
    ids: Sequence[str]


UNFINISHED_IDS = EntryTable[UnfinishedIds].of_json(KIND)  # by a hash of the site and the ids


def load_unfinished(index: Index, site: str) -> set[str]:
    """Return the ids of the stories that earlier tries have deleted, and that an alert or a digest may still have."""
    return {*entry.record["ids"] for entry in _list_entries(index, site)}


def save_unfinished(index: Index, site: str, story_ids: Collection[str]) -> None:
    """Add ids to the record of a site. Raises IndexUnavailable."""
    ordered = sorted(story_ids)
    for ids in batched(ordered, IDS_PER_ENTRY):
        key = blake2b("\n".join((site, *ids)).encode(), digest_size=16).hexdigest()
        UNFINISHED_IDS.add(index, key, {"site": site, "ids": ids})  # an entry with this key has the same ids


def delete_unfinished(index: Index, site: str) -> None:
    """Delete the record of a site. Raises IndexUnavailable."""
    for entry in _list_entries(index, site):
        UNFINISHED_IDS.delete_if_unchanged(index, entry)


def _list_entries(index: Index, site: str) -> list[VersionedRecord[UnfinishedIds]]:
    return [entry for entry in UNFINISHED_IDS.read_versioned(index) if entry.record["site"] == site]
