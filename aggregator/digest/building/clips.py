"""Lists every story of each chosen person. Ranking and events decide the order and the form, but drop no story."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import timedelta
from zoneinfo import ZoneInfo

from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest.building.events import EventSelection
from aggregator.digest.building.old_news import find_turns
from aggregator.digest.building.retellings import group_retellings
from aggregator.digest.building.sections import build_entry
from aggregator.digest.building.suitability import is_rumour
from aggregator.digest.chosen import NAME_ONLY, Appearance, ChosenPerson, DayAppearances, find_appearances
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import BriefEvent, Clip
from aggregator.digest.contents.quotes import quote_story
from aggregator.digest.contents.roster_line import RosterLine
from aggregator.digest.selection import DayStories, gather, story_time
from aggregator.index.base import Index
from aggregator.index.settling import without_held
from aggregator.model import Story
from aggregator.search.event_stories import group_by_event
from aggregator.search.headlines.news import is_major_news
from aggregator.search.hits.appearances import naming_sentence
from aggregator.search.ranking.reader import ReaderProfile
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import may_turn

LINES_PER_DAY = 12  # for each person, unless DIGEST_EVENTS was raised


def add_clips(
    edition: Edition,
    day: DayStories,
    selection: EventSelection,
    reader: ReaderProfile,
    *,
    max_events: int,
    essential_mentions: Collection[str] = (),
) -> Edition:
    """Return the edition with all own stories and all mentions of each person on its roster.

    essential_mentions: the ids of further stories that are printed even if they only mention somebody.
    """
    stories = (*day.stories, *day.duplicates)
    lead_ids = frozenset(edition.lead_ids)
    turn_ids = _find_turn_ids(stories, selection.shown_before)
    builder = _ClipBuilder(
        zone=day.clock.zone,
        lead_ids=lead_ids,
        positions=_number([event.id for event in (*selection.news, *selection.ranked)]),
        turn_ids=turn_ids,
        essential_mentions=turn_ids.union(essential_mentions),
        unwanted_ids=_find_unwanted_ids(stories, day.appearances, reader) - lead_ids,
    )
    lines_per_day = max_events if max_events > DEFAULT_DIGEST_EVENTS else LINES_PER_DAY

    def complete(line: RosterLine) -> RosterLine:
        appearances = day.appearances.of_person(line.person)
        clips, mentions = builder.list_own(appearances), builder.list_mentions(appearances)
        untagged = _list_untagged(day.untagged.get(line.person, ()), day.clock.zone, reader)
        max_lines = lines_per_day * edition.day_count
        return replace(line, clips=clips, mentions=mentions, untagged=untagged, max_lines=max_lines)

    return replace(edition, roster=tuple(map(complete, edition.roster)))


def _list_untagged(stories: Sequence[Story], zone: ZoneInfo, reader: ReaderProfile) -> tuple[Clip, ...]:
    """Return the clips of the headlines that have a person's name without their tag."""
    unwanted_ids = _find_unwanted_ids(stories, DayAppearances({}, {}), reader)
    wanted = (story for story in stories if story.id not in unwanted_ids)
    return tuple(_clip_story(story, NAME_ONLY, "", zone, is_essential=is_denial(story)) for story in wanted)


def clip_since_midnight(index: Index, edition: Edition, day: DayStories, reader: ReaderProfile) -> Edition:
    """Return the edition with each person's own stories since midnight. It is unchanged unless its day was yesterday.

    day: gives the clock and the scope of the digest. Its stories are not used.
    """
    clock, today = day.clock, edition.day + timedelta(days=1)
    midnight, next_midnight = clock.span(today)
    if not edition.is_complete or not midnight <= clock.now < next_midnight:
        return edition
    night = gather(index, today, clock, day.people, query=day.query)
    published = (story for story in (*night.stories, *night.duplicates) if story_time(story, clock) <= clock.now)
    stories = list(without_held(index, published))
    appearances = DayAppearances.find(stories, [line.person for line in edition.roster])
    lead_ids = frozenset(brief.id for brief in edition.since_midnight)
    builder = _ClipBuilder(
        zone=clock.zone,
        lead_ids=lead_ids,
        positions=_number([brief.event for brief in edition.since_midnight]),
        turn_ids=lead_ids,
        unwanted_ids=_find_unwanted_ids(stories, appearances, reader) - lead_ids,
    )
    lines = (replace(line, overnight=builder.list_own(appearances.of_person(line.person))) for line in edition.roster)
    return replace(edition, roster=tuple(lines))


