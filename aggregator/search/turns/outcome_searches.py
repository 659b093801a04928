"""Searches for the stories that may tell what became of some headlines, in any event and at any later time.

Each headline has several searches, and most would find nothing. So one search for each list of words first shows for
which of the headlines anything can be found.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial

from aggregator.happenings.kinds import HAPPENINGS
from aggregator.index.base import Index, IndexResponse, Search
from aggregator.index.prefetch import prefetching
from aggregator.index.query.nodes import Between, Constant, Exact, FixedWords, Node, Words, all_of, any_of
from aggregator.index.query.parties import match_news
from aggregator.model import Story
from aggregator.search.event_stories import run_searches
from aggregator.search.turns.overtaking import EARLIER_STEPS
from aggregator.search.turns.same_matter import OUTCOME_WORDS
from aggregator.search.turns.undoing import CASES

MAX_CANDIDATES = 15  # of one search
MIN_SCREENED_SEARCHES = 3  # with the same words; fewer are just sent
MAX_SCREENING_HITS = 100  # with more, all searches with these words are sent
_LINK_FIELDS = ("cluster", "thread", "people")  # those of a story that `_list_links` reads, besides the headline's


@dataclass(frozen=True, slots=True)
class _OutcomeSearch:
    """section: that of outcomes.txt whose words the search requires; empty if it requires none."""

    shown: Story
    search: Search
    section: str = ""


class OutcomeFinder:
    """Finds the possible outcomes of these stories among those that match *quotable*."""

    def __init__(self, index: Index, shown: Sequence[Story], quotable: Node) -> None:
        self._index = index
        self._searches = [*_list_searches(story, quotable) for story in shown]
        self._screenings: dict[str, Callable[[], IndexResponse]] = {}
        for section in OUTCOME_WORDS:
            stories = [search.shown for search in self._searches if search.section == section]
            if len(stories) >= MIN_SCREENED_SEARCHES:
                self._screenings[section] = partial(index.search, _build_screening(stories, quotable, section))

    def screen(self) -> dict[str, IndexResponse]:
        """Find the later headlines that have the words of an outcome and a link to any of the stories, by section."""
        with prefetching(self._index, *self._screenings.values()):
            return {section: read() for section, read in self._screenings.items()}

    def find(self, screened: Mapping[str, IndexResponse]) -> Iterator[tuple[Story, list[Story]]]:
        """Yield a story with its possible outcomes of one kind, for each search. screened: the result of `screen`."""
        needed = [search for search in self._searches if _may_find(search.shown, screened.get(search.section))]
        results = run_searches(self._index, [search.search for search in needed])
        return zip((search.shown for search in needed), results, strict=True)


@cache
def match_words(section: str) -> Node:
    """Match the headlines that have the words of this section of outcomes.txt."""
    return FixedWords(tuple(Words(words, "title") for words in OUTCOME_WORDS[section]), section)


def _build_screening(shown: Sequence[Story], quotable: Node, section: str) -> Search:
    """Build one search that finds all that these stories' own searches for the words of a section can find."""
    by_field: dict[str, list[Exact]] = {}
    for link in dict.fromkeys(link for story in shown for link in _list_searched_links(story)):
        by_field.setdefault(link.field, []).append(link)
    linked = any_of(Constant(any_of(links), 0) for links in by_field.values())  # a server gets one clause for a field
    query = all_of(quotable, Between(min(story.time for story in shown)), linked, match_words(section))
    return Search(query, "newest", MAX_SCREENING_HITS, headlines_only=True, extra_fields=_LINK_FIELDS)


def _may_find(shown: Story, screening: IndexResponse | None) -> bool:
    """Return False if a screening shows that a search for the outcomes of a story would find nothing."""
    if screening is None or screening.next:
        return True
    links = set(_list_searched_links(shown))
    later = (hit.story for hit in screening.hits if not hit.story.published or hit.story.published >= shown.time)
    return any(links.intersection(_list_links(story)) for story in later)


def _list_searched_links(shown: Story) -> list[Exact]:
    """Return the links of which `_list_searches` requires at least one. People count only with a happening."""
    return [link for link in _list_links(shown) if shown.happenings or link.field != "about"]


def _list_links(story: Story) -> list[Exact]:
    """Return a condition for a story's event, one for its thread, and one for each of its subjects."""
    thread = [Exact("thread", story.thread)] if story.thread else []
    return [Exact("cluster", story.event_id), *thread, *(Exact("about", id) for id in story.subject_ids)]


def _list_searches(shown: Story, quotable: Node) -> Iterator[_OutcomeSearch]:
    """Yield a search for each kind of outcome, because many outlets' denials would crowd out one acquittal."""

    def search(*conditions: Node) -> Search:
        return Search(all_of(quotable, Between(shown.time), *conditions), "oldest", MAX_CANDIDATES)

    def search_words(scope: Node, section: str) -> _OutcomeSearch:
        return _OutcomeSearch(shown, search(scope, match_words(section)), section)

    people = any_of(Exact("about", id) for id in shown.subject_ids)
    same_matter = _match_same_matter(shown, people)
    yield search_words(same_matter, "denial")
    if shown.happenings != ("death",):  # nobody calls off a death
        yield search_words(same_matter, "cancellation")
    if CASES.intersection(shown.happenings):
        is_own_case = shown.subject_ids and "split" not in shown.happenings  # its end often lacks the topic
        settlements = search_words(people if is_own_case else same_matter, "settlement")
        yield settlements
        yield replace(settlements, search=replace(settlements.search, sort="newest"))

    if "death" in shown.happenings:
        yield search_words(any_of((people, same_matter)) if shown.subject_ids else same_matter, "survival")

    steps = _list_next_steps(shown)
    if steps and shown.subject_ids:
        yield _OutcomeSearch(shown, search(people, _match_happenings(steps), any_of(map(match_news, steps))))


def _list_next_steps(shown: Story) -> list[str]:
    steps = [kind for kind, earlier in EARLIER_STEPS.items() if set(earlier) & set(shown.happenings)]
    return [*steps, "death"] if "health" in shown.happenings else steps


def _match_same_matter(shown: Story, people: Node) -> Node:
    """Match the stories of its event and its thread, and those in which its people have a related happening."""
    parts: list[Node] = [Exact("cluster", shown.event_id)]
    if shown.thread:
        parts.append(Exact("thread", shown.thread))
    if shown.happenings and shown.subject_ids:
        matters = {HAPPENINGS[kind].matter for kind in shown.happenings} - {""}
        kinds = [kind for kind in HAPPENINGS if kind in shown.happenings or HAPPENINGS[kind].matter in matters]
        parts.append(all_of(people, _match_happenings(kinds + _list_next_steps(shown))))
    return any_of(parts)


def _match_happenings(kinds: Sequence[str]) -> Node:
    return any_of(Exact("happening", kind) for kind in kinds)
