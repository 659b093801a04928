"""What names and times mean, in a query and in the filters beside it: the same for commands, watches and the web."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING

from aggregator.errors import BadInput
from aggregator.index import Index, Search
from aggregator.index.queries.fields import Lookup, Period
from aggregator.index.queries.nodes import Between, Exact, ExactField, Node, any_of, both
from aggregator.search.saying import Speaker
from aggregator.search.sites import authors, called, is_name, kept
from aggregator.search.sites import outlets as outlets
from aggregator.text.days import Clock
from aggregator.text.languages import language_code

if TYPE_CHECKING:
    from aggregator.people import Gazetteer

_POSSESSIVE = re.compile(r"['’]s?$")
NEAREST = 3  # known names that are offered in place of an unknown one


def outlet_name(id: str) -> str:
    """The name of the outlet that has this id or name. Returns the text itself if no outlet has it."""
    known = outlets().called(id)
    return outlets().entries[known].name if known else id


def lookup(
    gazetteer: Callable[[], "Gazetteer"], when: Callable[[str], Period | None], index: Index | None = None
) -> Lookup:
    """A lookup for queries. It reads the gazetteer and the outlets when the first name is looked up.

    index: whose sites are found by the names of their outlets.
    """
    return Lookup(
        lambda name: gazetteer().meant(name),
        lambda name: gazetteer().nearest(name, NEAREST),
        lambda name: outlets().called(name),
        when,
        partial(called, index) if index else None,
        partial(is_name, index) if index else None,
        partial(authors, index) if index else None,
    )


def speaker(clock: Clock, person: Callable[[str], str], index: Index) -> Speaker:
    """Says what queries ask for. person: the name by id."""
    names = kept(index)
    return Speaker(clock, person, lambda site: names.get(site, site), outlet_name)


def naming(name: str, gazetteer: "Gazetteer", index: Index) -> Node | None:
    """The stories that name the people whom a name means.

    If it has several names, a story must name all of them. If the gazetteer does not know the name, these are the
    stories that print it. None if no story does.
    """
    if found := meant(name, gazetteer):
        return both(*(any_of(Exact("celebrity", slug) for slug in ids) for ids in found))
    printed = Exact("name", name)
    return printed if index.search(Search(printed, limit=0)).total else None


def meant(name: str, gazetteer: "Gazetteer") -> tuple[tuple[str, ...], ...]:
    """The ids that a name means; of several names, parted by ; or a comma, those of each. Empty if one is unknown.

    "Quill, Odessa" is one name.
    """
    if ids := gazetteer.meant(name) or gazetteer.meant(_POSSESSIVE.sub("", name)):
        return (ids,)
    names = [one.strip() for one in re.split("[;,]", name) if one.strip()]
    if len(names) < 2:
        return ()
    if len(names) == 2 and (ids := gazetteer.meant(f"{names[1]} {names[0]}")):
        return (ids,)
    found = tuple(map(gazetteer.meant, names))
    return found if all(found) else ()


def filters(fields: Mapping[ExactField, Sequence[str]], index: Index | None = None) -> Iterator[Node]:
    """One node for each field that has values. A story matches it with any of the values. index: as in `lookup`."""
    for field, values in fields.items():
        if values:
            yield any_of(Exact(field, one) for value in values for one in _stored(field, value, index))


def between(since: str | None, until: str | None, clock: Clock, dashes: str = "") -> Between:
    """The time between two dates as people write them. Raises BadInput.

    dashes: what stands before the names of the two options in the error message.
    """
    start = clock.since(since) if since else None
    end = clock.until(until) if until else None
    if start and end and start >= end:
        raise BadInput(f"{dashes}since {since!r} is not before {dashes}until {until!r}; exchange them")
    return Between(start, end)


def _stored(field: ExactField, value: str, index: Index | None) -> tuple[str, ...]:
    """The values that the index stores for one that people write."""
    if field == "cites":
        return (outlets().called(value) or value,)
    if field == "site" and index:
        return called(index, value)
    if field == "author" and index:
        return authors(index, value) or (value,)
    if field == "language":
        return (language_code(value),)
    return (value.lower() if field == "site" else value,)
