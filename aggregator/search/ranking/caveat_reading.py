"""Reads the stories that `find_caveats` needs and that a view doesn't have."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from math import inf

from aggregator.attribution.outlet_names import with_site_name
from aggregator.happenings.detect import has_english_headline
from aggregator.index.base import Index, Search
from aggregator.index.prefetch import prefetching
from aggregator.index.query.nodes import Between, Everything, Exact, Node, Not, all_of, any_of, match_ids
from aggregator.model import Story
from aggregator.revisions.marks import story_marks
from aggregator.search.event_stories import NOT_WITHDRAWN, group_by_event, in_order, run_searches
from aggregator.search.ranking.caveats import NO_CAVEATS, Caveats, find_caveats
from aggregator.search.turns import AftermathReader, is_grave_reversal, match_outcome_words, read_death_turns

MAX_DENIALS = 100  # the newest that are read for one page of events
MAX_LATER_STORIES = 60  # the same for later stories, and for those that have the words of an outcome
MIN_EVENT_STORIES = 6  # of each kind, for an event that others have crowded out
MAX_SMALL_EVENT = 6  # stories; reading so few costs less than searching among them
MAX_EVENTS = 50  # in one search, because a server limits the clauses of a query

_SearchPlan = tuple[Callable[[Sequence[Story]], Search], Sequence[Story]]  # builds a search, and the leads to pass it


def read_caveats(
    index: Index, shown: Sequence[Story], hidden: Collection[str] = (), *, is_past: bool = False
) -> dict[str, Caveats]:
    """Return the caveats of these headlines by story id. The arguments are those of `find_caveats`."""
    if is_past:
        return read_past_caveats(AftermathReader(index, hidden), shown)
    read_events = partial(read_follow_ups, index, shown)
    read_turns = partial(read_death_turns, index, shown)
    with prefetching(index, read_events, read_turns):
        events, turns = read_events(), read_turns()
    return {
        story.id: find_caveats(story, [*events.get(story.event_id, ()), *turns.get(story.id, ())], hidden)
        for story in shown
    }


def read_caveats_by_id(
    index: Index, ids: Iterable[str], hidden: Collection[str] = (), *, is_past: bool = False
) -> dict[str, Caveats]:
    """Read the caveats of the stories with these ids, as `read_caveats` does, and return them by id.

    A story that is no longer stored has no caveats.
    """
    ids = list(dict.fromkeys(ids))
    if not ids:
        return {}
    stories = index.get(ids)
    caveats = read_caveats(index, list(filter(None, stories)), hidden, is_past=is_past)
    return {id: caveats[story.id] if story else NO_CAVEATS for id, story in zip(ids, stories, strict=True)}


def read_headline_caveats(
    index: Index,
    shown: Story,
    stories: Iterable[Story],
    hidden: Collection[str] = (),
    *,
    main_id: str | None = None,
    site_names: Mapping[str, str] | None = None,
) -> Caveats:
    """Return the caveats of one headline, given the stories of its event. A death may have turned in another event.

    site_names: by site, the outlets' names for the stories that this reads. The rest is as in `find_caveats`.
    """
    turns = read_death_turns(index, [shown]).get(shown.id, [])
    if site_names:
        turns = [with_site_name(story, site_names.get(story.site)) for story in turns]
    return find_caveats(shown, [*stories, *turns], hidden, main_id=main_id)


def read_past_caveats(reader: AftermathReader, shown: Sequence[Story]) -> dict[str, Caveats]:
    """Read the caveats of the stories that are shown for a long period, and return them by story id.

    Unlike `read_caveats`, this also finds outcomes and their denials in other events.
    """
    outcomes = {id: aftermath.overtaking for id, aftermath in reader.judge(shown).items() if aftermath.overtaking}
    headlines = [*shown, *outcomes.values()]
    candidates = reader.read(headlines)
    denials = _search_events(reader.index, headlines, only_denials=True)
    turns = read_death_turns(reader.index, list(filter(is_grave_reversal, headlines)))
    caveats = {}
    for story in shown:
        stories: list[Story] = []
        for headline in filter(None, (story, outcomes.get(story.id))):
            stories += candidates[headline.id]
            stories += denials.get(headline.event_id, ())
            stories += turns.get(headline.id, ())
        caveats[story.id] = find_caveats(story, stories, reader.hidden, is_past=True)
    return caveats


def read_follow_ups(index: Index, shown: Sequence[Story]) -> dict[str, list[Story]]:
    """Return the denials, retracted stories, possible outcomes and latest stories of these stories' events, by id.

    They are in order of publication. This takes one request, and up to three if busy events crowd out the others.
    """
    return _search_events(index, shown, only_denials=False)


def read_later_stories(index: Index, shown: Sequence[Story]) -> dict[str, list[Story]]:
    """Return the latest stories of the shown stories' events, by event id.

    Unlike the result of `read_follow_ups`, they are not enough to find caveats.
    """
    hits = index.search(_search_later(shown)).hits if shown else ()
    return group_by_event(in_order([hit.story for hit in hits]))


def read_counted_events(index: Index, shown: Sequence[Story], sizes: Mapping[str, float]) -> dict[str, list[Story]]:
    """Return all stories of the shown stories' small events, and the follow-ups of the others, by event id.

    The follow-ups come from `read_follow_ups`.
    sizes: the number of stories by event id, if known.
    """
    small = [story for story in shown if sizes.get(story.event_id, inf) <= MAX_SMALL_EVENT]
    large = [story for story in shown if sizes.get(story.event_id, inf) > MAX_SMALL_EVENT]
    read_small = partial(_read_whole_events, index, small)
    read_large = partial(read_follow_ups, index, large)
    with prefetching(index, read_small, read_large):
        return read_small() | read_large()


def _read_whole_events(index: Index, shown: Sequence[Story]) -> dict[str, list[Story]]:
    if not shown:
        return {}
    others = all_of(_match_clusters(shown), Not(match_ids(story.id for story in shown)))
    hits = index.search(Search(others, "newest", MAX_SMALL_EVENT * len(shown), deduplicated=False)).hits
    return _group_with_retracted([*shown, *(hit.story for hit in hits)])


def _search_events(index: Index, shown: Sequence[Story], *, only_denials: bool) -> dict[str, list[Story]]:
    firsts = {story.event_id: story for story in sorted(shown, key=lambda story: story.time, reverse=True)}
    if not firsts:
        return {}
    searches = [_search_denials] if only_denials else [_search_denials, _search_outcomes, _search_later]
    leads = list(firsts.values())
    batches = [leads[start : start + MAX_EVENTS] for start in range(0, len(leads), MAX_EVENTS)]
    plans = [(build, batch) for batch in batches for build in searches]
    shared = [build(batch) for build, batch in plans]

    stories: list[Story] = []
    repeats: list[_SearchPlan] = []
    for (build, batch), search, results in zip(plans, shared, run_searches(index, shared), strict=True):
        stories += results
        if crowded_out := _find_crowded_out(batch, search, results):
            repeats.append((build, crowded_out))
    return _group_with_retracted([*stories, *_read_crowded_out(index, repeats)])


def _read_crowded_out(index: Index, plans: Sequence[_SearchPlan]) -> list[Story]:
    """Return the first MIN_EVENT_STORIES hits of each plan's search in each of its events.

    Most of these events are small, so they share a search. Only one that is crowded out again gets its own.
    """
    shared = [replace(build(leads), limit=MIN_EVENT_STORIES * len(leads)) for build, leads in plans]
    stories: list[Story] = []
    singles: list[Search] = []
    for (build, leads), search, results in zip(plans, shared, run_searches(index, shared), strict=True):
        stories += [*hits[:MIN_EVENT_STORIES] for hits in group_by_event(results).values()]
        crowded_out = _find_crowded_out(leads, search, results)
        singles += [replace(build([lead]), limit=MIN_EVENT_STORIES) for lead in crowded_out]
    return stories + [*results for results in run_searches(index, singles)]


def _group_with_retracted(stories: Sequence[Story]) -> dict[str, list[Story]]:
    """Return each story once, by event id and oldest first. A withdrawn one stays only if it was retracted."""
    by_id = {story.id: story for story in stories if not story.is_withdrawn or "retracted" in story_marks(story)}
    return group_by_event(sorted(by_id.values(), key=lambda story: (story.time, story.id)))


def _find_crowded_out(leads: Sequence[Story], search: Search, results: Sequence[Story]) -> list[Story]:
    """Return the leads whose events may have got too few of a search's results, because it has reached its limit."""
    if len(results) < search.limit:
        return []
    counts = Counter(story.event_id for story in results)
    return [lead for lead in leads if counts[lead.event_id] < MIN_EVENT_STORIES]


