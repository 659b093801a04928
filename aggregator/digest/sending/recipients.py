"""The recipients of the general digest: those in DIGEST_TO, and the mail addresses that editors have added."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date

from aggregator.channels import Channel, parse_channel
from aggregator.channels.address import unique_channels
from aggregator.config import Config
from aggregator.errors import AggregatorError, BadInput, BadSetting
from aggregator.serialization import from_dict, to_dict
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

KEY = "general"  # of the only entry
MAX_RECIPIENTS = 200


@dataclass(frozen=True, slots=True)
class DigestRecipient:
    """A mail address that an editor has added to the digest.

    `added_by` is the name of the editor's key. `first_day` is the day of the first digest that the address gets, or
    None until the address is confirmed.
    """

    address: str
    added_by: str
    first_day: date | None = None

    @property
    def channel(self) -> Channel:
        return Channel("mail", self.address, f"mail:{self.address}")

    def is_at(self, channel: Channel) -> bool:
        return self.channel.is_same_mailbox(channel)


RECIPIENTS = EntryTable[list[DigestRecipient]](
    "digest_recipients",
    decode=lambda stored: [from_dict(DigestRecipient, fields) for fields in stored["recipients"]],
    encode=lambda recipients: {"recipients": [to_dict(recipient) for recipient in recipients]},
)


def digest_channels(config: Config) -> tuple[Channel, ...]:
    """Return the channels in DIGEST_TO. Raises BadSetting."""
    try:
        channels = tuple(unique_channels(map(parse_channel, config.digest_to)))
    except AggregatorError as error:
        raise BadSetting(f"DIGEST_TO: {error}") from error
    if any(channel.kind == "feed" for channel in channels):
        raise BadSetting("DIGEST_TO: only a watch can have a feed; use mail, a webhook or a folder")
    return channels


def load_recipients(store: KeyValueStore) -> list[DigestRecipient]:
    """Return the recipients in the order in which they were added."""
    return RECIPIENTS.get(store, KEY) or []


def find_recipient(store: KeyValueStore, channel: Channel) -> DigestRecipient | None:
    return next((recipient for recipient in load_recipients(store) if recipient.is_at(channel)), None)


def add_recipients(store: KeyValueStore, channels: Sequence[Channel], added_by: str) -> list[DigestRecipient]:
    """Add mail addresses, and return those that are new. They get nothing until they have a first day.

    Raises BadInput, and adds none, if there would be too many.
    """
    added: list[DigestRecipient] = []

    def add(recipients: list[DigestRecipient]) -> list[DigestRecipient]:
        added.clear()
        for channel in channels:
            if not any(recipient.is_at(channel) for recipient in recipients + added):
                added.append(DigestRecipient(channel.where, added_by))
        if len(recipients) + len(added) > MAX_RECIPIENTS:
            raise BadInput(f"editors can add {MAX_RECIPIENTS} recipients; remove some, or add a mailing list instead")
        return recipients + added

    _update(store, add)
    return added


def remove_recipient(store: KeyValueStore, channel: Channel) -> None:
    """Remove an address. If it has unsubscribed, that is still remembered."""
    _update(store, lambda recipients: [recipient for recipient in recipients if not recipient.is_at(channel)])


def set_first_day(store: KeyValueStore, channel: Channel, day: date) -> None:
    """Let a recipient get the digests from this day on. Does nothing for an address that is no recipient."""

    def start(recipient: DigestRecipient) -> DigestRecipient:
        return replace(recipient, first_day=day) if recipient.is_at(channel) else recipient

    _update(store, lambda recipients: [start(recipient) for recipient in recipients])


def due_recipients(store: KeyValueStore, configured: Sequence[Channel], day: date) -> list[Channel]:
    """Return the added addresses that get the digest of a day.

    configured: DIGEST_TO. An address that is also there is left out, so that it gets one copy.
    """
    due = []
    for recipient in load_recipients(store):
        is_configured = any(recipient.is_at(channel) for channel in configured)
        if recipient.first_day and recipient.first_day <= day and not is_configured:
            due.append(recipient.channel)
    return due


def _update(store: KeyValueStore, change: Callable[[list[DigestRecipient]], list[DigestRecipient]]) -> None:
    RECIPIENTS.update(store, KEY, lambda before: None if (after := change(before)) == before else after, [])
