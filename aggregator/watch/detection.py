"""Finds the alerts of a watch: events that are new to the reader, and updates to those already reported."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from aggregator.digest.changes import story_changes
from aggregator.digest.excerpt import excerpt
from aggregator.digest.quotes import choose_quote
from aggregator.digest.sections import display_title
from aggregator.digest.selection import is_withdrawn
from aggregator.model import Story
from aggregator.query.nodes import Between, Node, all_of
from aggregator.watch.bulletin import Alert, AlertHistory
from aggregator.watch.events import AnalysedEvent, EventLoader, cluster_id
from aggregator.watch.facts import Fact, ReaderKnowledge, change_key, keys_to_store
from aggregator.watch.watch import Watch

MAX_DELAY = timedelta(days=2)  # a story or statement that was first seen longer ago is not news
MAX_AGE = timedelta(days=7)  # nor is a story that was older when it was first seen
UPDATE_PERIOD = timedelta(days=7)  # after an alert, during which its event is checked for updates
MAX_NEWS = 6  # sentences in one alert
MAX_STATEMENTS = 3
MAX_PEOPLE = 3
MAX_TEXT_CHARS = 300  # of a title or a sentence of ours
MAX_URL_CHARS = 1_000


@dataclass(frozen=True)
class DetectedAlerts:
    """alerts: new events before updates, each by number of outlets. states: the fingerprint of each checked cluster."""

    alerts: tuple[Alert, ...]
    states: Mapping[str, str]


def find_alerts(
    events: EventLoader,
    watch: Watch,
    query: Node,
    history: AlertHistory,
    fingerprints: Mapping[str, str],
    now: datetime,
) -> DetectedAlerts:
    """fingerprints: those of the clusters at the last check. Unchanged clusters are skipped."""
    matches = _matching_stories(events, watch, query, now)
    alerts_by_story = history.by_story()
    recently_reported = {alert.cluster for at, alert in history.alerts if at >= now - UPDATE_PERIOD}
    clusters = {*matches, *events.clusters(recently_reported)}
    events.prefetch(clusters)
    current = {cluster: events.fingerprint(cluster) for cluster in sorted(clusters)}
    alerts = []
    for cluster, fingerprint in current.items():
        if fingerprints.get(cluster) == fingerprint:
            continue
        if alert := _cluster_alert(events, watch, cluster, matches.get(cluster, ()), alerts_by_story, now):
            alerts.append(alert)
    alerts.sort(key=lambda alert: (alert.is_update, -alert.outlets, alert.cluster))
    return DetectedAlerts(tuple(alerts), current)


def news_since(events: EventLoader, cluster: str, since: datetime) -> tuple[str, ...]:
    """What is new about an event since a time, as sentences. Empty if the event itself is newer."""
    stories = events.stories(cluster)
    knowledge = _knowledge_at(events, since, cluster, stories)
    if knowledge is None:
        return ()
    event = events.event(cluster, stories)
    return tuple(fact.text for fact in knowledge.new_facts(event.facts, event.short_ids))


def _matching_stories(events: EventLoader, watch: Watch, query: Node, now: datetime) -> Mapping[str, Sequence[Story]]:
    """The matches that were first seen since the watch started, by cluster."""
    start = max(watch.since, now - MAX_DELAY)
    matches: dict[str, list[Story]] = defaultdict(list)
    for story in events.index.scan(all_of(query, Between(start, None, "fetched"))):
        was_recent = story.published is None or story.first_seen - story.published <= MAX_AGE
        if story.first_seen >= start and was_recent and not is_withdrawn(story):
            matches[cluster_id(story)].append(story)
    return matches


def _cluster_alert(
    events: EventLoader,
    watch: Watch,
    cluster: str,
    matches: Sequence[Story],
    alerts_by_story: Mapping[str, Sequence[Alert]],
    now: datetime,
) -> Alert | None:
    stories = events.stories(cluster)
    if not stories:
        return None
    event = events.event(cluster, stories)
    earlier_alerts = [alert for story in event.short_ids for alert in alerts_by_story.get(story, ())]
    knowledge = _knowledge_from(earlier_alerts) or _knowledge_at(events, watch.since, cluster, stories)
    if knowledge is None:
        lead = _choose_lead(event, matches)
        return _build_alert(event, lead, ()) if lead else None
    new_facts = knowledge.new_facts(event.facts, event.short_ids)
    news = [fact for fact in new_facts if fact.at is None or fact.at >= now - MAX_DELAY]
    if not news:
        return None
    source = next((event.stories[fact.story] for fact in news if fact.story), None)
    return _build_alert(event, source or _choose_lead(event, matches) or stories[0], news)


def _knowledge_from(alerts: Iterable[Alert]) -> ReaderKnowledge | None:
    """What earlier alerts reported; they may be about two events that have merged since. None without alerts."""
    stories, facts = set[str](), set[str]()
    for alert in alerts:
        stories.update(alert.stories)
        facts.update(alert.facts)
    return ReaderKnowledge(frozenset(stories), frozenset(facts)) if stories else None


def _knowledge_at(events: EventLoader, at: datetime, cluster: str, stories: Sequence[Story]) -> ReaderKnowledge | None:
    """What had been published about an event before a time. None if the event is newer."""
    old_stories = [story for story in stories if story.first_seen < at]
    if not old_stories:
        return None
    event = events.event(cluster, old_stories)
    later = {change_key(story, change) for story in old_stories for change in story_changes(story) if change.at >= at}
    later |= {fact.key for fact in event.facts if fact.at and fact.at >= at}
    return ReaderKnowledge(frozenset(event.short_ids), frozenset(keys_to_store(event.facts)) - later)


def _choose_lead(event: AnalysedEvent, matches: Sequence[Story]) -> Story | None:
    """Among the watch's matches: the story that started the event, or else the earliest original."""
    match_ids = {story.id for story in matches if not is_withdrawn(story)}
    candidates = [event.stories[entry.story] for entry in event.coverage.timeline if entry.story in match_ids]
    first_id = event.coverage.origin.story or event.coverage.origin.earliest
    return min(candidates, key=lambda story: (story.id != first_id, bool(story.duplicate_of)), default=None)


def _build_alert(event: AnalysedEvent, lead: Story, news: Sequence[Fact]) -> Alert:
    """news: empty for a new event."""
    timeline = event.coverage.timeline
    lead_entry = next(entry for entry in timeline if entry.story == lead.id)
    outlets = len({entry.outlet for entry in timeline})
    return Alert(
        cluster=event.cluster,
        is_update=bool(news),
        story=lead.id,
        title=display_title(lead)[:MAX_TEXT_CHARS],
        url=lead.url if len(lead.url) <= MAX_URL_CHARS else "",
        outlet=lead_entry.name[:MAX_TEXT_CHARS],
        published=lead.published,
        excerpt="" if is_withdrawn(lead) else excerpt(lead.body, lead.title),
        outlets=outlets,
        broke=event.coverage.origin.reason[:MAX_TEXT_CHARS] if outlets > 1 else "",
        news=tuple(fact.text[:MAX_TEXT_CHARS] for fact in news if not fact.quote)[:MAX_NEWS],
        people=tuple(person.name[:MAX_TEXT_CHARS] for person in lead.people if person.role == "about")[:MAX_PEOPLE],
        stories=event.short_ids,
        facts=keys_to_store(event.facts),
        quote=choose_quote(event.stories.values(), lead),
        statements=tuple(fact.quote for fact in news if fact.quote)[:MAX_STATEMENTS],
    )
