"""Applies an editor's changes to a composed digest."""

from collections import deque
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import date
from functools import reduce

from aggregator.digest.building.events import select_events
from aggregator.digest.building.sections import build_entry
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import BriefEvent, DigestEvent, Section, StoryLink
from aggregator.digest.contents.quotes import choose_quote, summarise_event
from aggregator.digest.editing.edits import DigestEdits, current_events, load_edits
from aggregator.digest.selection import DayStories, story_time
from aggregator.index.base import Index
from aggregator.index.query.nodes import Exact
from aggregator.model import Story
from aggregator.search.sites import add_publishers, load_site_names
from aggregator.search.turns import takes_news_back
from aggregator.utils.days import Clock, days_between

MAX_STORIES = 60  # an edited event is composed from this many of its latest stories


def apply_stored_edits(index: Index, edition: Edition, clock: Clock) -> Edition:
    """Return the edition with the changes that editors made to its days."""
    edits = find_edits(index, edition)
    return apply_edits(index, edition, edits, clock) if edits else edition


def find_edits(index: Index, edition: Edition, is_private: Callable[[date], bool] | None = None) -> DigestEdits | None:
    """Return the combined edits of an edition's days, or None. Only the general digest is edited.

    is_private: a function that says whether the edits of a day are to be left out.
    """
    if edition.watch or edition.people:
        return None
    all_edits = []
    for day in days_between(edition.first_day or edition.day, edition.day):
        edits = load_edits(index, day)
        if edits and not (is_private and is_private(day)):
            all_edits.append(edits)
    return reduce(DigestEdits.followed_by, all_edits) if all_edits else None


def trim_since_midnight(edition: Edition, edits: DigestEdits) -> Edition:
    """Return the edition without the headlines since midnight that an editor has dropped or made an item.

    A headline stays if an item shows its event only as it stood before midnight.
    """
    hidden_events = set(edits.dropped)
    listed_stories = {brief.id for brief in edition.also}
    for event in edition.events:
        listed_stories.add(event.lead.id)
        if event.lead.published and event.lead.published >= edition.until:
            hidden_events.add(event.id)
    headlines = tuple(
        brief for brief in edition.since_midnight if brief.event not in hidden_events and brief.id not in listed_stories
    )
    return replace(edition, since_midnight=headlines)


def apply_edits(index: Index, edition: Edition, edits: DigestEdits, clock: Clock) -> Edition:
    """Return the edition with an editor's changes.

    An event whose stories were all removed is left out, even if it is pinned.
    """
    full = {event.id: event for event in edition.events}
    briefs = {brief.event: brief for brief in edition.also}
    extra_ids = [id for id in edits.edited_events if id not in full and id not in briefs]
    ranking = [*full, *extra_ids, *briefs]
    sequence = _arrange(ranking, edits)
    full_count = _count_full_items(ranking, edits, usual_count=len(full) + len(extra_ids))

    events: list[DigestEvent] = []
    also: list[BriefEvent] = []
    for id in sequence:
        is_full = len(events) < full_count
        if id in briefs and not is_full and id not in edits.headlines:  # it stays as it was
            also.append(briefs[id])
            continue
        event = full.get(id) or _build_event(index, edition, id, clock)
        if event is None:
            continue
        if id in briefs:
            event = replace(event, related=briefs[id].related)
        event = _with_headline(index, event, edits.headlines.get(id), clock)
        if is_full:
            events.append(event)
        else:
            also.append(shorten_event(event))

    hidden = {*sequence, *edits.dropped}  # these events must not appear anywhere else
    events = [_finish_item(index, event, edits.notes.get(event.id, ""), hidden) for event in events]
    also = [_finish_item(index, brief, edits.notes.get(brief.event, ""), hidden) for brief in also]
    watched = tuple(brief for brief in edition.watched if brief.event not in hidden)
    sections = tuple(_without_events(section, edits.dropped) for section in edition.sections)
    edited = replace(
        edition, events=tuple(events), also=tuple(also), watched=watched, sections=sections, editor_note=edits.intro
    )
    edited = trim_since_midnight(edited, edits)
    left_out = edition.left_out + _count_shown(edition) - _count_shown(edited)
    return replace(edited, left_out=max(0, left_out))


def event_stories(index: Index, event: str) -> list[Story]:
    """Return the latest stories of an event that may be shown, oldest first."""
    stories = index.scan(Exact("cluster", event))
    standing = (story for story in stories if not story.is_withdrawn)
    latest = deque(standing, maxlen=MAX_STORIES)
    return list(add_publishers(latest, load_site_names(index)))


def compose_event(index: Index, edition: Edition, stories: Sequence[Story], clock: Clock) -> DigestEvent | None:
    """Return the item for these stories of one event.

    The result is None if they are all duplicates, or don't suit the people to whom the digest is limited.
    """
    originals = tuple(story for story in stories if not story.duplicate_of)
    duplicates = tuple(story for story in stories if story.duplicate_of)
    chosen = tuple(line.person for line in edition.roster) if edition.is_complete else ()
    day = DayStories(edition.day, clock, edition.people, stories=originals, duplicates=duplicates, chosen=chosen)
    events = select_events(index, day).events
    return events[0] if events else None