def correct_clips(index: Index, edition: Edition) -> Edition:
    """Return the edition with each corrected story under the people whom it is tagged with now."""
    if not edition.is_complete:
        return edition
    shown: dict[str, Clip | BriefEvent] = {brief.id: brief for brief in edition.since_midnight}
    overnight_ids = {*shown, *(clip.id for line in edition.roster for clip in line.overnight)}
    shown |= {clip.id: clip for line in edition.roster for clip in line.all_clips}
    stored = zip(shown, index.get(list(shown)), strict=True)
    corrected = {id: story for id, story in stored if story and story.corrections and shown[id].url}
    zone = ZoneInfo(edition.timezone)

    def correct(line: RosterLine) -> RosterLine:
        found = ((id, each) for id, story in corrected.items() for each in find_appearances(story, [line.person]))
        current = [_rebuild_clip(appearance, shown[id], zone) for id, appearance in found]
        of_night = [clip for clip in current if clip.id in overnight_ids]
        of_day = [clip for clip in current if clip.id not in overnight_ids]
        return replace(
            line,
            clips=_merge(line.clips or (), [clip for clip in of_day if clip.role == "about"], corrected),
            overnight=_merge(line.overnight, [clip for clip in of_night if clip.role == "about"], corrected),
            mentions=_merge(line.mentions, [clip for clip in of_day if clip.role != "about"], corrected),
            untagged=tuple(clip for clip in line.untagged if not _is_decided(corrected.get(clip.id), line.person)),
        )

    return replace(edition, roster=tuple(map(correct, edition.roster)))


def _is_decided(corrected: Story | None, person: ChosenPerson) -> bool:
    """Return whether an editor has said that a story means a person, or that it doesn't."""
    return corrected is not None and any(correction.value in person.ids for correction in corrected.corrections)


def _rebuild_clip(appearance: Appearance, shown: Clip | BriefEvent, zone: ZoneInfo) -> Clip:
    """Return the clip for a story as it is tagged now, with the headline and the caveats that the digest has of it."""
    clip = _build_clip(appearance, zone, is_essential=appearance.is_about and _is_important(appearance))
    clip = replace(clip, id=shown.id, event=shown.event, title=shown.title, outlet=shown.outlet)
    return replace(clip, updates=shown.updates, later=shown.later)


def _merge(stored: Sequence[Clip], current: Sequence[Clip], corrected_ids: Collection[str]) -> tuple[Clip, ...]:
    """Return a list without the corrected stories that have left it. Those that have joined it come first."""
    stored_ids, current_ids = {clip.id for clip in stored}, {clip.id for clip in current}
    joined = (clip for clip in current if clip.id not in stored_ids)
    remaining = (clip for clip in stored if clip.id in current_ids or clip.id not in corrected_ids)
    return (*joined, *remaining)


