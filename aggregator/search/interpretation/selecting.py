"""Parses the query of a command that acts on all its matches. Nothing in it is guessed, loosened or left out."""

import re
from dataclasses import replace

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.query.addresses import protect_addresses, reveal_addresses
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Node
from aggregator.index.query.rosters import quote_roster_names
from aggregator.search.interpretation.parsing import follow_merges, parse_words
from aggregator.search.interpretation.urls import contains_url
from aggregator.search.words.times import note_ambiguous_date, split_time

_TERM = re.compile(r'(?:"[^"]*"|[^\s()"])+')
_OPERATORS = frozenset(("and", "or", "not", "either", "&&", "||", "|"))
_EMPTY_TERM = '""'


def parse_selection(text: str, lookup: Lookup, index: Index) -> Node:
    """Return the query as it is written, without synonyms. Raises BadInput if any part can't be used like that."""
    if not text.strip():
        raise BadInput("--query is empty; give a query such as url:/partners/*")
    lookup = replace(lookup, widens_names=False, interpret_word=None)
    text = protect_addresses(quote_roster_names(text, lookup))
    if contains_url(text):
        raise _refuse("Write an address as url:ADDRESS.")
    if timed := split_time(text, lookup.when):
        raise _refuse(f"{timed.expression!r} may be a time. Use published: or since: for that, or quotes for words.")
    parsed = parse_words(text, lookup)
    if notes := (*parsed.notes, *note_ambiguous_date(text, lookup.when)):
        raise _refuse(f"A search would note: {' '.join(notes)}")
    if term := _find_ignored_term(text, parsed.node, lookup):
        raise _refuse(f"{reveal_addresses(term)!r} would be ignored. Leave it out, or put a small word in quotes.")
    return follow_merges(parsed.node, index)


def _find_ignored_term(text: str, node: Node, lookup: Lookup) -> str | None:
    """Return a term without which the query means the same, such as an empty value, a sign or a lone "the".

    A search drops these without a note. Here `site:glimmer author:""` would then select the whole site.
    """
    for term in _TERM.finditer(text):
        if term[0].lower() in _OPERATORS:
            continue
        without_term = parse_words(f"{text[: term.start()]}{_EMPTY_TERM}{text[term.end() :]}", lookup)
        if without_term.node == node and not without_term.notes:
            return term[0]
    return None


def _refuse(reason: str) -> BadInput:
    return BadInput(f"--query can't be used as it is written. {reason}")
