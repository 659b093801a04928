"""Keeps a signed-in user from mailing strangers: addresses confirm first, and each key has a daily limit."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Literal, TypedDict

from aggregator.channels import Channel
from aggregator.channels.consent import ask_for_consent, get_answer, may_ask_again
from aggregator.channels.message import NotDelivered
from aggregator.errors import BadInput
from aggregator.utils.store.table import EntryTable
from aggregator.watch import Watch
from aggregator.web.context import AppContext
from aggregator.web.requests.api_keys import ApiKey
from aggregator.web.requests.dependencies import digest_service

KIND = "allowance"  # of the entries in the key-value store
DAILY_LIMIT = 20  # of each kind of message, for one key
MessageKind = Literal["test messages", "confirmation mails"]


class DailyCount(TypedDict):
    """How many messages of one kind a key has sent on a day, which is in ISO 8601."""

    day: str
    count: int


DAILY_COUNTS = EntryTable[DailyCount].of_json(KIND)  # by the name of the key and the kind of message


def count_messages(context: AppContext, key: ApiKey, kind: MessageKind, count: int) -> None:
    """Count messages before they are sent. A negative count takes back those that could not be sent.

    Raises BadInput, and counts nothing, if they would exceed today's limit.
    """
    today = context.now().day("today").isoformat()

    def add(stored: DailyCount | None) -> DailyCount:
        used = stored["count"] if stored and stored["day"] == today else 0
        if used + count > DAILY_LIMIT:
            raise BadInput(f"a key can send {DAILY_LIMIT} {kind} a day, and yours has sent {used}; try again tomorrow")
        return {"day": today, "count": max(used + count, 0)}

    DAILY_COUNTS.update_or_create(context.index, f"{key.name} {kind}", add)


def with_unconfirmed(context: AppContext, watch: Watch, stored: Watch | None) -> Watch:
    """Return the watch with `unconfirmed` set to its new and waiting addresses that have not confirmed.

    Raises BadInput.
    """
    accepted = set(stored.channels) - set(stored.unconfirmed) if stored else set()
    others = [channel for channel in watch.parsed_channels if channel.text not in accepted]
    waiting = [channel for channel in others if get_answer(context.index, context.config, channel) != "confirmed"]
    for channel in waiting:
        if stored is None or channel.text not in stored.channels:
            require_web_address(context, channel)
    return replace(watch, unconfirmed=tuple(channel.text for channel in waiting))


def ask_recipients(context: AppContext, key: ApiKey, watch: Watch) -> Iterator[str]:
    """Send a confirmation mail to the waiting addresses that have never had one. Yields error messages."""
    for channel in watch.parsed_channels:
        if channel.text in watch.unconfirmed:
            try:
                ask_once(context, key, channel)
            except BadInput as error:
                yield str(error)


def allow_test_mail(context: AppContext, key: ApiKey, channel: Channel) -> None:
    """Count a test of the digest. Raises BadInput if it may not be sent; a new address is then asked to confirm."""
    answer = get_answer(context.index, context.config, channel)
    if answer == "confirmed" or channel in digest_service(context).recipients(context.now().day("today")):
        count_messages(context, key, "test messages", 1)
        return
    if answer == "declined":
        raise BadInput(f"{channel.label} has unsubscribed")
    _ask(context, key, channel, again=True)
    raise BadInput(f"{channel.label} got a mail with a link, and must confirm there first")


def ask_once(context: AppContext, key: ApiKey, channel: Channel) -> None:
    """Send a confirmation mail to an address that has never had one. Raises BadInput."""
    _ask(context, key, channel)


def ask_again(context: AppContext, key: ApiKey, channel: Channel) -> None:
    """Repeat a confirmation mail that was lost. Raises BadInput."""
    if not may_ask_again(context.index, channel, context.now().now):
        raise BadInput(f"nothing was sent to {channel.label}: an address is asked once a day, and three times in all")
    _ask(context, key, channel, again=True)


def _ask(context: AppContext, key: ApiKey, channel: Channel, *, again: bool = False) -> None:
    is_new = get_answer(context.index, context.config, channel) == "not asked"
    if not is_new and not (again and may_ask_again(context.index, channel, context.now().now)):
        return
    require_web_address(context, channel)
    try:
        count_messages(context, key, "confirmation mails", 1)
        ask_for_consent(context.index, context.config, channel, key.name, context.now().now)
    except (BadInput, NotDelivered) as error:
        if isinstance(error, NotDelivered):
            count_messages(context, key, "confirmation mails", -1)
        raise BadInput(f"the confirmation mail was not sent to {channel.label}: {error}") from None


def require_web_address(context: AppContext, channel: Channel) -> None:
    """Raise BadInput if the address can't be sent a link to confirm."""
    if not context.config.web_address:
        raise BadInput(
            f"{channel.label} must confirm through a link, but this server doesn't know its own address; "
            "ask the operator to set WEB_ADDRESS, or to list the domain in MAIL_TRUSTED_DOMAINS"
        )
