"""Chooses the headlines of a timeline: the main events of a period, and their outcomes."""

from collections.abc import Collection, Sequence
from datetime import timedelta
from typing import NamedTuple

from aggregator.happenings.detect import with_english_topics
from aggregator.index.query.nodes import Node, all_of
from aggregator.model import Story
from aggregator.search.event_stories import in_order
from aggregator.search.headlines.clarity import is_teaser, topic_words
from aggregator.search.headlines.news import MAJOR_HAPPENINGS, headline_names, is_filler, is_major_news
from aggregator.search.ranking.events import RankingCriteria
from aggregator.search.ranking.past.events import PastEvent, PeriodEvents
from aggregator.search.ranking.weight import SIDE_MENTION_FACTOR, story_value
from aggregator.search.turns import (
    Aftermath,
    AftermathReader,
    first_reports,
    is_taken_back_by,
    match_quotable,
    may_turn,
)

MAX_MAIN_EVENTS = 14
MAX_WITH_SMALL_TALK = 10  # with this many lines, a lone story needs a happening
MAX_OUTCOMES = 3  # the latest of one headline
SAME_NEWS = timedelta(hours=36)


class Milestone(NamedTuple):
    """A line of a timeline. later: the story that has overtaken it, unless that has a line of its own."""

    story: Story
    later: Story | None = None


def read_milestones(reader: AftermathReader, query: Node, people: Collection[str]) -> list[Milestone]:
    """Return the main events of the matching stories, oldest first. Their outcomes need not match the query.

    people: ids. If there are any, the headline of a main event names one of them.
    """
    quotable = all_of(query, match_quotable(reader.hidden))
    events = PeriodEvents(reader.index, quotable, RankingCriteria(people=people))
    main = _choose_main(next(events.read_batches()), people)
    aftermaths = reader.judge(main)
    lines = list(main)
    beneath: dict[str, Story] = {}
    for story in main:
        aftermath = aftermaths[story.id]
        if aftermath.outcomes and MAJOR_HAPPENINGS.intersection(story.happenings):
            lines += _choose_outcomes(aftermath, lines, people)
        elif aftermath.overtaking and aftermath.overtaking not in main:
            beneath[story.id] = aftermath.overtaking
    return [Milestone(story, beneath.get(story.id)) for story in in_order(lines)]


def _choose_main(events: Sequence[PastEvent], people: Collection[str]) -> list[Story]:
    chosen: list[Story] = []
    for event in events:
        is_small_talk = len(event.stories) == 1 and not event.lead.happenings
        if is_small_talk and len(chosen) >= MAX_WITH_SMALL_TALK:
            continue
        if _is_own_news(event, people) and not any(_repeats(event.lead, other) for other in chosen):
            chosen.append(event.lead)
        if len(chosen) == MAX_MAIN_EVENTS:
            break
    return chosen


def _is_own_news(event: PastEvent, people: Collection[str]) -> bool:
    lead = event.lead
    if people and not headline_names(lead, people):
        return False
    if is_filler(lead):  # three people may well be arrested together
        return event.outlet_count > 1 and is_major_news(lead, people)
    if event.outlet_count > 1 or not people:
        return True
    return story_value(lead, None, people) > SIDE_MENTION_FACTOR and not is_teaser(lead.title)


def _repeats(story: Story, other: Story) -> bool:
    """Return whether a story repeats the news of another one from about the same time.

    One piece of news is often split into two events.
    """
    if abs(story.time - other.time) >= SAME_NEWS:
        return False
    story, other = with_english_topics(story), with_english_topics(other)
    adds_major_topic = MAJOR_HAPPENINGS.intersection(story.happenings).difference(other.happenings)
    if adds_major_topic and is_major_news(story):
        return False
    if "arrest" in other.happenings and "arrest" not in story.happenings:  # it may be the release, in the same town
        return False
    min_shared_words = 2 if adds_major_topic else 1  # one word may be only the town
    if len(topic_words(story) & topic_words(other)) < min_shared_words:
        return False
    earlier, later = in_order([story, other])
    return not may_turn(later) and not may_turn(later, [earlier]) and not is_taken_back_by(later, earlier)


def _choose_outcomes(aftermath: Aftermath, lines: Sequence[Story], people: Collection[str]) -> list[Story]:
    """Return the first report of each outcome that has no line yet."""
    outcomes = [story for story in aftermath.outcomes if not people or set(story.subject_ids) & set(people)]
    shown = [story for story in lines if story in outcomes]
    distinct = first_reports([*shown, *outcomes])
    return [story for story in in_order(distinct)[-MAX_OUTCOMES:] if story not in lines]
