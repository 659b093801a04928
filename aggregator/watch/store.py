"""Stores watches in the register of the index, so that every machine sees the same."""

import base64
import hmac
from collections.abc import Callable
from dataclasses import replace
from datetime import datetime
from typing import Any

from aggregator.errors import BadInput, UnknownWatch
from aggregator.index import Index, StoreEntry
from aggregator.model import from_dict, to_dict
from aggregator.store import entries
from aggregator.watch.watch import Watch

KIND = "watch"
ALERT = "alert"  # keys: NAME for the ledger of a watch, NAME/SLOT for a message, digest:NAME:… for digests
MOST = 500  # watches in an index
TRIES = 20  # attempts at a change while others change the same entry


def watches(index: Index) -> tuple[Watch, ...]:
    """All watches, by name."""
    return tuple(from_dict(Watch, entry.value) for entry in index.entries(KIND))


def named(index: Index, name: str) -> Watch:
    """The watch of that name. Raises UnknownWatch."""
    return from_dict(Watch, _entry(index, name).value)


def secret(index: Index, name: str) -> str:
    """The key that signs the watch's webhooks and from which the address of its feed is made. Raises UnknownWatch."""
    text: str = _entry(index, name).value["secret"]
    return text


def keys(index: Index, name: str) -> Callable[[str], str]:
    """Gives the key with which messages to a channel are signed. Raises UnknownWatch.

    Each receiver has a key of its own, so that none can sign for another. The first webhook has the secret of the
    watch. So do all channels of a watch from before there were such keys.
    """
    value = _entry(index, name).value
    own, sharing = str(value["secret"]), value.get("sharing")
    return lambda channel: own if sharing is None or channel in sharing else _derived(own, channel)


def _derived(own: str, channel: str) -> str:
    from aggregator.channels.webhook import SECRET_PREFIX

    key = hmac.digest(base64.b64decode(own.removeprefix(SECRET_PREFIX)), channel.encode(), "sha256")
    return SECRET_PREFIX + base64.b64encode(key).decode()


def add(index: Index, watch: Watch) -> str:
    """Store a new watch. Returns its secret. The query must have been read by `Meanings.read` before.

    Raises BadInput if the watch is malformed, or if there is one of that name.
    """
    from aggregator.channels.webhook import new_secret  # with all that a request needs: 0.3 s

    value = to_dict(watch.checked())
    if len(index.entries(KIND)) >= MOST:
        raise BadInput(f"there are {MOST} watches, which is the most; remove one first")
    made = new_secret()
    value["sharing"] = [channel for channel in watch.channels if channel.startswith("http")][:1]
    if index.enter(KIND, watch.name, {**value, "secret": made}, None) is None:
        raise BadInput(
            f"there is a watch {watch.name!r} already; `aggregator watch change` changes it, or choose another name"
        )
    return made


def change(index: Index, name: str, edit: Callable[[Watch], Watch]) -> Watch:
    """Change a watch, but not its name. Returns the changed watch. Raises UnknownWatch, BadInput."""

    def edited(entry: StoreEntry | None) -> dict[str, Any]:
        found = _known(entry, name)
        sharing = {"sharing": found.value.get("sharing", found.value["channels"])}
        return {**found.value, **sharing, **to_dict(replace(edit(from_dict(Watch, found.value)), name=name).checked())}

    return from_dict(Watch, _known(entries.update_entry(index, KIND, name, edited), name).value)


def pause(index: Index, name: str) -> Watch:
    """Send no alerts until the watch is resumed."""
    return change(index, name, lambda watch: replace(watch, is_paused=True))


def resume(index: Index, name: str, now: datetime) -> Watch:
    """End a pause. What happened meanwhile is not told. Channels that were given up are tried again."""
    watch = change(index, name, lambda one: replace(one, is_paused=False, since=now if one.is_paused else one.since))
    entries.update_entry(index, ALERT, name, lambda entry: {**entry.value, "health": []} if entry else None)
    return watch


def remove(index: Index, name: str) -> None:
    """Remove a watch and its messages. Raises UnknownWatch."""
    _strike(index, KIND, _entry(index, name))
    for entry in index.entries(ALERT):
        if entry.key == name or entry.key.startswith((f"{name}/", f"digest:{name}:")):
            _strike(index, ALERT, entry)


def _entry(index: Index, name: str) -> StoreEntry:
    return _known(index.entry(KIND, name), name)


def _known(entry: StoreEntry | None, name: str) -> StoreEntry:
    if entry is None:
        raise UnknownWatch(f"there is no watch {name[:80]!r}; `aggregator watch list` shows them")
    return entry


def _strike(index: Index, kind: str, entry: StoreEntry) -> None:
    """Remove an entry, also if another process writes it at the same time."""
    left: StoreEntry | None = entry
    for _ in range(TRIES):
        if left is None or index.strike(kind, left.key, left.version):
            return
        left = index.entry(kind, entry.key)
