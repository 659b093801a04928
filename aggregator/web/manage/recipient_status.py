"""What the pages say about each recipient of the digest."""

from dataclasses import dataclass
from datetime import date

from aggregator.channels import Channel
from aggregator.channels.consent import get_answer, may_ask_again
from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.digest.rendering.render import format_day
from aggregator.digest.sending.log import DigestLog
from aggregator.digest.sending.recipients import DigestRecipient, digest_channels, load_recipients
from aggregator.web.context import AppContext


@dataclass(frozen=True, slots=True)
class RecipientStatus:
    """text: a sentence on what the recipient gets. is_problem: it gets no digest now.

    added_by: the name of a key; empty for an entry of DIGEST_TO. action: the label of a button that starts it, if any.
    """

    channel: Channel
    text: str
    is_problem: bool = False
    added_by: str = ""
    action: str = ""


def is_configured(context: AppContext, channel: Channel) -> bool:
    """Return whether a mail address is in DIGEST_TO."""
    return any(channel.is_same_mailbox(other) for other in digest_channels(context.config))


def describe_recipients(context: AppContext) -> list[RecipientStatus]:
    """Return the status of each entry of DIGEST_TO, and then of each address that an editor added."""
    configured = [_describe_active(context, channel) for channel in digest_channels(context.config)]
    return configured + [_describe_added(context, recipient) for recipient in load_recipients(context.index)]


def _describe_added(context: AppContext, recipient: DigestRecipient) -> RecipientStatus:
    channel, added_by = recipient.channel, recipient.added_by
    if is_configured(context, channel):
        return RecipientStatus(channel, "It is also in DIGEST_TO, and gets one copy.", added_by=added_by)
    if recipient.first_day:
        return _describe_active(context, channel, added_by, recipient.first_day)
    match get_answer(context.index, context.config, channel):
        case "not asked":
            text, action = "It has not been asked to confirm yet.", "Send the confirmation"
        case "asked":
            text = "It gets nothing until it confirms the mail that it was sent."
            action = "Send the confirmation again" if may_ask_again(context.index, channel, context.now().now) else ""
        case "declined":
            text, action = "It has declined.", ""
        case "confirmed":
            text, action = "It needs no confirmation any more, but has not been started.", "Start sending"
    return RecipientStatus(channel, text, True, added_by, action)


def _describe_active(
    context: AppContext, channel: Channel, added_by: str = "", first_day: date | None = None
) -> RecipientStatus:
    if has_unsubscribed(context.index, "digest", channel):
        return RecipientStatus(channel, "It has unsubscribed.", True, added_by)
    if DigestLog(context.index, "digest", channel.text).is_failing():
        return RecipientStatus(channel, "The last delivery failed.", True, added_by)
    if first_day and first_day >= context.now().day("today"):
        return RecipientStatus(channel, f"Its first digest has the news of {format_day(first_day)}.", False, added_by)
    return RecipientStatus(channel, "It gets the digest.", False, added_by)
