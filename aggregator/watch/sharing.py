"""What a key may see of the watches, the log of what it does to them, and what happens when it is revoked."""

from dataclasses import dataclass, replace
from datetime import datetime

from aggregator.channels import Channel
from aggregator.errors import UnknownWatch
from aggregator.index import Index, audit_log
from aggregator.watch.store import get_watch, list_watches, replace_feed_secret, update_watch
from aggregator.watch.watch import Watch


@dataclass(frozen=True, slots=True)
class RevokedWatches:
    """paused: the watches of a revoked key, whose feeds have new addresses.

    recipients: the channels that it added to other watches. feeds: the other watches with a feed that it could see.
    """

    paused: tuple[Watch, ...]
    recipients: tuple[tuple[Watch, Channel], ...]
    feeds: tuple[Watch, ...]


def list_visible_watches(index: Index, key_name: str) -> tuple[Watch, ...]:
    """Return the shared watches and the key's own, sorted by name."""
    return tuple(watch for watch in list_watches(index) if watch.is_visible_to(key_name))


def find_visible_watch(index: Index, name: str, key_name: str) -> Watch | None:
    """Return the watch with this name, or None if it doesn't exist or is another key's private watch."""
    try:
        watch = get_watch(index, name)
    except UnknownWatch:
        return None
    return watch if watch.is_visible_to(key_name) else None


def log_watch_change(index: Index, now: datetime, by: str, verb: str, watch: Watch, details: str = "") -> None:
    """Record a change to a watch in the audit log.

    The entry for a private watch is as private as the watch.
    verb: what was done, such as "Paused".
    """
    text = f"{verb} the watch “{watch.label}”" + (f": {details}" if details else "")
    audit_log.log_change(index, now, by, "watch", text, owner=watch.owner if watch.is_private else "")


def revoke_watches(index: Index, key_name: str) -> RevokedWatches:
    """Pause the watches of a key, and replace the addresses of their feeds.

    A later key with its name inherits neither the watches nor their entries in the log.
    """
    former_owner = f"{key_name} (revoked)"  # no key can have this name
    of_others = (watch for watch in list_visible_watches(index, key_name) if watch.owner != key_name)
    feeds = tuple(watch for watch in of_others if "feed" in watch.channels)
    paused, recipients = [], []
    for watch in list_watches(index):
        if watch.owner == key_name:
            replace_feed_secret(index, watch.name)  # also without a feed, which would come back at its old address
            paused.append(update_watch(index, watch.name, lambda own: replace(own, owner=former_owner, is_paused=True)))
        else:
            recipients += [(watch, to) for to in watch.parsed_channels if watch.added_by.get(to.text) == key_name]
    for change in audit_log.load_changes(index, key_name):
        if change.owner == key_name:
            audit_log.LOGGED_CHANGES.set_fields(index, change.id, owner=former_owner)
    return RevokedWatches(tuple(paused), tuple(recipients), feeds)
