"""Reads what takes back a death, or reports it after all, in whichever event it is.

"Quill is alive" shares few words with "Quill, star of 'Skerry', dies at 68", so it often starts an event of its own.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import timedelta

from aggregator.index.base import Index, Search
from aggregator.index.query.nodes import Between, Exact, Node, Words, all_of, any_of, conditions
from aggregator.model import Story
from aggregator.people.whose_news import whose_news
from aggregator.search.event_stories import in_order, run_searches
from aggregator.search.turns.aftermaths import match_quotable
from aggregator.search.turns.grave_reversals import (
    find_survivors,
    has_own_death,
    list_headline_names,
    reports_survival,
)
from aggregator.search.turns.outcome_searches import match_words
from aggregator.search.turns.undoing import confirms_after_all

TURN_PERIOD = timedelta(days=4)  # after a headline, in which its turn is looked for
MAX_CANDIDATES = 20  # of one search


def read_death_turns(index: Index, shown: Sequence[Story]) -> dict[str, list[Story]]:
    """Return the stories that may turn each of these headlines, oldest first, by the id of each that has any.

    This takes one request if a headline has a person's death, and another only if somebody is said to be alive.
    """
    turns = _read_later(index, list(filter(has_own_death, shown)), match_words("survival"), reports_survival)
    reversals = {id: stories[0] for id, stories in turns.items() if stories}
    reversals |= {story.id: story for story in shown if find_survivors(story)}
    confirmations = _read_later(index, list(reversals.values()), _match_deaths(), confirms_after_all)
    return {id: in_order([*turns.get(id, ()), *confirmations[reversal.id]]) for id, reversal in reversals.items()}


def scan_death_turns(index: Index, shown: Sequence[Story], recent: Node) -> list[Story]:
    """Return the recent stories that may turn any of these headlines, with at most two searches for them all.

    recent: a query that few stories match, because all of them that have the words of a turn are read.
    """
    deaths = list(filter(has_own_death, shown))
    reversals = _scan_later(index, deaths, all_of(recent, match_words("survival")), reports_survival)
    shown_reversals = [story for story in shown if find_survivors(story)]
    alive = shown_reversals + reversals
    people = dict.fromkeys(person for story in alive for person in _match_people(story))
    if not people:
        return reversals
    reports = all_of(recent, _match_deaths(), any_of(people))
    return reversals + _scan_later(index, alive, reports, confirms_after_all)


def _scan_later(
    index: Index, shown: Sequence[Story], query: Node, is_turn: Callable[[Story, Story], bool]
) -> list[Story]:
    """Return all stories that match a query and turn one of the headlines."""
    if not shown:
        return []
    stories = in_order(list(index.scan(all_of(match_quotable(()), query))))
    return [later for later in stories if any(_follows(later, story) and is_turn(later, story) for story in shown)]


def _read_later(
    index: Index, shown: Sequence[Story], query: Node, is_turn: Callable[[Story, Story], bool]
) -> dict[str, list[Story]]:
    """Return the later stories on the people of each headline that match a query and turn it, by its id.

    The headlines on the same people share a search for the first stories. If there are more, the latest are read too.
    """
    groups: dict[tuple[Node, ...], list[Story]] = {}
    for story in shown:
        if people := _match_people(story):
            groups.setdefault(people, []).append(story)
    searches = []
    for people, stories in groups.items():
        later = all_of(match_quotable(()), *conditions(query), any_of(people), _match_period(stories))
        searches.append(Search(later, "oldest", MAX_CANDIDATES))
    firsts = run_searches(index, searches)
    full = [search for search, results in zip(searches, firsts, strict=True) if len(results) == MAX_CANDIDATES]
    latest = run_searches(index, [replace(search, sort="newest") for search in full])
    candidates = in_order([*results for results in (*firsts, *latest)])

    def find_turns(story: Story) -> list[Story]:
        return [later for later in candidates if _follows(later, story) and is_turn(later, story)]

    return {story.id: find_turns(story) for story in shown}


def _follows(later: Story, shown: Story) -> bool:
    return shown.time < later.time < shown.time + TURN_PERIOD


def _match_deaths() -> Node:
    return all_of(Exact("happening", "death"), match_words("death"))


def _match_people(story: Story) -> tuple[Node, ...]:
    """Return a query for each person whose news the story tells, and for each name in its headline.

    Many who die are not in the gazetteer, so the names in the headline count too.
    """
    listed = (Exact("celebrity", id) for id in whose_news(story))
    return (*listed, *(Words(name, "title") for name in list_headline_names(story)))


def _match_period(stories: Iterable[Story]) -> Node:
    times = [story.time for story in stories]
    return Between(min(times), max(times) + TURN_PERIOD)
