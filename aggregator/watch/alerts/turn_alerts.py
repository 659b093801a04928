"""Puts the turns that a check has found into the alerts of their events or into new ones, and orders the alerts."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from aggregator.digest.contents.items import StoryLink
from aggregator.index.query.nodes import Between, all_of
from aggregator.model import Story
from aggregator.search.headlines.news import GRAVE_HAPPENINGS, is_major_in_english
from aggregator.search.turns import NewsTurn, find_doubt, find_new_doubt, may_turn, refutes_grave_news, scan_death_turns
from aggregator.watch.alerts.building import build_alert
from aggregator.watch.alerts.event_loader import AnalysedEvent, EventLoader
from aggregator.watch.alerts.facts import headline_fact, short_id
from aggregator.watch.alerts.sent_turns import AlertedStories, find_new_turns, rate_turn
from aggregator.watch.bulletin import Alert, AlertHistory
from aggregator.watch.query.scope import WatchScope


@dataclass(frozen=True, slots=True)
class CheckedEvent:
    """What a check has found in an event that has changed.

    has_only_follow_ups: the alert has nothing that could make it urgent, not even in a spike.
    quotable: the stories that concern the watch, and have not been withdrawn.
    sendable: the ids of those that are neither muted nor too old to be sent.
    known: the stories that the reader has had without an alert.
    is_taken_back: another alert of the same check takes back this one's death or arrest, or its reversal.
    turns: those of its alert. has_doubt: its alert has a headline that may take back a death which was sent.
    has_retraction: its alert reports that a story was retracted.
    """

    event: AnalysedEvent
    alert: Alert | None
    has_only_follow_ups: bool
    quotable: Sequence[Story]
    sendable: Collection[str]
    known: Sequence[Story]
    is_taken_back: bool = False
    turns: Sequence[NewsTurn] = ()
    has_doubt: bool = False
    has_retraction: bool = False


def find_outside_turns(
    events: EventLoader, scope: WatchScope, alerts: Iterable[Alert], clusters: Collection[str], since: datetime
) -> dict[str, str]:
    """Return the event of each story that may turn a death in these alerts, by the story's id.

    Such a story need not match the query, unless that excludes it. clusters: the events of the watch.
    since: a story that was fetched before this time is too old to be sent.
    """
    shown_ids = {*_list_shown_ids(alert) for alert in alerts}
    shown = [story for cluster in sorted(clusters) for story in events.stories(cluster) if story.id in shown_ids]
    recent = all_of(scope.exclusions, Between(since, None, "fetched"))
    return {story.id: story.event_id for story in scan_death_turns(events.index, shown, recent)}


def add_turns(
    events: EventLoader,
    checked: Sequence[CheckedEvent],
    history: AlertHistory,
    stored: Mapping[str, Story],
    watched: Collection[str],
    *,
    is_urgent: bool,
) -> list[CheckedEvent]:
    """Return the events with the turns that the reader has not been told in their alerts.

    stored: the stories of the watch's events, by their short ids. is_urgent: the watch has the pace "urgent".
    """
    if not checked:
        return []
    alerts = [alert for _, alert in history.alerts if not stored.keys().isdisjoint(alert.stories)]
    stored = _with_shown_stories(events, alerts, stored)
    sent = AlertedStories.from_alerts(alerts, stored)
    pending = AlertedStories.from_alerts((each.alert for each in checked if each.alert), stored)
    candidates = [*each.quotable for each in checked]
    known = [*each.known for each in checked]

    sendable = {*each.sendable for each in checked}
    turns = [turn for turn in find_new_turns(candidates, known, sent, pending) if turn.story.id in sendable]
    turns.sort(key=lambda turn: turn.story.time)
    urgencies, urgent = {}, [*sent.urgent, *pending.urgent]
    for turn in turns if is_urgent else ():
        urgencies[turn.story.id] = rate_turn(turn, urgent, watched)
        urgent += [turn.story] if urgencies[turn.story.id] else []
    return [_with_doubt(_with_turns(each, turns, urgencies), sent) for each in checked]


def order_alerts(checked: Iterable[CheckedEvent]) -> tuple[Alert, ...]:
    """Return the alerts of a message in their order. The first one gives the subject.

    New events come before updates. If the news turns, is denied or is retracted, only new major news, such as a death,
    stays above that. What another alert takes back comes last.

    checked: the heaviest event first.
    """
    pairs = [(each.alert, each) for each in checked if each.alert]
    pairs.sort(key=lambda pair: pair[0].is_update)
    if any(each.turns or _disputes(alert, each) for alert, each in pairs):
        pairs.sort(key=lambda pair: _rank_beside_turn(*pair))
    pairs.sort(key=lambda pair: pair[1].is_taken_back)
    return tuple(alert for alert, _ in pairs)


def _rank_beside_turn(alert: Alert, checked: CheckedEvent) -> int:
    if not alert.is_update and is_major_in_english(checked.event.stories[alert.story]):
        return 0
    if any(turn.is_grave for turn in checked.turns):
        return 1
    if _disputes(alert, checked):
        return 2
    return 3 if checked.turns else 4


def _disputes(alert: Alert, checked: CheckedEvent) -> bool:
    """Return whether an alert takes news back or might do so, or has a denial or a retraction that is new."""
    if checked.has_doubt or checked.has_retraction or any(turn.kind == "taken back" for turn in checked.turns):
        return True
    if not alert.is_update:
        return alert.quote is not None and alert.quote.label == "denial"
    if any(statement.label == "denial" for statement in alert.statements):
        return True
    return any(may_turn(checked.event.stories[link.id]) for link in alert.headlines)


def _list_shown_ids(alert: Alert) -> list[str]:
    return [alert.story, *(link.id for link in alert.headlines)]


def _with_shown_stories(events: EventLoader, alerts: Iterable[Alert], stored: Mapping[str, Story]) -> dict[str, Story]:
    """Add the stories that the alerts have shown. Of a large event, only the first and the last ones are loaded."""
    ids = sorted({id for alert in alerts for id in _list_shown_ids(alert) if short_id(id) not in stored})
    stories = events.index.get(ids) if ids else ()
    return {short_id(id): story for id, story in zip(ids, stories, strict=True) if story} | dict(stored)


def _with_turns(checked: CheckedEvent, turns: Sequence[NewsTurn], urgencies: Mapping[str, str]) -> CheckedEvent:
    """Return the event with those of the turns, which are oldest first, that its stories report."""
    event, alert = checked.event, checked.alert
    own = [turn for turn in turns if turn.story.id in event.stories]
    if own:
        alert = _build_turn_alert(event, alert, own, urgencies)
        is_ordinary = checked.has_only_follow_ups or checked.alert is None
        checked = replace(checked, alert=alert, turns=own, has_only_follow_ups=is_ordinary and not alert.urgency)
    if alert is None:
        return checked
    lead = event.stories[alert.story]
    reversals = (turn.story for turn in turns if turn.story.time > lead.time)
    is_turned = any(turn.is_grave and turn.outdated.id == lead.id for turn in turns)
    return replace(checked, is_taken_back=is_turned or any(refutes_grave_news(story, lead) for story in reversals))


def _build_turn_alert(
    event: AnalysedEvent, alert: Alert | None, turns: Sequence[NewsTurn], urgencies: Mapping[str, str]
) -> Alert:
    """Return an alert with the headlines of these turns, and with all that the event's own alert has, if it has one."""
    outlet_names = {entry.story: entry.name for entry in event.coverage.timeline}
    facts = [headline_fact(event.stories[turn.story.id], outlet_names[turn.story.id]) for turn in reversed(turns)]
    main = next((turn for turn in reversed(turns) if turn.is_grave), turns[-1])
    built = build_alert(event, event.stories[main.story.id], facts, urgencies.get(main.story.id, ""))
    if alert is None:
        return built
    headlines = tuple({link.id: link for link in (*built.headlines, *alert.headlines)}.values())
    if alert.story != main.story.id and _takes_lead(main, turns, alert, event.stories[alert.story]):
        alert = replace(
            built,
            is_update=alert.is_update,
            news=alert.news,
            statements=alert.statements,
            urgency=built.urgency or alert.urgency,
        )
    if not alert.is_update:
        headlines = tuple(link for link in headlines if link.id != alert.story)
    urgency = built.urgency if built.urgency and alert.story == built.story else alert.urgency
    return replace(alert, headlines=headlines, urgency=urgency)


