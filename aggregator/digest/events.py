"""The events of a day: its clusters, each with the story to read, who broke it, and who else has it."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import islice
from typing import NamedTuple
from zoneinfo import ZoneInfo

from aggregator.clusters import describe
from aggregator.clusters.cluster import heat
from aggregator.clusters.coverage import Coverage, cover
from aggregator.clusters.coverage import TimelineEntry as Covered
from aggregator.clusters.word import line, turns
from aggregator.dedupe.assignments import story_time
from aggregator.digest.edition import Brief, Event, Link
from aggregator.digest.gathered import Gathered, is_gone
from aggregator.digest.order import ANYBODY, Reader, is_other, language
from aggregator.digest.outlets import outlet
from aggregator.digest.sections import entry, title
from aggregator.index.base import Index
from aggregator.model import Story
from aggregator.query.nodes import And, Between, Exact, Or
from aggregator.search.analytics.hot_clusters import member
from aggregator.search.sites import kept, named, outlets

EVENTS = 8  # in a digest, which is read in three minutes
ALSO = 5  # further events of which the digest has the headline
RANKED = 200  # events of which it is looked up whether they are new; one that is not falls by a few places at most
OTHERS = 3  # further stories of an event that are linked to
EARLIER = 20  # earlier stories of an event that are compared to find who broke it, the first by date
WEIGHED = 60  # stories of the day that are compared, the first by date; more take seconds and change nothing
KEPT = 64  # events whose coverage is kept, as a day is composed anew when a story arrives; each takes 5 ms
PEOPLE = 3  # people that are named of an event


@dataclass(frozen=True, slots=True)
class Chosen:
    """The events of a digest. events: told with an excerpt. also: told by their headline. left_out: how many are not
    told.
    """

    events: tuple[Event, ...]
    also: tuple[Brief, ...]
    left_out: int


def choose(index: Index, gathered: Gathered, reader: Reader = ANYBODY) -> Chosen:
    """The events of the day in the order in which the reader would open them.

    A cluster of which the day has only copies is left out.
    """
    clusters, spoken = _clusters(gathered), language(gathered.stories)
    if not reader.hears_rumours:
        clusters = {id: stories for id, stories in clusters.items() if not _is_rumour(stories)}
    best = sorted(clusters, key=lambda id: reader.rank(id, clusters[id], spoken, is_new=True))[:RANKED]
    old = _begun(index, gathered, best)
    best.sort(key=lambda id: reader.rank(id, clusters[id], spoken, is_new=id not in old))
    first, others = best[:EVENTS], best[EVENTS : EVENTS + ALSO]
    earlier = {id: _earlier(index, gathered, id) for id in first if id in old}
    return Chosen(
        tuple(_event(id, clusters[id], earlier.get(id, ()), gathered, spoken) for id in first),
        tuple(_brief(id, clusters[id], spoken) for id in others),
        len(clusters) - len(first) - len(others) + (gathered.left or 0),
    )


def _clusters(gathered: Gathered) -> Mapping[str, Sequence[Story]]:
    """The day's stories by cluster, copies included, in the order in which they came out."""
    clusters: dict[str, list[Story]] = defaultdict(list)
    for story in sorted((*gathered.stories, *gathered.copies), key=lambda story: (story_time(story), story.id)):
        clusters[story.cluster or story.duplicate_of or story.id].append(story)
    return {id: stories for id, stories in clusters.items() if any(not story.duplicate_of for story in stories)}


def _is_rumour(stories: Sequence[Story]) -> bool:
    """Whether an event is a rumour by the day's stories."""
    return any(turn.status == "rumour" for turn in turns([*map(member, stories)])[:1])


def _begun(index: Index, gathered: Gathered, clusters: Collection[str]) -> frozenset[str]:
    """Those of the clusters that have stories of earlier days."""
    if not clusters:
        return frozenset()
    before = And((Or(tuple(Exact("cluster", id) for id in clusters)), Between(None, gathered.start)))
    return frozenset(one.value for one in index.tally(before, "cluster", len(clusters), folded=False))


def _earlier(index: Index, gathered: Gathered, cluster: str) -> Sequence[Story]:
    """The first stories of a cluster that began before the day."""
    before = And((Exact("cluster", cluster), Between(None, gathered.start)))
    return [*named(islice(index.scan(before), EARLIER), kept(index))]


