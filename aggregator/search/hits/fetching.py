"""Sends the attempts of one request to the index."""

from dataclasses import dataclass, replace
from functools import partial

from aggregator.index import Index, IndexResponse, Search
from aggregator.index.cursor import ForeignCursor, decode_cursor
from aggregator.index.prefetch import IndexReader
from aggregator.index.query.nodes import Node
from aggregator.search.hits.collapsing import EventCollapser
from aggregator.search.interpretation.attempts import Attempt
from aggregator.search.interpretation.plan import Plan
from aggregator.search.meaning import Interpretation
from aggregator.search.ranking.current import RERANKED_HITS, find_current_events
from aggregator.search.results import SearchResult
from aggregator.search.stand_ins import find_copies, find_stand_ins, names_person_or_source, needs_stand_ins


@dataclass(frozen=True, slots=True)
class AttemptRun:
    """An attempt with the index's first response. collapser: builds the page, unless that is the response itself."""

    attempt: Attempt
    search: Search
    response: IndexResponse
    collapser: EventCollapser | None


class AttemptRunner:
    """Asks the index for each attempt of one request, and remembers the answers that later attempts need.

    Take the query `odessa quill lighthouse ferry`. The searcher first runs the strict attempt, whose *complete matches*
    have all of the query. If those are too few, it runs a partial attempt, which also finds stories without "ferry".
    The page then says how many complete matches there are, which `complete_matches` knows from the first run.

    A run has up to three steps:

    1. Ask the index for the first hits. If the page shows one story for each event, or begins with *leading* stories of
       important and recent events, an `EventCollapser` writes that query, and builds the page later.
    2. Look for *stand-ins*, which are the copies that match although their originals don't.
    3. If there are any, ask again with them. A partial attempt instead takes those of the complete matches at once.
    """

    def __init__(self, index: Index, plan: Plan) -> None:
        self._index = index
        self._plan = plan
        self._runs: dict[Node, AttemptRun] = {}  # so far, by the node of their attempt

    def run(self, attempt: Attempt) -> AttemptRun | None:
        """Run an attempt. Return None if the cursor belongs to another one, and raise BadInput if it is invalid."""
        search = self._plan.search_for(attempt.node)
        try:
            decode_cursor(search)
        except ForeignCursor:
            return None
        if attempt.is_partial:
            return self._run_partial(attempt, search)
        return self._run_complete(attempt, search, self._plan.is_by_event)

    def list_first_readers(self, attempt: Attempt) -> list[IndexReader]:
        """Return the independent steps with which a first page begins, for `prefetching`."""
        plan, meaning = self._plan, attempt.meaning
        search = plan.search_for(attempt.node)
        leads_with_people = bool(meaning.subjects) and prefers_current(meaning, search)
        needs_point_in_time = search.is_ranked and not leads_with_people
        if not plan.is_first_page or needs_point_in_time:
            return []
        readers: list[IndexReader] = [partial(self._ask_index, attempt, search, plan.is_by_event)]
        if search.deduplicated and names_person_or_source(search.query):
            readers.append(partial(find_copies, self._index, search.query))
        if leads_with_people and not meaning.looks_back:
            query = plan.with_filters(meaning.subject_filter)
            readers.append(partial(find_current_events, self._index, meaning.subjects, plan.end_of_hour, query))
        return readers

    def complete_matches(self, meaning: Interpretation) -> SearchResult:
        """Return the total and the facets of the stories that match the whole query, without hits.

        Their search is run unless it has run already.
        """
        search = replace(self._plan.search_for(meaning.node), limit=0, after=None)
        attempt = Attempt(meaning, meaning.node, self._plan.query.parsed)
        run = self._runs.get(meaning.node) or self._run_complete(attempt, search, is_by_event=False)
        return SearchResult(replace(run.response, hits=(), next=None), run.search, meaning)

    def count(self, meaning: Interpretation) -> int:
        """Return the number of complete matches."""
        return self.complete_matches(meaning).response.total

    def _run_partial(self, attempt: Attempt, search: Search) -> AttemptRun:
        """Run an attempt with the stand-ins of the complete matches."""
        stand_ins = self.complete_matches(attempt.meaning).search.stand_ins
        return self._ask_index(attempt, replace(search, stand_ins=stand_ins), self._plan.is_by_event)

    def _run_complete(self, attempt: Attempt, search: Search, is_by_event: bool) -> AttemptRun:
        """Run an attempt, and run it again if copies have to stand in for their originals."""
        run = self._ask_index(attempt, search, is_by_event)
        may_lack_copies = search.deduplicated and needs_stand_ins(search.query, run.response.total)
        stand_ins = find_stand_ins(self._index, search.query) if may_lack_copies else ()
        if stand_ins:
            run = self._ask_index(attempt, replace(search, stand_ins=stand_ins), is_by_event)
        self._runs[attempt.node] = run
        return run

    def _ask_index(self, attempt: Attempt, search: Search, is_by_event: bool) -> AttemptRun:
        """Send the first query of an attempt, which is the collapser's if the page needs one."""
        has_leading = prefers_current(attempt.meaning, search)
        if not is_by_event and not has_leading:
            return AttemptRun(attempt, search, self._index.search(search), None)
        collapser = EventCollapser(search, is_by_event=is_by_event, has_leading=has_leading)
        first_query = collapser.first_query(_count_leading_candidates(attempt.meaning))
        return AttemptRun(attempt, search, self._index.search(first_query), collapser)


def _count_leading_candidates(meaning: Interpretation) -> int:
    """Return among how many of the first hits the leading stories are chosen. It is 0 if another query finds them."""
    if meaning.subjects or meaning.is_period or meaning.looks_back:
        return 0
    return RERANKED_HITS


def prefers_current(meaning: Interpretation, search: Search) -> bool:
    """Return whether important and recent events rank higher in this search."""
    return meaning.prefers_current and search.sort == "relevance" and search.limit > 0
