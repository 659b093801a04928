"""Whether the owner of a mail address lets users of the web pages add it to watches and to the digest."""

import hmac
import secrets
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from hashlib import blake2b
from typing import Literal
from uuid import uuid4

from aggregator.channels.address import Channel
from aggregator.channels.delivery import Sender
from aggregator.channels.message import Message, NotDelivered
from aggregator.channels.subscriptions import SECRET_BYTES, find_unsubscribed_series
from aggregator.config import Config
from aggregator.config.settings import DEFAULT_WEB_NAME
from aggregator.config.translation import gettext, use_language
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

KIND = "consent"  # of the entries in the key-value store
OPERATOR_SERIES = frozenset({"digest", "health"})  # all other series of mails are watches
MAX_REQUESTS = 3  # mails to one address, in all
REQUEST_INTERVAL = timedelta(days=1)
Answer = Literal["not asked", "asked", "confirmed", "declined"]


@dataclass(frozen=True, slots=True)
class MailConsent:
    """secret: proves that a link is from a mail to the address.

    requests: how many mails have asked. asked_at: the time of the last one, if it was recorded.
    """

    address: str
    secret: str
    answer: Answer
    requests: int = 1
    asked_at: datetime | None = None

    def may_ask_again(self, now: datetime) -> bool:
        is_recent = self.asked_at is not None and now - self.asked_at < REQUEST_INTERVAL
        return self.answer == "asked" and self.requests < MAX_REQUESTS and not is_recent

    @property
    def path(self) -> str:
        """The URL path at which the recipient answers."""
        return f"/confirm/{_key(self.address)}/{self.secret}"


CONSENTS = EntryTable.of_dataclass(KIND, MailConsent)  # by a hash of the address


def get_answer(store: KeyValueStore, config: Config, channel: Channel) -> Answer:
    """Return whether the channel's owner has agreed to get mail, as an answer such as "confirmed" or "declined".

    Channels other than mail count as confirmed. So does an address in MAIL_TRUSTED_DOMAINS, until it declines.
    """
    if channel.kind != "mail":
        return "confirmed"
    answer: Answer = "not asked"
    if consent := load_consent(store, channel.where):
        answer = consent.answer
    elif find_unsubscribed_series(store, channel.where) - OPERATOR_SERIES:
        answer = "declined"
    trusted = {domain.lower().removeprefix("@") for domain in config.mail_trusted_domains}
    if answer != "declined" and channel.where.rpartition("@")[2] in trusted:
        return "confirmed"
    return answer


def may_ask_again(store: KeyValueStore, channel: Channel, now: datetime) -> bool:
    """Return whether the channel has not answered its confirmation mail, and may be sent another one now."""
    consent = load_consent(store, channel.where)
    return consent is not None and consent.may_ask_again(now)


def load_consent(store: KeyValueStore, address: str) -> MailConsent | None:
    return CONSENTS.get(store, _key(address))


def find_consent(store: KeyValueStore, key: str, secret: str) -> MailConsent | None:
    """Return the consent record that a confirmation link points to, or None if the key or the secret is wrong.

    key, secret: the last two parts of the link's path.
    """
    consent = CONSENTS.get(store, key)
    if consent is None or not hmac.compare_digest(consent.secret.encode(), secret.encode()):
        return None
    return consent


def set_answer(store: KeyValueStore, address: str, answer: Answer) -> MailConsent:
    """Store the answer of a mail address to the request for consent, and return the updated record.

    A confirmation link that was sent earlier keeps working.
    """
    consent = replace(load_consent(store, address) or _new_consent(address), answer=answer)
    CONSENTS.put(store, _key(address), consent)
    return consent


def ask_for_consent(store: KeyValueStore, config: Config, channel: Channel, user: str, now: datetime) -> None:
    """Mail the link, if the address is new or may be asked again. It needs WEB_ADDRESS. Raises NotDelivered.

    The mail has no text that a user typed, so it can carry neither spam nor the names of clients.
    """
    previous = CONSENTS.get_versioned(store, _key(channel.where))
    consent = previous.record if previous else replace(_new_consent(channel.where), requests=0)
    if not consent.may_ask_again(now):
        return
    consent = replace(consent, requests=consent.requests + 1, asked_at=now)
    entry = CONSENTS.put_if_unchanged(store, _key(consent.address), consent, previous)
    if entry is None:
        return
    message = _write_request(config, consent, user, now)
    try:
        Sender(config).send(message, channel, "", now)
    except NotDelivered:
        if previous:
            CONSENTS.put_if_unchanged(store, entry.key, previous.record, entry)
        else:
            CONSENTS.delete_if_unchanged(store, entry)
        raise


def _write_request(config: Config, consent: MailConsent, user: str, now: datetime) -> Message:
    with use_language(config.digest_language):
        service = gettext(DEFAULT_WEB_NAME) if config.web_name == DEFAULT_WEB_NAME else config.web_name
        subject = gettext("Confirm your address for %(service)s", service=service)
        paragraphs = (
            gettext(
                'The user "%(user)s" of %(service)s wants to send news alerts or the daily digest to %(address)s.',
                user=user,
                service=service,
                address=consent.address,
            ),
            gettext('To receive them, open this link and choose "%(button)s":', button="Confirm"),  # pages are English
            config.web_address.rstrip("/") + consent.path,
            gettext(
                "If you don't want them, ignore this mail. You will get no news, and we will ask at most three times."
            ),
        )
    text = "\n\n".join(paragraphs) + "\n"
    return Message(uuid4().hex, now, "confirmation", subject, text, language=config.digest_language)


def _new_consent(address: str) -> MailConsent:
    return MailConsent(address, secrets.token_hex(SECRET_BYTES), "asked")


def _key(address: str) -> str:
    return blake2b(address.lower().encode(), digest_size=12).hexdigest()
