"""Finds what may be wrong in the query of a watch. Nobody would notice later, because such a watch tells nothing."""

from collections.abc import Callable, Collection, Iterator
from datetime import datetime
from difflib import get_close_matches
from functools import partial
from typing import TYPE_CHECKING

from aggregator.index import Index, Search
from aggregator.index.base import MAX_BUCKETS
from aggregator.query.analysis import stems
from aggregator.query.nodes import And, Everything, Exact, Node, Or, Words
from aggregator.query.parser import ParsedQuery
from aggregator.search.searcher import has_words
from aggregator.watch.meaning import Standing

if TYPE_CHECKING:
    from aggregator.people import Gazetteer


def doubts(index: Index, meant: Standing, gazetteer: "Callable[[], Gazetteer]", now: datetime) -> Iterator[str]:
    """Sentences on names with several bearers, misspelt names, and words and sites that no story has yet."""
    yield from filter(None, (chip.namesakes for chip in meant.chips if chip.is_used))
    if not index.counts().stories:
        return
    names = {word for chip in meant.chips if chip.is_used for word in chip.text.split()}
    others = [word for word in _words(meant.parsed) if word not in names and stems(word)]
    unknown = [word for word in others if not _is_found(index, Words(word))]
    if unknown and has_words(meant.parsed):
        from aggregator.search.names import Names
        from aggregator.search.understanding import understood  # loading all people takes longer than most queries

        guess = understood(ParsedQuery(meant.parsed), Names(gazetteer()), now, (), partial(_is_known, unknown))
        for chip in guess.chips:
            if chip.meant:
                yield f"{chip.text!r} is nobody's name; did you mean {chip.meant}?"
                unknown = [word for word in unknown if word not in chip.text.split()]
    for word in unknown:
        yield f"no story has {word!r} yet; see that it is spelt right."
    for site in _sites(meant.parsed):
        if not _is_found(index, Exact("site", site)):
            known = [one.value for one in index.tally(Everything(), "site", MAX_BUCKETS, folded=False)]
            near = get_close_matches(site, known, 1)
            yield f"no story is of the site {site!r} yet{f'; did you mean {near[0]}?' if near else '.'}"


def _is_known(unknown: Collection[str], *words: str) -> bool:
    """Whether this is one word, and not an unknown one. What may be written as several words counts as unknown."""
    return len(words) == 1 and words[0] not in unknown


def _is_found(index: Index, node: Node) -> bool:
    return index.search(Search(node, limit=0, deduplicated=False)).total > 0


def _words(node: Node) -> Iterator[str]:
    """The plain words that a query looks for, and not those that it leaves out."""
    match node:
        case And(parts) | Or(parts):
            for part in parts:
                yield from _words(part)
        case Words(text):
            yield from text.split()


def _sites(node: Node) -> Iterator[str]:
    match node:
        case And(parts) | Or(parts):
            for part in parts:
                yield from _sites(part)
        case Exact("site", site):
            yield site
