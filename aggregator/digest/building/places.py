"""Gives each chosen person a place in `also` or `mentions`: their first event, or else their best mention.

Programs read these lists. What readers see comes from the clips.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from aggregator.digest.building.briefs import build_brief
from aggregator.digest.building.events import EventSelection, load_denials
from aggregator.digest.building.roster import has_words, list_headlines
from aggregator.digest.building.suitability import keep_suitable
from aggregator.digest.chosen import Appearance, ChosenPerson, DayAppearances
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import BriefEvent
from aggregator.digest.selection import DayStories
from aggregator.index.base import Index
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.ranking.reader import ReaderProfile, main_language


def add_places(
    index: Index,
    edition: Edition,
    day: DayStories,
    selection: EventSelection,
    appearances: DayAppearances,
    reader: ReaderProfile,
) -> Edition:
    """Return the edition with more items in `also` and `mentions`. It loses none of those that it has."""
    finder = _PlaceFinder.build(day, selection, appearances, reader)
    shown = {headline.event for headline in list_headlines(edition)}
    own: list[WeightedEvent] = []
    without_news = []
    for person in day.chosen:
        if any(each.is_own and each.story.event_id in shown for each in appearances.of_person(person)):
            continue
        if event := finder.find_news(person):
            own.append(event)
            shown.add(event.id)
        else:
            without_news.append(person)

    mentioning: list[WeightedEvent] = []
    for person in without_news:
        event = finder.find_mention(person, shown)
        if event and event.id not in shown:
            mentioning.append(event)
            shown.add(event.id)

    denials = load_denials(index, day, [event.id for event in (*own, *mentioning)])

    def build(events: Iterable[WeightedEvent]) -> tuple[BriefEvent, ...]:
        in_order = sorted(events, key=lambda event: finder.positions[event.id])
        return tuple(build_brief(event.id, event.stories, denials[event.id], finder.language) for event in in_order)

    return replace(
        edition,
        also=(*edition.also, *build(own)),
        mentions=build(mentioning),
        left_out=max(0, edition.left_out - len(own)),
    )


@dataclass(frozen=True, slots=True)
class _PlaceFinder:
    """Finds the event that gives a chosen person a place.

    events: all of the day, by id. positions: their ranks.

    new_ids: the stories that are not old news. reported: the appearances in the stories that earlier digests showed.
    """

    appearances: DayAppearances
    events: Mapping[str, WeightedEvent]
    positions: Mapping[str, int]
    new_ids: frozenset[str]
    reported: DayAppearances
    reader: ReaderProfile
    language: str

    @classmethod
    def build(
        cls, day: DayStories, selection: EventSelection, appearances: DayAppearances, reader: ReaderProfile
    ) -> _PlaceFinder:
        events = {event.id: event for event in selection.ranked}
        positions = {id: position for position, id in enumerate(events)}
        new_ids = frozenset(story.id for event in selection.news for story in event.stories)
        if day.people:  # such a digest leaves out no event as old news
            new_ids = day.story_ids
        reported = DayAppearances.find(selection.shown_before, day.chosen)
        return cls(appearances, events, positions, new_ids, reported, reader, main_language(day.stories))

    def find_news(self, person: ChosenPerson) -> WeightedEvent | None:
        """Return the first event that is a person's own news, with only those of its stories that are.

        An event that an earlier digest showed for somebody else, or for a mention, is still news of this person.
        """
        reported_events = {each.story.event_id for each in self.reported.of_person(person) if each.is_own}
        own = [each for each in self.appearances.of_person(person) if each.is_own]
        new = [each for each in own if each.story.id in self.new_ids]
        unreported = [each for each in own if each.story.event_id not in reported_events]
        events = self._list_suitable(new) or self._list_suitable(unreported)
        return events[0] if events else None

    def find_mention(self, person: ChosenPerson, shown: set[str]) -> WeightedEvent | None:
        """Return the event with the story that says most of a person. Of equal ones, one that is shown comes first."""

        def rank(mention: Appearance) -> tuple[float, bool, int]:
            event_id = mention.story.event_id
            return -mention.salience, event_id not in shown, self.positions.get(event_id, 0)

        mentions = [each for each in self.appearances.of_person(person) if each.story.id in self.new_ids]
        for mention in sorted(mentions, key=rank):
            if has_words(mention) and (events := self._list_suitable([mention])):
                return events[0]
        return None

    def _list_suitable(self, appearances: Sequence[Appearance]) -> list[WeightedEvent]:
        """Return the events that suit the reader, in their order, each with only the stories of these appearances."""
        story_ids: dict[str, set[str]] = defaultdict(set)
        for appearance in appearances:
            if appearance.story.event_id in self.events:  # an event that has only duplicates is not
                story_ids[appearance.story.event_id].add(appearance.story.id)
        events = []
        for id in sorted(story_ids, key=self.positions.__getitem__):
            stories = tuple(story for story in self.events[id].stories if story.id in story_ids[id])
            events.append(replace(self.events[id], stories=stories))
        return keep_suitable(events, (), self.reader, self.language)
