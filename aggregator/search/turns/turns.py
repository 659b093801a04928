"""Answers whether a story turns the news that a reader has had (`find_turn`), and whether it might (`may_turn`).

A page passes the headline that it shows, a watch what it has sent, and a digest what it has printed.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from typing import Literal

from aggregator.clusters.words import CACHE_SIZE, is_negated
from aggregator.happenings.detect import detect_in_language, with_english_topics
from aggregator.happenings.news import title_mentions
from aggregator.model import Story
from aggregator.people.whose_news import whose_news
from aggregator.search.event_stories import group_by_event
from aggregator.search.headlines.wording import Wording, has_wording
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns.doubts import list_doubts
from aggregator.search.turns.first_statements import comes_true
from aggregator.search.turns.grave_reversals import find_survivors, list_headline_names, reports_survival
from aggregator.search.turns.reversals import PAUSE, negates, reverses
from aggregator.search.turns.same_matter import has_other_subject, is_other_case, is_other_plan
from aggregator.search.turns.undoing import (
    DISTINCT_HAPPENINGS,
    confirms_after_all,
    is_plain_report,
    is_same_language,
    refutes_grave_news,
    reports_win,
    undoes,
)

TurnKind = Literal["taken back", "confirmed", "settled", "come true"]
_TURN_WORDINGS: tuple[Wording, ...] = (
    "settlement", "win", "no charge", "rescue", "negation", "cancellation", "confirmation",
)  # fmt: skip
_TAKING_BACK: tuple[Wording, ...] = ("reversal", "denial", "negation", "no charge")
_ENDING: Sequence[Wording] = ("settlement", "rescue")


@dataclass(frozen=True, slots=True)
class NewsTurn:
    """A change of the news. story: the one that reports it. outdated: the known story that it puts out of date."""

    kind: TurnKind
    story: Story
    outdated: Story

    @property
    def is_grave(self) -> bool:
        """Whether it takes back a death or an arrest, or reports one after all."""
        return refutes_grave_news(self.story, self.outdated) or confirms_after_all(self.story, self.outdated)

    def refutes(self, report: Story) -> bool:
        """Return whether it takes back this report too. A person has only one death, but may be arrested again."""
        may_be_new = "death" not in report.happenings and report.time - self.story.time >= PAUSE
        return not may_be_new and refutes_grave_news(self.story, report)


def find_turn(story: Story, known: Iterable[Story], earlier: Sequence[Story] = ()) -> NewsTurn | None:
    """Return how a story turns the news that a reader has had. It is None if it doesn't, or if they have that turn.

    known: the stories whose headlines the reader has had, of any event and in any order.
    earlier: other stories from before these. What they report already, the known ones may say in other words.
    """
    if not _has_turn_words(story):
        return None
    related = _list_related(story, known)
    by_event = group_by_event(related)
    known_alive = []  # the people whose death the reader has had taken back, however many reports of it there are
    for claim in reversed(_list_claims(story, related)):
        if "death" in claim.happenings and whose_news(claim) in known_alive:
            continue
        event = by_event[claim.event_id]
        before = event[: bisect_left(event, claim.time, key=lambda other: other.time)]
        kind = _classify_in_matter(story, claim, [*earlier, *before])
        if kind and not _is_known(NewsTurn(kind, story, claim), related):
            return NewsTurn(kind, story, claim)
        if kind and reports_survival(story, claim):
            known_alive.append(whose_news(claim))
    return None


def may_turn(story: Story, known: Sequence[Story] = (), *, any_negation: bool = False) -> bool:
    """Return whether a story might turn the news, so that it must not be folded away or passed over as a repeat.

    It is true whenever `find_turn` can find a turn among the same stories. Readers are never told this answer.

    known: the headlines to compare it with. Words such as "cancels" don't count against one that has them too.
    Without any, only words that take something back by themselves count, such as "denies" or "is alive".
    any_negation: a "not" or a refusal counts too, although it is mostly in an aside. Use it if a wrong yes is cheap.
    """
    if not known:
        return bool(_list_signs(story, _TAKING_BACK, any_negation=any_negation))
    list_signs = partial(_list_signs, wordings=(*_TAKING_BACK, *_ENDING), any_negation=any_negation)
    signs = list_signs(story)
    if signs and any(signs - list_signs(other) for other in known):
        return True
    return any(_may_answer(story, other) for other in known)


def classify_turn(later: Story, shown: Story, earlier: Sequence[Story] = ()) -> TurnKind | None:
    """Return how a headline turns another, provided that both are about the same case, couple or plan.

    earlier: the stories of the event before *shown*.
    """
    later, shown = with_english_topics(later), with_english_topics(shown)
    if not _has_turn_words(later) or not is_same_language(later, shown) or not is_plain_report(later):
        return None
    if confirms_after_all(later, shown):
        return "confirmed"
    if undoes(later, shown, earlier):
        if has_wording(later.title, "settlement"):
            return "settled"
        return "confirmed" if _admits(later, shown) else "taken back"
    if reports_win(later, shown):
        return "settled"
    return "come true" if comes_true(later, shown, earlier) else None


def with_headline(story: Story, title: str) -> Story:
    """Return a story as a reader had it, before its outlet changed the headline. The former text is left out."""
    places = ((mention, title.find(mention.text)) for mention in title_mentions(story))
    mentions = tuple(replace(mention, start=at, end=at + len(mention.text)) for mention, at in places if at >= 0)
    happenings = detect_in_language(title, story.language, story.body)
    return replace(story, title=title, body="", mentions=mentions, happenings=happenings, evidence=None)


def drop_earlier_arrests(stories: Iterable[Story], latest: Story) -> list[Story]:
    """Return the stories that may be about the same death or arrest as *latest*.

    A person can be arrested again. So what was reported before an arrest, in another event, says nothing about it.
    """
    if "arrest" not in latest.happenings:
        return list(stories)
    return [story for story in stories if story.time >= latest.time or story.event_id == latest.event_id]


def is_grave_reversal(story: Story) -> bool:
    """Return whether a headline says that somebody is alive or won't be charged, whatever the reader has had."""
    return has_wording(story.title, "no charge") or bool(find_survivors(story))


