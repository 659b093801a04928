"""Stores watches in the key-value store of the index, so that all machines share them."""

import base64
import hmac
import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from aggregator.channels.consent import MailConsent, set_answer
from aggregator.channels.subscriptions import delete_subscriptions, has_unsubscribed
from aggregator.channels.webhook import SECRET_PREFIX, new_secret
from aggregator.errors import BadInput, UnknownWatch
from aggregator.index import Index, StoreEntry
from aggregator.serialization import from_dict, to_dict
from aggregator.utils.store.entries import ALERT_KIND, remove_entry, update_entry
from aggregator.watch.watch import Watch, normalise_channels

WATCH_KIND = "watch"
TAG_WAIT_KIND = "tag-wait"  # by name, since when the digest or report of a watch waits for tags
MAX_WATCHES = 500
KEEP_EARLIER_QUERIES = timedelta(days=14)  # a digest reads the records of the week before its day
MAX_EARLIER_BYTES = 40_000  # an entry holds 64 KiB
_QUERY_FIELDS = ("query", "since", "query_changed", "timezone", "has_old_query", "unlisted_names")


def list_watches(index: Index) -> tuple[Watch, ...]:
    """Sorted by name."""
    return tuple(_load(entry) for entry in index.list_entries(WATCH_KIND))


def get_watch(index: Index, name: str) -> Watch:
    """Raises UnknownWatch."""
    return _load(_get_entry(index, name))


def list_earlier_versions(index: Index, watch: Watch) -> list[Watch]:
    """The watch with each query that it had until recently, oldest first."""
    entry = index.get_entry(WATCH_KIND, watch.name)
    earlier = entry.value.get("earlier_queries", []) if entry else []
    return [_restore_version(watch, fields) for fields in earlier]


def _restore_version(watch: Watch, query_fields: dict[str, Any]) -> Watch:
    return from_dict(Watch, {**to_dict(watch), "query_changed": None, **query_fields})


def get_feed_secret(index: Index, name: str) -> str:
    """The secret from which a watch's current feed URL is derived. Raises UnknownWatch."""
    value = _get_entry(index, name).value
    return str(value.get("feed_secret", value["secret"]))


def replace_feed_secret(index: Index, name: str) -> None:
    """Give the feed a new URL. The old one stops working, and the signing keys stay. Raises UnknownWatch."""
    update_entry(index, WATCH_KIND, name, lambda entry: {**_require(entry, name).value, "feed_secret": new_secret()})


def signing_keys(index: Index, name: str) -> Callable[[str], str]:
    """A function from a channel of the watch to its signing key. Raises UnknownWatch.

    Each receiver has its own key, so that none can forge messages to another. Only the channels in the stored list
    "sharing" use the watch's secret itself: the first webhook, or all channels if there is no such list.
    """
    value = _get_entry(index, name).value
    secret, sharing = str(value["secret"]), value.get("sharing")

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
    value = to_dict(watch.validated())
    if len(index.list_entries(WATCH_KIND)) >= MAX_WATCHES:
        raise BadInput(f"the limit of {MAX_WATCHES} watches is reached; remove one first")
    secret = new_secret()
    webhooks = [channel for channel in watch.channels if channel.startswith("http")]
    if index.put_entry(WATCH_KIND, watch.name, {**value, "sharing": webhooks[:1], "secret": secret}, None) is None:
        raise BadInput(
            f"a watch named {watch.name!r} already exists; edit it with `aggregator watch change`, "
            "or choose another name"
        )
    return secret


def update_watch(index: Index, name: str, edit: Callable[[Watch], Watch]) -> Watch:
    """Change anything but the name of a watch, and return the result. Raises UnknownWatch, BadInput."""

    def edit_entry(entry: StoreEntry | None) -> dict[str, Any]:
        entry = _require(entry, name)
        value, before = entry.value, _load(entry)
        watch = replace(edit(before), name=name).validated()
        if watch.query != before.query:
            watch = replace(watch, has_old_query=False)
            value = {**value, "earlier_queries": _add_earlier_query(value.get("earlier_queries", []), before, watch)}
        return {**value, "sharing": value.get("sharing", value["channels"]), **to_dict(watch)}

    return _load(_require(update_entry(index, WATCH_KIND, name, edit_entry), name))


def _add_earlier_query(earlier: list[dict[str, Any]], before: Watch, after: Watch) -> list[dict[str, Any]]:
    """The earlier queries with that of `before`, and without those that were replaced long ago or don't fit."""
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
    update_entry(index, ALERT_KIND, name, lambda entry: {**entry.value, "health": []} if entry else None)
    return watch


def remove_watch(index: Index, name: str) -> None:
    """Also removes its state and bulletins. Whoever has unsubscribed stays unsubscribed. Raises UnknownWatch."""
    if not remove_entry(index, WATCH_KIND, name):
        raise _unknown_watch(name)
    for entry in index.list_entries(ALERT_KIND):
        is_own = entry.key == name or entry.key.startswith((f"{name}/", f"digest:{name}:"))
        if is_own and not index.delete_entry(ALERT_KIND, entry.key, entry.version):
            remove_entry(index, ALERT_KIND, entry.key)  # a running check has just written it
    remove_entry(index, TAG_WAIT_KIND, name)
    delete_subscriptions(index, name)


def unsubscribed_channels(index: Index, watch: Watch) -> tuple[str, ...]:
    """The channels of a watch whose recipients have unsubscribed."""
    return tuple(channel.text for channel in watch.parsed_channels if has_unsubscribed(index, watch.name, channel))


def _load(entry: StoreEntry) -> Watch:
    """Earlier releases stored a mailbox once for each spelling. One that gets the messages is kept."""
    watch = from_dict(Watch, {"has_old_query": True, **entry.value})
    if len({channel.lower() for channel in watch.channels}) == len(watch.channels):
        return watch
    confirmed_first = sorted(watch.channels, key=lambda channel: channel in watch.unconfirmed)
    return replace(watch, channels=normalise_channels(confirmed_first))


def _get_entry(index: Index, name: str) -> StoreEntry:
    return _require(index.get_entry(WATCH_KIND, name), name)


def _require(entry: StoreEntry | None, name: str) -> StoreEntry:
    if entry is None:
        raise _unknown_watch(name)
    return entry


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
