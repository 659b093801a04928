"""Selects the events of a day, each with the story to read, a quotation, and the other outlets that cover it."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import lru_cache
from itertools import islice
from typing import NamedTuple
from zoneinfo import ZoneInfo

from aggregator.attribution.outlet_names import outlet_name
from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest.building.briefs import build_brief, build_link
from aggregator.digest.building.leads import choose_lead
from aggregator.digest.building.old_news import drop_old_news, with_major_news
from aggregator.digest.building.own_news import (
    check_summary,
    drop_shown_mentions,
    is_own_event,
    keep_closest,
    sort_own_first,
)
from aggregator.digest.building.sections import build_entry
from aggregator.digest.building.suitability import keep_suitable
from aggregator.digest.contents.items import BriefEvent, DigestEvent, StoryLink
from aggregator.digest.contents.quotes import choose_quote, summarise_event
from aggregator.digest.selection import DayStories
from aggregator.happenings.detect import with_english_topics
from aggregator.index.base import Index
from aggregator.index.query.nodes import And, Between, Exact, match_events
from aggregator.index.query.visibility import NOT_HISTORY
from aggregator.model import Story
from aggregator.search.headlines.member import Member
from aggregator.search.ranking.describe import describe, heat, main_thread
from aggregator.search.ranking.events import RankingCriteria, WeightedEvent, rank_stories
from aggregator.search.ranking.interest import weigh_by_interest
from aggregator.search.ranking.people import keep_naming
from aggregator.search.ranking.reader import DEFAULT_READER, ReaderProfile, main_language, subjects_of
from aggregator.search.ranking.repeats import drop_repeats
from aggregator.search.ranking.variety import Slot, line_up
from aggregator.search.sites import add_stored_publishers, load_outlets
from aggregator.search.sourcing import Coverage, TimelineEntry, analyse_coverage
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import takes_news_back

MAX_EVENTS = 8  # with a summary, for a reading time of three minutes
MIN_WEIGHT = 0.6  # more than one outlet's column or story about nobody, so that a slow day gets a short digest
MIN_BRIEF_WEIGHT = 1.75  # about two outlets, or one with real news
MIN_RELATED_WEIGHT = 4.0  # a lighter event of the same thread mostly retells the main one
MAX_WEIGHED = 500  # the model of readers' interest weighs only this many events, the heaviest by the rules
MAX_RELATED = 3  # links to other events of a thread
MAX_WATCHED = 8
MAX_WATCHED_PER_PERSON = 2
MAX_LINKS = 3  # to other stories of an event
MAX_PEOPLE = 3
# The origin of an event is found among its first stories. Comparing more takes seconds and changes nothing.
MAX_EARLIER_STORIES = 20
MAX_DAY_STORIES = 60
COVERAGE_CACHE_SIZE = 64  # today's digest is composed again whenever a story arrives, and each event takes 5 ms


@dataclass(frozen=True, slots=True)
class EventSelection:
    """The events that were chosen for a digest.

    `events` are shown with a summary, and `also` are listed by their headlines. `left_out` is the number of the
    remaining events. `watched` has some of those, which are about people whom the reader follows.

    They were chosen among `ranked`, which has all events of the day. `news` has those that suit the digest and are not
    old news, which `shown_before` decides.
    """

    events: tuple[DigestEvent, ...]
    also: tuple[BriefEvent, ...]
    left_out: int
    watched: tuple[BriefEvent, ...] = ()
    ranked: Sequence[WeightedEvent] = ()
    news: Sequence[WeightedEvent] = ()
    shown_before: Sequence[Story] = ()


def select_events(
    index: Index, day: DayStories, reader: ReaderProfile = DEFAULT_READER, *, max_events: int = DEFAULT_DIGEST_EVENTS
) -> EventSelection:
    """Return the day's events, the most important first. A cluster with only duplicates on that day is skipped.

    max_events: the limit for `events` and `also` together. Major news of followed people may exceed it.
    """
    language = main_language(day.stories)
    is_complete = day.wants_every_story(max_events)
    is_own_first = is_complete and not day.people  # a digest for `people` ranks no mentions anyway
    criteria = RankingCriteria(reader, start=day.start)
    if is_own_first:
        all_events = sort_own_first(rank_stories(index, keep_closest(day), criteria), day)
    else:
        all_events = rank_stories(index, (*day.stories, *day.duplicates), criteria)
    ranked = keep_suitable(all_events, day.people, reader, language)
    followed = day.followed if day.is_filtered else reader.followed
    shown_before = [] if day.people else [story for story in index.get(day.shown) if story]
    known = drop_shown_mentions(shown_before, ranked, day) if is_own_first else shown_before
    news = list(drop_old_news(ranked, known, followed))
    stories_by_event = {event.id: event.stories for event in news}

    if day.people:
        slots = [Slot(id) for id in islice(stories_by_event, max_events)]
    elif is_own_first:
        slots = _choose_own_first(news, day, reader, language, max_events)
    elif day.has_subject:
        slots = _choose_requested(news, reader, language, followed, max_events)
    else:
        slots = _choose_slots(_drop_light(news, ranked), reader, language, max_events)
    shown_ids = {id for slot in slots for id in (slot.id, *slot.related)}
    remaining = [event for event in news if event.id not in shown_ids]
    watched = {} if day.is_filtered else _choose_watched(remaining, followed)
    denials = load_denials(index, day, [*shown_ids, *watched])

    def link_related(slot: Slot) -> tuple[StoryLink, ...]:
        people = subjects_of(stories_by_event[slot.id])
        return tuple(build_link(stories_by_event[id], denials[id], people, language) for id in slot.related)

    ongoing_ids = {event.id for event in news if event.has_earlier}
    events = []
    for slot in slots[:MAX_EVENTS]:
        earlier = load_earlier_stories(index, slot.id, day.start) if slot.id in ongoing_ids else []
        earlier = list(add_stored_publishers(index, earlier))
        event = _build_event(slot.id, stories_by_event[slot.id], earlier, denials[slot.id], day, language)
        if is_complete:
            event = check_summary(event, stories_by_event[slot.id], day)
        events.append(replace(event, related=link_related(slot)))
    briefs = []
    for slot in slots[MAX_EVENTS:]:
        brief = build_brief(slot.id, stories_by_event[slot.id], denials[slot.id], language)
        briefs.append(replace(brief, related=link_related(slot)))
    return EventSelection(
        events=tuple(events),
        also=tuple(briefs),
        left_out=len(ranked) - len(shown_ids) + (day.omitted_events or 0),
        watched=tuple(build_brief(id, stories, denials[id], language) for id, stories in watched.items()),
        ranked=all_events,
        news=news,
        shown_before=shown_before,
    )


def _drop_light(events: Sequence[WeightedEvent], ranked: Sequence[WeightedEvent]) -> list[WeightedEvent]:
    """Return the events that are heavy enough for a digest. ranked: all events of the day.

    If no event of the day has MIN_WEIGHT, the weight of the heaviest one is enough.
    """
    max_weight = max((event.weight for event in ranked), default=0)
    min_weight = min(MIN_WEIGHT, max_weight)
    # Events in another language have the weight 0, and stay.
    return [event for event in events if not 0 < event.weight / event.discount < min_weight]


def _choose_slots(events: Sequence[WeightedEvent], reader: ReaderProfile, language: str, max_slots: int) -> list[Slot]:
    """Return the slots of a general digest: a varied choice of events, each with links to others of its thread.

    A link, or a headline without a summary, needs more weight than the first events do, unless it has a denial. If
    all slots fit, every headline is shown.
    """
    heaviest = sorted(events, key=lambda event: -event.weight)[:MAX_WEIGHED]
    by_id = {event.id: replace(event, weight=weigh_by_interest(event, reader)) for event in heaviest}
    stories_by_event = {event.id: event.stories for event in heaviest}

    def earns_place(id: str, min_weight: float) -> bool:
        return by_id[id].weight >= min_weight or any(map(is_denial, stories_by_event[id]))

    def drop_light_links(slot: Slot) -> Slot:
        related = tuple(id for id in slot.related if earns_place(id, MIN_RELATED_WEIGHT))
        return Slot(slot.id, related)

    lineup = map(drop_light_links, line_up(by_id.values(), max_slots))
    distinct = drop_repeats(lineup, stories_by_event, language, MAX_RELATED)
    slots = list(islice(distinct, max_slots))
    is_whole_day = next(distinct, None) is None
    if is_whole_day or _wants_minor_news(max_slots):
        return slots
    briefs = [slot for slot in slots[MAX_EVENTS:] if slot.related or earns_place(slot.id, MIN_BRIEF_WEIGHT)]
    return slots[:MAX_EVENTS] + briefs


def _choose_requested(
    events: Sequence[WeightedEvent], reader: ReaderProfile, language: str, followed: Collection[str], max_slots: int
) -> list[Slot]:
    """Return the slots of a watch on people or a topic.

    It gets all its news if that fits, and the major news of its people in any case.
    """

    def earns_place(event: WeightedEvent) -> bool:
        min_weight = MIN_BRIEF_WEIGHT if subjects_of(event.stories).isdisjoint(followed) else MIN_WEIGHT
        return weigh_by_interest(event, reader) >= min_weight or any(map(is_denial, event.stories))

    by_id = {event.id: event for event in events}
    stories_by_event = {event.id: event.stories for event in events}
    distinct = drop_repeats(map(Slot, by_id), stories_by_event, language, MAX_RELATED)
    chosen = [by_id[slot.id] for slot in islice(distinct, max_slots)]
    is_whole_day = next(distinct, None) is None
    if not is_whole_day and len(events) > DEFAULT_DIGEST_EVENTS and not _wants_minor_news(max_slots):
        briefs = [event for event in chosen[MAX_EVENTS:] if earns_place(event)]
        chosen = chosen[:MAX_EVENTS] + briefs
    major = [event for event in events if with_major_news(event.stories, followed)]
    unique_ids = dict.fromkeys(event.id for event in chosen + major)
    return [Slot(id) for id in unique_ids]


def _choose_own_first(
    events: Sequence[WeightedEvent], day: DayStories, reader: ReaderProfile, language: str, max_slots: int
) -> list[Slot]:
    """Return the slots of a watch on chosen people. Mentions get only those that their own news leaves free."""
    own = [event for event in events if is_own_event(event, day)]
    mentions = [event for event in events if not is_own_event(event, day)]
    slots = _choose_requested(own, reader, language, day.followed, max_slots)
    if len(own) >= max_slots:
        return slots
    return slots + _choose_requested(mentions, reader, language, day.followed, max_slots)[: max_slots - len(slots)]


def _wants_minor_news(max_slots: int) -> bool:
    """Return whether the user asked for a longer digest, which the minimum weight for "Also" would keep short."""
    return max_slots > DEFAULT_DIGEST_EVENTS


def _choose_watched(events: Sequence[WeightedEvent], followed: Collection[str]) -> dict[str, tuple[Story, ...]]:
    """Return the stories to show, by event: all major news of followed people, and other news up to the limits."""
    chosen = {}
    for event in events:
        if with_major_news(event.stories, followed):
            chosen[event.id] = with_major_news(map(with_english_topics, event.stories), followed) or event.stories
    for event in keep_naming(events, followed):
        events_per_person = Counter(person for stories in chosen.values() for person in subjects_of(stories))
        people = subjects_of(event.stories).intersection(followed)
        has_person_with_room = any(events_per_person[person] < MAX_WATCHED_PER_PERSON for person in people)
        if len(chosen) < MAX_WATCHED and has_person_with_room:
            chosen.setdefault(event.id, event.stories)
    return chosen


def load_earlier_stories(index: Index, cluster: str, before: datetime) -> list[Story]:
    """Return the first stories of an event, up to a time, as they are stored."""
    query = And((Exact("cluster", cluster), Between(None, before)))
    return list(islice(index.scan(query), MAX_EARLIER_STORIES))


def load_denials(index: Index, day: DayStories, clusters: Collection[str]) -> Mapping[str, Sequence[Story]]:
    """Return each cluster's denials up to the end of the day, also those that the digest's query doesn't match."""
    if not clusters:
        return {}
    query = And((match_events(clusters), Exact("is", "denied"), NOT_HISTORY))
    denials: dict[str, list[Story]] = {id: [] for id in clusters}
    for story in add_stored_publishers(index, index.scan(query)):
        if story.cluster in denials and story.time < day.end:
            denials[story.cluster].append(story)
    return denials


