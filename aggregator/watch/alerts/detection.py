"""Finds the alerts of a watch: events that are new to the reader, and updates to those already reported."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from aggregator.digest.contents.changes import story_changes
from aggregator.digest.contents.quotes import choose_quote
from aggregator.index.query.nodes import Between, Exact, Node, all_of
from aggregator.model import Story
from aggregator.people.unlisted import tag_unlisted
from aggregator.search.headlines.news import headline_names, is_major_in_english
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.ranking.people import prefer_naming
from aggregator.search.ranking.weight import news_weight
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import list_doubts
from aggregator.watch.alerts.building import (
    MAX_PEOPLE,
    MAX_TEXT_CHARS,
    build_alert,
)
from aggregator.watch.alerts.event_loader import ALL_WATCHES, AnalysedEvent, EventLoader
from aggregator.watch.alerts.facts import (
    Fact,
    ReaderKnowledge,
    change_key,
    headline_fact,
    is_standing,
    keys_to_store,
    news_key,
    short_id,
)
from aggregator.watch.alerts.foreign_topics import choose_candidates, find_first_in_english
from aggregator.watch.alerts.grave_news import UrgencyJudge, find_grave_news
from aggregator.watch.alerts.rewrites import news_time
from aggregator.watch.alerts.turn_alerts import CheckedEvent, add_turns, find_outside_turns, order_alerts
from aggregator.watch.bulletin import RETRACTION, Alert, AlertHistory
from aggregator.watch.query.scope import WatchScope
from aggregator.watch.watch import Watch

MAX_DELAY = timedelta(days=2)  # a story or statement that was first seen longer ago is not news
MAX_AGE = timedelta(days=7)  # nor is a story that was older when it was first seen
MAX_BACKLOG_AGE = timedelta(days=1)  # nor one that was older when its site was added
UPDATE_PERIOD = timedelta(days=7)  # after an alert, during which its event is checked for updates
MAX_CHANGE_AGE = timedelta(days=7)  # of a correction or retraction that is recognised late, as after a replay
MAX_CHECKED_TURN_AGE = timedelta(days=1)  # of a turn that an earlier release has passed over


@dataclass(frozen=True)
class DetectedAlerts:
    """The result of checking one watch.

    alerts: in the order of `order_alerts`.
    states: the fingerprint of each checked cluster.
    only_follow_ups: the clusters whose alerts have nothing but follow-ups, and so are never urgent.
    """

    alerts: tuple[Alert, ...]
    states: Mapping[str, str]
    only_follow_ups: frozenset[str] = frozenset()


def find_alerts(
    events: EventLoader,
    watch: Watch,
    query: Node,
    history: AlertHistory,
    fingerprints: Mapping[str, str],
    now: datetime,
    follow_ups_after: datetime | None = None,
    turns_after: datetime | None = None,
) -> DetectedAlerts:
    """Return the alerts that a watch has not sent yet.

    fingerprints: those of the clusters at the last check. Unchanged clusters are skipped.
    follow_ups_after: a headline that was seen by this time is not sent as a follow-up.
    turns_after: a turn that was seen by this time is sent only for MAX_CHECKED_TURN_AGE.
    """
    scope = WatchScope.from_query(query)
    matches = _matching_stories(events, watch, scope, now)
    recent = _recent_alerts(history, now)
    clusters = {*matches, *events.clusters({id for _, alert in recent for id in (alert.cluster, alert.story)})}
    clusters |= _find_changed_events(events, history, now)
    events.prefetch(clusters)
    outside_turns = find_outside_turns(events, scope, [alert for _, alert in recent], clusters, now - MAX_DELAY)
    clusters |= set(outside_turns.values())
    current = {cluster: events.fingerprint(cluster) for cluster in sorted(clusters)}
    changed = [cluster for cluster in current if fingerprints.get(cluster) != current[cluster]]
    stored = {short_id(story.id): story for cluster in clusters for story in events.stories(cluster)}
    history = _follow_merges(history, list(stored.values()))
    alerts_by_story = history.by_story()
    judge, superseded = None, set[str]()
    if watch.pace == "urgent" and changed:
        matches = _matching_stories(events, watch, scope, now)  # the fingerprints may include a story that came since
        judge, superseded = _create_judge(scope, _recent_alerts(history, now), stored)
    checked = []
    for cluster in sorted(changed, key=lambda cluster: -news_weight(events.stories(cluster))):
        stories = [story for story in events.stories(cluster) if scope.allows(story)]
        if not stories:
            continue
        event = _with_wanted_facts(events.event(cluster, stories), scope, follow_ups_after)
        earlier_alerts = [*alerts_by_story.get(story, ()) for story in event.short_ids]
        knowledge = _knowledge_from(earlier_alerts) or _knowledge_at(events, watch.since, cluster, stories)
        knowledge = _with_skipped(knowledge, events, cluster, stories)
        muted = {story.id for story in stories if news_key(story) in events.muted.get(watch.name, ())}
        match_ids = {story.id for story in matches.get(cluster, ())} - muted
        standing = [story for story in stories if is_standing(story, event.stories)]
        candidates = [story for story in standing if story.id in match_ids]
        sent = _sent_stories(event, earlier_alerts)
        relevant = _relevant_stories(events, event, scope, sent) if len(stories) > 1 else {stories[0].id}
        sources = {id for id in relevant if id in sent or not _is_old_news(events, event.stories[id], now)}
        has_only_follow_ups = has_retraction = False
        if knowledge:
            event = replace(event, facts=tuple(fact for fact in event.facts if fact.story in sources))
            knowledge = replace(knowledge, stories=knowledge.stories.union(map(short_id, muted)) - superseded)
            sent_urgent = _sent_stories(event, [alert for alert in earlier_alerts if alert.urgency])
            news = _recent_news(event, knowledge, now)
            alert = _update(event, candidates, knowledge, news, judge, sent_urgent)
            has_only_follow_ups = bool(alert and not alert.urgency and all(fact.follow_up for fact in news))
            has_retraction = bool(_list_retractions(news))
            if alert is None and earlier_alerts:
                reported = [story for story in event.stories.values() if short_id(story.id) in knowledge.stories]
                candidates = find_first_in_english(candidates, reported, scope.query)
                alert = _first_alert(event, candidates, judge, scope.people)
        else:
            related = (story for story in standing if story.id in sources - muted)
            candidates = list(choose_candidates(events.index, candidates, related, scope.query))
            alert = _first_alert(event, candidates, judge, scope.people)
        if judge and alert and alert.urgency:  # the same news may have fallen into several events
            judge.add([event.stories[alert.story]], is_urgent=True)
        quotable = [story for story in standing if story.id in relevant or story.id in outside_turns]
        sendable = {story.id for story in quotable if _may_send_turn(events, story, turns_after, now)} - muted
        known = [story for story in stories if _is_known_without_alert(events, watch, story)]
        result = CheckedEvent(event, alert, has_only_follow_ups, quotable, sendable, known)
        checked.append(replace(result, has_retraction=has_retraction))

    checked = add_turns(events, checked, history, stored, scope.watched, is_urgent=judge is not None)
    checked = [replace(each, alert=_complete_alert(each.alert, each, scope)) for each in checked if each.alert]
    only_follow_ups = frozenset(each.event.cluster for each in checked if each.has_only_follow_ups)
    return DetectedAlerts(order_alerts(checked), current, only_follow_ups)


def _complete_alert(alert: Alert, checked: CheckedEvent, scope: WatchScope) -> Alert:
    """Return the alert with its quotation and its note on the watched people."""
    lead = checked.event.stories[alert.story]
    quote = choose_quote(checked.quotable, lead)
    return replace(alert, quote=quote, named_in_text=_named_only_in_text(lead, scope.people))


def _may_send_turn(events: EventLoader, story: Story, turns_after: datetime | None, now: datetime) -> bool:
    seen = news_time(story)
    max_age = MAX_CHECKED_TURN_AGE if turns_after and seen <= turns_after else MAX_DELAY
    return now - seen <= max_age and not _is_old_news(events, story, now)


def _is_known_without_alert(events: EventLoader, watch: Watch, story: Story) -> bool:
    """Return whether a story's news is from before the watch began, or was sent by an alert that a restore lost."""
    return news_time(story) < watch.since or (events.skipped is not None and events.skipped.covers(story))


