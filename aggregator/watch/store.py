"""Stores watches in the key-value store of the index, so that all machines share them."""

import base64
import hmac
import json
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from aggregator.channels.consent import MailConsent, set_answer
from aggregator.channels.subscriptions import delete_subscriptions, has_unsubscribed
from aggregator.channels.webhook import SECRET_PREFIX, new_secret
from aggregator.errors import BadInput, UnknownWatch
from aggregator.index import Index
from aggregator.serialization import from_dict, to_dict
from aggregator.utils.store.entries import ALERT_KIND
from aggregator.utils.store.table import EntryTable
from aggregator.watch.watch import Watch, normalise_channels

WATCH_KIND = "watch"
# By the name of a watch, since when its digest or report waits for tags, in ISO 8601.
TAG_WAITS = EntryTable[str].of_field("tag-wait", "since")
MAX_WATCHES = 500
KEEP_EARLIER_QUERIES = timedelta(days=14)  # a digest reads the records of the week before its day
MAX_EARLIER_BYTES = 40_000  # an entry holds 64 KiB
_QUERY_FIELDS = ("query", "since", "query_changed", "timezone", "has_old_query", "unlisted_names")


@dataclass(frozen=True, slots=True)
class StoredWatch:
    """A watch's whole entry. It has secrets and earlier queries, which `Watch` lacks, and every change keeps them."""

    fields: Mapping[str, Any] = field(repr=False)

    @property
    def watch(self) -> Watch:
        """Earlier releases stored a mailbox once for each spelling. One that gets the messages is kept."""
        watch = from_dict(Watch, {"has_old_query": True, **self.fields})
        if len({channel.lower() for channel in watch.channels}) == len(watch.channels):
            return watch
        confirmed_first = sorted(watch.channels, key=lambda channel: channel in watch.unconfirmed)
        return replace(watch, channels=normalise_channels(confirmed_first))

    @property
    def secret(self) -> str:
        return str(self.fields["secret"])

    @property
    def feed_secret(self) -> str:
        return str(self.fields.get("feed_secret", self.secret))

    @property
    def sharing(self) -> list[str] | None:
        """The channels whose signing key is the secret itself. None means all."""
        return self.fields.get("sharing")

    @property
    def earlier_queries(self) -> list[dict[str, Any]]:
        """The _QUERY_FIELDS of each query that the watch had until recently, oldest first."""
        return list(self.fields.get("earlier_queries", []))

    def with_fields(self, **values: object) -> StoredWatch:
        """Return a copy in which these fields have these JSON values."""
        return StoredWatch({**self.fields, **values})

    def with_watch(self, watch: Watch) -> StoredWatch:
        """Return a copy with the fields of a changed watch. Channels that it adds get signing keys of their own."""
        sharing = self.fields.get("sharing", self.fields["channels"])
        return self.with_fields(sharing=sharing, **to_dict(watch))


WATCHES = EntryTable[StoredWatch](WATCH_KIND, StoredWatch, lambda stored: stored.fields)  # by name
_ALERT_ENTRIES = EntryTable[Mapping[str, Any]].of_json(ALERT_KIND)  # states, bulletins and the logs of digests alike


def list_watches(index: Index) -> tuple[Watch, ...]:
    """Return all stored watches, sorted by name."""
    return tuple(stored.watch for stored in WATCHES.read(index).values())


def get_watch(index: Index, name: str) -> Watch:
    """Return the stored watch with this name. Raises UnknownWatch if there is none."""
    return _get_stored(index, name).watch


def list_earlier_versions(index: Index, watch: Watch) -> list[Watch]:
    """Return a copy of the watch for each query that it had until recently, oldest first."""
    stored = WATCHES.get(index, watch.name)
    earlier = stored.earlier_queries if stored else []
    return [_restore_version(watch, fields) for fields in earlier]


def _restore_version(watch: Watch, query_fields: dict[str, Any]) -> Watch:
    return from_dict(Watch, {**to_dict(watch), "query_changed": None, **query_fields})


def get_feed_secret(index: Index, name: str) -> str:
    """Return the secret from which a watch's current feed URL is derived. Raises UnknownWatch."""
    return _get_stored(index, name).feed_secret


def replace_feed_secret(index: Index, name: str) -> None:
    """Give the feed a new URL. The old one stops working, and the signing keys stay. Raises UnknownWatch."""
    if not WATCHES.set_fields(index, name, feed_secret=new_secret()):
        raise _unknown_watch(name)


def signing_keys(index: Index, name: str) -> Callable[[str], str]:
    """Return a function that gives the signing key for a channel of the watch. Raises UnknownWatch.

    Each receiver has its own key, so that none can forge messages to another. Only the channels in the stored list
    "sharing" use the watch's secret itself: the first webhook, or all channels if there is no such list.
    """
    stored = _get_stored(index, name)
    secret, sharing = stored.secret, stored.sharing

    def key_for(channel: str) -> str:
        if sharing is None or channel in sharing:
            return secret
        key = hmac.digest(base64.b64decode(secret.removeprefix(SECRET_PREFIX)), channel.encode(), "sha256")
        return SECRET_PREFIX + base64.b64encode(key).decode()

    return key_for


