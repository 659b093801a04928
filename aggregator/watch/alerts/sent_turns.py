"""Finds the turns of the news that a watch has sent, and decides which of them are urgent.

An alert covers all stories that its event had, but shows only a few headlines. Any covered story can become out of
date. A turn counts as told only if its own headline was shown.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import pairwise

from aggregator.happenings.detect import has_english_headline
from aggregator.model import Story
from aggregator.revisions.merge import all_revisions
from aggregator.search.headlines.news import GRAVE_HAPPENINGS
from aggregator.search.turns import (
    NewsTurn,
    classify_turn,
    find_turn,
    is_grave_reversal,
    refutes_grave_news,
    with_headline,
)
from aggregator.watch.alerts.facts import short_id
from aggregator.watch.alerts.grave_news import find_grave_news
from aggregator.watch.alerts.rewrites import find_rewrite
from aggregator.watch.bulletin import Alert


@dataclass(frozen=True, slots=True)
class AlertedStories:
    """The stories of some alerts. shown: those whose headlines they print, as these were worded then.

    covered: all stories of their events. urgent: the shown and covered stories of the urgent alerts.
    urgent_denials: the ids of the stories that were shown in an urgent denial.
    """

    shown: tuple[Story, ...] = ()
    covered: tuple[Story, ...] = ()
    urgent: tuple[Story, ...] = ()
    urgent_denials: frozenset[str] = frozenset()

    @classmethod
    def from_alerts(cls, alerts: Iterable[Alert], stored: Mapping[str, Story]) -> AlertedStories:
        """Return the stories of these alerts, the urgent ones first. stored: the stories by their short ids."""
        shown, urgent, denials = [], [], []
        covered: dict[str, Story] = {}
        for alert in sorted(alerts, key=lambda alert: not alert.urgency):
            titles = {link.id: link.title for link in alert.headlines} | {alert.story: alert.title}
            printed = [_as_sent(stored[short_id(id)], title) for id, title in titles.items() if short_id(id) in stored]
            others = [with_news_time(stored[id]) for id in alert.stories if id in stored]
            shown += printed
            covered |= {story.id: story for story in others}
            urgent += [*printed, *others] if alert.urgency else []
            denials += [story.id for story in printed] if alert.urgency == "denial" else []
        return cls(tuple(shown), tuple(covered.values()), tuple(urgent), frozenset(denials))


def find_new_turns(
    candidates: Collection[Story], known: Iterable[Story], sent: AlertedStories, pending: AlertedStories
) -> Iterator[NewsTurn]:
    """Yield each turn among the candidates that the reader has not been shown, once and oldest first.

    known: the stories that the reader has without an alert, such as those from before the watch began.
    pending: the alerts that are about to be sent. If one of them shows a turn anyway, its story is preferred.
    """
    told = [with_news_time(story) for story in known]
    told += sent.shown
    told_headlines = {(story.id, story.title) for story in told}
    covered = {story.id: story for story in (*sent.covered, *pending.covered)}
    dated = {story.id: with_news_time(story) for story in candidates}
    unshown: list[Story] = []  # reversals that a later report can turn, but that the reader has not been told
    urgent, answers = [*sent.urgent, *pending.urgent], set(sent.urgent_denials)
    for story in sorted((covered | dated).values(), key=lambda story: (story.time, story.id)):
        if (story.id, story.title) in told_headlines:
            continue
        is_reversal = is_grave_reversal(story)
        turn = None
        if story.id in dated:
            news = _drop_overruled(told, story, urgent, answers) if is_reversal else [*told, *unshown]
            turn = find_turn(story, news)
        if turn:
            turn = _prefer_shown(turn, pending.shown, news)
            yield turn
            if turn.story.id != story.id:
                told.append(turn.story)
            told.append(story)
            answers.add(turn.story.id)
        elif story.id in covered and is_reversal:
            unshown.append(story)
        elif story.id in covered:
            told.append(story)


def rate_turn(turn: NewsTurn, urgent: Iterable[Story], watched: Collection[str]) -> str:
    """Return the urgency of a turn, or an empty string. urgent: the stories that the reader has had as urgent ones."""
    if not turn.is_grave or not has_english_headline(turn.story):
        return ""
    if turn.kind == "taken back":
        return "denial" if any(refutes_grave_news(turn.story, story) for story in urgent) else ""
    kinds = [kind for kind in turn.story.happenings if kind in GRAVE_HAPPENINGS]
    is_own_news = any(news.kind in kinds for news in find_grave_news(turn.story, watched))
    follows_urgent = any(story.id == turn.outdated.id for story in urgent)
    if not is_own_news and not follows_urgent:
        return ""
    return "death" if "death" in kinds else "arrest"


def with_news_time(story: Story) -> Story:
    """Return a story with the time that orders its news among the others.

    A rewritten story keeps its old date, and a bare date would put a story before all others of its day.
    """
    if turned := _find_turned_version(story):
        return turned
    if rewrite := find_rewrite(story):
        return _with_time(story, rewrite.at)
    is_of_same_day = story.published is not None and story.published.date() == story.first_seen.date()
    return replace(story, published=None) if story.published_precision == "day" and is_of_same_day else story


def _find_turned_version(story: Story) -> Story | None:
    """Return a story with the time of its latest headline, if that turns the one before. The text may be the same."""
    for after, before in pairwise(reversed(all_revisions(story))):
        if after.title != before.title:
            edited = _with_time(story, after.fetched)
            return edited if classify_turn(edited, with_headline(story, before.title)) else None
    return None


def _with_time(story: Story, at: datetime) -> Story:
    return replace(story, published=at, first_seen=at)


def _as_sent(story: Story, title: str) -> Story:
    """Return a story with the headline that an alert has for it, and the time at which it got that headline."""
    texts = all_revisions(story)
    text = next((text for text in reversed(texts) if " ".join(text.title.split()) == title), None)
    if text is None or text.title == story.title:
        return with_news_time(story)
    former = with_headline(story, text.title)
    return former if text is texts[0] else _with_time(former, text.fetched)


def _drop_overruled(
    told: Sequence[Story], reversal: Story, urgent: Iterable[Story], answers: Collection[str]
) -> Sequence[Story]:
    """Leave out the reversals from before the urgent news that this one takes back. That news has had the last word.

    answers: the ids of those that count all the same, because they were sent to take it back.
    """
    claims = sorted((story for story in urgent if story.time < reversal.time), key=lambda story: story.time)
    claim = next((claim for claim in reversed(claims) if refutes_grave_news(reversal, claim)), None)
    if claim is None:
        return told
    return [story for story in told if story.time > claim.time or story.id in answers or not is_grave_reversal(story)]


def _prefer_shown(turn: NewsTurn, shown: Sequence[Story], told: Sequence[Story]) -> NewsTurn:
    """Return the same turn with one of the shown stories if there is one, so that it isn't told twice."""
    for story in shown:
        other = find_turn(story, told)
        if other and other.kind == turn.kind and other.outdated.event_id == turn.outdated.event_id:
            return other
    return turn
