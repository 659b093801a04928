"""The sites that are not crawled unless they are named. The choice is in the index, so that all workers share it."""

from collections.abc import Collection, Iterable

from aggregator.index.takedowns import load_taken_down_sites
from aggregator.utils.store.entries import KeyValueStore, read_entries, update_entry

KIND = "site-choice"  # of the entries in the key-value store, one for each site that was disabled or enabled


def load_disabled(
    store: KeyValueStore, by_default: Iterable[str] = (), among: Collection[str] | None = None
) -> frozenset[str]:
    """Return the disabled sites, including those that were taken down. Raises IndexUnavailable.

    by_default: the sites that are disabled until the user enables them. among: read the choices only for these sites.
    """
    choices = dict.fromkeys(by_default, True)
    choices.update((entry.key, entry.value["is_disabled"]) for entry in read_entries(store, KIND, among))
    choices.update(dict.fromkeys(load_taken_down_sites(store, among), True))
    return frozenset(site for site, is_disabled in choices.items() if is_disabled)


def set_disabled(store: KeyValueStore, site: str, *, is_disabled: bool) -> None:
    """Disable or enable a site. Raises IndexUnavailable."""
    update_entry(store, KIND, site, lambda entry: {"is_disabled": is_disabled})