def add_watch(index: Index, watch: Watch) -> str:
    """Store a new watch and return its secret. Parse its query with `WatchQueryParser` first.

    Raises BadInput if the watch is invalid or its name is taken.
    """
    stored = StoredWatch(to_dict(watch.validated()))
    if len(WATCHES.list_keys(index)) >= MAX_WATCHES:
        raise BadInput(f"the limit of {MAX_WATCHES} watches is reached; remove one first")
    secret = new_secret()
    webhooks = [channel for channel in watch.channels if channel.startswith("http")]
    if not WATCHES.add(index, watch.name, stored.with_fields(sharing=webhooks[:1], secret=secret)):
        raise BadInput(
            f"a watch named {watch.name!r} already exists; edit it with `aggregator watch change`, "
            "or choose another name"
        )
    return secret


def update_watch(index: Index, name: str, edit: Callable[[Watch], Watch]) -> Watch:
    """Change anything but the name of a watch, and return the result. Raises UnknownWatch, BadInput."""

    def edit_stored(stored: StoredWatch) -> StoredWatch:
        before = stored.watch
        watch = replace(edit(before), name=name).validated()
        if watch.query != before.query:
            watch = replace(watch, has_old_query=False)
            stored = stored.with_fields(earlier_queries=_add_earlier_query(stored.earlier_queries, before, watch))
        return stored.with_watch(watch)

    return _require(WATCHES.update(index, name, edit_stored), name).watch


def _add_earlier_query(earlier: list[dict[str, Any]], before: Watch, after: Watch) -> list[dict[str, Any]]:
    """Return a watch's earlier queries with that of `before` added.

    Queries that were replaced long ago, or that don't fit into the size limit, are dropped.
    """
    oldest_change = after.query_since - KEEP_EARLIER_QUERIES
    fields = to_dict(before)
    queries = [*earlier, {name: fields.get(name) for name in _QUERY_FIELDS}]
    # A query was replaced when the next one began.
    while len(queries) > 1 and _restore_version(after, queries[1]).query_since < oldest_change:
        del queries[0]
    while len(json.dumps(queries)) > MAX_EARLIER_BYTES:
        del queries[len(queries) // 2]  # of many changes in a row, the first and the last most likely had a digest
    return queries


def pause_watch(index: Index, name: str) -> Watch:
    return update_watch(index, name, lambda watch: replace(watch, is_paused=True))


def resume_watch(index: Index, name: str, now: datetime) -> Watch:
    """End a pause, without reporting what happened during it. Also reactivates suspended channels."""

    def resume(watch: Watch) -> Watch:
        return replace(watch, is_paused=False, since=now) if watch.is_paused else watch

    watch = update_watch(index, name, resume)
    _ALERT_ENTRIES.set_fields(index, name, health=[])
    return watch


def remove_watch(index: Index, name: str) -> None:
    """Delete a watch, along with its state and bulletins.

    Whoever has unsubscribed stays unsubscribed. Raises UnknownWatch.
    """
    if not WATCHES.delete(index, name):
        raise _unknown_watch(name)
    for entry in _ALERT_ENTRIES.read_versioned(index):
        is_own = entry.key == name or entry.key.startswith((f"{name}/", f"digest:{name}:"))
        if is_own and not _ALERT_ENTRIES.delete_if_unchanged(index, entry):
            _ALERT_ENTRIES.delete(index, entry.key)  # a running check has just written it
    TAG_WAITS.delete(index, name)
    delete_subscriptions(index, name)


def unsubscribed_channels(index: Index, watch: Watch) -> tuple[str, ...]:
    """Return the channels of a watch whose recipients have unsubscribed."""
    return tuple(channel.text for channel in watch.parsed_channels if has_unsubscribed(index, watch.name, channel))


def _get_stored(index: Index, name: str) -> StoredWatch:
    return _require(WATCHES.get(index, name), name)


def _require(stored: StoredWatch | None, name: str) -> StoredWatch:
    if stored is None:
        raise _unknown_watch(name)
    return stored


def _unknown_watch(name: str) -> UnknownWatch:
    return UnknownWatch(f"there is no watch {name[:80]!r}; `aggregator watch list` shows them")


def confirm_address(index: Index, address: str) -> MailConsent:
    """Record that an address has agreed to get mail, and start the watches that waited for it."""
    channel = f"mail:{address}".lower()

    def release(watch: Watch) -> Watch:
        return replace(watch, unconfirmed=tuple(other for other in watch.unconfirmed if other.lower() != channel))

    consent = set_answer(index, address, "confirmed")
    for watch in list_watches(index):
        if release(watch) != watch:
            with suppress(UnknownWatch):  # it has just been deleted
                update_watch(index, watch.name, release)
    return consent