def _with_wanted_facts(event: AnalysedEvent, scope: WatchScope, follow_ups_after: datetime | None) -> AnalysedEvent:
    """Return the event with the follow-ups that this watch gets among its facts, and without the others."""

    def is_passed_over(fact: Fact) -> bool:
        return bool(fact.follow_up and fact.at and follow_ups_after and fact.at <= follow_ups_after)

    facts = event.facts + event.new_words if scope.is_for_event else event.facts
    return replace(event, facts=tuple(fact for fact in facts if not is_passed_over(fact)))


def _recent_alerts(history: AlertHistory, now: datetime) -> list[tuple[datetime, Alert]]:
    return [(at, alert) for at, alert in history.alerts if at >= now - UPDATE_PERIOD]


def _find_changed_events(events: EventLoader, history: AlertHistory, now: datetime) -> set[str]:
    """Return the clusters of the sent stories that have lately been corrected or retracted.

    Their alerts may be older than UPDATE_PERIOD, and a reprint leaves its event when a notice replaces its text.
    """
    sent = {*alert.stories for _, alert in history.alerts}
    if not sent:
        return set()
    changed = events.changed_since(now - MAX_CHANGE_AGE)
    return {story.event_id for story in changed if short_id(story.id) in sent}


def _follow_merges(history: AlertHistory, stories: Sequence[Story]) -> AlertHistory:
    """Return the alert history updated so that what was sent about a story counts for the one it was merged into."""
    merged = {short_id(id): story for story in stories for id in story.other_ids}

    def follow(alert: Alert, at: datetime) -> Alert:
        for old_id in merged.keys() & alert.stories:
            story = merged[old_id]
            facts = [key.replace(old_id, short_id(story.id)) for key in alert.facts]
            if news_time(story) <= at:
                facts.append(headline_fact(story, "").key)
            lead = story.id if alert.story in story.other_ids else alert.story
            alert = replace(alert, story=lead, stories=(*alert.stories, short_id(story.id)), facts=tuple(facts))
        return alert

    if not merged:
        return history
    sent = history.bulletins
    return AlertHistory([replace(each, alerts=tuple(follow(one, each.at) for one in each.alerts)) for each in sent])


