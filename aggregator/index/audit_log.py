"""The log of who changed what and when: corrections, people, watches and digests."""

import logging
import secrets
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import count
from typing import Any, NotRequired, TypedDict

from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable, VersionedRecord

log = logging.getLogger(__name__)
MAX_TEXT_CHARS = 1000
_SEQUENCE = count()  # orders the changes that one command makes at the same time


@dataclass(frozen=True, slots=True)
class LoggedChange:
    """One change by one user.

    id: sorts by time. by: the name of a key, or a user of the command line.
    topic: what kind of thing was changed: "story", "event", "person", "watch" or "digest".
    text: what was done, such as 'Paused the watch "Clients"'. It must not quote a story, which may be taken down.
    owner: the name of the only key that may see the entry; empty if every editor may.
    details: JSON values for the code that made the change, such as what is needed to undo it.
    undone, undone_by: when it was undone, and by whom.
    """

    id: str
    at: datetime
    by: str
    topic: str
    text: str
    owner: str = ""
    details: Mapping[str, Any] = field(default_factory=dict)
    undone: datetime | None = None
    undone_by: str = ""


LOGGED_CHANGES = EntryTable.of_dataclass("change", LoggedChange)  # by id


class CorrectionAnnouncement(TypedDict):
    """The entry that every correction changes. at: when, in ISO 8601. Earlier releases didn't record that."""

    token: str
    at: NotRequired[str]


LAST_CORRECTION, LAST_CORRECTION_KEY = EntryTable[CorrectionAnnouncement].of_json("last_correction"), "token"


def log_change(
    store: KeyValueStore,
    now: datetime,
    by: str,
    topic: str,
    text: str,
    *,
    owner: str = "",
    details: Mapping[str, Any] | None = None,
) -> LoggedChange:
    """Add an entry to the log. Raises IndexUnavailable."""
    while True:
        change_id = f"{id_prefix(now)}-{next(_SEQUENCE) % 0x10000:04x}{secrets.token_hex(1)}"
        change = LoggedChange(change_id, now, by, topic, text[:MAX_TEXT_CHARS], owner, details or {})
        if LOGGED_CHANGES.add(store, change_id, change):
            log.info("changed a %s by=%s id=%s", topic, by, change_id)
            return change


def announce_correction(store: KeyValueStore) -> None:
    """Have every web server drop its cache. Call it when a correction or a takedown has become searchable."""
    announcement: CorrectionAnnouncement = {"token": secrets.token_hex(8), "at": datetime.now(UTC).isoformat()}
    LAST_CORRECTION.put(store, LAST_CORRECTION_KEY, announcement)


def load_last_correction(store: KeyValueStore) -> VersionedRecord[CorrectionAnnouncement] | None:
    """Return what `announce_correction` last stored, whose version grows with each call, or None before the first."""
    return LAST_CORRECTION.get_versioned(store, LAST_CORRECTION_KEY)


def last_correction_time(store: KeyValueStore) -> datetime | None:
    """Return when `announce_correction` was last called, or None if that is not known."""
    announcement = LAST_CORRECTION.get(store, LAST_CORRECTION_KEY)
    if announcement is None or "at" not in announcement:
        return None
    return datetime.fromisoformat(announcement["at"])


def id_prefix(at: datetime) -> str:
    """Return the prefix of the ids of changes logged at this time. The ids of earlier changes sort before it."""
    return f"{at.astimezone(UTC):%Y%m%d%H%M%S%f}"


def save_change(store: KeyValueStore, change: LoggedChange) -> LoggedChange:
    """Replace the entry that has the same id."""
    LOGGED_CHANGES.put(store, change.id, change)
    return change


def load_changes(store: KeyValueStore, viewer: str | None = None) -> list[LoggedChange]:
    """Return the logged changes that the key named *viewer* may see, newest first.

    A *viewer* of None stands for the operator, who sees all of them.
    """
    changes = reversed(LOGGED_CHANGES.read(store).values())
    return [change for change in changes if viewer is None or change.owner in ("", viewer)]
