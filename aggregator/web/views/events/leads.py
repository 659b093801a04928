"""Chooses the story with which an event leads in a list. It is one that the list matches."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from aggregator.index.base import MAX_BUCKETS
from aggregator.index.query.nodes import Everything, Exact, Node, Not, all_of, any_of, match_events, match_ids
from aggregator.model import Story
from aggregator.search.event_stories import NOT_WITHDRAWN, group_by_event
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.ranking.past.headlines import choose_main_headline, find_main_headlines
from aggregator.search.ranking.past.order import asked_people
from aggregator.search.ranking.people import prefer_naming
from aggregator.search.ranking.reader import is_foreign
from aggregator.search.turns import match_quotable
from aggregator.web.context import AppContext
from aggregator.web.views.events.clusters import CLUSTER_TTL_S, cluster_summaries


@dataclass(frozen=True, slots=True)
class LeadCriteria:
    """Which stories may lead. Their caveats still come from the whole event.

    query: matches the stories of the list. is_long: its period is so long that the main news should lead.
    hidden: sites. languages: the reader's, the preferred one first. people: ids; a headline should name one of them.
    """

    query: Node
    is_long: bool = False
    hidden: tuple[str, ...] = ()
    languages: tuple[str, ...] = ()
    people: tuple[str, ...] = ()

    @property
    def allowed(self) -> Node:
        """Matches the stories that may lead, in any language."""
        if self.is_long:
            return all_of(self.query, match_quotable(self.hidden))
        return all_of(self.query, NOT_WITHDRAWN, *(Not(Exact("site", site)) for site in self.hidden))


def choose_leads(
    context: AppContext, ids: Sequence[str], preferred: Mapping[str, str], criteria: LeadCriteria
) -> Mapping[str, str]:
    """Return the id of the story to show by the event's id. An event that is left out has its main story.

    preferred: the ranking's choices in the same form. They stay if they meet the criteria, or if no story does.
    """

    def choose() -> dict[str, str]:
        leads = {id: preferred[id] for id in ids if id in preferred}
        if criteria.is_long:
            unread = [id for id in ids if id not in leads]
            found = find_main_headlines(context.index, criteria.query, unread, asked_people(criteria.query))
            leads |= {id: story.id for id, story in found.items()}
        mixed = _find_mixed_events(context, ids, criteria)
        leads |= {event.id: event.story.id for event in cluster_summaries(context, sorted(mixed - leads.keys()))}
        return leads | _replace_leads(context, {id: leads[id] for id in mixed if id in leads}, criteria)

    key = ("leads", tuple(ids), tuple(map(preferred.get, ids)), criteria)
    return context.cache.get_or_set(key, CLUSTER_TTL_S, choose) if ids else {}


def _find_mixed_events(context: AppContext, ids: Collection[str], criteria: LeadCriteria) -> set[str]:
    """Return the events with a story that should not lead. In any other, each lead is right."""
    language = Exact("language", criteria.languages[0]) if criteria.languages else Everything()
    query = all_of(match_events(ids), Not(all_of(criteria.allowed, language)))
    return {row.value for row in context.index.top_values(query, "cluster", MAX_BUCKETS, deduplicated=False)}


def _replace_leads(context: AppContext, leads: Mapping[str, str], criteria: LeadCriteria) -> dict[str, str]:
    """Return a better story for each event whose lead is not allowed, or is not in the best language there is."""
    if not leads:
        return {}
    rows = context.index.scan_fields(all_of(match_ids(leads.values()), criteria.allowed), ("id", "language"))
    languages = {row["id"]: row.get("language") for row in rows}
    wanted: list[Node] = []
    for event_id, story_id in leads.items():
        if story_id not in languages:
            wanted.append(Exact("cluster", event_id))
        elif better := _list_better_languages(languages[story_id], criteria.languages):
            wanted.append(all_of(Exact("cluster", event_id), any_of(Exact("language", code) for code in better)))
            if not languages[story_id]:  # it may well be in that language
                wanted.append(Exact("id", story_id))
    if not wanted:
        return {}
    events = group_by_event(context.index.scan(all_of(any_of(wanted), criteria.allowed)))
    return {id: _choose_lead(stories, criteria).id for id, stories in events.items()}


def _list_better_languages(language: str | None, languages: Sequence[str]) -> Sequence[str]:
    return languages[: languages.index(language)] if language in languages else languages


def _choose_lead(stories: Sequence[Story], criteria: LeadCriteria) -> Story:
    available = {story.language for story in stories}
    language = next((code for code in criteria.languages if code in available), None)
    if language:  # a short headline shows no language
        stories = [story for story in stories if not is_foreign(story, language)] or stories
    if criteria.is_long:
        return choose_main_headline(stories, asked_people(criteria.query))
    return choose_headline(prefer_naming(stories, criteria.people), language)