def item_ids(edition: Edition) -> tuple[str, ...]:
    """Return the ids of the events of a digest that can be pinned and moved, in their order."""
    full_ids = tuple(event.id for event in edition.events)
    brief_ids = tuple(brief.event for brief in edition.also)
    return full_ids + brief_ids


def _count_shown(edition: Edition) -> int:
    """Return the number of events that an edition shows as items or links to below them."""
    items: tuple[DigestEvent | BriefEvent, ...] = (*edition.events, *edition.also)
    return sum(1 + len(item.related) for item in items)


def _arrange(ranking: Sequence[str], edits: DigestEdits) -> list[str]:
    """Return the ids of the events in the order in which they are shown, without the dropped ones.

    Pinned events come first. The events in `edits.order` share the places that they have in the ranking, and fill
    them in the editor's order. Every other event keeps its place.
    """
    unpinned = [id for id in ranking if id not in edits.dropped and id not in edits.pinned]
    in_editors_order = (id for id in edits.order if id in unpinned)
    sequence = list(edits.pinned)
    for id in unpinned:
        if id in edits.order:
            sequence.append(next(in_editors_order))
        else:
            sequence.append(id)
    return sequence


def _count_full_items(ranking: Sequence[str], edits: DigestEdits, usual_count: int) -> int:
    """Return how many items get a summary. It is more than usual if pins would push an added item out of them."""
    without_pins = _arrange(ranking, replace(edits, pinned=()))
    sequence = _arrange(ranking, edits)
    places = [sequence.index(id) + 1 for id in without_pins[:usual_count] if id in edits.added]
    return max(usual_count, len(edits.pinned), *places)


def _build_event(index: Index, edition: Edition, id: str, clock: Clock) -> DigestEvent | None:
    """Return the item for an event, from its stories of the digest's days.

    An event that an editor has added may have no such story. Its stories of any day are used then.
    """
    stories = event_stories(index, id)
    start, _ = clock.span(edition.first_day or edition.day)
    _, end = clock.span(edition.day)
    of_period = [story for story in stories if start <= story_time(story, clock) < end]
    return compose_event(index, edition, of_period, clock) or compose_event(index, edition, stories, clock)


def _with_headline(index: Index, event: DigestEvent, story_id: str | None, clock: Clock) -> DigestEvent:
    """Return the event with another lead. It is unchanged if that story was removed, or has left the event."""
    if story_id in (None, event.lead.id):
        return event
    stories = event_stories(index, event.id)
    story = next((story for story in stories if story.id == story_id), None)
    if story is None:
        return event
    old_lead = event.lead
    new_lead = build_entry(story, old_lead.role, clock.zone)
    links = (StoryLink(old_lead.id, old_lead.title, old_lead.url, old_lead.outlet), *event.others)
    was_linked = any(link and link.outlet == new_lead.outlet for link in (*links, event.first))
    return replace(
        event,
        lead=new_lead,
        lead_takes_back=takes_news_back(story, stories),
        summary=summarise_event(stories, story),
        quote=choose_quote(stories, story),
        first=event.first if event.first and event.first.id != new_lead.id else None,
        others=tuple(link for link in links if link.outlet != new_lead.outlet),
        more=event.more if was_linked else max(0, event.more - 1),
    )


def shorten_event(event: DigestEvent) -> BriefEvent:
    """Return an event as a headline without a summary. Its quotation stays only if it is a denial."""
    lead = event.lead
    other_outlets = {link.outlet for link in (event.first, *event.others) if link} - {lead.outlet}
    return BriefEvent(
        event=event.id,
        id=lead.id,
        title=lead.title,
        url=lead.url,
        outlet=lead.outlet,
        more=event.more + len(other_outlets),
        language=lead.language,
        quote=event.quote if event.quote and event.quote.label == "denial" else None,
        thread=event.thread,
        related=event.related,
    )


def _finish_item[Item: (DigestEvent, BriefEvent)](index: Index, item: Item, note: str, hidden: Collection[str]) -> Item:
    """Return the item with the editor's note, and without links to hidden events.

    hidden: the ids of the events that must not be linked below another, because they are dropped or items themselves.
    """
    linked_ids = [link.id for link in item.related]
    event_of_story = current_events(index, linked_ids) if linked_ids else {}
    related = tuple(link for link in item.related if event_of_story.get(link.id) not in hidden)
    return replace(item, related=related, editor_note=note)


def _without_events(section: Section, event_ids: Collection[str]) -> Section:
    entries = tuple(entry for entry in section.entries if entry.event not in event_ids)
    return replace(section, entries=entries)
