"""Replaces what a reader's hidden outlets wrote with what other outlets wrote about the same event.

The pages build and cache the same cards for everybody, and pass them through an `OutletFilter` last.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from aggregator.model import Story
from aggregator.search.headlines.news import headline_names
from aggregator.search.ranking.caveat_reading import read_headline_caveats
from aggregator.search.ranking.caveats import Caveats
from aggregator.search.ranking.describe import choose_headline
from aggregator.web.context import AppContext
from aggregator.web.views.events.cards import EventCard, event_cards, find_summary, stories_with_pictures
from aggregator.web.views.events.cluster_detail import ClusterDetail, EvidenceGroup
from aggregator.web.views.events.clusters import CLUSTER_TTL_S, ClusterSummary, cluster_stories, cluster_summaries
from aggregator.web.views.events.threads import ThreadHeadline, ThreadSummary
from aggregator.web.views.lines import EventLine, event_lines, link_story
from aggregator.web.views.quotations import quote_denial


@dataclass(frozen=True, slots=True)
class OutletFilter:
    """Shows each event under the headline of an outlet that is not hidden, and leaves it out if there is none.

    A hidden outlet's denial stays unless another outlet reports one, so that no denied claim stands alone.
    hidden: sites. languages: the reader's. people: ids; if there are any, a new headline must name one of them.
    """

    context: AppContext
    hidden: tuple[str, ...]
    languages: tuple[str, ...] = ()
    people: tuple[str, ...] = ()

    def filter_events(self, events: Iterable[ClusterSummary]) -> tuple[ClusterSummary, ...]:
        shown = (self.find_event(event.id) if event.story.site in self.hidden else event for event in events)
        return tuple(filter(None, shown))

    def find_event(self, event_id: str) -> ClusterSummary | None:
        """Return the event under its best headline that is not hidden, or None if it has no such headline."""
        lead = self._choose_lead(event_id)
        if lead is None:
            return None
        events = cluster_summaries(self.context, [event_id], {event_id: lead.id})
        return next((event for event in events if event.story.id == lead.id), None)

    def filter_cards(self, cards: Iterable[EventCard]) -> tuple[EventCard, ...]:
        return tuple(filter(None, map(self.filter_card, cards)))

    def filter_card(self, card: EventCard) -> EventCard | None:
        """Return the card without a hidden outlet's headline, excerpt or picture. None if it has no other headline."""
        if not self.hidden:
            return card
        if card.story.site in self.hidden:
            event = self.find_event(card.id)
            if event is None:
                return None
            (card,) = event_cards(self.context, [event])

        (lead,) = self.context.index.get([card.story.id])
        if lead is None:
            return None
        if card.picture and not self.filter_picture(card.picture):
            has_picture = stories_with_pictures(self.context, [lead.id])
            card = replace(card, picture=lead.id if has_picture else None)
        if card.summary and card.summary.site in self.hidden:
            card = replace(card, summary=find_summary(self.context, lead, from_event=False))
        return replace(card, caveats=self.filter_caveats(card.caveats, lead.id))

    def filter_caveats(self, caveats: Caveats, story_id: str) -> Caveats:
        """Return the caveats of a story. They are computed again if they quote a hidden outlet."""
        if not any(quote.site in self.hidden for quote in caveats.quotes):
            return caveats
        (lead,) = self.context.index.get([story_id])
        if lead is None:
            return caveats
        stories = cluster_stories(self.context, lead.event_id)
        return read_headline_caveats(self.context.index, lead, stories, self.hidden)

    def filter_picture(self, story_id: str | None) -> str | None:
        """Return the id of a story whose picture is to be shown, or None if its outlet is hidden."""
        if not (self.hidden and story_id):
            return story_id
        (story,) = self.context.index.get([story_id])
        return story_id if story and story.site not in self.hidden else None

    def filter_lines(self, lines: Iterable[EventLine]) -> dict[str, EventLine]:
        """Return the lines by event id, in the same order."""
        lines = list(lines)
        if not self.hidden:
            return {line.id: line for line in lines}
        leads = [self._choose_lead(line.id) for line in lines if line.lead.site in self.hidden]
        headlines = {lead.event_id: lead.id for lead in leads if lead}
        replacements = event_lines(self.context, list(headlines), headlines)
        visible = {}
        for original in lines:
            line = replacements.get(original.id, original)
            if line.lead.site not in self.hidden:
                visible[line.id] = replace(line, caveats=self.filter_caveats(line.caveats, line.lead.story))
        return visible

    def filter_thread(self, thread: ThreadSummary) -> ThreadSummary:
        """Return the thread without the headlines of the reader's hidden outlets, using other outlets' instead.

        A thread that only hidden outlets cover stays as it is, because the reader has asked for its page.
        """
        if not self.hidden:
            return thread
        points = []
        for point in thread.turning_points:
            events = self._filter_headlines([point, *point.related])
            if events:  # if the turning point itself is gone, the latest of its smaller events takes its place
                points.append(replace(events[0], related=tuple(events[1:])))
        if not points:
            return thread
        main = next(iter(self._filter_headlines([thread.main_event])), points[0])
        return replace(thread, title=main.headline, main_event=main, turning_points=tuple(points))

    def filter_detail(self, detail: ClusterDetail) -> ClusterDetail:
        """Return an event without the hidden outlets' stories, quotations and edits. Who credits whom stays whole."""
        stories = tuple(story for story in detail.stories if story.site not in self.hidden)
        ids = {story.id for story in stories}
        timeline = tuple(entry for entry in detail.coverage.timeline if entry.story in ids)
        return replace(
            detail,
            stories=stories,
            coverage=replace(detail.coverage, timeline=timeline),
            changed=tuple(edit for edit in detail.changed if edit.story in ids),
            evidence=tuple(filter(None, map(self._filter_evidence, detail.evidence))),
        )

    def _filter_evidence(self, group: EvidenceGroup) -> EvidenceGroup | None:
        quotes = [quote for quote in (group.citation, *group.repeats) if quote.site not in self.hidden]
        if quotes:
            return EvidenceGroup(quotes[0], tuple(quotes[1:]))
        return EvidenceGroup(group.citation) if group.citation.label == "denial" else None

    def _filter_headlines(self, events: Sequence[ThreadHeadline]) -> list[ThreadHeadline]:
        visible = []
        stories = self.context.index.get([event.story for event in events])
        for event, story in zip(events, stories, strict=True):
            if story and story.site not in self.hidden:
                visible.append(event)
            elif event.size > 1 and (lead := self._choose_lead(event.id)):
                visible.append(self._with_lead(event, lead))
        return visible

    def _with_lead(self, event: ThreadHeadline, lead: Story) -> ThreadHeadline:
        link = link_story(self.context, lead)
        return replace(
            event,
            headline=link.title,
            story=lead.id,
            outlet=link.name,
            url=link.url,
            language=lead.language,
            at=lead.time,
            denial=quote_denial(self.context, lead, cluster_stories(self.context, event.id)),
        )

    def _choose_lead(self, event_id: str) -> Story | None:
        def choose() -> Story | None:
            stories = self._visible_stories(event_id)
            if self.people:
                stories = [story for story in stories if headline_names(story, self.people)]
            available = {story.language for story in stories}
            language = next((code for code in self.languages if code in available), None)
            return choose_headline(stories, language) if stories else None

        key = ("visible lead", event_id, self.hidden, self.languages, self.people)
        return self.context.cache.get_or_set(key, CLUSTER_TTL_S, choose)

    def _visible_stories(self, event_id: str) -> list[Story]:
        stories = cluster_stories(self.context, event_id)
        return [story for story in stories if story.site not in self.hidden and not story.is_withdrawn]
