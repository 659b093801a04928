"""Records the answer of an address that was entered in the browser, and starts the mails that waited for it."""

from contextlib import suppress
from dataclasses import replace

from aggregator.channels import parse_channel
from aggregator.channels.consent import MailConsent, set_answer
from aggregator.digest.sending.recipients import find_recipient, set_first_day
from aggregator.errors import UnknownWatch
from aggregator.index import Index
from aggregator.watch.digest_log import DigestLog
from aggregator.watch.digests import DigestService
from aggregator.watch.drafts import open_days
from aggregator.watch.store import list_watches, update_watch
from aggregator.watch.watch import Watch


def confirm_address(index: Index, address: str) -> MailConsent:
    channel = f"mail:{address}".lower()

    def release(watch: Watch) -> Watch:
        return replace(watch, unconfirmed=tuple(other for other in watch.unconfirmed if other.lower() != channel))

    consent = set_answer(index, address, "confirmed")
    for watch in list_watches(index):
        if release(watch) != watch:
            with suppress(UnknownWatch):  # it has just been deleted
                update_watch(index, watch.name, release)
    return consent


def start_digest(digests: DigestService, address: str, *, has_returned: bool = False) -> None:
    """Let a waiting recipient get the next digest that goes out, and no earlier one. Other addresses are ignored.

    Pass `has_returned` if the recipient has subscribed again. It doesn't get the days that it missed.
    """
    recipient = find_recipient(digests.index, parse_channel(f"mail:{address}"))
    if recipient is None or (recipient.first_day and not has_returned):
        return
    first_day = open_days(digests)[0]
    DigestLog(digests.index, "digest", recipient.channel.text).record_due(first_day)
    set_first_day(digests.index, recipient.channel, first_day)
