"""Finds what became of old news, whenever that was reported, by the rules of `overtaking`."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import NamedTuple

from aggregator.clusters.denials import denies
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.happenings.news import own_happenings, title_mentions
from aggregator.index.base import Index, Search
from aggregator.model import Story
from aggregator.query import states
from aggregator.query.nodes import Between, Exact, Node, Not, Words, all_of, any_of
from aggregator.query.parties import match_news
from aggregator.ranking.developments import reverses
from aggregator.ranking.events import NOT_WITHDRAWN
from aggregator.ranking.headline import topic_words
from aggregator.ranking.overtaking import CASES, EARLIER_STEPS, find_overtaking, reports_win
from aggregator.ranking.past.filler import is_filler
from aggregator.ranking.past.reading import find_events, in_order, read_ends, run_searches
from aggregator.ranking.people import headline_names
from aggregator.ranking.wording import has_wording, stems
from aggregator.text.wordlists import read_sections

MAX_CANDIDATES = 15  # of one search
SAME_OUTCOME = timedelta(days=3)
_OUTCOME_WORDS = read_sections(Path(__file__).parents[1] / "data" / "outcomes.txt")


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
    """Return what followed each of these stories, by its id.

    hidden: sites to leave out, unless only they have the outcome of a legal matter. No dropped charge may stand alone.
    """
    aftermaths = _read_aftermaths(index, shown, match_quotable(hidden))
    open_cases = [story for story in shown if "law" in story.happenings and not aftermaths[story.id].outcomes]
    if hidden and open_cases:
        unfiltered = _read_aftermaths(index, open_cases, match_quotable(()))
        aftermaths |= {id: aftermath for id, aftermath in unfiltered.items() if aftermath.outcomes}
    return aftermaths


def _read_aftermaths(index: Index, shown: Sequence[Story], quotable: Node) -> dict[str, Aftermath]:
    events = read_ends(index, quotable, find_events(index, quotable, {story.event_id for story in shown}))
    searches = [(story, search) for story in shown for search in _list_searches(story, quotable)]
    candidates = {story.id: list(events.get(story.event_id, ())) for story in shown}
    for (story, _), stories in zip(searches, run_searches(index, [search for _, search in searches]), strict=True):
        candidates[story.id] += stories
    return {story.id: judge_aftermath(story, in_order(candidates[story.id])) for story in shown}


def match_quotable(hidden: Collection[str]) -> Node:
    """Match the dated stories that are neither withdrawn, nor promotions, nor from one of these sites."""
    visible = [Not(Exact("site", site)) for site in hidden]
    return all_of(Between(), NOT_WITHDRAWN, Not(Exact("is", states.PROMOTION)), *visible)


def judge_aftermath(shown: Story, stories: Sequence[Story]) -> Aftermath:
    """Return what followed a headline among these stories, which are in order of publication."""
    earlier = [story for story in stories if story.event_id == shown.event_id and story.time <= shown.time]
    later = [story for story in stories if story.time > shown.time and _has_same_subject(story, shown)]
    reports = [story for story in later if not is_filler(story) and not has_wording(story.title, "reaction")]
    outcomes = [story for story in reports if _is_outcome(story, shown, earlier)]
    certain = first_reports([story for story in outcomes if _is_same_case(story, shown)])
    if CASES.intersection(shown.happenings):  # a case has several decisions, and the last one stands
        certain.reverse()
    certain = certain or [story for story in reports if _denies_in_headline(story, shown)]
    return Aftermath(next(iter(certain), None), tuple(outcomes))


def invites_denial(shown: Story) -> bool:
    """Return whether a denial in its event probably answers this story, because it is a rumour or an allegation.

    Over weeks, the event of any other news collects denials of details.
    """
    return shown.evidence is not None and shown.evidence.label not in ("on_record", "denial")


def first_reports(outcomes: Sequence[Story]) -> list[Story]:
    """Leave out each story that was published within SAME_OUTCOME of one that comes before it and is kept."""
    distinct: list[Story] = []
    for story in outcomes:
        if all(abs(story.time - other.time) > SAME_OUTCOME for other in distinct):
            distinct.append(story)
    return distinct


def _is_outcome(later: Story, shown: Story, earlier: Sequence[Story]) -> bool:
    return find_overtaking(shown, [*earlier, later], shown.time) is not None or reports_win(later, shown)


def _has_same_subject(later: Story, shown: Story) -> bool:
    if later.event_id == shown.event_id or not shown.subject_ids:
        return True
    return not set(later.subject_ids).isdisjoint(shown.subject_ids)


def _is_same_case(later: Story, shown: Story) -> bool:
    """Across events, legal news must name the person and share a telling word. No settlement ends a prosecution."""
    if later.event_id == shown.event_id or "law" not in shown.happenings:
        return True
    if shown.subject_ids and not headline_names(later, shown.subject_ids):
        return False
    if {_kind_of_case(later), _kind_of_case(shown)} == {"civil", "criminal"}:
        return False
    shared = topic_words(later) & topic_words(shown)
    telling = shared - stems("lawsuit suit case court trial")
    is_own_news = "law" in own_happenings(later, shown.subject_ids) or _kind_of_case(later) != "civil"
    return len(telling) >= (1 if is_own_news else 2)  # one accident can lead to other people's lawsuits too


def _kind_of_case(story: Story) -> str:
    if "lawsuit" in story.happenings or stems("settles settlement") & stems(story.title):
        return "civil"
    return "criminal" if "arrest" in story.happenings or stems("charges") <= stems(story.title) else ""


def _denies_in_headline(later: Story, shown: Story) -> bool:
    if not has_wording(later.title, "denial") or has_wording(shown.title, "denial"):
        return False
    if not _begins_with_subject(later, shown):
        return False
    if later.event_id == shown.event_id:
        return denies(later, shown) or reverses(later, shown)
    shared = topic_words(later) & topic_words(shown)
    if "health" in shown.happenings and shared <= stems("health illness rumor rumour"):
        return False  # an illness attracts rumours, and to deny one of them is not to deny the illness
    return denies(later, shown) and reverses(later, shown) and _is_same_case(later, shown)


def _begins_with_subject(later: Story, shown: Story) -> bool:
    """A headline that first names somebody whom *shown* doesn't name has that person's denial, of something else."""
    known = {person.id for person in shown.people}
    return all(mention.person in known for mention in title_mentions(later)[:1])


def _list_searches(shown: Story, quotable: Node) -> Iterator[Search]:
    """Yield a search for each kind of outcome, because many outlets' denials would crowd out one acquittal."""

    def search(*conditions: Node) -> Search:
        return Search(all_of(quotable, Between(shown.time), *conditions), "oldest", MAX_CANDIDATES)

    people = any_of(Exact("about", id) for id in shown.subject_ids)
    same_matter = _match_same_matter(shown, people)
    yield search(same_matter, _match_words("denial"))
    yield search(same_matter, _match_words("cancellation"))
    if CASES.intersection(shown.happenings):
        is_own_case = shown.subject_ids and "split" not in shown.happenings  # its end often lacks the topic
        settlements = search(people if is_own_case else same_matter, _match_words("settlement"))
        yield settlements
        yield replace(settlements, sort="newest")

    steps = _list_next_steps(shown)
    if steps and shown.subject_ids:
        yield search(people, _match_happenings(steps), any_of(map(match_news, steps)))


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


def _match_words(section: str) -> Node:
    return any_of(Words(words, "title") for words in _OUTCOME_WORDS[section])
