"""Offers the people whom a refused surname can mean, each as a link to the same page for that person."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from aggregator.search.names.namesakes import rank_namesakes
from aggregator.search.names.one_word import MAX_CHOICES
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import MAX_VALUES, SearchParams
from aggregator.web.views.searches.saved_searches import list_wanted_names
from aggregator.web.views.story_loading import disambiguate_names

PERSON_PARAMETERS = ("celebrity", "about")


@dataclass(frozen=True, slots=True)
class NameChoice:
    """A link to one of the people whom a refused word can mean.

    word: as it was typed. name: that of one person whom it can mean. url: the page for that person.
    """

    word: str
    name: str
    url: str


def list_filter_choices(context: AppContext, path: str, parameters: Sequence[tuple[str, str]]) -> list[NameChoice]:
    """Return the choices for the first word that a filter by person refuses. parameters: those of the request."""
    names = [parameter for parameter in parameters if parameter[0] in PERSON_PARAMETERS]
    for field, word in names[:MAX_VALUES]:
        choices = []
        for id, name in _list_meant_people(context, word):
            changed = [(field, id) if parameter == (field, word) else parameter for parameter in parameters]
            choices.append(NameChoice(word, name, f"{path}?{urlencode(changed)}"))
        if choices:
            return choices
    return []


def list_query_choices(context: AppContext, params: SearchParams) -> list[NameChoice]:
    """Return a search link for each person whom an ambiguous word in a query field, as in `celebrity:Quill`, can mean.

    `list_filter_choices` does the same for filters.
    """
    if ":" not in params.q:
        return []
    for word in list_wanted_names(context, params.q)[:MAX_VALUES]:
        choices = []
        for id, name in _list_meant_people(context, word):
            words = re.sub(rf"(?<![\w-]){re.escape(word)}(?![\w-])", id, params.q)
            choices.append(NameChoice(word, name, params.url("/search", q=words)))
        if choices:
            return choices
    return []


def _list_meant_people(context: AppContext, word: str) -> Sequence[tuple[str, str]]:
    """Return the ids and names of the people with stories whom a word can mean, unless it is taken for one of them."""
    meaning = context.interpret_word(word)
    if meaning is None or meaning.ids:
        return ()
    return disambiguate_names(context, rank_namesakes(word, context.gazetteer, context.index).offered[:MAX_CHOICES])
