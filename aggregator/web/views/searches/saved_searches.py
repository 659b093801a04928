"""Replaces what a search has guessed, so that a watch, a feed or a followed search keeps to what the reader saw."""

import re
from dataclasses import replace

from aggregator.index.query.normalize import QUOTES
from aggregator.index.query.parser import parse
from aggregator.search import SearchResult
from aggregator.search.names.one_word import pin_name
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import SearchParams
from aggregator.web.views.searches.saved_words import pin_words

MAX_PINNED_WORDS = 30  # the query is parsed again for each


def pin_filters(context: AppContext, params: SearchParams) -> SearchParams:
    """Return the search with the people's ids in place of each name in its filters that was guessed."""
    if not context.guesses_words:
        return params

    def pin(names: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(pinned for name in names for pinned in pin_name(name, context.gazetteer, context.index))

    return params.model_copy(update={"celebrity": pin(params.celebrity), "about": pin(params.about)})


def pin_fields(context: AppContext, query: str, result: SearchResult, *, keeps_text: bool = True) -> str:
    """Return the query with an id for each word in a field whose person was guessed, and with `pin_words`.

    The same word may also be excluded, or be plain text. Only the parser can tell, so it is asked about each place.

    keeps_text: a word that is no alias stays beside the id, because it also finds the stories that only print it.
    """
    if context.guesses_words:  # otherwise the search is stored already, under the words that it has
        query = pin_words(query, result.interpretation, context.query_lookup)
    if not result.guesses:
        return query
    query = query.translate(QUOTES)
    names = list_wanted_names(context, query)

    def pin(match: re.Match[str]) -> str:
        typed, word = match[0], match["word"]
        id = result.guesses[word]
        pinned = typed.replace(word, id)
        if keeps_text and not context.gazetteer.lookup_ids(word):
            pinned = f"({typed.strip()} OR {pinned.strip()})"  # a group must follow its colon without a space
        changed = query[: match.start()] + pinned + query[match.end() :]
        asks_for_person = list_wanted_names(context, changed).count(id) > names.count(id)
        return pinned if asks_for_person else typed

    words = "|".join(map(re.escape, sorted(result.guesses, key=len, reverse=True)))
    value = rf"""(?:(?<=:) +)?(?P<quote>["'‘])?(?<!\w)(?P<word>{words})(?!\w)(?(quote)["'’])"""
    return re.sub(value, pin, query, count=MAX_PINNED_WORDS)


def build_watch_query(context: AppContext, params: SearchParams, result: SearchResult) -> str:
    """Convert a search to the query of a watch.

    Misspellings are replaced by their corrections, because a watch doesn't guess.
    """
    phrase = result.interpretation.phrase
    words = f'"{phrase}"' if " " in phrase else params.q  # one word keeps its synonyms
    if not context.guesses_words:  # `pin_fields` leaves the words of a followed search alone
        words = pin_words(words, result.interpretation, context.query_lookup)
    words = pin_fields(context, words, result, keeps_text=False)  # a watch would refuse the word
    return params.model_copy(update={"q": words}).query


def list_wanted_names(context: AppContext, query: str) -> list[str]:
    """Return the names in the fields of a query that ask for a person."""
    names: list[str] = []
    parse(query, replace(context.query_lookup, interpret_word=names.append))
    return names