def _build_event(
    id: str,
    stories: Sequence[Story],
    earlier: Sequence[Story],
    denials: Sequence[Story],
    day: DayStories,
    language: str,
) -> DigestEvent:
    """Return an event with its summary. stories: those of this digest. earlier: its first ones, from earlier days."""
    today = {story.id: story for story in stories}
    before = {story.id: story for story in earlier if story.id not in today}
    all_stories = before | today
    lead_story = choose_lead(stories, language)
    compared = (*before.values(), *_first_stories(stories, lead_story))
    coverage = _analyse(_CoverageKey(id, compared, day.clock.zone))
    origin = coverage.origin
    members = map(Member.from_story, all_stories.values())
    cluster = describe(id, members, day.end)
    subject_names = [person.name for person in cluster.people if person.role == "about"]

    # The digest links to the lead, to the event's first story if that is from an earlier day, and to other outlets.
    lead = next(entry for entry in coverage.timeline if entry.story == lead_story.id)
    first_id = origin.story or origin.earliest
    first = next((entry for entry in coverage.timeline if entry.story == first_id), lead)
    first_story = before.get(first.story)
    shows_first = first_story is not None and not first_story.is_withdrawn and not first_story.is_history
    linked = [lead, first] if first.story in before else [lead]
    linked_outlets = {entry.outlet for entry in linked}
    others = list(islice(_other_outlets(coverage, linked_outlets, today), MAX_LINKS))

    # Outlets are counted by name, because one may have several sites.
    names_by_site = {story.site: outlet_name(story) for story in all_stories.values()}
    outlet_names = {names_by_site[site] for site in cluster.outlets}
    linked_sites = {all_stories[entry.story].site for entry in linked + others}
    linked_names = {names_by_site[site] for site in linked_sites}
    is_shared = len(outlet_names) > 1

    return DigestEvent(
        id=id,
        heat=_heat(stories, day),
        lead=build_entry(lead_story, _main_role(lead_story), day.clock.zone),
        broke=origin.shown_reason if is_shared else "",
        first=_link(first) if shows_first else None,
        others=tuple(map(_link, others)),
        more=len(outlet_names - linked_names),
        people=tuple(subject_names[:MAX_PEOPLE]),
        by=origin.name if is_shared and origin.name and not origin.is_post else "",
        is_first_established=is_shared and origin.is_established,
        quote=choose_quote((*stories, *denials), lead_story),
        earliest=outlet_name(all_stories[origin.earliest]) if is_shared and origin.earliest else "",
        summary=summarise_event(stories, lead_story),
        thread=main_thread(story.thread for story in stories),
        lead_takes_back=takes_news_back(lead_story, all_stories.values()),
    )


