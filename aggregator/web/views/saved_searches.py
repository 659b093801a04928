"""Replaces what a search has guessed, so that a watch, a feed or a followed search keeps to what the reader saw."""

import re

from aggregator.search import SearchResult
from aggregator.service.context import AppContext
from aggregator.web.requests.parameters import SearchParams

_WORD_IN_FIELD = re.compile(r"""(?<![\w-])((?:celebrity|about|with):)("[^"\s]+"|[\w'’-]+)""", re.IGNORECASE)


def pin_filters(context: AppContext, params: SearchParams) -> SearchParams:
    """Return the search with an id for each word of its filters whose person was guessed."""
    celebrity = tuple(_guess_id(context, name) or name for name in params.celebrity)
    about = tuple(_guess_id(context, name) or name for name in params.about)
    return params.model_copy(update={"celebrity": celebrity, "about": about})


def pin_fields(query: str, result: SearchResult) -> str:
    """Return the query with an id for each word in a field whose person was guessed for this result."""

    def pin(match: re.Match[str]) -> str:
        field, word = match[1], match[2].strip('"')
        return field + result.guesses[word] if word in result.guesses else match[0]

    return _WORD_IN_FIELD.sub(pin, query)


def _guess_id(context: AppContext, name: str) -> str:
    meaning = context.interpret_word(name)
    return meaning.guess if meaning else ""
