"""Finds what a watch has to tell: events that are new to the reader, and news of those that were told."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from aggregator.digest import changes
from aggregator.digest.excerpt import excerpt
from aggregator.digest.gathered import is_gone
from aggregator.digest.sections import title
from aggregator.model import Story
from aggregator.query.nodes import Between, Node, all_of
from aggregator.watch.bulletin import Alert, Past
from aggregator.watch.events import Event, Events, place
from aggregator.watch.facts import Known, change_key, kept
from aggregator.watch.watch import Watch

LATE = timedelta(days=2)  # a story that was first seen longer ago than this is no news
OLD = timedelta(days=7)  # neither is a story that was this old when it was first seen
FOLLOWED = timedelta(days=7)  # time for which news of an event are told after its first alert
MOST_NEWS = 6  # sentences in one alert
MOST_CHARS = 300  # characters of a title or a sentence
LONGEST_URL = 1_000
PEOPLE = 3


@dataclass(frozen=True)
class News:
    """What a watch has to tell.

    alerts: new events first, those with most outlets first. states: of every cluster that was read.
    """

    alerts: tuple[Alert, ...]
    states: Mapping[str, str]


Found = News  # the name in earlier releases


def find(events: Events, watch: Watch, node: Node, past: Past, states: Mapping[str, str], now: datetime) -> News:
    """What a watch has to tell.

    states: those of the clusters when they were last read. A cluster that has not changed since is skipped.
    """
    matching = _matching(events, watch, node, now)
    told = past.by_story()
    followed = {alert.cluster for at, alert in past.alerts if at >= now - FOLLOWED}
    clusters = {*matching, *events.clusters(followed)}
    events.read(clusters)
    looked = {cluster: events.state(cluster) for cluster in sorted(clusters)}
    fresh = [cluster for cluster, state in looked.items() if states.get(cluster) != state]
    alerts = [_alert(events, watch, cluster, matching.get(cluster, ()), told) for cluster in fresh]
    best = sorted(filter(None, alerts), key=lambda one: (one.is_update, -one.outlets, one.cluster))
    return News(tuple(best), looked)


def _matching(events: Events, watch: Watch, node: Node, now: datetime) -> Mapping[str, Sequence[Story]]:
    """The stories that were first seen since the watch began, by cluster. Their own dates do not matter."""
    start = max(watch.since, now - LATE)
    found: dict[str, list[Story]] = defaultdict(list)
    for story in events.index.scan(all_of(node, Between(start, None, "fetched"))):
        is_news = story.published is None or story.first_seen - story.published <= OLD
        if story.first_seen >= start and is_news and not is_gone(story):
            found[place(story)].append(story)
    return found


def _alert(
    events: Events, watch: Watch, cluster: str, matching: Sequence[Story], told: Mapping[str, Sequence[Alert]]
) -> Alert | None:
    """The alert for a cluster. None if there is nothing to tell."""
    stories = events.stories(cluster)
    if not stories:
        return None
    event = events.event(cluster, stories)
    before = [alert for story in event.short_ids for alert in told.get(story, ())]
    known = _known(before) if before else _baseline(events, watch.since, cluster, stories)
    if known is None:
        lead = _lead(event, matching)
        return _told(event, lead, (), is_update=False) if lead else None
    news = known.news(event.facts, event.short_ids)
    if not news:
        return None
    bringers = [event.stories[fact.story] for fact in news if fact.story]
    lead = next(iter(bringers), None) or _lead(event, matching) or stories[0]
    return _told(event, lead, [fact.told for fact in news], is_update=True)


def _known(alerts: Iterable[Alert]) -> Known:
    """What the reader was told of an event. If two events have become one, what was told of both."""
    stories, facts = set[str](), set[str]()
    for alert in alerts:
        stories.update(alert.stories)
        facts.update(alert.facts)
    return Known(frozenset(stories), frozenset(facts))


def since(events: Events, cluster: str, at: datetime) -> tuple[str, ...]:
    """What is new in an event since a time, as sentences. Empty if the event itself is new."""
    stories = events.stories(cluster)
    known = _baseline(events, at, cluster, stories)
    if known is None:
        return ()
    event = events.event(cluster, stories)
    return tuple(fact.told for fact in known.news(event.facts, event.short_ids))


def _baseline(events: Events, since: datetime, cluster: str, stories: Sequence[Story]) -> Known | None:
    """What was known of an event before a time, which is not told. None if the event is new."""
    old = [story for story in stories if story.first_seen < since]
    if not old:
        return None
    event = events.event(cluster, old)
    later = {change_key(story, change) for story in old for change in changes.of(story) if change.at >= since}
    return Known(frozenset(event.short_ids), frozenset(kept(event.facts)) - later)


def _lead(event: Event, matching: Sequence[Story]) -> Story | None:
    """The story to read. It is the one that broke the event, if the watch looks for it, else the first that matches."""
    wanted = {story.id for story in matching if not is_gone(story)}
    timeline = [event.stories[entry.story] for entry in event.told.timeline if entry.story in wanted]
    broke = (story for story in timeline if story.id == event.told.origin.story)
    original = (story for story in timeline if not story.duplicate_of)
    return next(broke, None) or next(original, None) or next(iter(timeline), None)


def _told(event: Event, lead: Story, news: Sequence[str], *, is_update: bool) -> Alert:
    entry = next(one for one in event.told.timeline if one.story == lead.id)
    outlets = len({one.outlet for one in event.told.timeline})
    return Alert(
        cluster=event.cluster,
        is_update=is_update,
        story=lead.id,
        title=title(lead)[:MOST_CHARS],
        url=lead.url if len(lead.url) <= LONGEST_URL else "",
        outlet=entry.name[:MOST_CHARS],
        published=lead.published,
        excerpt="" if is_gone(lead) else excerpt(lead.body, lead.title),
        outlets=outlets,
        broke=event.told.origin.reason[:MOST_CHARS] if outlets > 1 else "",
        news=tuple(one[:MOST_CHARS] for one in news[:MOST_NEWS]),
        people=tuple(one.name[:MOST_CHARS] for one in lead.people if one.role == "about")[:PEOPLE],
        stories=event.short_ids,
        facts=kept(event.facts),
    )
