"""Records the answer of an address that was entered in the browser, and starts the watches that waited for it."""

from contextlib import suppress
from dataclasses import replace

from aggregator.channels.consent import MailConsent, set_answer
from aggregator.errors import UnknownWatch
from aggregator.index import Index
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
