"""Explains the score of each story that a search found."""

from collections.abc import Mapping

from aggregator.index import Index, Search
from aggregator.index.query.nodes import And, Exact, Or
from aggregator.search.hits.fetching import prefers_current
from aggregator.search.results import SearchResult

MIN_EXPLAINED_SCORE = 0.05  # a smaller bonus comes from rounding

Reasons = tuple[tuple[str, float], ...]  # each part of a query, and what it adds to a score


def explain_scores(index: Index, result: SearchResult) -> Mapping[str, Reasons]:
    """Return, by story id, the parts of the query that add to a hit's score and how much each adds.

    The index is queried for each part alone, so these are the figures by which it ranks.
    """
    ids = [hit.story.id for hit in result.response.hits]
    only_hits = Or(tuple(Exact("id", key) for key in ids))
    totals: dict[str, dict[str, float]] = {key: {} for key in ids}
    for label, node in result.interpretation.parts:
        search = Search(And((only_hits, node)), limit=len(ids), deduplicated=False)
        for hit in index.search(search).hits:
            scores = totals[hit.story.id]
            scores[label] = scores.get(label, 0.0) + hit.score
    if ids and prefers_current(result.interpretation, result.search):
        measure = "important" if result.interpretation.looks_back else "important and recent"
        final_scores = {hit.story.id: hit.score for hit in result.response.hits}
        for hit in index.search(Search(And((only_hits, result.search.query)), limit=len(ids), deduplicated=False)).hits:
            if (bonus := final_scores[hit.story.id] - hit.score) >= MIN_EXPLAINED_SCORE:
                totals[hit.story.id][f"how {measure} its event is"] = bonus
    return {key: tuple((label, round(score, 2)) for label, score in scores.items()) for key, scores in totals.items()}
