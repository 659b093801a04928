"""Builds the cards that represent events and stories in the lists on the pages."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from aggregator.index import Search
from aggregator.model import Person, Story
from aggregator.query.nodes import Exact, any_of
from aggregator.service.context import AppContext
from aggregator.web.views.clusters import CLUSTER_TTL_S, ClusterSummary
from aggregator.web.views.quotations import QuotedEvidence, latest_denials, quote_story
from aggregator.web.views.schemas import HighlightedText, PersonTag, StorySummary

MAX_PICTURE_CANDIDATES = 10  # stories that are checked for a picture
PORTRAIT_TTL_S = 300


@dataclass(frozen=True, slots=True)
class EventCard:
    """An event in a list, represented by one story.

    id: the cluster id. path: the page that the headline links to.
    outlet: the publisher of that story. other_outlets: how many more outlets cover the event.
    when: the time of its latest story. is_day: only the day of that time is known.
    picture: the id of the story whose picture is shown.
    first: the outlet that had it first, if that is established.
    """

    id: str
    path: str
    story: StorySummary
    outlet: str
    other_outlets: int
    when: datetime | None
    is_day: bool
    people: tuple[PersonTag, ...]
    picture: str | None
    evidence: QuotedEvidence | None
    first: str = ""

    @property
    def excerpt(self) -> HighlightedText | None:
        """None if it would only repeat the quoted evidence."""
        if not self.story.excerpts:
            return None
        excerpt = self.story.excerpts[0]
        is_repeated = self.evidence is not None and self.evidence.repeats(excerpt.text)
        return None if is_repeated and not excerpt.marks else excerpt


def event_cards(context: AppContext, events: Iterable[ClusterSummary]) -> tuple[EventCard, ...]:
    """A card for each event, with its most central story."""
    cards = []
    for event in events:
        outlet = context.site_name(event.story.site)
        card = EventCard(
            id=event.id,
            path=f"/clusters/{event.id}" if event.size > 1 else f"/stories/{event.story.id}",
            story=event.story,
            outlet=outlet,
            other_outlets=len(set(map(context.site_name, event.outlets)) - {outlet}),
            when=event.last_seen,
            is_day=event.size == 1 and event.story.published_precision == "day",
            people=event.people,
            picture=event_picture(context, event),
            evidence=event.citation,
            first=event.first,
        )
        cards.append(card)
    return tuple(cards)


def story_cards(
    context: AppContext, stories: Iterable[StorySummary], *, is_by_event: bool = True
) -> tuple[EventCard, ...]:
    """is_by_event: each story stands for its event, so a denial anywhere in the event replaces its own evidence."""
    stories = list(stories)
    with_pictures = stories_with_pictures(context, [story.id for story in stories])
    clusters = sorted({story.cluster for story in stories if story.cluster})
    denials = latest_denials(context, clusters) if is_by_event else {}
    return tuple(
        EventCard(
            id=story.cluster or story.id,
            path=f"/stories/{story.id}",
            story=story,
            outlet=context.site_name(story.site),
            other_outlets=story.event.sites - 1 if story.event else 0,
            when=story.published,
            is_day=story.published_precision == "day",
            people=story.people,
            picture=story.id if story.id in with_pictures else None,
            evidence=denials.get(story.cluster or "") or quote_story(context, story),
        )
        for story in stories
    )


def event_picture(context: AppContext, event: ClusterSummary) -> str | None:
    """The id of the story whose picture represents an event: the main one if it has a picture, otherwise another."""

    def find() -> str | None:
        if stories_with_pictures(context, [event.story.id]):
            return event.story.id
        hits = context.index.search(
            Search(Exact("cluster", event.id), limit=MAX_PICTURE_CANDIDATES, deduplicated=False)
        ).hits
        return next((hit.story.id for hit in hits if _has_picture(context, hit.story)), None)

    return context.cache.get_or_set(("picture", event.id, event.story.id), CLUSTER_TTL_S, find)


def find_portrait(context: AppContext, person: Person) -> str | None:
    """The id of the latest story that has a picture and whose most salient person is this one."""
    ids = context.gazetteer.ids(person.id)

    def find() -> str | None:
        search = Search(any_of(Exact("about", id) for id in ids), "newest", MAX_PICTURE_CANDIDATES)
        for hit in context.index.search(search).hits:
            main_person = max(hit.story.people, key=lambda tagged: tagged.salience)
            if main_person.id in ids and _has_picture(context, hit.story):
                return hit.story.id
        return None

    return context.cache.get_or_set(("portrait", person.id), PORTRAIT_TTL_S, find, allow_stale=True)


def stories_with_pictures(context: AppContext, ids: Sequence[str]) -> set[str]:
    """Those of the story ids that have a picture whose download hasn't failed."""
    return {story.id for story in context.index.get(ids) if story and _has_picture(context, story)}


def _has_picture(context: AppContext, story: Story) -> bool:
    return bool(story.image) and not context.pictures.has_failed(story.image or "")