class _CoverageKey(NamedTuple):
    """The arguments of a coverage analysis. Stories are not hashable, so only their ids go into the hash."""

    cluster: str
    stories: tuple[Story, ...]
    zone: ZoneInfo

    def __hash__(self) -> int:
        return hash((self.cluster, *(story.id for story in self.stories)))


@lru_cache(maxsize=COVERAGE_CACHE_SIZE)
def _analyse(key: _CoverageKey) -> Coverage:
    return analyse_coverage(key.cluster, key.stories, load_outlets(), key.zone)


def _heat(stories: Sequence[Story], day: DayStories) -> float:
    """Return the heat at the time of the last story, so that an event at midnight is not hotter than one at noon.

    A late story from an earlier day has cooled until the start of this day.
    """
    measured_at = max(stories[-1].time, day.start)
    return heat(map(Member.from_story, stories), measured_at)


def _main_role(story: Story) -> str:
    """Return the role of the story's most salient person, or an empty string if it names nobody."""
    if not story.people:
        return ""
    return max(story.people, key=lambda person: person.salience).role


def _first_stories(stories: Sequence[Story], lead: Story) -> Sequence[Story]:
    """Return the first MAX_DAY_STORIES stories, and the lead if it is not among them."""
    first = stories[:MAX_DAY_STORIES]
    return first if lead in first else [*first, lead]


def _other_outlets(coverage: Coverage, excluded: set[str], today: Mapping[str, Story]) -> Iterator[TimelineEntry]:
    """Yield one of today's stories from each outlet that is not excluded. Those that add something come first.

    The outlet of each story that is yielded is added to *excluded*.
    """
    for entry in sorted(coverage.timeline, key=lambda entry: entry.role == "repeats"):
        if entry.story in today and entry.outlet not in excluded:
            excluded.add(entry.outlet)
            yield entry


def _link(entry: TimelineEntry) -> StoryLink:
    title = " ".join(entry.title.split()) or entry.url
    return StoryLink(entry.story, title, entry.url, entry.name)
