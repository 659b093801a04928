"""Leaves out the events that an earlier digest has shown, unless their news has developed."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from aggregator.happenings.detect import with_english_topics
from aggregator.model import Story
from aggregator.people.unlisted import tag_unlisted
from aggregator.search.event_stories import group_by_event
from aggregator.search.headlines.news import MAJOR_HAPPENINGS, is_major_in_english, is_major_news
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import NewsTurn, find_new_doubt, find_next_step, find_turn, list_steps

# Besides a turn by `find_turn`, these developments bring an event back if no shown story has reported them yet.
TURNS = MAJOR_HAPPENINGS | {"health", "denied", "reversal", "confirmation"}
# The least weight of an event that returns with a denial, or with a turn of major news. Readers who got a claim should
# get these, even if only one outlet has them.
DENIAL_WEIGHT = 4.0


def drop_old_news(
    events: Iterable[WeightedEvent], shown: Iterable[Story], followed: Collection[str] = ()
) -> Iterator[WeightedEvent]:
    """Yield the events that no earlier digest has shown, and those whose news has developed since.

    An event that returns keeps only the stories with the development, so that one of them gives the headline.

    shown: the stories that earlier digests have shown. followed: the ids of the people whom the reader follows.
    """
    oldest_first = sorted(shown, key=lambda story: story.time)
    shown_by_event = group_by_event(oldest_first)
    told = list(oldest_first)
    for event in events:
        known = shown_by_event.get(event.id)
        turns = find_turns(event.stories, told)
        told += [turn.story for turn in turns]  # the same turn may have fallen into several events
        doubt = find_new_doubt(event.stories, known or ())
        if known:
            steps = _with_new_step(event.stories, known, followed)
            doubts = (doubt,) if doubt else ()
            stories = keep_turns(turns, steps) or doubts or steps or find_next_step(event.stories, known)
        else:
            stories = keep_turns([turn for turn in turns if turn.is_grave], event.stories) or event.stories
        if not stories:
            continue
        has_denial = doubt is not None or (bool(known) and any(map(is_denial, stories)))
        has_major_turn = any(map(_is_major_turn, turns))
        weight = max(event.weight, DENIAL_WEIGHT) if has_denial or has_major_turn else event.weight
        yield replace(event, stories=stories, weight=weight)


def find_turns(stories: Iterable[Story], shown: Sequence[Story]) -> list[NewsTurn]:
    """Return the turn of each of these stories that has one for a reader of the shown stories."""
    return list(filter(None, (find_turn(story, shown) for story in stories)))


def keep_turns(turns: Sequence[NewsTurn], others: Iterable[Story]) -> tuple[Story, ...]:
    """Return the stories that may give the headline of an event with these turns, oldest first. Without any, none may.

    others: further stories that are new to the reader. Only their major news stays, unless a turn has taken it back.
    """
    if not turns:
        return ()
    stories = {turn.story.id: turn.story for turn in turns}
    for story in filter(is_major_in_english, others):
        if not any(turn.refutes(story) for turn in turns):
            stories[story.id] = story
    return tuple(sorted(stories.values(), key=lambda story: story.time))


def _is_major_turn(turn: NewsTurn) -> bool:
    """Return whether the outdated news was a death, a legal case, an engagement or the like, or its reversal."""
    return turn.is_grave or not MAJOR_HAPPENINGS.isdisjoint(turn.outdated.happenings)


def with_major_news(stories: Iterable[Story], people: Collection[str]) -> tuple[Story, ...]:
    """Return the stories that report the death, arrest, wedding or the like of one of the people with these ids."""
    if not people:
        return ()
    major = []
    for story in stories:
        tagged = tag_unlisted(story, people)
        if is_major_news(tagged, people):
            major.append(story)
    return tuple(major)


def _with_new_step(stories: Sequence[Story], known: Sequence[Story], followed: Collection[str]) -> tuple[Story, ...]:
    """Return the stories with one of TURNS that the known stories lack, or a followed person's first major news."""
    known = list(map(with_english_topics, known))
    titles = [story.title for story in known]
    known_turns = {*list_steps(story, titles) for story in known}
    # A statement on the record is a development only after a rumour.
    turns = TURNS | {"confirmed"} if "rumour" in known_turns else TURNS
    new_turns = turns - known_turns
    people_without_major_news = [person for person in followed if not with_major_news(known, [person])]
    major = {story.id for story in with_major_news(map(with_english_topics, stories), people_without_major_news)}
    return tuple(story for story in stories if list_steps(story, titles) & new_turns or story.id in major)