def _event(id: str, stories: Sequence[Story], earlier: Sequence[Story], gathered: Gathered, spoken: str) -> Event:
    here = {story.id: story for story in stories}
    before = {story.id: story for story in earlier if story.id not in here}
    told = _covered(_Told(id, (*before.values(), *_weighed(stories)), gathered.clock.zone))
    cluster = describe(id, map(member, [*before.values(), *stories]), gathered.end)
    lead = _lead(told, here, spoken)
    first = next((one for one in told.timeline if one.story == told.origin.story), lead)
    is_before = first.story in before and not is_gone(before[first.story])
    others = list(islice(_others(told, {lead.outlet, first.outlet}, here), OTHERS))
    names = {one.site: outlet(one) for one in (*before.values(), *stories)}
    sites = {one.id: one.site for one in (*before.values(), *stories)}
    told_by = {names[site] for site in cluster.outlets}  # an outlet may have several sites
    is_shared = len(told_by) > 1
    return Event(
        id=id,
        heat=_heat(stories, gathered),
        lead=entry(here[lead.story], _role(here[lead.story]), gathered.clock.zone),
        broke=told.origin.reason if is_shared else "",
        first=_link(first) if is_before else None,
        others=tuple(map(_link, others)),
        more=len(told_by - {names[sites[one.story]] for one in (lead, first, *others)}),
        people=tuple(person.name for person in cluster.people if person.role == "about")[:PEOPLE],
        by=(told.origin.name or "") if is_shared and not told.origin.is_post else "",
        word=line(cluster.turns[0], names.__getitem__, len(told_by)) if cluster.turns else None,
    )


class _Told(NamedTuple):
    """The stories of an event, and the time zone in which times are said. It is the same if no story has changed."""

    event: str
    stories: tuple[Story, ...]
    zone: ZoneInfo

    def __hash__(self) -> int:
        return hash((self.event, *(one.id for one in self.stories)))


@lru_cache(maxsize=KEPT)
def _covered(told: _Told) -> Coverage:
    return cover(told.event, told.stories, outlets(), told.zone)


def _brief(id: str, stories: Sequence[Story], spoken: str) -> Brief:
    """The first story that is no copy, in the reader's language if there is one."""
    story = min(stories, key=lambda one: (is_other(one, spoken), one.duplicate_of is not None))
    more = len({outlet(one) for one in stories} - {outlet(story)})
    return Brief(id, story.id, title(story), story.url, outlet(story), more, story.language or "")


def _heat(stories: Sequence[Story], gathered: Gathered) -> float:
    """The heat of the day's stories at the time of the last one. So an event at midnight is not hotter than one at
    noon.

    A story from an earlier day that is told late has cooled until the beginning of this day.
    """
    return heat(map(member, stories), max(story_time(stories[-1]), gathered.start))


def _role(story: Story) -> str:
    return max(story.people, key=lambda person: person.salience).role if story.people else ""


def _weighed(stories: Sequence[Story]) -> list[Story]:
    """The day's stories that are compared. At least one of them is no copy."""
    original = next(story for story in stories if not story.duplicate_of)
    some = stories[:WEIGHED]
    return [*some] if original in some else [*some, original]


def _lead(told: Coverage, here: Mapping[str, Story], spoken: str) -> Covered:
    """The story that broke the event, if it is of this day. Else the day's first story that is no copy.

    Stories in the reader's language go before all others.
    """
    ours = [one for one in told.timeline if one.story in here]

    def rank(one: Covered) -> tuple[bool, bool, bool]:
        return is_other(here[one.story], spoken), one.story != told.origin.story, one.copy_of is not None

    return min(ours, key=rank)


def _others(told: Coverage, passed: set[str], here: Mapping[str, Story]) -> Iterator[Covered]:
    """One story of each other outlet of the day. Those with something new come first."""
    for one in sorted(told.timeline, key=lambda one: one.role == "repeats"):
        if one.story in here and one.outlet not in passed:
            passed.add(one.outlet)
            yield one


def _link(told: Covered) -> Link:
    return Link(told.story, " ".join(told.title.split()) or told.url, told.url, told.name)
