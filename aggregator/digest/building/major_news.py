"""Finds the major news of chosen people, and how grave it is. That decides the subject of their digest."""

from collections.abc import Collection, Iterator, Mapping

from aggregator.digest.chosen import ChosenPerson, find_appearances
from aggregator.digest.contents.roster_line import Gravity, MajorNews, RosterLine
from aggregator.happenings.news import news_happenings, own_happenings
from aggregator.model import Story
from aggregator.people.whose_news import share_people
from aggregator.search.headlines.news import is_major_news
from aggregator.search.headlines.wording import has_wording
from aggregator.search.turns import may_turn


def list_major_news(
    line: RosterLine, stories: Mapping[str, Story], overnight: Collection[Story]
) -> Iterator[MajorNews]:
    """Yield the major news among a person's stories. stories: by the ids that the digest has.

    Since midnight, only the person's own news counts. On the digest's days, so does that of whomever a story is about.

    overnight: the stories since midnight. News of the night that one of them may take back is left out.
    """
    for entry in line.since_midnight:
        story = stories.get(entry.id)
        if story is None or not (gravity := rate_own_news(story, [line.person])):
            continue
        may_take_back = _may_deny_death if gravity == Gravity.DEATH else _may_take_back
        if not any(may_take_back(other, story) for other in overnight if other.id != story.id):
            yield MajorNews(entry.id, gravity)
    for id in dict.fromkeys(entry.id for entry in (*line.standing_entries, *line.standing_clips)):
        story = stories.get(id)
        if story and (gravity := max(rate_own_news(story, [line.person]), _rate_news(story, story.subject_ids))):
            yield MajorNews(id, gravity)


def rate_own_news(story: Story, people: Collection[ChosenPerson]) -> Gravity:
    """Return how grave the news is that a headline reports of any of these people."""
    if not story.happenings:
        return Gravity.MINOR
    appearances = (each for each in find_appearances(story, people) if each.is_own)
    return max((_rate_news(each.story, each.ids) for each in appearances), default=Gravity.MINOR)


def _may_take_back(other: Story, story: Story) -> bool:
    """Return whether another story on the same matter denies or negates anything that this one doesn't."""
    has_same_topic = share_people(other, story) and not set(other.happenings).isdisjoint(story.happenings)
    is_same_matter = other.event_id == story.event_id or has_same_topic
    return is_same_matter and may_turn(other, [story], any_negation=True)


def _may_deny_death(other: Story, death: Story) -> bool:
    """Return whether another headline on the person has a word such as "hoax". Tributes have a "not" too often."""
    return share_people(other, death) and has_wording(other.title, "doubted death")


def _rate_news(story: Story, ids: Collection[str]) -> Gravity:
    """Return how grave a headline's news of the people with these ids is."""
    if not is_major_news(story, ids):
        return Gravity.MINOR
    happenings = news_happenings(story, ids) or own_happenings(story, ids)  # "family announces her death" is passing
    if "death" in happenings:
        return Gravity.DEATH
    return Gravity.ARREST if "arrest" in happenings else Gravity.MAJOR
