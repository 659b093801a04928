"""Selects the major news that broke between the end of a digest's day and the morning on which it goes out."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from aggregator.digest.building.briefs import build_brief
from aggregator.digest.building.events import load_earlier_stories
from aggregator.digest.building.major_news import rate_own_news
from aggregator.digest.building.old_news import DENIAL_WEIGHT, find_turns, keep_turns, with_major_news
from aggregator.digest.building.suitability import keep_suitable
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import BriefEvent
from aggregator.digest.contents.roster_line import Gravity
from aggregator.digest.selection import NEWS, DayStories, story_time
from aggregator.happenings.detect import with_english_topics
from aggregator.index.base import Index
from aggregator.index.query.nodes import Between, all_of
from aggregator.index.settling import without_held
from aggregator.model import Story
from aggregator.people.whose_news import whose_news
from aggregator.search.event_stories import count_outlets
from aggregator.search.headlines.news import MAJOR_HAPPENINGS, is_major_news
from aggregator.search.ranking.candidates import ReadingBudget
from aggregator.search.ranking.events import RankingCriteria, WeightedEvent, rank_events
from aggregator.search.ranking.reader import ReaderProfile, main_language
from aggregator.search.ranking.variety import line_up
from aggregator.search.sites import add_stored_publishers
from aggregator.search.turns import NewsTurn

MAX_HEADLINES = 3
MIN_MAJOR_WEIGHT = 1.0  # for a death, an arrest, a wedding or the like: one outlet, unless it is politics or a column
MIN_WIDE_WEIGHT = 3.0  # for other news: about three outlets
MIN_LAWSUIT_OUTLETS = 3  # for a lawsuit of somebody whose other lawsuits the reader has been sent
BUDGET = ReadingBudget(max_stories=150, min_events=12, max_event_stories=20)


def find_since_midnight(
    index: Index, edition: Edition, day: DayStories, reader: ReaderProfile
) -> tuple[BriefEvent, ...]:
    """Return the headlines for an edition, the most important first. There are none unless its day was yesterday.

    day: gives the clock, the scope of the digest and what earlier digests showed. Its stories are not used.
    """
    clock = day.clock
    midnight, next_midnight = clock.span(day.day + timedelta(days=1))
    if not midnight <= clock.now < next_midnight:
        return ()
    until_now = Between(midnight, clock.now + timedelta(seconds=1), zone=clock.zone)
    query = all_of(until_now, NEWS, day.scope)
    ranked = rank_events(index, query, RankingCriteria(reader, start=midnight), BUDGET)
    events = [_weigh_in_english(event, reader) for event in _keep_settled(index, ranked)]
    if not events:
        return ()

    shown_ids = sorted(edition.shown_ids.union(day.shown))
    shown = [story for story in index.get(shown_ids) if story and story.time < midnight]
    overnight = [*event.stories for event in events]
    language = main_language(shown + overnight)
    followed = day.followed.union(day.people) if day.is_filtered else reader.followed
    breaking, told = {}, list(shown)
    for event in keep_suitable(events, day.people, reader, language):
        if not event.weight:  # an event in another language has no weight
            continue
        turns = list(filter(_cannot_wait, find_turns(event.stories, told)))
        told += [turn.story for turn in turns]  # the same turn may have fallen into several events
        stories = _new_stories(index, event, shown, day) if _is_major(event, followed) else ()
        if turns:
            breaking[event.id] = replace(event, stories=keep_turns(turns, stories), weight=event.weight + DENIAL_WEIGHT)
        elif stories:
            breaking[event.id] = replace(event, stories=stories)
    ids = _choose_events(breaking, edition)
    return tuple(build_brief(id, breaking[id].stories, (), language) for id in ids)


def _choose_events(events: Mapping[str, WeightedEvent], edition: Edition) -> list[str]:
    """Return the ids of the first events. The gravest news of a chosen person is among them, to give the subject."""
    ids = [slot.id for slot in line_up(events.values(), MAX_HEADLINES)][:MAX_HEADLINES]
    people = [line.person for line in edition.roster]
    if not people or not ids:
        return ids

    def rate(id: str) -> Gravity:
        return max(rate_own_news(story, people) for story in events[id].stories)

    gravest = max((*ids, *events), key=rate)
    return ids if gravest in ids else [*ids[: MAX_HEADLINES - 1], gravest]


def _weigh_in_english(event: WeightedEvent, reader: ReaderProfile) -> WeightedEvent:
    """Return an event without the topics of other languages, and without the weight that they gave it."""
    stories = tuple(map(with_english_topics, event.stories))
    if stories == event.stories:
        return event
    share = reader.weigh(stories, is_new=True) / reader.weigh(event.stories, is_new=True)
    return replace(event, stories=stories, weight=event.weight * share)


def _cannot_wait(turn: NewsTurn) -> bool:
    """Return whether a turn is that of a death, an arrest or a rumour. Others can wait for the next digest."""
    return turn.is_grave or turn.kind == "come true"


def _keep_settled(index: Index, events: Iterable[WeightedEvent]) -> list[WeightedEvent]:
    """Return the events without the stories that a crawl still holds, and with the names of their publishers."""
    events = list(events)
    stories = without_held(index, (story for event in events for story in event.stories))
    settled = {story.id: story for story in add_stored_publishers(index, stories)}
    settled_events = []
    for event in events:
        members = tuple(settled[story.id] for story in event.stories if story.id in settled)
        if members:
            settled_events.append(replace(event, stories=members))
    return settled_events


def _is_major(event: WeightedEvent, followed: Collection[str]) -> bool:
    """Return whether an event is important enough not to wait for the next digest."""
    if with_major_news(event.stories, followed):
        return True
    has_major_happening = any(map(is_major_news, event.stories))
    return event.weight >= (MIN_MAJOR_WEIGHT if has_major_happening else MIN_WIDE_WEIGHT)


def _new_stories(index: Index, event: WeightedEvent, shown: Sequence[Story], day: DayStories) -> tuple[Story, ...]:
    """Return the stories whose news the reader doesn't have from before midnight.

    An event that began earlier needs a new major happening, unless no digest has shown it and it broke mainly
    overnight. An event that retells a shown story in other words needs one too. A lawsuit is new if it concerns
    somebody whom the known ones don't.
    """
    candidates = load_earlier_stories(index, event.id, day.end) if event.has_earlier else []
    # A date without a time counts as local midnight here, so such a story may belong to today after all.
    earlier = [story for story in candidates if not story.is_history and story_time(story, day.clock) < day.end]
    shown_of_event = [story for story in shown if story.event_id == event.id]
    if not shown_of_event and _broke_overnight(event, earlier):
        earlier = []
    known = [*earlier, *shown_of_event, *(story for story in shown if _may_retell(event, story))]
    known = list(map(with_english_topics, known))
    known_kinds = MAJOR_HAPPENINGS & {*story.happenings for story in known}
    is_retold = any(known_kinds.intersection(story.happenings) for story in event.stories)
    if not earlier and not is_retold:
        return event.stories
    known_parties = {*whose_news(story) for story in known if "lawsuit" in story.happenings}

    def is_new(story: Story) -> bool:
        has_new_party = "lawsuit" in story.happenings and not known_parties.issuperset(whose_news(story))
        return has_new_party or bool(MAJOR_HAPPENINGS.intersection(story.happenings) - known_kinds)

    return tuple(story for story in event.stories if is_major_news(story) and is_new(story))


def _broke_overnight(event: WeightedEvent, earlier: Sequence[Story]) -> bool:
    """Return whether an event is widely reported since midnight, and by more outlets than before."""
    return event.weight >= MIN_WIDE_WEIGHT and count_outlets(event.stories) > count_outlets(earlier)


def _may_retell(event: WeightedEvent, shown: Story) -> bool:
    """Return whether an event may be the news of a shown story in other words.

    A person can have several lawsuits. So one that many outlets report as an event of its own is another one.
    """
    if event.subjects.isdisjoint(whose_news(shown)):
        return False
    return "lawsuit" not in shown.happenings or count_outlets(event.stories) < MIN_LAWSUIT_OUTLETS
