"""Takes stories out of the alerts that are stored. A neutral sentence stands in their place."""

from dataclasses import replace
from typing import Any

from aggregator.digest.redaction import TAKEN_OUT, Tells
from aggregator.index import Index, StoreEntry
from aggregator.model import from_dict, to_dict
from aggregator.store.entries import update_entry
from aggregator.watch.bulletin import Alert, Outgoing
from aggregator.watch.store import ALERT


def redact(index: Index, is_unwanted: Tells, *, is_dry: bool = False) -> int:
    """Take stories out of the bulletins of all watches. Returns how many bulletins changed.

    Feeds change with them. Messages that were delivered cannot be changed. Raises IndexUnavailable; it can then be
    repeated.
    """
    entries = [entry for entry in index.entries(ALERT) if "/" in entry.key]
    return sum(_redact(index, entry, is_unwanted, is_dry) for entry in entries)


def _redact(index: Index, entry: StoreEntry, is_unwanted: Tells, is_dry: bool) -> bool:
    def edit(found: StoreEntry | None) -> dict[str, Any] | None:
        return _without(found, is_unwanted) if found else None

    if edit(entry) is None:
        return False
    if not is_dry:
        update_entry(index, ALERT, entry.key, edit)
    return True


def _without(entry: StoreEntry, is_unwanted: Tells) -> dict[str, Any] | None:
    """The bulletin without the unwanted stories. None if it has none of them."""
    outgoing = from_dict(Outgoing, entry.value)
    alerts = tuple(_redacted(alert, is_unwanted) for alert in outgoing.bulletin.alerts)
    if alerts == outgoing.bulletin.alerts:
        return None
    return to_dict(replace(outgoing, bulletin=replace(outgoing.bulletin, alerts=alerts)))


def _redacted(alert: Alert, is_unwanted: Tells) -> Alert:
    if not is_unwanted(alert.story, alert.url):
        return alert
    return replace(alert, title=TAKEN_OUT, url="", published=None, excerpt="", news=(), people=())
