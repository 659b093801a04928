"""Finds what became of old news, whenever that was reported, by the rules of `overtaking`."""

from collections.abc import Collection, Sequence
from pathlib import Path
from typing import NamedTuple

from aggregator.clusters.denials import denies
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.index.base import Index, Search
from aggregator.model import Story
from aggregator.query import states
from aggregator.query.nodes import Between, Exact, Node, Not, Words, all_of, any_of
from aggregator.ranking.developments import reverses
from aggregator.ranking.events import NOT_WITHDRAWN
from aggregator.ranking.headline import topic_words
from aggregator.ranking.overtaking import EARLIER_STEPS, find_overtaking
from aggregator.ranking.past.reading import find_events, in_order, read_ends, run_searches
from aggregator.ranking.wording import has_wording
from aggregator.text.wordlists import read_list

MAX_CANDIDATES = 30  # for one headline, the first that have the words of an outcome
_OUTCOME_WORDS = read_list(Path(__file__).parents[1] / "data" / "outcomes.txt")
HAS_OUTCOME_WORD = any_of(Words(words, "title") for words in _OUTCOME_WORDS)


class Aftermath(NamedTuple):
    """What followed a headline.

    overtaking: the story that puts it out of date, and may be shown beneath it.
    outcomes: the stories that may do so, oldest first. Somebody can have two lawsuits, so they may concern another.
    """

    overtaking: Story | None
    outcomes: tuple[Story, ...]


def find_later_headlines(index: Index, shown: Sequence[Story], hidden: Collection[str] = ()) -> dict[str, Story]:
    """Return the story that has overtaken each of these, by the id of the overtaken one. hidden: sites to leave out."""
    aftermaths = find_aftermaths(index, shown, hidden)
    return {id: aftermath.overtaking for id, aftermath in aftermaths.items() if aftermath.overtaking}


def find_aftermaths(index: Index, shown: Sequence[Story], hidden: Collection[str] = ()) -> dict[str, Aftermath]:
    """Return what followed each of these stories, by its id. hidden: sites to leave out."""
    quotable = match_quotable(hidden)
    events = read_ends(index, quotable, find_events(index, quotable, {story.event_id for story in shown}))
    searches = [Search(all_of(quotable, _match_candidates(story)), "oldest", MAX_CANDIDATES) for story in shown]
    aftermaths = {}
    for story, candidates in zip(shown, run_searches(index, searches), strict=True):
        stories = in_order([*events.get(story.event_id, ()), *candidates])
        aftermaths[story.id] = _judge(story, stories)
    return aftermaths


def match_quotable(hidden: Collection[str]) -> Node:
    """Match the dated stories that are neither withdrawn, nor promotions, nor from one of these sites."""
    visible = [Not(Exact("site", site)) for site in hidden]
    return all_of(Between(), NOT_WITHDRAWN, Not(Exact("is", states.PROMOTION)), *visible)


def _judge(shown: Story, stories: Sequence[Story]) -> Aftermath:
    earlier = [story for story in stories if story.event_id == shown.event_id and story.time <= shown.time]
    later = [story for story in stories if story.time > shown.time]
    outcomes = [story for story in later if find_overtaking(shown, [*earlier, story], shown.time)]
    certain = [story for story in outcomes if _is_same_case(story, shown)]
    certain = certain or [story for story in later if _denies_in_headline(story, shown)]
    return Aftermath(next(iter(certain), None), tuple(outcomes))


def _is_same_case(later: Story, shown: Story) -> bool:
    if later.event_id == shown.event_id or "law" not in shown.happenings:
        return True
    return len(topic_words(later) & topic_words(shown)) > 1


def _denies_in_headline(later: Story, shown: Story) -> bool:
    if not has_wording(later.title, "denial") or has_wording(shown.title, "denial"):
        return False
    if later.event_id == shown.event_id:
        return denies(later, shown) or reverses(later, shown)
    return denies(later, shown) and reverses(later, shown) and _is_same_case(later, shown)


def _match_candidates(shown: Story) -> Node:
    """Match the later stories on the same matter that may undo a headline, and those that report its next step."""
    matters = {HAPPENINGS[kind].matter for kind in shown.happenings} - {""}
    kinds = [*shown.happenings, *(kind for kind, happening in HAPPENINGS.items() if happening.matter in matters)]
    same_matter: list[Node] = [Exact("cluster", shown.event_id)]
    if shown.thread:
        same_matter.append(Exact("thread", shown.thread))
    same_matter += _match_happenings(shown, kinds)

    steps = [kind for kind, earlier in EARLIER_STEPS.items() if set(earlier) & set(shown.happenings)]
    if "health" in shown.happenings:
        steps.append("death")
    undoing = all_of(any_of(same_matter), HAS_OUTCOME_WORD)
    return all_of(Between(shown.time), any_of([undoing, *_match_happenings(shown, steps)]))


def _match_happenings(shown: Story, kinds: Collection[str]) -> list[Node]:
    """Match the stories in which such a happening is that of somebody whom *shown* is about."""
    if not kinds or not shown.subject_ids:
        return []
    people = any_of(Exact("about", id) for id in shown.subject_ids)
    return [all_of(people, any_of(Exact("happening", kind) for kind in sorted(set(kinds))))]
