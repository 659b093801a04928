"""Replaces what a search has guessed, so that a watch, a feed or a followed search keeps to what the reader saw."""

import re
from collections.abc import Mapping
from dataclasses import replace

from aggregator.query.parser import parse
from aggregator.search.lookup import resolve_names
from aggregator.service.context import AppContext
from aggregator.web.requests.parameters import SearchParams

MAX_PINNED_WORDS = 30  # the query is parsed again for each


def pin_filters(context: AppContext, params: SearchParams) -> SearchParams:
    """Return the search with an id for each word of its filters whose person was guessed."""
    celebrity = tuple(_guess_id(context, name) or name for name in params.celebrity)
    about = tuple(_guess_id(context, name) or name for name in params.about)
    return params.model_copy(update={"celebrity": celebrity, "about": about})


def pin_aliases(context: AppContext, query: str, guesses: Mapping[str, str]) -> str:
    """Like `pin_fields`, but only for aliases. Any other word is also searched for as text, which an id would lose."""
    aliases = {word: id for word, id in guesses.items() if resolve_names(word, context.gazetteer)}
    return pin_fields(context, query, aliases)


def pin_fields(context: AppContext, query: str, guesses: Mapping[str, str]) -> str:
    """Return the query with an id for each word in a field whose person was guessed. guesses: the ids, by word.

    The same word may also be excluded, or be plain text. Only the parser can tell, so it is asked about each place.
    """
    if not guesses:
        return query
    names = _list_wanted_names(context, query)

    def pin(match: re.Match[str]) -> str:
        word = match[0]
        changed = query[: match.start()] + guesses[word] + query[match.end() :]
        is_guessed = _list_wanted_names(context, changed).count(word) < names.count(word)
        return guesses[word] if is_guessed else word

    words = "|".join(map(re.escape, sorted(guesses, key=len, reverse=True)))
    return re.sub(rf"(?<!\w)(?:{words})(?!\w)", pin, query, count=MAX_PINNED_WORDS)


def _list_wanted_names(context: AppContext, query: str) -> list[str]:
    names: list[str] = []
    parse(query, replace(context.query_lookup, interpret_word=names.append))
    return names


def _guess_id(context: AppContext, name: str) -> str:
    meaning = context.interpret_word(name)
    return meaning.guess if meaning else ""