def _create_judge(
    scope: WatchScope, recent: Sequence[tuple[datetime, Alert]], stored: Mapping[str, Story]
) -> tuple[UrgencyJudge, set[str]]:
    """Build an `UrgencyJudge` that knows the recent alerts, and return it with the ids of superseded stories.

    Those are the stories that were since rewritten with other grave news.
    stored: the stories of the watch's events. All ids are short ones.
    """
    sent_at = {id: at for at, alert in recent for id in alert.stories if id in stored}
    urgent = {(id, alert.urgency) for _, alert in recent if alert.urgency for id in alert.stories if id in stored}
    rewritten = (id for id, at in sent_at.items() if stored[id].revisions and news_time(stored[id]) > at)
    superseded = {
        id for id in rewritten for news in find_grave_news(stored[id], scope.watched) if (id, news.kind) not in urgent
    }
    reported = (stored[id] for id in sent_at.keys() - superseded)
    return UrgencyJudge(scope.watched, reported, sent_urgent=(stored[id] for id, _ in urgent)), superseded


def _sent_stories(event: AnalysedEvent, alerts: Iterable[Alert]) -> set[str]:
    """Return the ids of the event's stories that these alerts linked to, and of their originals."""
    ids = {alert.story for alert in alerts}.intersection(event.stories)
    return ids | {event.stories[id].duplicate_of or id for id in ids}


