"""Chooses the headline that tells the main news of an event, and not its latest detail."""

from collections.abc import Collection, Sequence
from datetime import timedelta

from aggregator.index.base import Index
from aggregator.index.query.nodes import Node, all_of
from aggregator.model import Story
from aggregator.search.event_stories import NOT_WITHDRAWN, count_outlets, find_events, read_ends
from aggregator.search.headlines.news import is_filler, is_major_in_english
from aggregator.search.headlines.wording import has_wording
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.ranking.people import prefer_naming
from aggregator.search.turns import judge_aftermath

PEAK = timedelta(hours=24)
MIN_PEAK_SHARE = 0.75  # of the outlets of the busiest day; a follow-up may have one more than the news itself


def choose_main_headline(stories: Sequence[Story], people: Collection[str] = ()) -> Story:
    """Return the best headline of the first 24 hours with many outlets. stories: one or more, oldest first.

    people: the ids of those whom it should name.
    """
    if len(stories) == 1:
        return stories[0]
    naming = prefer_naming(stories, people)
    reports = [story for story in naming if not is_filler(story)] or naming
    days = [[story for story in reports if first.time <= story.time < first.time + PEAK] for first in reports]
    most_outlets = max(map(count_outlets, days))
    peak = next(day for day in days if count_outlets(day) >= MIN_PEAK_SHARE * most_outlets)
    best = _choose_among(peak)

    # A denial that will stand beneath the news need not replace it.
    claims = [story for story in peak if not has_wording(story.title, "denial")]
    if best not in claims and 2 * len(claims) > len(peak):
        news = _choose_among(claims)
        if judge_aftermath(news, stories).overtaking:
            return news
    return best


def find_main_headlines(
    index: Index, query: Node, ids: Collection[str], people: Collection[str] = ()
) -> dict[str, Story]:
    """Return the matching story that tells the main news of each of these events, by the event's id."""
    query = all_of(query, NOT_WITHDRAWN)
    by_event = read_ends(index, query, find_events(index, query, ids))
    return {id: choose_main_headline(stories, people) for id, stories in by_event.items()}


def _choose_among(stories: Sequence[Story]) -> Story:
    return choose_headline([story for story in stories if is_major_in_english(story)] or stories)
