"""The draft of the next digest: which day it is for, adding clipped events to it, and sending it early."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date, timedelta
from uuid import uuid4

from aggregator.channels import Channel, Sender
from aggregator.digest import Edition
from aggregator.digest.edits import DigestEdits, current_events, update_edits
from aggregator.errors import BadInput
from aggregator.index.query.nodes import Everything
from aggregator.watch.digests import DigestOutcome, DigestService

ONE_DAY = timedelta(days=1)


def open_days(digests: DigestService) -> list[date]:
    """The days whose digests can be edited, the next one to go out first. Tomorrow is always among them."""
    today = digests.clock(None).day("today")
    days = [day for day in (today - ONE_DAY, today) if digests.is_open(day)]
    if days and days[0] < today and not _has_stories(digests, days[0]):
        del days[0]
    return [*days, today + ONE_DAY]


def find_missed_days(digests: DigestService, day: date) -> list[date]:
    """Return the days before this one that have stories, and whose digest a recipient has yet to get."""
    if day > digests.clock(None).day("today"):  # its digest can't be sent yet
        return []
    return [other for other in digests.list_missed_days(day) if _has_stories(digests, other)]


def _has_stories(digests: DigestService, day: date) -> bool:
    return any(digests.index.timeline(Everything(), digests.clock(None).span(day)))


def change_clips(digests: DigestService, added: Collection[str], removed: Collection[str] = ()) -> None:
    """Put events into the next digest, or take them out again. Raises BadInput, and changes nothing, unless all fit."""
    events = current_events(digests.index, (*added, *removed))

    def change(edits: DigestEdits) -> DigestEdits:
        for id in removed:
            edits = edits.unclip(events.get(id, id))
        for id in added:
            if id in events:
                edits = edits.add(events[id])
        return edits

    if events:
        update_edits(digests.index, open_days(digests)[0], change)


def send_draft(digests: DigestService, day: date, *, alone: bool = False) -> list[DigestOutcome]:
    """Send a digest to its recipients now, even if its day isn't over. Later stories go into the next one.

    alone: leave the days that a recipient has missed to the next digest. Raises BadInput, BadSetting.
    """
    if day > digests.clock(None).day("today"):
        raise BadInput(f"{day} has not begun; its digest can be sent from that day on")
    if digests.is_open(day):
        update_edits(digests.index, day, lambda edits: edits)  # so that a stored digest is composed again
    return list(digests.send(day, None, digests.recipients(day), early=True, alone=alone))


def send_test_digest(digests: DigestService, edition: Edition, channel: Channel) -> None:
    """Nothing is recorded, so the recipient also gets the real digest. Raises NotDelivered."""
    message = digests.message(edition, with_picture=channel.kind == "mail")
    test = replace(message, id=uuid4().hex, at=digests.now, subject=f"[test] {message.subject}")
    Sender(digests.config, subscriptions=digests.index).send(test, channel, "", digests.now)
