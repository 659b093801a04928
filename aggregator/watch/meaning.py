"""Reads the queries of watches. Nobody is there to see how a query was taken, so nothing in it may be guessed."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache
from typing import TYPE_CHECKING, Self
from zoneinfo import ZoneInfo

from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.query.fields import Lookup
from aggregator.query.nodes import Between, Everything, Node, conditions
from aggregator.query.parser import ParsedQuery
from aggregator.search.address import is_address
from aggregator.search.lookup import lookup
from aggregator.search.meaning import Chip
from aggregator.search.reading import typed
from aggregator.search.searcher import has_words
from aggregator.search.times import doubtful, parted
from aggregator.text.days import Clock

if TYPE_CHECKING:
    from aggregator.people import Gazetteer


EVERYTHING = Everything()


@dataclass(frozen=True, slots=True)
class Standing:
    """The meaning of a saved query. A story must have all parts of it.

    people: who was recognised in the words, to be shown to the user. parsed, chips: the query before names were
    recognised in it, and these names. notes: what was left out, as sentences.
    """

    node: Node
    people: tuple[str, ...] = ()
    parsed: Node = EVERYTHING
    chips: tuple[Chip, ...] = ()
    notes: tuple[str, ...] = ()


@dataclass(frozen=True)
class Meanings:
    """Reads queries.

    gazetteer: is called when the first name is looked up. lookup: says what names and times mean.
    """

    gazetteer: Callable[[], "Gazetteer"]
    lookup: Lookup
    now: datetime

    @classmethod
    def of(cls, config: Config, now: datetime, index: Index | None = None) -> Self:
        """Uses the people and the time zone of the settings. index: as in `by`."""

        @cache
        def known() -> "Gazetteer":
            from aggregator.people import load  # takes longer than to list watches

            return load(config.people_file)

        return cls.by(known, Clock(ZoneInfo(config.timezone), now), index)

    @classmethod
    def by(cls, gazetteer: Callable[[], "Gazetteer"], clock: Clock, index: Index | None = None) -> Self:
        """Uses these people. index: whose sites are found by the names of their outlets."""
        return cls(gazetteer, lookup(gazetteer, clock.period, index), clock.now)

    def read(self, query: str) -> Standing:
        """The meaning of a query. Raises BadInput with the reason if a part is not taken as it is written."""
        return standing(query, self.gazetteer, self.lookup, self.now)


def standing(text: str, gazetteer: Callable[[], "Gazetteer"], lookup: Lookup, now: datetime) -> Standing:
    """The meaning of a query. Raises BadInput with the reason if a part is not taken as it is written."""
    if is_address(text):
        raise BadInput(f"{text.strip()[:200]!r} finds one story, which is no news; write words of its headline")
    parsed, notes = _lasting(text, lookup, now)
    if parsed.notes:
        raise BadInput(f"the query {text[:200]!r} is not kept as it is: {' '.join(parsed.notes)}")
    if isinstance(parsed.node, Everything):
        raise BadInput("the query asks for every story; name somebody or something")
    if not has_words(parsed.node):
        return Standing(parsed.node, parsed=parsed.node, notes=notes)
    from aggregator.search.names import Names
    from aggregator.search.understanding import understood  # loading all people takes longer than most queries

    meant = understood(parsed, Names(gazetteer()), now)
    told = (f"{chip.text}: {', '.join(name for _, name in chip.people[:3])}" for chip in meant.chips if chip.is_used)
    return Standing(meant.node, tuple(told), parsed.node, meant.chips, notes)


def _lasting(text: str, lookup: Lookup, now: datetime) -> tuple[ParsedQuery, tuple[str, ...]]:
    """The query without the time that its words name, and a note on it: what is new is always of the present.

    Raises BadInput for a time that is over.
    """
    found = parted(text, lookup.when)
    if found is None:
        parsed = typed(text, lookup)
        if any(isinstance(part, Between) and part.end and part.end <= now for part in conditions(parsed.node)):
            raise BadInput(f"nothing that is new can be of the time in {text[:200]!r}; leave it out")
        return replace(parsed, notes=(*parsed.notes, *doubtful(text, lookup.when))), ()
    if found.between.end and found.between.end <= now:
        raise BadInput(
            f"nothing that is new can be of {found.said!r}, so the watch would never tell anything; leave it out "
            "(in quotes it is looked for as words)"
        )
    return typed(found.rest, lookup), (f"{found.said!r} is left out, because a watch tells only of what is new.",)
