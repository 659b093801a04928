"""Remembers the lists that a backfill could not read, so that each asks only once for the command to be repeated."""

from collections.abc import Iterable

from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.state import hash_link
from aggregator.utils.store.entries import KeyValueStore, update_entry

KIND = "unread_lists"  # of the entries in the key-value store, one for each site
MAX_LISTS = 2000  # an entry has room for twice as many hashes


def remember_unread_lists(store: KeyValueStore, site: str, urls: Iterable[str]) -> bool:
    """Store that these lists could not be read, and return whether one of them is new. Raises IndexUnavailable."""
    hashes = sorted({hash_link(Link(url)) for url in urls})[:MAX_LISTS]
    entry = store.get_entry(KIND, site) if hashes else None
    known = entry.value["hashes"] if entry else []
    if set(hashes) <= set(known):
        return False
    newest_first = list(dict.fromkeys([*hashes, *known]))
    update_entry(store, KIND, site, lambda _: {"hashes": newest_first[:MAX_LISTS]})
    return True
