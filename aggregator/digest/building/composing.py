"""Gathers the stories of a day that no digest has reported, and turns stories into an edition."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import date, timedelta
from functools import partial

from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest.building import trends
from aggregator.digest.building.clips import add_clips, clip_since_midnight
from aggregator.digest.building.events import EventSelection, select_events
from aggregator.digest.building.history import note_history
from aggregator.digest.building.places import add_places
from aggregator.digest.building.roster import build_roster, name_since_midnight, note_stories
from aggregator.digest.building.sections import build_section, person_name, rank_people
from aggregator.digest.building.since_midnight import find_since_midnight
from aggregator.digest.building.unread_outlets import note_unread_outlets
from aggregator.digest.contents.changes import find_changes
from aggregator.digest.contents.edition import Edition
from aggregator.digest.memory import MAX_DAYS, told_ids
from aggregator.digest.selection import EVERYTHING, LATE_DAYS, DayStories, SeveralDays, gather
from aggregator.digest.storage import DigestStore
from aggregator.errors import IndexUnavailable
from aggregator.index.base import Index
from aggregator.index.query.nodes import Node
from aggregator.index.settling import MAX_READS, placements, without_held
from aggregator.model import EDITOR
from aggregator.people.facts import is_listed
from aggregator.search.ranking.reader import DEFAULT_READER, ReaderProfile
from aggregator.utils.days import Clock

MAX_SECTIONS = 40  # further celebrities are only named


def never_known(_: str) -> bool:
    """Return False for any name. This is the default of `is_known`."""
    return False


def compose(
    index: Index,
    gathered: DayStories,
    *,
    per_person: int,
    is_known: Callable[[str], bool] = never_known,
    reader: ReaderProfile = DEFAULT_READER,
    max_events: int = DEFAULT_DIGEST_EVENTS,
) -> Edition:
    """Return the digest of the gathered stories. The same index, stories and clock always give the same digest.

    A digest for some celebrities or for a watch has no trends or new names. One for which only the stories of the top
    events were gathered has no trends or comebacks.

    per_person: the maximum number of stories in a section.
    is_known: whether a name was already accepted or rejected for the gazetteer, so that it is not listed as new.
    max_events: the setting DIGEST_EVENTS.
    """
    people = rank_people(gathered)
    selection = select_events(index, gathered, reader, max_events=max_events)
    zone = gathered.clock.zone
    sections = [
        build_section(person, stories, zone, per_person, is_requested=bool(gathered.people))
        for person, stories in people[:MAX_SECTIONS]
    ]
    others = [(person_name(person, stories), len(stories)) for person, stories in people[MAX_SECTIONS:]]
    changes = find_changes(index, gathered)

    has_all_events = gathered.omitted_events is None
    has_trends = has_all_events and not gathered.is_filtered
    may_list = partial(is_listed, reader.gazetteer, today=gathered.day) if reader.gazetteer else trends.everybody
    trending = trends.find_trends(index, gathered, may_list) if has_trends else ()
    comebacks = trends.find_comebacks(index, gathered, people, may_list) if has_all_events else ()
    new_names = () if gathered.is_filtered else trends.find_new_names(index, gathered, is_known)

    edition = Edition(
        day=gathered.day,
        timezone=str(zone),
        until=gathered.end,
        stories=len(gathered.stories),
        duplicates=len(gathered.duplicates),
        sections=tuple(sections),
        others=tuple(others),
        people=gathered.people,
        changes=changes,
        events=selection.events,
        also=selection.also,
        left_out=selection.left_out,
        trends=trending,
        returns=comebacks,
        newcomers=new_names,
        watch=gathered.watch,
        watched=selection.watched,
        first_day=gathered.several_days.first_day if gathered.several_days else None,
        is_export=gathered.is_export,
    )
    if gathered.chosen:
        edition = _add_roster(index, edition, gathered, selection, reader, max_events)
        edition = note_unread_outlets(index, edition, gathered.scope)
    edition = note_history(index, edition, gathered.scope)
    since_midnight = find_since_midnight(index, edition, gathered, reader)
    edition = name_since_midnight(index, replace(edition, since_midnight=since_midnight))
    return clip_since_midnight(index, edition, gathered, reader)


def _add_roster(
    index: Index, edition: Edition, day: DayStories, selection: EventSelection, reader: ReaderProfile, max_events: int
) -> Edition:
    """Return the edition with a line for each chosen person, which has all their stories unless it is a top list."""
    is_complete = day.wants_every_story(max_events)
    if is_complete:
        edition = add_places(index, edition, day, selection, day.appearances, reader)
    edition = replace(edition, roster=build_roster(edition, day.chosen, day.appearances))
    if is_complete:
        essential = _list_usual_leads(index, day, reader, max_events) if len(day.chosen) == 1 else []
        edition = add_clips(edition, day, selection, reader, max_events=max_events, essential_mentions=essential)
    return note_stories(index, edition, lambda: day.scope, day.clock.now)


def _list_usual_leads(index: Index, day: DayStories, reader: ReaderProfile, max_events: int) -> list[str]:
    """Return the ids of the stories that other watches would show. One person's digest has room for these mentions."""
    usual = select_events(index, replace(day, chosen=()), reader, max_events=max_events)
    return [*(event.lead.id for event in usual.events), *(brief.id for brief in usual.also)]


def gather_unreported(
    index: Index,
    store: DigestStore,
    day: date,
    clock: Clock,
    query: Node = EVERYTHING,
    several_days: SeveralDays | None = None,
) -> DayStories:
    """Load the stories for a day's digest, without those of the store's other digests.

    query: the query of the store's watch. several_days: makes the digest cover several days.
    """
    watch = store.watch[0] if store.watch else ""
    reported = store.reported_around(day)
    load = partial(
        gather, index, day, clock, store.people, reported, watch=watch, query=query, several_days=several_days
    )
    gathered = _without_sent_redated(_gather_settled(index, load), store)
    return replace(gathered, shown=store.shown_before(several_days.first_day if several_days else day))


def _without_sent_redated(gathered: DayStories, store: DigestStore) -> DayStories:
    """Leave out the stories that an older digest has reported, before an editor gave them a later date.

    Otherwise they would return as late stories, once that digest is more than LATE_DAYS ago.
    """
    redated_ids = {each.id for each in (*gathered.stories, *gathered.duplicates) if each.published_source == EDITOR}
    if not redated_ids or gathered.several_days:
        return gathered
    records = store.load_records([gathered.day - timedelta(days=ago) for ago in range(LATE_DAYS + 1, MAX_DAYS)])
    sent_ids = {*redated_ids.intersection(told_ids(ids)) for ids in records.values()}
    return gathered.limited_to(gathered.story_ids - sent_ids)


def _gather_settled(index: Index, load: Callable[[], DayStories]) -> DayStories:
    """Load the stories until a refresh of the index moves none of them, and return those that stayed in place.

    A story that still moves after MAX_READS attempts, or that a crawl holds, goes into the next digest as a late one.
    """

    def find_placements(day: DayStories) -> set[tuple[str, str, str | None]]:
        stories = without_held(index, (*day.stories, *day.duplicates))
        return placements(stories)

    gathered = load()
    for _ in range(MAX_READS):
        before = find_placements(gathered)
        with suppress(IndexUnavailable):  # a key that may only read can still export a digest
            index.refresh()
        gathered = load()
        after = find_placements(gathered)
        if before == after:
            break
    settled_ids = {story_id for story_id, _event, _original in before & after}
    return gathered.limited_to(settled_ids)