def _has_turn_words(story: Story) -> bool:
    """Return False for a headline that lacks the words of every rule. That spares most stories all comparisons."""
    if not DISTINCT_HAPPENINGS.isdisjoint(story.happenings):
        return True
    return bool(_list_wordings(story.title, _TURN_WORDINGS) or find_survivors(story))


@lru_cache(maxsize=CACHE_SIZE)
def _list_wordings(title: str, wordings: tuple[Wording, ...]) -> tuple[Wording, ...]:
    """Return those of the wordings that a headline has."""
    return tuple(wording for wording in wordings if has_wording(title, wording))


def _list_signs(story: Story, wordings: tuple[Wording, ...], *, any_negation: bool) -> set[str]:
    """Return the kinds of words in a headline that may take something back."""
    signs: set[str] = set(_list_wordings(story.title, wordings))
    if find_survivors(story):
        signs.add("survival")
    if any_negation and is_negated(story.title):
        signs.add("not")
    if any_negation and has_wording(story.title, "negative"):
        signs.add("refusal")
    return signs


def _may_answer(later: Story, shown: Story) -> bool:
    if negates(later.title, shown.title) or reverses(later, shown):
        return True
    return classify_turn(later, shown) is not None or bool(list_doubts(shown, [later]))


def _list_related(story: Story, others: Iterable[Story]) -> list[Story]:
    """Return the stories of its event and on its people, oldest first. A name that is not linked counts too."""
    people, names = set(whose_news(story)), list_headline_names(story)

    def is_related(other: Story) -> bool:
        if other.event_id == story.event_id or not people.isdisjoint(whose_news(other)):
            return True
        if names:
            return any(name in other.title for name in names)
        return any(name in story.title for name in list_headline_names(other))

    return sorted(filter(is_related, others), key=lambda other: other.time)


def _list_claims(story: Story, related: Sequence[Story]) -> list[Story]:
    """Return the earlier stories that a story could turn. Of all that say "alive", a death turns only one."""
    claims = [other for other in related if other.time < story.time]
    if "death" not in story.happenings or find_survivors(story):
        return claims
    reversal = _find_standing_reversal(story, related)
    return [claim for claim in claims if claim is reversal or not reports_survival(claim, story)]


def _classify_in_matter(later: Story, shown: Story, earlier: Sequence[Story] = ()) -> TurnKind | None:
    """Return how a later story turns the shown news, or None if it doesn't or may be about a different matter.

    The kind of turn comes from `classify_turn`. A report that somebody is alive always concerns the same matter,
    because a person has only one death.
    """
    kind = classify_turn(later, shown, earlier)
    if kind is None or reports_survival(later, shown) or reports_survival(shown, later):
        return kind
    is_other_matter = has_other_subject(later, shown) or is_other_case(later, shown) or is_other_plan(later, shown)
    return None if is_other_matter else kind


def _admits(later: Story, shown: Story) -> bool:
    is_after_denial = is_denial(shown) and has_wording(shown.title, "denial")
    return is_after_denial and has_wording(later.title, "confirmation") and not refutes_grave_news(later, shown)


def _is_known(turn: NewsTurn, known: Sequence[Story]) -> bool:
    """Return whether one of the known stories, which are in order of time, has reported the same turn.

    It may be older than the outdated story, because a late repeat of the old news doesn't undo a turn.
    """
    if turn.is_grave:
        known = drop_earlier_arrests(known, turn.outdated)
    if turn.kind == "confirmed" and turn.is_grave:
        reversal = _find_standing_reversal(turn.story, known)
        return reversal is not turn.outdated
    if turn.kind == "taken back" and turn.is_grave:
        before = [other for other in known if other.time < turn.story.time]
        has_later = any(refutes_grave_news(other, turn.outdated) for other in known[len(before) :])
        return has_later or _find_standing_reversal(turn.outdated, before) is not None
    others = (other for other in known if other is not turn.outdated)
    return any(_classify_in_matter(other, turn.outdated) == turn.kind for other in others)


def _find_standing_reversal(claim: Story, known: Sequence[Story]) -> Story | None:
    """Return the first story that takes back a death or an arrest since it was last confirmed, if there is one."""
    reversal = None
    for story in known:
        if reversal is None and refutes_grave_news(story, claim):
            reversal = story
        elif reversal and confirms_after_all(story, reversal):
            reversal = None
    return reversal
