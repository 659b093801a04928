"""Finds what became of old news, whenever that was reported, by the rules of `overtaking`."""

from collections.abc import Collection, Sequence
from datetime import timedelta
from functools import cache, partial
from typing import NamedTuple

from aggregator.happenings.news import title_mentions
from aggregator.index.base import Index
from aggregator.index.prefetch import prefetching
from aggregator.index.query import states
from aggregator.index.query.nodes import Between, Exact, FixedWords, Node, Not, all_of
from aggregator.model import Story
from aggregator.search.event_stories import NOT_WITHDRAWN, find_events, in_order, read_ends
from aggregator.search.headlines.news import is_filler
from aggregator.search.headlines.wording import has_wording
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns.grave_reversals import ends_case, reports_survival
from aggregator.search.turns.outcome_searches import OutcomeFinder, match_words
from aggregator.search.turns.overtaking import is_next_step, list_decisive
from aggregator.search.turns.same_matter import (
    denies_in_headline,
    has_other_subject,
    is_other_case,
)
from aggregator.search.turns.turns import classify_turn, find_turn
from aggregator.search.turns.undoing import CASES, takes_back_grave_news, undoes

SAME_OUTCOME = timedelta(days=3)


class Aftermath(NamedTuple):
    """What followed a headline.

    overtaking: the story that puts it out of date, and may be shown beneath it.
    outcomes: the stories that may do so, oldest first. Somebody can have two lawsuits, so they may concern another.
    """

    overtaking: Story | None
    outcomes: tuple[Story, ...]


class AftermathReader:
    """Reads the stories that may tell what followed a headline, once for each. hidden: see `judge_aftermath`."""

    def __init__(self, index: Index, hidden: Collection[str] = ()) -> None:
        self.index = index
        self.hidden = hidden
        self._candidates: dict[str, list[Story]] = {}
        self._aftermaths: dict[str, Aftermath] = {}

    def judge(self, shown: Sequence[Story]) -> dict[str, Aftermath]:
        """Return what followed each of these stories, by its id."""
        candidates = self.read(shown)
        for story in shown:
            if story.id not in self._aftermaths:
                self._aftermaths[story.id] = judge_aftermath(story, candidates[story.id], self.hidden)
        return {story.id: self._aftermaths[story.id] for story in shown}

    def read(self, shown: Sequence[Story]) -> dict[str, list[Story]]:
        """Return the ends of each story's event and its possible outcomes in any event, oldest first, by its id."""
        unread = list({story.id: story for story in shown if story.id not in self._candidates}.values())
        self._add_candidates(unread, match_quotable(self.hidden))
        if self.hidden:
            self._add_candidates(list(filter(_is_grave, unread)), match_quotable(()))
        return {story.id: in_order(self._candidates[story.id]) for story in shown}

    def _add_candidates(self, shown: Sequence[Story], quotable: Node) -> None:
        count_events = partial(find_events, self.index, quotable, {story.event_id for story in shown})
        finder = OutcomeFinder(self.index, shown, quotable)
        with prefetching(self.index, count_events, finder.screen):
            sizes, screened = count_events(), finder.screen()
        events = read_ends(self.index, quotable, sizes)
        for story in shown:
            self._candidates.setdefault(story.id, []).extend(events.get(story.event_id, ()))
        for story, outcomes in finder.find(screened):
            self._candidates[story.id] += outcomes


def match_quotable(hidden: Collection[str]) -> Node:
    """Match the dated stories that are neither withdrawn, nor promotions, nor from one of these sites."""
    visible = [Not(Exact("site", site)) for site in hidden]
    return all_of(Between(), NOT_WITHDRAWN, Not(Exact("is", states.PROMOTION)), *visible)


@cache
def match_outcome_words() -> Node:
    """Match the headlines that have the words of any outcome but a denial."""
    return FixedWords(tuple(map(match_words, ("settlement", "cancellation", "survival"))), "outcome")


def judge_aftermath(shown: Story, stories: Sequence[Story], hidden: Collection[str] = ()) -> Aftermath:
    """Return what followed a headline among these stories, which are in order of publication.

    hidden: sites to leave out, unless only they end a legal matter or take back a death. No dropped charge may stand
    alone.
    """
    aftermath = _judge(shown, [story for story in stories if story.site not in hidden])
    if not hidden or aftermath.outcomes or not _is_grave(shown):
        return aftermath
    if "law" not in shown.happenings:
        stories = [story for story in stories if undoes(story, shown)]
    unfiltered = _judge(shown, stories)
    return unfiltered if unfiltered.outcomes else aftermath