def news_since(events: EventLoader, cluster: str, since: datetime) -> tuple[Fact, ...]:
    """Return the facts about an event that are new since a time, or nothing if the event itself is newer."""
    stories = [story for story in events.stories(cluster) if story.is_news]
    knowledge = _knowledge_at(events, since, cluster, stories)
    if knowledge is None:
        return ()
    event = events.event(cluster, stories)
    return knowledge.new_facts(event.facts)


def _matching_stories(
    events: EventLoader, watch: Watch, scope: WatchScope, now: datetime
) -> Mapping[str, Sequence[Story]]:
    """Return the matching stories whose news was first seen since the watch started, by cluster."""
    start = max(watch.since, now - MAX_DELAY)
    matches: dict[str, list[Story]] = defaultdict(list)
    for story in events.index.scan(all_of(scope.reportable, Between(start, None, "fetched"))):
        was_recent = story.published is None or story.first_seen - story.published <= MAX_AGE
        if news_time(story) >= start and was_recent and not story.is_withdrawn and not _is_old_news(events, story, now):
            matches[story.event_id].append(story)
    return matches


def _is_old_news(events: EventLoader, story: Story, now: datetime) -> bool:
    """Return whether the story is muted, or was already old when its site was added.

    A story that was missed during an outage is not old news.
    """
    if ALL_WATCHES in events.muted and news_key(story) in events.muted[ALL_WATCHES]:
        return True
    if story.first_seen - story.time <= MAX_BACKLOG_AGE or news_time(story) > story.first_seen:
        return False
    first_crawl = events.first_crawl(story.site, now - MAX_DELAY - MAX_AGE)
    return first_crawl is not None and first_crawl - story.time > MAX_BACKLOG_AGE


def _relevant_stories(events: EventLoader, event: AnalysedEvent, scope: WatchScope, sent: Collection[str]) -> set[str]:
    """Return the ids of the event's stories that concern the watch, since an event may hold stories about others.

    A follow-up often lacks the words of the query. So unless the query excludes it, a story also counts if it is
    about a watched person or, without any, about the subject of a match. A denial need only name them, and a story
    that may take back a death need not name anybody whom we know.
    """

    def find(query: Node) -> set[str]:
        matches = events.index.scan_fields(all_of(query, Exact("cluster", event.cluster)), ["id"])
        return {fields["id"] for fields in matches}.intersection(event.stories)

    relevant = find(scope.query) | set(sent).intersection(event.stories)
    people = set(scope.watched) or {*event.stories[id].subject_ids for id in relevant}
    deaths = [event.stories[id] for id in relevant if "death" in event.stories[id].happenings]
    follow_ups = {doubt.id for death in deaths for doubt in list_doubts(death, event.stories.values())}
    for story in event.stories.values():
        tagged = tag_unlisted(story, people).people
        if any(person.id in people and (is_denial(story) or person.role == "about") for person in tagged):
            follow_ups.add(story.id)
    return relevant | (follow_ups & find(scope.exclusions) if follow_ups - relevant else set())


def _first_alert(
    event: AnalysedEvent, matches: Sequence[Story], judge: UrgencyJudge | None, people: Collection[str]
) -> Alert | None:
    if not matches:
        return None
    urgent = judge.choose(matches) if judge else None
    lead, urgency = urgent or (choose_headline(prefer_naming(matches, people)), "")
    return build_alert(event, lead, (), urgency)


def _named_only_in_text(story: Story, people: Collection[str]) -> tuple[str, ...]:
    if headline_names(story, people):
        return ()
    return tuple(person.name[:MAX_TEXT_CHARS] for person in story.people if person.id in people)[:MAX_PEOPLE]


