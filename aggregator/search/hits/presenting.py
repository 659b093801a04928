"""Turns the index's response into a page of hits with notes."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from aggregator.happenings.news import find_old_splits
from aggregator.index import Hit, Index, Search
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import all_of, match_ids, wanted_values
from aggregator.index.query.unknown_names import describe_unknown_name, is_full_name, reword_notes
from aggregator.people import Gazetteer, load
from aggregator.search.analytics.coverage_counts import count_coverage
from aggregator.search.hits.fetching import AttemptRun
from aggregator.search.hits.long_periods import main_event_hits
from aggregator.search.hits.notes import describe_interpretation, describe_partial_matches
from aggregator.search.interpretation.plan import Plan
from aggregator.search.names.printed_names import print_name_in_headlines
from aggregator.search.ranking.current import current_hits, rerank_hits
from aggregator.search.results import SearchResult
from aggregator.search.top_events import top_event_hits


def explain_run(run: AttemptRun, complete: SearchResult | None, lookup: Lookup) -> SearchResult:
    """Build the search result of a run, with its notes, and with the index's first response as its hits."""
    attempt, meaning = run.attempt, run.attempt.meaning
    notes = [
        *attempt.parsed.notes,
        *(
            describe_unknown_name(name, lookup.nearest(name) if lookup.nearest else ())
            for name in meaning.unknown_names
        ),
        *describe_interpretation(meaning),
    ]
    if complete and run.response.total:
        notes.append(describe_partial_matches(complete.response.total))
    return SearchResult(
        run.response,
        run.search,
        meaning,
        (*notes, *run.response.notes),
        parsed=attempt.parsed.node,
        is_partial=complete is not None and not complete.response.total,
        complete=complete,
    )


def reword_name_notes(result: SearchResult, run: AttemptRun, lookup: Lookup) -> SearchResult:
    """Return the result without "did you mean" notes for the unlisted names that its hits' headlines print.

    Only the hits are checked, so that this takes no further request.
    """
    stories = {hit.story.id: hit.story for hit in (*run.response.hits, *result.response.hits)}
    headline_names = []
    for name in {*run.attempt.meaning.unknown_names, *wanted_values(result.parsed, "name")}:
        similar = lookup.nearest(name) if lookup.nearest and not is_full_name(name) else ()
        similar_ids = [*lookup.people(other) for other in similar if lookup.people]
        if print_name_in_headlines(stories.values(), name, similar_ids):
            headline_names.append(name)
    return replace(result, notes=reword_notes(result.notes, headline_names))


def build_page(
    index: Index, result: SearchResult, run: AttemptRun, plan: Plan, gazetteer: Callable[[], Gazetteer] = load
) -> SearchResult:
    response = run.response
    if run.collapser:
        needs_leading = run.collapser.needs_leading
        leading = _leading_hits(index, result, plan, gazetteer) if needs_leading else ()
        response = run.collapser.page(index, response, leading)
    if not plan.is_first_page:
        response = replace(response, hits=_with_current_corrections(index, response.hits))
    partial_ids = _find_partial(index, response.hits, run, has_complete=not result.is_partial)
    hits = tuple(sorted(response.hits, key=lambda hit: hit.story.id in partial_ids))
    events = count_coverage(index, (hit.story for hit in hits)) if plan.is_by_event else {}
    cursor = response.next and plan.cursor_for(response.next)
    return replace(result, response=replace(response, hits=hits, next=cursor), events=events, partial_ids=partial_ids)


def _with_current_corrections(index: Index, hits: Sequence[Hit]) -> tuple[Hit, ...]:
    """Apply takedowns and corrections to the hits of a later page, which may show the index as the first one saw it."""
    visible = []
    for hit, stored in zip(hits, index.get([hit.story.id for hit in hits]), strict=True):
        if stored is None or stored.is_hidden:
            continue
        if stored.corrections == hit.story.corrections:
            visible.append(hit)
        else:
            visible.append(replace(hit, story=stored))
    return tuple(visible)


def _find_partial(index: Index, hits: Sequence[Hit], run: AttemptRun, *, has_complete: bool) -> frozenset[str]:
    """Return the ids of the hits that match only a part of the query.

    has_complete: whether any story matches all of it.
    """
    if not run.attempt.is_partial or not hits:
        return frozenset()
    ids = [hit.story.id for hit in hits]
    if not has_complete:
        return frozenset(ids)
    query = all_of(match_ids(ids), run.attempt.meaning.node)
    complete = index.search(Search(query, limit=len(ids), deduplicated=False)).hits
    return frozenset(ids).difference(hit.story.id for hit in complete)


def _leading_hits(index: Index, result: SearchResult, plan: Plan, gazetteer: Callable[[], Gazetteer]) -> Iterable[Hit]:
    """Return the hits that come first because their events are important and recent."""
    meaning = result.interpretation
    if not result.response.total:
        return ()
    if meaning.looks_back:
        return main_event_hits(index, meaning, plan, gazetteer())
    if meaning.is_period:
        return top_event_hits(index, result.search.query, plan.end_of_hour, gazetteer())
    if not meaning.subjects:
        hits = rerank_hits(result.response.hits, asks_who=not (meaning.names or meaning.unlisted or result.person_ids))
        asks_for_splits = any(kind == "split" for _, kind in meaning.happenings)
        old = find_old_splits([hit.story for hit in hits]) if asks_for_splits and not result.complete else set()
        return [hit for hit in hits if hit.story.id not in old]
    return current_hits(index, meaning.subjects, plan.end_of_hour, plan.with_filters(meaning.subject_filter))
