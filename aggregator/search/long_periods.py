"""What a search does for a reader who looks back on a long period."""

import re
from collections.abc import Iterator
from dataclasses import replace

from aggregator.index import Hit, Index
from aggregator.people import Gazetteer
from aggregator.query import states
from aggregator.query.nodes import Exact, Not, all_of, any_of, in_headline
from aggregator.ranking.current import CURRENT_SCORE
from aggregator.ranking.past.order import rank_long_period
from aggregator.ranking.people import headline_names
from aggregator.search.meaning import Interpretation
from aggregator.search.plan import Plan
from aggregator.search.results import SearchRequest

_YEAR = re.compile(r"[0-9]{4}")


def main_event_hits(index: Index, meaning: Interpretation, plan: Plan, gazetteer: Gazetteer) -> Iterator[Hit]:
    """Yield the main story of each of the period's biggest events whose headlines have what was asked for."""
    if meaning.subjects:
        asked = all_of(any_of(Exact("about", id) for id in meaning.subjects), meaning.subject_filter)
    else:
        asked = in_headline(meaning.node)
    news = all_of(plan.with_filters(asked), Not(Exact("is", states.PROMOTION)))
    for event in rank_long_period(index, news, gazetteer).main:
        if not meaning.subjects or headline_names(event.lead, meaning.subjects):
            yield Hit(event.lead, CURRENT_SCORE + event.weight)


def split_year(request: SearchRequest) -> tuple[SearchRequest, str] | None:
    """Return a request without the four digits at the end or the start of its words, and these. None without any."""
    words = request.text.split()
    if len(words) < 2 or request.is_literal:
        return None
    for position in (-1, 0):
        if _YEAR.fullmatch(words[position]):
            year = words.pop(position)
            return replace(request, text=" ".join(words)), year
    return None
