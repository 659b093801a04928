"""Offers the people who have a typed first name or surname, in a search and under "Find"."""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from aggregator.index.query.nodes import And, Node, Words, flatten, without_preferences
from aggregator.model import Person
from aggregator.search import SearchResult
from aggregator.search.names.lookup import remove_possessive
from aggregator.search.names.namesakes import count_stories, list_bearer_ids
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import SearchParams
from aggregator.web.views.searches.listings import Listing
from aggregator.web.views.story_loading import disambiguate_names

MAX_SHOWN = 5  # people for one word, above the results of a search
MAX_WORDS = 3  # of one search get offers, which take a request each


@dataclass(frozen=True, slots=True)
class BearerOffer:
    """The ids and names of the most covered people who have a word of a search as their name.

    is_in_matches: only the stories of the search were counted. all_url: lists all of them; empty if these are all.
    """

    word: str
    people: Sequence[tuple[str, str]]
    is_in_matches: bool
    all_url: str


def rank_bearers(context: AppContext, name: str, *conditions: Node, without: str = "") -> list[Person]:
    """Return those who have a name, and stories that meet the conditions. The most covered come first.

    Minors and private people are left out. without: the id of one more person to leave out.
    """
    ids = {id for id in list_bearer_ids(name, context.gazetteer) if id != without and context.is_listed(id)}
    return [context.person(id) for id in count_stories(ids, context.gazetteer, context.index, *conditions)]


def offer_bearers(context: AppContext, params: SearchParams, listing: Listing) -> list[BearerOffer]:
    """Return an offer for each word of a search that is the name of somebody besides the person of its heading."""
    result = listing.result
    words = _list_names(result)[:MAX_WORDS]
    has_filters = bool(params.to_filters().describe())
    is_only_name = not has_filters and [remove_possessive(params.q)] == list(map(remove_possessive, words))
    is_in_matches = not is_only_name and not listing.has_heading
    conditions = [without_preferences(result.counted.search.query)] if is_in_matches else []
    subject_id = listing.subject.id if listing.subject and listing.has_heading else ""
    offers = []
    for word in words:
        if people := rank_bearers(context, word, *conditions, without=subject_id):
            all_url = f"/celebrities?{urlencode({'name': word})}" if len(people) > MAX_SHOWN else ""
            offers.append(BearerOffer(word, disambiguate_names(context, people[:MAX_SHOWN]), is_in_matches, all_url))
    return offers


def _list_names(result: SearchResult) -> list[str]:
    """Return the words that were taken for somebody, or else all plain words as one name."""
    chips = [chip for chip in result.interpretation.names if chip.is_used]
    if chips:
        return list(dict.fromkeys(chip.text for chip in chips if not chip.meant and not chip.is_together))
    return [part.text for part in flatten(result.parsed, And) if isinstance(part, Words) and part.field is None]