def invites_denial(shown: Story) -> bool:
    """Return whether a denial in its event probably answers this story, because it is a rumour or an allegation.

    Over weeks, the event of any other news collects denials of details.
    """
    return shown.evidence is not None and shown.evidence.label not in ("on_record", "denial")


def may_answer(denial: Story, shown: Story) -> bool:
    """Return False beneath a denial or an acquittal, where the event's other denials answer the first claim."""
    if is_denial(shown) and shown.evidence and shown.evidence.field == "title":
        return False
    if ends_case(shown.title):
        return denial.evidence is not None and ends_case(denial.evidence.sentence)
    return True


def only_denies(later: Story, shown: Story) -> bool:
    """Return whether a headline denies another, and doesn't call off or settle its news."""
    return denies_in_headline(later, shown) and not undoes(later, shown)


def find_rebuttal(outcome: Story, stories: Sequence[Story], hidden: Collection[str]) -> Story | None:
    """Return what overtakes an outcome in its turn, provided that it denies or undoes it."""
    sequel = judge_aftermath(outcome, stories, hidden).overtaking
    return sequel if sequel and (denies_in_headline(sequel, outcome) or undoes(sequel, outcome)) else None


def first_reports(outcomes: Sequence[Story]) -> list[Story]:
    """Leave out each story that was published within SAME_OUTCOME of one that comes before it and is kept."""
    distinct: list[Story] = []
    for story in outcomes:
        if all(abs(story.time - other.time) > SAME_OUTCOME for other in distinct):
            distinct.append(story)
    return distinct


def _is_grave(story: Story) -> bool:
    return "law" in story.happenings or "death" in story.happenings


def _judge(shown: Story, stories: Sequence[Story]) -> Aftermath:
    """Work out what became of the shown story's news: its outcomes, and the later story that overtakes it.

    An outcome is preferred to a denial, so "Quill acquitted" follows her arrest, and not "Quill denies fraud".
    """
    earlier = [story for story in stories if story.event_id == shown.event_id and story.time <= shown.time]
    later = [story for story in stories if story.time > shown.time]
    outcomes = tuple(story for story in later if _is_outcome(story, shown, earlier) and _is_report(story, shown))
    denials = (story for story in later if denies_in_headline(story, shown) and _is_report(story, shown))
    return Aftermath(_choose_outcome(shown, outcomes, earlier) or next(denials, None), outcomes)


def _choose_outcome(shown: Story, outcomes: Sequence[Story], earlier: Sequence[Story]) -> Story | None:
    """Return the first report of the first outcome. A case has several decisions, so there the last one stands."""
    turns = list(filter(None, (find_turn(story, [shown], earlier) for story in outcomes)))
    same_case = [story for story in outcomes if not is_other_case(story, shown)]
    next_steps = [story for story in same_case if is_next_step(story, shown, earlier)]
    certain = first_reports(in_order([*list_decisive(turns), *next_steps]))
    if not certain:
        return None
    return certain[-1] if CASES.intersection(shown.happenings) else certain[0]


def _is_report(story: Story, shown: Story) -> bool:
    """Return whether a later story is a report on the shown story's subject, rather than a reaction or filler.

    After "Quill announces tour", "Quill cancels tour" is a report, but "Fans react to cancelled tour" is not.
    """
    if reports_survival(story, shown) or reports_survival(shown, story):
        return True
    if has_other_subject(story, shown):
        return False
    is_reaction = has_wording(story.title, "reaction") and not _is_own_step(story, shown)
    is_comment = is_filler(story) or is_reaction
    return not is_comment or takes_back_grave_news(story, shown)


def _is_own_step(story: Story, shown: Story) -> bool:
    """Return whether a headline opens with a person who undoes the news, as in "Quill cancels tour after backlash"."""
    opens_with_name = any(mention.start == 0 for mention in title_mentions(story))
    return opens_with_name and undoes(story, shown)


def _is_outcome(later: Story, shown: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a later story is an outcome of the shown one, because it turns the news or is its next step.

    Both "Quill settles fraud lawsuit" and "Quill wins fraud lawsuit" are outcomes of "Quill sued for fraud".
    """
    return classify_turn(later, shown, earlier) is not None or is_next_step(later, shown, earlier)