def _search_denials(leads: Sequence[Story]) -> Search:
    """Build the search for denials and retracted stories in the events of these lead stories.

    Retracted stories are as rare as denials, so they share this search.
    """
    is_denial = all_of(Exact("is", "denied"), NOT_WITHDRAWN)
    query = all_of(_match_clusters(leads), any_of((is_denial, Exact("is", "retracted"))))
    return Search(query, "newest", MAX_DENIALS, deduplicated=False)


def _search_outcomes(leads: Sequence[Story]) -> Search:
    """Build the search for stories whose words report an outcome, in the events of these lead stories.

    It is a separate search because later tributes may outnumber an outcome. It includes stories from before the
    lead, because an outcome among them shows that a later one is not new.
    """
    return Search(all_of(_match_events(leads), match_outcome_words()), "newest", MAX_LATER_STORIES, deduplicated=False)


def _search_later(leads: Sequence[Story]) -> Search:
    later = any_of(all_of(Exact("cluster", lead.event_id), _match_period(lead)) for lead in leads)
    return Search(all_of(later, Not(match_ids(lead.id for lead in leads))), "newest", MAX_LATER_STORIES)


def _match_period(lead: Story) -> Node:
    """Build the time filter for the follow-ups of a lead story, which normally starts at the lead's time.

    For a death with a headline that is not in English, there is no limit: no search for words finds what takes it
    back, and the lead may be a late repeat.
    """
    is_foreign_death = "death" in lead.happenings and not has_english_headline(lead)
    return Everything() if is_foreign_death else Between(lead.time, None)


def _match_events(leads: Sequence[Story]) -> Node:
    return all_of(_match_clusters(leads), NOT_WITHDRAWN)


def _match_clusters(leads: Sequence[Story]) -> Node:
    return any_of(Exact("cluster", lead.event_id) for lead in leads)
