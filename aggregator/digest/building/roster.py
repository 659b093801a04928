"""Builds the roster of a digest for chosen people: whose each item is, and the sentence that shows why."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from aggregator.digest.building.sections import build_entry, display_title
from aggregator.digest.chosen import Appearance, ChosenPerson, DayAppearances, match_chosen
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import DigestEntry
from aggregator.digest.contents.roster_line import RosterLine
from aggregator.digest.selection import period_query
from aggregator.index.base import Index, Search
from aggregator.index.query.nodes import Node, all_of
from aggregator.search.hits.appearances import naming_sentence
from aggregator.search.sites import add_stored_publishers

ONE_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class ShownStoryIds:
    """The ids of a story that a digest shows, and of its event."""

    story: str
    event: str


def list_headlines(edition: Edition) -> list[ShownStoryIds]:
    """Return the headlines of an edition's own days, in their order."""
    headlines = [ShownStoryIds(event.lead.id, event.id) for event in edition.events]
    headlines += [ShownStoryIds(brief.id, brief.event) for brief in edition.also]
    for section in edition.extra_sections:
        headlines += [ShownStoryIds(entry.id, entry.event or entry.id) for entry in section.entries]
    return headlines + [ShownStoryIds(brief.id, brief.event) for brief in edition.mentions]


def build_roster(
    edition: Edition, people: Iterable[ChosenPerson], appearances: DayAppearances
) -> tuple[RosterLine, ...]:
    """Return a line for each person. `has_stories` goes only by these appearances, until `note_stories` is called."""
    headlines, zone = list_headlines(edition), ZoneInfo(edition.timezone)
    lines = []
    for person in people:
        own_appearances = appearances.of_person(person)
        entries = _build_entries(own_appearances, headlines, zone)
        lines.append(RosterLine(person, has_stories=bool(own_appearances), entries=entries))
    return tuple(lines)


def name_since_midnight(index: Index, edition: Edition) -> Edition:
    """Return the edition with the entries for its current headlines since midnight."""
    if not edition.roster:
        return edition
    headlines = _list_overnight(edition)
    appearances = _load_appearances(index, edition, headlines)
    zone = ZoneInfo(edition.timezone)
    lines = []
    for line in edition.roster:
        entries = _build_entries(appearances.of_person(line.person), headlines, zone)
        lines.append(replace(line, since_midnight=entries, has_stories=line.has_stories or bool(entries)))
    return replace(edition, roster=tuple(lines))


def note_stories(index: Index, edition: Edition, get_scope: Callable[[], Node], now: datetime) -> Edition:
    """Return the edition with `has_stories` set for everybody of whom the index has a story for its period.

    That includes stories that no digest shows, such as promotions, and those that have arrived since it was composed.
    In yesterday's digest, the period includes the time since midnight.

    get_scope: a function that returns the query for the digest's people and its watch.
    """
    missing = [line.person for line in edition.roster if not line.has_stories]
    if not missing:
        return edition
    end = now + timedelta(seconds=1) if edition.until <= now < edition.until + ONE_DAY else edition.until
    in_period = all_of(period_query(edition.start, end, ZoneInfo(edition.timezone)), get_scope())
    counts = index.count_each(Search(in_period, deduplicated=False), [match_chosen(person) for person in missing])
    found = {person for person, count in zip(missing, counts, strict=True) if count}
    lines = (replace(line, has_stories=True) if line.person in found else line for line in edition.roster)
    return replace(edition, roster=tuple(lines))


def correct_roster(index: Index, original: Edition, corrected: Edition, get_scope: Callable[[], Node]) -> Edition:
    """Return the corrected edition with a roster that fits the editors' corrections and the new leads.

    get_scope: a function that returns the query for the digest's people and its watch.
    """
    if not original.roster:
        return corrected
    headlines = [*list_headlines(original), *_list_overnight(original), *_list_entry_stories(original)]
    headlines += [ShownStoryIds(clip.id, clip.event) for line in original.roster for clip in line.all_clips]
    stories = index.get([headline.story for headline in headlines])
    events = {headline.event for headline, story in zip(headlines, stories, strict=True) if story and story.corrections}
    if not events:
        return corrected
    edition = name_since_midnight(index, _rebuild_entries(index, corrected, events))
    lines = []
    for before, line in zip(original.roster, edition.roster, strict=True):
        has_lost_all = before.has_item and not line.has_item
        lines.append(replace(line, has_stories=False) if has_lost_all else line)
    last_moment = edition.until + ONE_DAY - timedelta(seconds=1)  # at which the digest can have gone out with news
    return note_stories(index, replace(edition, roster=tuple(lines)), get_scope, last_moment)


