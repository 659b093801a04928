"""One round over all watches: find what is new, store it as bulletins, and send them."""

import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial
from math import ceil
from zoneinfo import ZoneInfo

from aggregator.channels import Message, Sender, parse_channel
from aggregator.config import Config
from aggregator.errors import AggregatorError, BadInput, IndexUnavailable
from aggregator.index import Index
from aggregator.watch.bulletin import Alert, Bulletin, Delivery, Outgoing, Past
from aggregator.watch.events import Events
from aggregator.watch.finding import News, find
from aggregator.watch.following import people_of
from aggregator.watch.ledger import Book, Lost, read
from aggregator.watch.ledger import latest as latest
from aggregator.watch.ledger import parked as parked
from aggregator.watch.meaning import Meanings
from aggregator.watch.posting import Post
from aggregator.watch.printed import printed
from aggregator.watch.store import keys, named, watches
from aggregator.watch.watch import Watch

MOST_ALERTS = 12  # alerts in one bulletin; the others are in the next
MOST_BULLETINS = 3  # bulletins of a watch in one round


@dataclass(frozen=True)
class Account:
    """The result of a round.

    told: events.
    waiting: watches in their quiet hours.
    busy: watches that another process has claimed.
    parked: channels that were given up, as "NAME CHANNEL: why".
    later: channels that failed a while ago and for which messages wait, a sentence each.
    faults: what went wrong, a sentence each.
    """

    watches: int = 0
    waiting: int = 0
    busy: int = 0
    told: int = 0
    delivered: int = 0
    failed: int = 0
    parked: tuple[str, ...] = ()
    later: tuple[str, ...] = ()
    faults: tuple[str, ...] = ()


@dataclass
class Round:
    """What the watches of one round share."""

    index: Index
    config: Config
    now: datetime
    sender: Sender
    meanings: Meanings
    events: Events
    started_s: float = field(default_factory=time.monotonic)

    @classmethod
    def of(cls, index: Index, config: Config, now: datetime) -> "Round":
        """A round that begins now."""
        events = Events(index, ZoneInfo(config.timezone))
        return cls(index, config, now, Sender(config), Meanings.of(config, now, index), events)

    def hour(self) -> datetime:
        """The present time. A round may take minutes."""
        return self.now + timedelta(seconds=time.monotonic() - self.started_s)

    def printed(self, watch: Watch, bulletin: Bulletin) -> Message:
        """The message of a bulletin."""
        return printed(bulletin, self.config.web_address, watch.timezone, watch.query)

    def found(self, watch: Watch, past: Past, states: Mapping[str, str]) -> News:
        """What a watch has to tell. Raises BadInput if its query is no longer understood, or finds nothing new ever."""
        node = self.meanings.read(watch.query).node
        if (people := {*people_of(node)}) and people <= (retired := self.meanings.gazetteer().retired).keys():
            names = ", ".join(sorted(retired[id].person.name for id in people))
            raise BadInput(
                f"no new story is tagged with {names}, retired by `aggregator people retire`; give another --query to "
                f"`aggregator watch change {watch.name}`, or remove the watch"
            )
        return find(self.events, watch, node, past, states, self.now)


def check(index: Index, config: Config, now: datetime, names: Collection[str] = ()) -> Account:
    """One round: find what is new, and send what is pending. names: only these watches; else all that are not paused.

    Several processes may do it at once. Raises UnknownWatch, IndexUnavailable.
    """
    index.refresh()  # so that the stories of one event are told together
    turn = Round.of(index, config, now)
    account = Account()
    for watch in _wanted(index, names):
        account = replace(account, watches=account.watches + 1)
        try:
            account = _checked(turn, watch, account)
        except Lost:
            account = replace(account, busy=account.busy + 1)
        except IndexUnavailable:
            raise
        except AggregatorError as error:
            account = replace(account, faults=(*account.faults, f"{watch.name}: {error}"))
    faults = (*account.faults, *([f"no mail is sent: {turn.sender.fault}"] if turn.sender.fault else []))
    return replace(account, faults=faults, parked=tuple(parked(index, names)))


def preview(index: Index, config: Config, now: datetime, names: Collection[str] = ()) -> Iterator[Message]:
    """The messages that a round would send now, whatever the pace and the quiet hours. Nothing is stored or sent."""
    turn = Round.of(index, config, now)
    for watch in _wanted(index, names):
        slots = read(index, watch.name)
        past = Past([slot.outgoing.bulletin for slot in slots])
        number = slots[-1].outgoing.bulletin.number + 1 if slots else 1
        found = turn.found(watch, past, {})
        if found.alerts and watch.pace != "digest":
            yield turn.printed(watch, Bulletin(watch.name, number, now, found.alerts[:MOST_ALERTS]))


def _wanted(index: Index, names: Collection[str]) -> list[Watch]:
    wanted = [named(index, name) for name in names] if names else watches(index)
    return [watch for watch in wanted if not watch.is_paused]


def _checked(turn: Round, watch: Watch, account: Account) -> Account:
    if watch.is_quiet(turn.now):
        return replace(account, waiting=account.waiting + 1)
    book = Book.claim(turn.index, watch.name, turn.hour())
    if book is None:
        return replace(account, busy=account.busy + 1)
    try:
        told = _told(turn, watch, book) if watch.may_tell(turn.now, book.last) else 0
        post = Post(turn.sender, watch, keys(turn.index, watch.name), partial(turn.printed, watch), turn.now, turn.hour)
        post.deliver(book)
    finally:
        _release(book)
    return replace(
        account,
        told=account.told + told,
        delivered=account.delivered + post.delivered,
        failed=account.failed + post.failed,
        later=(*account.later, *_later(watch, post, turn.now)),
    )


def _later(watch: Watch, post: Post, now: datetime) -> Iterator[str]:
    for channel, retry in post.later.items():
        minutes = ceil((retry - now) / timedelta(minutes=1))
        yield (
            f"{watch.name}: {parse_channel(channel).shown} failed before and is tried again in {minutes} min; "
            f"`aggregator watch resume {watch.name}` has the next check try it"
        )


def _told(turn: Round, watch: Watch, book: Book) -> int:
    """Store bulletins for what there is to tell. Returns the number of events."""
    found = turn.found(watch, book.past, book.ledger.states)
    left, told = list(found.alerts), 0
    for _ in range(MOST_BULLETINS):
        count = _kept(turn, watch, book, left) if left else 0
        told, left = told + count, left[count:]
    waiting = {alert.cluster for alert in left}
    looked = {cluster: state for cluster, state in found.states.items() if cluster not in waiting}
    book.amend(lambda ledger: ledger.with_states(looked))
    return told


def _kept(turn: Round, watch: Watch, book: Book, alerts: Sequence[Alert]) -> int:
    """Store a bulletin with the first of these alerts, as many as fit. Returns how many."""
    deliveries = tuple(map(Delivery, watch.channels))
    for count in range(min(len(alerts), MOST_ALERTS), 0, -1):
        bulletin = Bulletin(watch.name, book.number, turn.now, tuple(alerts[:count]))
        try:
            book.add(Outgoing(bulletin, deliveries))
        except BadInput:
            if count == 1:
                raise
            continue
        return count
    return 0


def _release(book: Book) -> None:
    """Give up the claim, unless another process has taken it."""
    with suppress(Lost):
        book.release()