def _update(
    event: AnalysedEvent,
    matches: Sequence[Story],
    knowledge: ReaderKnowledge,
    news: Sequence[Fact],
    judge: UrgencyJudge | None,
    sent_urgent: Collection[str],
) -> Alert | None:
    if judge:
        reports = [fact for fact in news if fact.quote or (fact.is_headline and not fact.follow_up)]
        sources = [event.stories[fact.story] for fact in reports]
        if urgent := judge.choose(sources):
            return build_alert(event, urgent[0], news, urgent[1])
        known = [story for story in event.stories.values() if short_id(story.id) in knowledge.stories]
        if urgent := judge.choose([story for story in matches if story not in known], same_event=known):
            lead, urgency = urgent  # its grave news is new to the event, although its headline may not show that
            outlet = next(entry.name for entry in event.coverage.timeline if entry.story == lead.id)
            further = [fact for fact in news if not (fact.follow_up and fact.story == lead.id)]
            return build_alert(event, lead, [headline_fact(lead, outlet), *further], urgency)
        if retractions := [fact for fact in _list_retractions(news) if fact.story in sent_urgent]:
            others = (fact for fact in news if fact not in retractions)
            return build_alert(event, event.stories[retractions[0].story], [*retractions, *others], RETRACTION)
    if not news:
        return None
    first = event.stories[news[0].story]
    if not is_denial(first) and not (news[0].is_headline and is_major_in_english(first)):
        retractions = _list_retractions(news)
        news = [*retractions, *(fact for fact in news if fact not in retractions)]
    return build_alert(event, event.stories[news[0].story], news, "")


def _list_retractions(news: Iterable[Fact]) -> list[Fact]:
    return [fact for fact in news if fact.key.startswith("retracted:")]


def _recent_news(event: AnalysedEvent, knowledge: ReaderKnowledge, now: datetime) -> list[Fact]:
    new_facts = knowledge.new_facts(event.facts)
    # An original that is crawled late has no new headline for a reader who got its reprint.
    reprinted = {story.duplicate_of for story in event.stories.values() if short_id(story.id) in knowledge.stories}
    repeats = {fact for fact in new_facts if fact.is_headline and not fact.is_edit and fact.story in reprinted}
    return [fact for fact in new_facts if fact not in repeats and _is_recent(fact, now)]


def _is_recent(fact: Fact, now: datetime) -> bool:
    max_age = MAX_CHANGE_AGE if fact.is_change else MAX_DELAY
    return fact.at is None or fact.at >= now - max_age


def _knowledge_from(alerts: Iterable[Alert]) -> ReaderKnowledge | None:
    """Return the stories and facts that earlier alerts have reported, or None if there are no alerts.

    The alerts may be about two events that have merged since.
    """
    stories, facts = set[str](), set[str]()
    for alert in alerts:
        stories.update(alert.stories)
        facts.update(alert.facts)
    return ReaderKnowledge(frozenset(stories), frozenset(facts)) if stories else None


def _with_skipped(
    knowledge: ReaderKnowledge | None, events: EventLoader, cluster: str, stories: Sequence[Story]
) -> ReaderKnowledge | None:
    """Add what the alerts that a restore has lost would have reported.

    An edit or a removal that we saw only after the lost index had stopped may be from the outage, so it stays news.
    """
    if events.skipped is None:
        return knowledge
    earlier = [story for story in stories if events.skipped.covers(story)]
    skipped = _knowledge_at(events, events.skipped.seen_before, cluster, earlier, events.skipped.published_before)
    if knowledge and skipped:
        return ReaderKnowledge(knowledge.stories | skipped.stories, knowledge.facts | skipped.facts)
    return knowledge or skipped


def _knowledge_at(
    events: EventLoader, at: datetime, cluster: str, stories: Sequence[Story], edited_before: datetime | None = None
) -> ReaderKnowledge | None:
    """Return what had been published about an event before a time, or None if the event is newer.

    edited_before: an earlier limit for the edits and removals of its stories.
    """
    edited_before = edited_before or at
    old_stories = [story for story in stories if story.first_seen < at]
    if not old_stories:
        return None
    event = events.event(cluster, old_stories)
    changes = ((story, change) for story in old_stories for change in story_changes(story))
    later = {change_key(story, change) for story, change in changes if change.at >= edited_before}
    facts = event.facts + event.new_words
    for fact in facts:
        limit = edited_before if fact.is_edit and not fact.is_headline else at  # the caller has judged the rewrites
        if fact.at and fact.at >= limit:
            later.add(fact.key)
    return ReaderKnowledge(frozenset(event.short_ids), frozenset(keys_to_store(facts)) - later)