def _takes_lead(main: NewsTurn, turns: Iterable[NewsTurn], alert: Alert, lead: Story) -> bool:
    """Return whether a turn replaces the story that an alert links to, which gives a message its subject."""
    if not main.is_grave:
        return alert.is_update and not alert.urgency and not is_major_in_english(lead)
    is_refuted = any(refutes_grave_news(turn.story, lead) for turn in turns)
    return is_refuted or alert.urgency not in GRAVE_HAPPENINGS


def _with_doubt(checked: CheckedEvent, sent: AlertedStories) -> CheckedEvent:
    """Return the event with the headline that may take back a death which it has sent, or is about to send."""
    event, alert = checked.event, checked.alert
    sendable = [story for story in checked.quotable if story.id in checked.sendable]
    shown = [story for story in sent.shown if story.id in event.stories]
    covered = [story for story in sent.covered if story.id in event.stories]
    doubt = find_new_doubt(sendable, shown, covered)
    checked = replace(checked, has_doubt=doubt is not None)
    if doubt is None and alert:
        doubt = find_doubt(event.stories[alert.story], checked.quotable)
    if doubt is None:
        return checked
    is_ordinary = checked.has_only_follow_ups or alert is None
    return replace(checked, alert=_lead_with_doubt(event, alert, doubt), has_only_follow_ups=is_ordinary)


def _lead_with_doubt(event: AnalysedEvent, alert: Alert | None, doubt: Story) -> Alert:
    """Return an event's alert with this story as its own, so that the death is not the subject of a message.

    The headline that the alert had is listed below it. An alert about a correction or a retraction keeps its story.
    """
    built = build_alert(event, doubt, [headline_fact(doubt, "")], "")
    if alert is None:
        return built
    links = [*built.headlines, StoryLink(alert.story, alert.title, alert.url, alert.outlet), *alert.headlines]
    headlines = tuple({link.id: link for link in links}.values())
    if alert.news:
        return replace(alert, headlines=tuple(link for link in headlines if link.id != alert.story))
    if not alert.is_update:
        headlines = tuple(link for link in headlines if link.id != doubt.id)
    return replace(
        built, is_update=alert.is_update, statements=alert.statements, headlines=headlines, urgency=alert.urgency
    )
