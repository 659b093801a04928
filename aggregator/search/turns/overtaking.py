"""Finds the story that makes a headline out of date: its turn, or else a major happening that follows it.

Other words for the same news change nothing.
"""

from collections.abc import Collection, Iterable, Sequence

from aggregator.happenings.detect import detect_happenings
from aggregator.happenings.news import happening_mentions, news_happenings
from aggregator.model import Story
from aggregator.people.whose_news import whose_news
from aggregator.search.headlines.news import GRAVE_HAPPENINGS, is_major_in_english
from aggregator.search.turns.reversals import is_reversal, takes_back
from aggregator.search.turns.turns import NewsTurn, find_turn
from aggregator.search.turns.undoing import (
    DISTINCT_HAPPENINGS,
    has_same_people,
    is_plain_report,
    is_same_language,
    is_taken_back_by,
    read_opening,
)

# The happenings that each of these puts out of date
EARLIER_STEPS = {
    "engaged": ("dating",),
    "married": ("dating", "engaged"),
    "split": ("dating", "engaged"),
    "birth": ("pregnant",),
    "miscarriage": ("pregnant",),
}


def takes_news_back(story: Story, event: Iterable[Story]) -> bool:
    """Return whether a headline denies or calls off something, or turns an earlier story of its event.

    A mere negation is not enough, because "is no longer engaged" may be the rumour itself.
    """
    earlier = (other for other in event if other.time < story.time)
    return takes_back(story.title, ()) or find_turn(story, earlier) is not None


def list_decisive(turns: Sequence[NewsTurn]) -> list[Story]:
    """Return the stories of these turns of one headline. If a rumour came true and was then undone, only the latter."""
    decisive = [turn for turn in turns if turn.kind != "come true"]
    return [turn.story for turn in decisive or turns]


def find_confirmation(
    shown: Story, outcome: Story, reports: Sequence[Story], hidden: Collection[str] = ()
) -> Story | None:
    """Return the story that reports a death or a charge after all, unless that too has been taken back since.

    outcome: the story that has overtaken *shown*. reports: in order of publication. hidden: sites to leave out.
    """
    if GRAVE_HAPPENINGS.isdisjoint(shown.happenings) or not is_taken_back_by(outcome, shown):
        return None
    known = [shown, outcome]
    confirmation = None
    for story in reports:
        turn = find_turn(story, known) if story.time > outcome.time else None
        if turn is None or not turn.is_grave or (turn.kind == "confirmed" and story.site in hidden):
            continue
        known.append(story)
        confirmation = story if turn.kind == "confirmed" else None
    return confirmation


def is_next_step(later: Story, shown: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a plain report has a new major happening, as "Quill marries" has after "Quill is engaged"."""
    return _has_new_happening(later, shown, earlier) and is_plain_report(later) and is_same_language(later, shown)


def _has_new_happening(later: Story, shown: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a headline states a major happening that follows the news of *shown*, and was not yet known."""
    known = {*story.happenings for story in (*earlier, shown)}
    if known.issuperset(later.happenings):  # this spares most headlines the classifier
        return False
    kinds = _stated_happenings(later, shown)
    if not kinds or is_reversal(later.title) or not has_same_people(later, shown):
        return False
    new_kinds = {kind for kind in kinds - known if _follows(kind, shown)}
    if not new_kinds:  # the usual case, and reading the opening takes far longer
        return False
    in_opening = {*detect_happenings(text, among=new_kinds) for text in read_opening(shown)}
    return bool(new_kinds - in_opening)


def _follows(kind: str, shown: Story) -> bool:
    """Return whether a happening puts a headline out of date.

    A pregnancy says nothing about a quarrel. An arrest or a lawsuit is too often what the headline says in other words.
    """
    return kind == "death" or not set(news_happenings(shown)).isdisjoint(EARLIER_STEPS.get(kind, ()))


def _stated_happenings(later: Story, shown: Story) -> set[str]:
    """Return the major happenings that a headline states of those whom *shown* is about.

    Of somebody who is not in the gazetteer, only a death is certain enough to be theirs.
    """
    if not is_major_in_english(later, shown.subject_ids):
        return set()
    stated = [mention for mention in happening_mentions(later) if mention.is_stated]
    if not shown.subject_ids:
        return {mention.kind for mention in stated if mention.kind == "death"}
    theirs = {mention.kind for mention in stated if not mention.people.isdisjoint(whose_news(shown))}
    return theirs & DISTINCT_HAPPENINGS
