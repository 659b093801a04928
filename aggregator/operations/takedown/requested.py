"""Records all that `forget` was asked for in one step, before it looks for the stories.

A takedown can't be put in force that early, because a crawl that ends would then delete its story before we know the
story's other URLs. And recording one takedown after the other could be cut off in the middle of a list.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from uuid import uuid4

from aggregator.index.base import Index
from aggregator.index.takedowns import Takedown
from aggregator.utils.store.entries import MAX_VALUE_BYTES
from aggregator.utils.store.table import EntryTable

MAX_TARGETS_BYTES = MAX_VALUE_BYTES - 1024  # the rest of an entry is for the date and the user


@dataclass(frozen=True, slots=True)
class TakedownRequest:
    """The URLs, or the site, of one command that are not in force yet. The other fields are those of `Takedown`."""

    targets: tuple[str, ...]
    is_site: bool
    at: datetime
    by: str
    reason: str


REQUESTS = EntryTable.of_dataclass("takedown-request", TakedownRequest)


def record_request(index: Index, takedowns: Sequence[Takedown]) -> list[Takedown]:
    """Record the takedowns of one command, and return them as repeats of any request that was cut off."""
    earlier = load_requested(index)
    first = takedowns[0]
    max_bytes = MAX_TARGETS_BYTES - len(json.dumps(first.reason))
    for targets in _split_to_fit((takedown.what for takedown in takedowns), max_bytes):
        REQUESTS.put(index, uuid4().hex, TakedownRequest(targets, first.is_site, first.at, first.by, first.reason))
    return [as_repeat(takedown, earlier.get(takedown.key)) for takedown in takedowns]


def load_requested(index: Index) -> dict[str, Takedown]:
    """Return the takedowns that a command was asked for and has not recorded yet, by their key."""
    takedowns: dict[str, Takedown] = {}
    for request in sorted(REQUESTS.read(index).values(), key=lambda request: request.at):
        for target in request.targets:
            takedown = Takedown(target, request.is_site, request.at, request.by, request.reason, is_unfinished=True)
            takedowns[takedown.key] = as_repeat(takedown, takedowns.get(takedown.key))
    return takedowns


def discard_requested(index: Index, targets: Collection[str]) -> None:
    """Take URLs or a site out of all requests, because they are now in force or no longer wanted."""
    unwanted = set(targets)

    def discard(request: TakedownRequest) -> TakedownRequest | None:
        remaining = tuple(target for target in request.targets if target not in unwanted)
        return None if remaining == request.targets else replace(request, targets=remaining)

    for key in REQUESTS.read(index):
        request = REQUESTS.update(index, key, discard)
        if request and not request.targets:
            REQUESTS.delete(index, key)


def as_repeat(takedown: Takedown, earlier: Takedown | None) -> Takedown:
    """Return a takedown with the date and the user of an earlier try, and with its reason unless it has a new one."""
    if earlier is None:
        return takedown
    return replace(takedown, at=earlier.at, by=earlier.by, reason=takedown.reason or earlier.reason)


def _split_to_fit(targets: Iterable[str], max_bytes: int) -> Iterator[tuple[str, ...]]:
    """Yield as many targets at once as fit into an entry, which is about 600 ordinary URLs."""
    batch: list[str] = []
    size_bytes = 0
    for target in targets:
        target_bytes = len(json.dumps(target)) + len(",")
        if batch and size_bytes + target_bytes > max_bytes:
            yield tuple(batch)
            batch, size_bytes = [], 0
        batch.append(target)
        size_bytes += target_bytes
    yield tuple(batch)
