"""The sites that are not crawled unless they are named. The choice is in the index, so that all workers share it."""

from collections.abc import Collection, Iterable

from aggregator.index.takedowns import load_taken_down_sites
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

SITE_CHOICES = EntryTable[bool].of_field("site-choice", "is_disabled")  # whether the user has disabled a site


def load_disabled(
    store: KeyValueStore, by_default: Iterable[str] = (), among: Collection[str] | None = None
) -> frozenset[str]:
    """Return the disabled sites, including those that were taken down. Raises IndexUnavailable.

    by_default: the sites that are disabled until the user enables them. among: read the choices only for these sites.
    """
    choices = dict.fromkeys(by_default, True) | SITE_CHOICES.read(store, among)
    choices.update(dict.fromkeys(load_taken_down_sites(store, among), True))
    return frozenset(site for site, is_disabled in choices.items() if is_disabled)
