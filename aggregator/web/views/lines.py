"""Builds the one-line form of events, and the links to the outlets that cover an event."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from aggregator.clusters.citations import denial_of
from aggregator.model import Story
from aggregator.query.nodes import Exact, any_of
from aggregator.ranking.describe import choose_headline
from aggregator.ranking.events import group_by_event
from aggregator.service.context import AppContext
from aggregator.text.printable import sanitize
from aggregator.text.templates import safe_url
from aggregator.web.views.quotations import QuotedEvidence, quote_citation

LINES_TTL_S = 60


@dataclass(frozen=True, slots=True)
class OutletLink:
    """An outlet's story about an event."""

    site: str
    url: str
    title: str


@dataclass(frozen=True, slots=True)
class EventLine:
    """An event as a line of a list.

    path: the page that the headline links to. lead: the story with the headline. links: see `link_outlets`.
    when: the time of its latest story. is_day: only the day of that time is known.
    """

    id: str
    path: str
    lead: OutletLink
    language: str | None
    links: tuple[OutletLink, ...]
    when: datetime
    is_day: bool
    denial: QuotedEvidence | None
    thread: str | None


def link_outlets(stories: Iterable[Story]) -> tuple[OutletLink, ...]:
    """Each site's latest story that is not withdrawn, in order of the sites' first stories. stories: oldest first."""
    return tuple(map(_link, {story.site: story for story in stories if not story.is_withdrawn}.values()))


def other_outlets(
    context: AppContext, links: Iterable[OutletLink], site: str, hidden: Collection[str]
) -> list[OutletLink]:
    """One link for each outlet other than that of a site. An outlet may have several sites. hidden: further sites."""
    by_outlet: dict[str, list[OutletLink]] = {}
    for link in links:
        if link.site == site or link.site not in hidden:
            listed = context.outlets.find_by_url(link.url)
            by_outlet.setdefault(listed.name if listed else context.site_name(link.site), []).append(link)
    return [group[0] for group in by_outlet.values() if all(link.site != site for link in group)]


def event_lines(
    context: AppContext, ids: Sequence[str], headlines: Mapping[str, str], languages: Sequence[str]
) -> dict[str, EventLine]:
    """The events that still exist, by id and in the same order. All of them are read in one request to the index.

    headlines: by event id, the id of the story to show in place of its main one. languages: the reader's.
    """

    def build() -> dict[str, EventLine]:
        events = group_by_event(context.index.scan(any_of(Exact("cluster", id) for id in ids)))
        leads = {id: _choose_lead(events[id], headlines.get(id), languages) for id in ids if id in events}
        return {id: _build_line(context, lead, events[id]) for id, lead in leads.items()}

    key = ("lines", tuple(ids), tuple(map(headlines.get, ids)), tuple(languages))
    return context.cache.get_or_set(key, LINES_TTL_S, build) if ids else {}


def _choose_lead(stories: Sequence[Story], preferred_id: str | None, languages: Sequence[str]) -> Story:
    if len(stories) == 1:
        return stories[0]
    available = [story for story in stories if not story.is_withdrawn]
    language = next((code for code in languages if any(story.language == code for story in available)), None)
    preferred = (story for story in available if story.id == preferred_id and language in (None, story.language))
    return next(preferred, None) or choose_headline(stories, language)


def _build_line(context: AppContext, lead: Story, stories: Sequence[Story]) -> EventLine:
    denial = denial_of(lead, stories)
    return EventLine(
        id=lead.event_id,
        path=f"/clusters/{lead.event_id}" if len(stories) > 1 else f"/stories/{lead.id}",
        lead=_link(lead),
        language=lead.language,
        links=link_outlets(stories),
        when=stories[-1].time,
        is_day=stories[-1].published_precision == "day",
        denial=quote_citation(context, denial) if denial else None,
        thread=lead.thread,
    )


def _link(story: Story) -> OutletLink:
    return OutletLink(story.site, safe_url(story.url), sanitize(story.title or story.url))