@dataclass(frozen=True, slots=True)
class _ClipBuilder:
    """Turns the appearances of one person into clips, in the order in which they are printed.

    lead_ids: the stories that give an event of the digest its headline. positions: the rank of each event, by id.
    turn_ids: the stories that change news which the reader has had. unwanted_ids: those that the reader has ruled out.
    """

    zone: ZoneInfo
    lead_ids: frozenset[str]
    positions: Mapping[str, int]
    turn_ids: frozenset[str]
    unwanted_ids: frozenset[str]
    essential_mentions: frozenset[str] = frozenset()

    def list_own(self, appearances: Iterable[Appearance]) -> tuple[Clip, ...]:
        """Return a person's own stories, each retelling after the story that it retells.

        Denials and major news come first. Then every event has its first headline before any has its second, so that a
        limit hides as few events as it can.
        """
        own = {each.story.id: each for each in appearances if each.is_about and self._is_wanted(each)}
        essential_ids = {id for id, each in own.items() if id in self.turn_ids or _is_important(each)}
        stories = sorted((each.story for each in own.values()), key=self._rank_in_event)
        ranked = []
        for event_id, members in group_by_event(stories).items():
            for number, group in enumerate(group_retellings(members, essential_ids, self.zone)):
                first = group[0]
                rank = (first.id not in essential_ids, number, not own[first.id].is_own, self._position(event_id))
                ranked.append((rank, group))
        clips = []
        for _, (first, *retellings) in sorted(ranked, key=lambda pair: pair[0]):
            for story in (first, *retellings):
                clip = _build_clip(own[story.id], self.zone, is_essential=story.id in essential_ids)
                clips.append(clip if story is first else replace(clip, retells=first.id))
        return tuple(clips)

    def list_mentions(self, appearances: Iterable[Appearance]) -> tuple[Clip, ...]:
        """Return a person's mentions. The best of every event comes before the second of any."""
        mentions = [each for each in appearances if not each.is_about and self._is_wanted(each)]
        counts: dict[str, int] = defaultdict(int)
        ranked = []
        for each in sorted(mentions, key=self._rank_mention):
            is_in_headline = each.may_be_namesake and each.is_in_headline  # it may well be their own news
            is_essential = is_in_headline or each.story.id in self.essential_mentions
            clip = _build_clip(each, self.zone, is_essential=is_essential)
            ranked.append((counts[clip.event], clip))
            counts[clip.event] += 1
        return tuple(clip for _, clip in sorted(ranked, key=lambda pair: pair[0]))

    def _is_wanted(self, appearance: Appearance) -> bool:
        return appearance.story.id not in self.unwanted_ids

    def _position(self, event_id: str) -> int:
        return self.positions.get(event_id, len(self.positions))

    def _rank_in_event(self, story: Story) -> tuple[bool, bool, float, str]:
        return story.id not in self.lead_ids, bool(story.duplicate_of), story.time.timestamp(), story.id

    def _rank_mention(self, mention: Appearance) -> tuple[bool, float, int, bool, str]:
        story = mention.story
        is_lead = story.id in self.lead_ids
        return bool(story.duplicate_of), -mention.salience, self._position(story.event_id), not is_lead, story.id


def _build_clip(appearance: Appearance, zone: ZoneInfo, *, is_essential: bool) -> Clip:
    story = appearance.story
    role = "about" if appearance.is_about else appearance.role
    words = "" if appearance.is_in_headline else naming_sentence(story, appearance.ids)
    return _clip_story(story, role, words, zone, is_essential=is_essential)


def _clip_story(story: Story, role: str, words: str, zone: ZoneInfo, *, is_essential: bool) -> Clip:
    """Return the clip of a story. words: those that name the person, unless its headline does."""
    entry = build_entry(story, role, zone, words=words)
    values = {field.name: getattr(entry, field.name) for field in fields(entry)}
    values["event"] = story.event_id
    quote = quote_story(story)
    is_caveat = quote and quote.shown_heading and quote.label != "on_record"
    return Clip(**values, quote=quote if is_caveat else None, is_essential=is_essential)


def _is_important(appearance: Appearance) -> bool:
    """Return whether a story might turn the news, or has major news of this person or of whomever it is about."""
    story = appearance.story
    if is_denial(story) or may_turn(story):
        return True
    return is_major_news(story) or is_major_news(story, appearance.ids)


def _find_turn_ids(stories: Sequence[Story], shown: Sequence[Story]) -> frozenset[str]:
    """Return the ids of the stories that turn or deny what earlier digests have shown."""
    if not shown:
        return frozenset()
    shown_events = {story.event_id for story in shown}
    denial_ids = (story.id for story in stories if is_denial(story) and story.event_id in shown_events)
    return frozenset(turn.story.id for turn in find_turns(stories, shown)).union(denial_ids)


def _find_unwanted_ids(stories: Sequence[Story], appearances: DayAppearances, reader: ReaderProfile) -> frozenset[str]:
    """Return the ids of the stories whose event is a rumour, if the reader wants none.

    An event's own stories stay if only its mentions have such labels.
    """
    if reader.include_rumours:
        return frozenset()
    unwanted: list[Story] = []
    for members in filter(is_rumour, group_by_event(stories).values()):
        own = [story for story in members if any(each.is_about for each in appearances.of_story(story.id))]
        unwanted += (story for story in members if story not in own or is_rumour(own))
    return frozenset(story.id for story in unwanted)


def _number(event_ids: Iterable[str]) -> dict[str, int]:
    return {id: position for position, id in enumerate(dict.fromkeys(event_ids))}
