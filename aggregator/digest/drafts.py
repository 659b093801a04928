"""The draft of the next digest: which day it is for, adding clipped events to it, and sending it early."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date, timedelta
from uuid import uuid4

from aggregator.channels import Channel, parse_channel
from aggregator.digest.contents.edition import Edition
from aggregator.digest.delivery import DigestOutcome, send_digest
from aggregator.digest.editing.edits import DRAFTS, DigestEdits, current_events, load_edits, update_edits
from aggregator.digest.receivers import list_missed_days
from aggregator.digest.sending.outbox import Outbox
from aggregator.digest.sending.recipients import find_recipient, set_first_day
from aggregator.digest.service import DigestService
from aggregator.digest.unsent import list_unsent
from aggregator.errors import BadInput
from aggregator.index.query.nodes import Everything
from aggregator.utils.store.table import EntryTable

ONE_DAY = timedelta(days=1)
_HAS_CLIPS = EntryTable[bool].read_only(DRAFTS.kind, lambda edits: bool(edits.get("added")))


def open_days(digests: DigestService) -> list[date]:
    """Return the days whose digests can be edited, the next one to go out first. Tomorrow is always among them."""
    today = digests.clock.day("today")
    days = [day for day in (today - ONE_DAY, today) if digests.is_open(day)]
    if days and days[0] < today and not _has_stories(digests, days[0]):
        del days[0]
    return [*days, today + ONE_DAY]


def start_digest(digests: DigestService, address: str, *, has_returned: bool = False) -> None:
    """Let a waiting recipient get the next digest that goes out, and no earlier one. Other addresses are ignored.

    Pass `has_returned` if the recipient has subscribed again. It doesn't get the days that it missed.
    """
    recipient = find_recipient(digests.index, parse_channel(f"mail:{address}"))
    if recipient is None or (recipient.first_day and not has_returned):
        return
    first_day = open_days(digests)[0]
    digests.delivery_log(recipient.channel).record_due(first_day)
    set_first_day(digests.index, recipient.channel, first_day)


def find_missed_days(digests: DigestService, day: date) -> list[date]:
    """Return the days before this one that have stories, and whose digest a recipient has yet to get."""
    if day > digests.clock.day("today"):  # its digest can't be sent yet
        return []
    return [other for other in list_missed_days(digests, day) if _has_stories(digests, other)]


def _has_stories(digests: DigestService, day: date) -> bool:
    return any(digests.index.timeline(Everything(), digests.clock.span(day)))


def list_clips(digests: DigestService) -> tuple[str, ...]:
    """Return the events that editors have added to the next digest, and have not dropped since."""
    today = digests.clock.day("today")
    keys = [day.isoformat() for day in (today - ONE_DAY, today, today + ONE_DAY)]
    # Every page of an editor asks this, and finding the next digest takes several requests.
    if not any(_HAS_CLIPS.read(digests.index, keys).values()):
        return ()
    edits = load_edits(digests.index, open_days(digests)[0]) or DigestEdits()
    return tuple(event for event in edits.added if event not in edits.dropped)


def change_clips(digests: DigestService, added: Collection[str], removed: Collection[str] = ()) -> None:
    """Put the events of stories into the next digest, or take them out. Raises BadInput unless all fit."""
    events = current_events(digests.index, (*added, *removed))

    def change(edits: DigestEdits) -> DigestEdits:
        for id in removed:
            edits = edits.unclip(events.get(id, id))
        for id in added:
            if id in events:
                edits = edits.add(events[id])
        return edits

    if events:
        update_edits(digests.index, open_days(digests)[0], change, list(added))


def send_draft(digests: DigestService, day: date, *, alone: bool = False) -> list[DigestOutcome]:
    """Send a digest to its recipients now, even if its day isn't over. Later stories go into the next one.

    alone: leave the days that a recipient has missed to the next digest. Raises BadInput, BadSetting.
    """
    if day > digests.clock.day("today"):
        raise BadInput(f"{day} has not begun; its digest can be sent from that day on")
    if digests.is_open(day):
        update_edits(digests.index, day, lambda edits: edits)  # so that a stored digest is composed again
    recipients = digests.recipients(day)
    outcomes = list(send_digest(digests, day, recipients, early=True, alone=alone))
    return outcomes + list_unsent(digests, day, recipients, outcomes)


def send_test_digest(digests: DigestService, edition: Edition, channel: Channel) -> None:
    """Send a test copy of a digest to one channel, with "[test]" in its subject. Raises NotDelivered.

    Nothing is recorded, so the recipient also gets the real digest.
    """
    outbox = Outbox(digests.index, digests.config)
    message = outbox.build_message(edition, with_picture=channel.kind == "mail")
    test = replace(message, id=uuid4().hex, at=digests.now, subject=f"[test] {message.subject}")
    outbox.sender.send(test, channel, "", digests.now)
