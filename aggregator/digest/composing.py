"""Composes the digest of a day, and keeps it so that it does not change later."""

from collections.abc import Callable
from datetime import date, datetime

from aggregator.digest import faces
from aggregator.digest.changes import changes
from aggregator.digest.edition import Edition
from aggregator.digest.events import choose
from aggregator.digest.gathered import EVERYTHING, Gathered, gather
from aggregator.digest.order import ANYBODY, Reader
from aggregator.digest.sections import name, ranked, section
from aggregator.digest.written import Shelf, Written
from aggregator.index.base import Index
from aggregator.query.nodes import Node
from aggregator.text.days import Clock

SECTIONS = 40  # celebrities with a section; further ones are only named


def nobody(_: str) -> bool:
    """The `is_known` of a digest that knows nobody."""
    return False


def compose(
    index: Index,
    gathered: Gathered,
    *,
    per_person: int,
    is_known: Callable[[str], bool] = nobody,
    reader: Reader = ANYBODY,
) -> Edition:
    """The digest of a day. The same index and stories always give the same digest.

    per_person: most stories in a section. is_known: whether it is decided who a name is; such a person is no newcomer.
    reader: decides the order of the events.
    A digest for some celebrities or for a watch has no trends and no newcomers. One of leading events has neither
    trends nor returns.
    """
    named, chosen = ranked(gathered), choose(index, gathered, reader)
    zone = gathered.clock.zone
    return Edition(
        day=gathered.day,
        timezone=str(zone),
        until=gathered.end,
        stories=len(gathered.stories),
        duplicates=len(gathered.copies),
        sections=tuple(section(person, told, zone, per_person) for person, told in named[:SECTIONS]),
        others=tuple((name(person, told), len(told)) for person, told in named[SECTIONS:]),
        people=gathered.people,
        changes=changes(index, gathered),
        events=chosen.events,
        also=chosen.also,
        left_out=chosen.left_out,
        trends=() if gathered.is_chosen or gathered.left is not None else faces.trends(index, gathered),
        returns=() if gathered.left is not None else faces.returns(index, gathered, named),
        newcomers=() if gathered.is_chosen else faces.newcomers(index, gathered, is_known),
        watch=gathered.watch,
    )


def composed(
    index: Index,
    shelf: Shelf,
    day: date,
    clock: Clock,
    *,
    per_person: int,
    is_known: Callable[[str], bool] = nobody,
    reader: Reader = ANYBODY,
    query: Node = EVERYTHING,
) -> Written:
    """The digest of a day from the index as it is now. What other digests of the shelf told of is left out.

    query: the query of the shelf's watch.
    """
    watch = shelf.watch[0] if shelf.watch else ""
    gathered = gather(index, day, clock, shelf.people, shelf.told(day), watch=watch, query=query)
    return Written.of(compose(index, gathered, per_person=per_person, is_known=is_known, reader=reader), gathered)


def written(
    shelf: Shelf,
    day: date,
    now: datetime,
    make: Callable[[], Written],
    *,
    anew: bool = False,
    keeps: bool = True,
    renews: bool = True,
) -> tuple[Written, bool]:
    """(the digest of a day, whether it was written before). If it was not, `make` composes it, and it is kept if the
    day is over.

    renews: compose an empty one again, because the stories of its day may have come since. anew: compose it in any
    case. Raises BadInput.
    """
    before = None if anew else shelf.written(day)
    if before and not (renews and before.edition.is_empty):
        return before, True
    made = make()
    if keeps and now >= made.edition.until:
        shelf.keep(made)
    return made, False
