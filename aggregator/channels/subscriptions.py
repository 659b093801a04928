"""Lets the recipient of a series of mails unsubscribe with a link, without a key."""

import hmac
import secrets
from dataclasses import dataclass, replace
from hashlib import blake2b

from aggregator.channels.address import Channel
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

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


SUBSCRIPTIONS = EntryTable.of_dataclass(KIND, MailSubscription)  # by a hash of the series and the address


def get_subscription(store: KeyValueStore, series: str, address: str) -> MailSubscription:
    """Return the subscription of an address to a series of mails, creating it on the first call."""
    new = MailSubscription(series, address, secrets.token_hex(SECRET_BYTES))
    return SUBSCRIPTIONS.update_or_create(store, _key(series, address), lambda stored: None if stored else new) or new


def find_subscription(store: KeyValueStore, key: str, secret: str) -> MailSubscription | None:
    """Return the subscription that an unsubscribe link points to, or None if the key or the secret is wrong.

    key, secret: the last two parts of the link's path.
    """
    subscription = SUBSCRIPTIONS.get(store, key)
    if subscription is None or not hmac.compare_digest(subscription.secret.encode(), secret.encode()):
        return None
    return subscription


def set_active(store: KeyValueStore, subscription: MailSubscription, is_active: bool) -> MailSubscription:
    changed = replace(subscription, is_active=is_active)
    SUBSCRIPTIONS.update(store, _key(changed.series, changed.address), lambda _: changed)
    return changed


def has_unsubscribed(store: KeyValueStore, series: str, channel: Channel) -> bool:
    subscription = SUBSCRIPTIONS.get(store, _key(series, channel.where)) if channel.kind == "mail" else None
    return subscription is not None and not subscription.is_active


def find_unsubscribed_series(store: KeyValueStore, address: str) -> set[str]:
    """Return the series of mails from which an address has unsubscribed."""
    inactive = (each for each in SUBSCRIPTIONS.read(store).values() if not each.is_active)
    return {each.series for each in inactive if each.address.lower() == address.lower()}


def delete_subscriptions(store: KeyValueStore, series: str) -> None:
    """Delete the active subscriptions to a series of mails.

    The inactive ones are kept, so that a new series with the same name doesn't mail those who have unsubscribed.
    """
    for entry in SUBSCRIPTIONS.read_versioned(store):
        subscription = entry.record
        if subscription.series == series and subscription.is_active:
            SUBSCRIPTIONS.delete_if_unchanged(store, entry)


def _key(series: str, address: str) -> str:
    """Return the key under which an address's subscription to a series is stored.

    It is a hash, so that the address appears in no URL and no access log.
    """
    return blake2b(f"{series} {address.lower()}".encode(), digest_size=12).hexdigest()
