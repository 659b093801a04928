"""Finds the alerts of a watch: events that are new to the reader, and updates to those already reported."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from aggregator.digest.changes import story_changes
from aggregator.digest.edition import StoryLink
from aggregator.digest.quotes import choose_quote
from aggregator.digest.sections import display_title
from aggregator.model import Story
from aggregator.query.nodes import Between, Exact, Node, all_of
from aggregator.ranking.describe import choose_headline
from aggregator.ranking.people import headline_names, prefer_naming
from aggregator.ranking.summary import choose_summary
from aggregator.ranking.weight import news_weight
from aggregator.watch.bulletin import Alert, AlertHistory
from aggregator.watch.events import AnalysedEvent, EventLoader
from aggregator.watch.facts import Fact, ReaderKnowledge, change_key, headline_fact, keys_to_store, short_id
from aggregator.watch.grave_news import UrgencyJudge
from aggregator.watch.scope import WatchScope
from aggregator.watch.watch import Watch

MAX_DELAY = timedelta(days=2)  # a story or statement that was first seen longer ago is not news
MAX_AGE = timedelta(days=7)  # nor is a story that was older when it was first seen
MAX_BACKLOG_AGE = timedelta(days=1)  # nor one that was older when its site was added
UPDATE_PERIOD = timedelta(days=7)  # after an alert, during which its event is checked for updates
MAX_NEWS = 6  # sentences in one alert
MAX_STATEMENTS = 3
MAX_HEADLINES = 3
MAX_PEOPLE = 3
MAX_TEXT_CHARS = 300  # of a title or a sentence of ours
MAX_URL_CHARS = 1_000


@dataclass(frozen=True)
class DetectedAlerts:
    """alerts: new events before updates, the weightiest first. states: the fingerprint of each checked cluster."""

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
    scope = WatchScope.from_query(query)
    matches = _matching_stories(events, watch, scope, now)
    alerts_by_story = history.by_story()
    recent_alerts = [alert for at, alert in history.alerts if at >= now - UPDATE_PERIOD]
    recent_stories = {story for alert in recent_alerts for story in alert.stories}
    clusters = {*matches, *events.clusters({alert.cluster for alert in recent_alerts})}
    events.prefetch(clusters)
    current = {cluster: events.fingerprint(cluster) for cluster in sorted(clusters)}
    judge = None
    if watch.pace == "urgent":
        stored = (story for cluster in clusters for story in events.stories(cluster))
        reported = [story for story in stored if short_id(story.id) in recent_stories]
        urgent_stories = {story for alert in recent_alerts if alert.urgency for story in alert.stories}
        sent_urgent = [story for story in reported if short_id(story.id) in urgent_stories]
        judge = UrgencyJudge(scope.people, reported, sent_urgent=sent_urgent)
    alerts = []
    for cluster, fingerprint in current.items():
        if fingerprints.get(cluster) == fingerprint:
            continue
        stories = [story for story in events.stories(cluster) if scope.allows(story)]
        if not stories:
            continue
        event = events.event(cluster, stories)
        earlier_alerts = [alert for story in event.short_ids for alert in alerts_by_story.get(story, ())]
        knowledge = _knowledge_from(earlier_alerts) or _knowledge_at(events, watch.since, cluster, stories)
        match_ids = {story.id for story in matches.get(cluster, ())}
        candidates = [story for story in stories if story.id in match_ids]
        sent = {alert.story for alert in earlier_alerts}
        relevant = _relevant_stories(events, event, scope, sent) if len(stories) > 1 else {stories[0].id}
        sources = {id for id in relevant if id in sent or not _is_backlog(events, event.stories[id], now)}
        if knowledge:
            event = replace(event, facts=tuple(fact for fact in event.facts if fact.story in sources))
            alert = _update(event, candidates, knowledge, judge, now)
        else:
            alert = _first_alert(event, candidates, judge, scope.people)
        if alert:
            lead = event.stories[alert.story]
            quote = choose_quote((story for story in stories if story.id in relevant), lead)
            alerts.append(replace(alert, quote=quote, named_in_text=_named_only_in_text(lead, scope.people)))
    alerts.sort(key=lambda alert: (alert.is_update, -news_weight(events.stories(alert.cluster)), alert.cluster))
    return DetectedAlerts(tuple(alerts), current)


def news_since(events: EventLoader, cluster: str, since: datetime) -> tuple[str, ...]:
    """What is new about an event since a time, as sentences. Empty if the event itself is newer."""
    stories = [story for story in events.stories(cluster) if story.is_news]
    knowledge = _knowledge_at(events, since, cluster, stories)
    if knowledge is None:
        return ()
    event = events.event(cluster, stories)
    return tuple(fact.text for fact in knowledge.new_facts(event.facts, event.short_ids))


def _matching_stories(
    events: EventLoader, watch: Watch, scope: WatchScope, now: datetime
) -> Mapping[str, Sequence[Story]]:
    """The matches that were first seen since the watch started, by cluster."""
    start = max(watch.since, now - MAX_DELAY)
    matches: dict[str, list[Story]] = defaultdict(list)
    for story in events.index.scan(all_of(scope.reportable, Between(start, None, "fetched"))):
        was_recent = story.published is None or story.first_seen - story.published <= MAX_AGE
        if story.first_seen >= start and was_recent and not story.is_withdrawn and not _is_backlog(events, story, now):
            matches[story.event_id].append(story)
    return matches


def _is_backlog(events: EventLoader, story: Story, now: datetime) -> bool:
    """Whether the story was already old when its site was added. One that was missed during an outage is not."""
    if story.first_seen - story.time <= MAX_BACKLOG_AGE:
        return False
    first_crawl = events.first_crawl(story.site, now - MAX_DELAY - MAX_AGE)
    return first_crawl is not None and first_crawl - story.time > MAX_BACKLOG_AGE


def _relevant_stories(events: EventLoader, event: AnalysedEvent, scope: WatchScope, sent: Collection[str]) -> set[str]:
    """The ids of the event's stories that concern the watch, because an event may also hold stories about others.

    A follow-up often lacks the words of the query. So unless the query excludes it, a story also counts if it is about
    a watched person or, without any, about the subject of a match. A denial need only name them.
    """

    def find(query: Node) -> set[str]:
        matches = events.index.scan_fields(all_of(query, Exact("cluster", event.cluster)), ["id"])
        return {fields["id"] for fields in matches}.intersection(event.stories)

    relevant = find(scope.query) | set(sent).intersection(event.stories)
    people = set(scope.people) or {person for id in relevant for person in event.stories[id].subject_ids}
    follow_ups = set()
    for story in event.stories.values():
        is_denial = story.evidence is not None and story.evidence.label == "denial"
        if any(person.id in people and (is_denial or person.role == "about") for person in story.people):
            follow_ups.add(story.id)
    return relevant | (follow_ups & find(scope.exclusions) if follow_ups - relevant else set())


def _first_alert(
    event: AnalysedEvent, matches: Sequence[Story], judge: UrgencyJudge | None, people: Collection[str]
) -> Alert | None:
    if not matches:
        return None
    urgent = judge.choose(matches) if judge else None
    lead, urgency = urgent or (choose_headline(prefer_naming(matches, people)), "")
    return _build_alert(event, lead, (), urgency)


def _named_only_in_text(story: Story, people: Collection[str]) -> tuple[str, ...]:
    if headline_names(story, people):
        return ()
    return tuple(person.name[:MAX_TEXT_CHARS] for person in story.people if person.id in people)[:MAX_PEOPLE]


def _update(
    event: AnalysedEvent,
    matches: Sequence[Story],
    knowledge: ReaderKnowledge,
    judge: UrgencyJudge | None,
    now: datetime,
) -> Alert | None:
    new_facts = knowledge.new_facts(event.facts, event.short_ids)
    news = [fact for fact in new_facts if fact.at is None or fact.at >= now - MAX_DELAY]
    if judge:
        sources = [event.stories[fact.story] for fact in news if fact.quote or fact.is_headline]
        if urgent := judge.choose(sources):
            return _build_alert(event, urgent[0], news, urgent[1])
        known = [story for story in event.stories.values() if short_id(story.id) in knowledge.stories]
        if urgent := judge.choose([story for story in matches if story not in known], same_event=known):
            lead, urgency = urgent  # its grave news is new to the event, although its headline may not show that
            outlet = next(entry.name for entry in event.coverage.timeline if entry.story == lead.id)
            return _build_alert(event, lead, [headline_fact(lead, outlet), *news], urgency)
    return _build_alert(event, event.stories[news[0].story], news, "") if news else None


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


def _build_alert(event: AnalysedEvent, lead: Story, news: Sequence[Fact], urgency: str) -> Alert:
    """news: empty for a new event."""
    timeline = event.coverage.timeline
    outlet_names = {entry.story: entry.name for entry in timeline}
    links = {story.id: _link(story, outlet_names[story.id]) for story in event.stories.values()}
    outlets = len({entry.outlet for entry in timeline})
    summary = choose_summary((), lead)
    changes = [fact for fact in news if not fact.quote and not fact.is_headline]
    return Alert(
        cluster=event.cluster,
        is_update=bool(news),
        story=lead.id,
        title=links[lead.id].title,
        url=links[lead.id].url,
        outlet=links[lead.id].outlet,
        published=lead.published,
        excerpt=summary.sentence if summary else "",
        outlets=outlets,
        broke=event.coverage.origin.reason[:MAX_TEXT_CHARS] if outlets > 1 else "",
        news=tuple(fact.text[:MAX_TEXT_CHARS] for fact in changes)[:MAX_NEWS],
        people=tuple(person.name[:MAX_TEXT_CHARS] for person in lead.people if person.role == "about")[:MAX_PEOPLE],
        stories=event.short_ids,
        facts=keys_to_store(event.facts),
        statements=tuple(fact.quote for fact in news if fact.quote)[:MAX_STATEMENTS],
        headlines=tuple(links[fact.story] for fact in news if fact.is_headline)[:MAX_HEADLINES],
        urgency=urgency,
    )


def _link(story: Story, outlet: str) -> StoryLink:
    url = story.url if len(story.url) <= MAX_URL_CHARS else ""
    return StoryLink(story.id, display_title(story)[:MAX_TEXT_CHARS], url, outlet[:MAX_TEXT_CHARS])