def _list_overnight(edition: Edition) -> list[ShownStoryIds]:
    return [ShownStoryIds(brief.id, brief.event) for brief in edition.since_midnight]


def _list_entry_stories(edition: Edition) -> list[ShownStoryIds]:
    return [ShownStoryIds(entry.id, entry.event) for line in edition.roster for entry in line.entries]


def _rebuild_entries(index: Index, edition: Edition, events: Collection[str]) -> Edition:
    """Return the edition with new entries for these events, from the stories that it still has of them."""
    headlines = [headline for headline in list_headlines(edition) if headline.event in events]
    quoted = [story for story in _list_entry_stories(edition) if story.event in events]
    appearances = _load_appearances(index, edition, [*quoted, *headlines])
    lines = []
    for line in edition.roster:
        kept = [entry for entry in line.entries if entry.event not in events]
        rebuilt = _build_entries(appearances.of_person(line.person), headlines, ZoneInfo(edition.timezone))
        lines.append(replace(line, entries=(*kept, *rebuilt)))
    return replace(edition, roster=tuple(lines))


def has_words(appearance: Appearance) -> bool:
    """Return whether the headline or a sentence names the person. An editor may have tagged a story without either."""
    return appearance.is_in_headline or bool(_find_sentence(appearance))


def _load_appearances(index: Index, edition: Edition, shown: Iterable[ShownStoryIds]) -> DayAppearances:
    """Return the appearances in these stories. They keep their ids and events, even if they were merged or moved."""
    event_ids = {each.story: each.event for each in shown}
    stored = zip(event_ids, index.get(list(event_ids)), strict=True)
    stories = (replace(story, id=id, cluster=event_ids[id]) for id, story in stored if story)
    return DayAppearances.find(add_stored_publishers(index, stories), [line.person for line in edition.roster])


def _build_entries(
    appearances: Sequence[Appearance], headlines: Sequence[ShownStoryIds], zone: ZoneInfo
) -> tuple[DigestEntry, ...]:
    """Return the entries of one person. Their own news comes first, and then the stories that say most of them."""
    by_event: dict[str, list[Appearance]] = defaultdict(list)
    for appearance in appearances:
        by_event[appearance.story.event_id].append(appearance)
    headline_ids = {headline.story for headline in headlines}
    shown_events = dict.fromkeys(headline.event for headline in headlines if headline.event in by_event)
    chosen = [*_choose_appearances(by_event[event], headline_ids) for event in shown_events]
    chosen.sort(key=lambda each: (not each.is_own, -each.salience))
    return tuple(_build_entry(each, each.story.id in headline_ids, zone) for each in chosen)


def _choose_appearances(appearances: Sequence[Appearance], headline_ids: Collection[str]) -> Iterator[Appearance]:
    """Yield a person's appearances in the shown stories of one event, or in another story if that says more.

    It does if it is their own news and the shown stories are not, or if the shown stories don't name them.
    """
    own = [each for each in appearances if each.is_own]
    candidates = own or [each for each in appearances if has_words(each)]
    shown = [each for each in candidates if each.story.id in headline_ids]
    if shown:
        yield from shown
    elif candidates:
        yield min(candidates, key=lambda each: (bool(each.story.duplicate_of), -each.salience, each.story.id))


def _build_entry(appearance: Appearance, is_headline_shown: bool, zone: ZoneInfo) -> DigestEntry:
    story = appearance.story
    words = "" if appearance.is_in_headline else _find_sentence(appearance)
    if not words and not is_headline_shown:
        words = display_title(story)
    entry = build_entry(story, appearance.role, zone, words=words)
    return replace(entry, event=story.event_id)


def _find_sentence(appearance: Appearance) -> str:
    return naming_sentence(appearance.story, appearance.ids)
