"""Lets the recipient of a series of mails unsubscribe with a link, without a key."""

import hmac
import secrets
from dataclasses import dataclass, replace
from hashlib import blake2b

from aggregator.channels.address import Channel
from aggregator.serialization import from_dict, to_dict
from aggregator.utils.store.entries import KeyValueStore, update_entry

KIND = "subscription"  # of the entries in the key-value store
SECRET_BYTES = 16


@dataclass(frozen=True, slots=True)
class MailSubscription:
    """series: the name of a watch, or "digest". address: the recipient. secret: proves that a link is from a mail."""

    series: str
    address: str
    secret: str
    is_active: bool = True

    @property
    def path(self) -> str:
        """The URL path at which the recipient unsubscribes."""
        return f"/unsubscribe/{_key(self.series, self.address)}/{self.secret}"


def get_subscription(store: KeyValueStore, series: str, address: str) -> MailSubscription:
    """The first call for a recipient creates it."""
    new = MailSubscription(series, address, secrets.token_hex(SECRET_BYTES))
    entry = update_entry(store, KIND, _key(series, address), lambda entry: None if entry else to_dict(new))
    return from_dict(MailSubscription, entry.value) if entry else new


def find_subscription(store: KeyValueStore, key: str, secret: str) -> MailSubscription | None:
    """key, secret: the last two parts of its path. None if they are wrong."""
    entry = store.get_entry(KIND, key)
    if entry is None or not hmac.compare_digest(str(entry.value["secret"]).encode(), secret.encode()):
        return None
    return from_dict(MailSubscription, entry.value)


def set_active(store: KeyValueStore, subscription: MailSubscription, is_active: bool) -> MailSubscription:
    changed = replace(subscription, is_active=is_active)
    update_entry(store, KIND, _key(changed.series, changed.address), lambda entry: to_dict(changed) if entry else None)
    return changed


def has_unsubscribed(store: KeyValueStore, series: str, channel: Channel) -> bool:
    entry = store.get_entry(KIND, _key(series, channel.where)) if channel.kind == "mail" else None
    return entry is not None and not entry.value["is_active"]


def find_unsubscribed_series(store: KeyValueStore, address: str) -> set[str]:
    """The series from which an address has unsubscribed."""
    inactive = (entry.value for entry in store.list_entries(KIND) if not entry.value["is_active"])
    return {value["series"] for value in inactive if value["address"].lower() == address.lower()}


def delete_subscriptions(store: KeyValueStore, series: str) -> None:
    """Only the active ones, so that a new series with the same name doesn't mail those who have unsubscribed."""
    for entry in store.list_entries(KIND):
        if entry.value["series"] == series and entry.value["is_active"]:
            store.delete_entry(KIND, entry.key, entry.version)


def _key(series: str, address: str) -> str:
    """A hash, so that the address is in no URL and no access log."""
    return blake2b(f"{series} {address.lower()}".encode(), digest_size=12).hexdigest()
