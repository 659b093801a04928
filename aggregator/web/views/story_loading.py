"""Loads stories and facets for the API and the pages."""

from collections import Counter
from collections.abc import Iterable
from typing import Protocol, cast

from aggregator.errors import AggregatorError
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.index import Hit, IndexResponse, Search
from aggregator.index.base import FacetField
from aggregator.index.query.keywords import FACET_HEADINGS
from aggregator.index.query.nodes import Exact, Node, Or, wanted_values
from aggregator.model import Story
from aggregator.search import SearchRequest, SearchResult
from aggregator.search.names.untagged import UntaggedHeadlines
from aggregator.utils.languages import native_name
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import ClaimFilter, SearchParams
from aggregator.web.views.quotations import CLAIM_FILTER_NAMES, canonical_filter
from aggregator.web.views.schemas import FacetCount, StoryDetail, StorySummary
from aggregator.web.views.serializers import serialize_hit, serialize_story

FACETS = cast(tuple[FacetField, ...], tuple(dict.fromkeys(("happening", *FACET_HEADINGS))))  # topics come first
MAX_DUPLICATES = 20  # listed for one story


class PersonLike(Protocol):
    """Anything with a person's id and name."""

    @property
    def id(self) -> str: ...
    @property
    def name(self) -> str: ...


class ResourceNotFound(AggregatorError):
    """The requested object doesn't exist. The application responds with 404."""


def load_story(context: AppContext, key: str) -> StoryDetail:
    """Return the details of the story with this id. Raises ResourceNotFound."""
    return describe_story(context, get_visible_story(context, key))


def get_visible_story(context: AppContext, key: str) -> Story:
    """Return the stored story with this id, unless it is hidden. Raises ResourceNotFound."""
    (story,) = context.index.get([key])
    if story is None or story.is_hidden:
        raise ResourceNotFound(f"There is no story {key!r}; it may have been taken down")
    return story


def describe_story(context: AppContext, story: Story) -> StoryDetail:
    """Return a story with its duplicates."""
    query = Exact("duplicate_of", story.id)
    duplicates = context.index.search(Search(query, "newest", MAX_DUPLICATES, deduplicated=False))
    return serialize_story(story, tuple(map(serialize_hit, duplicates.hits)), with_texts=context.config.web_full_text)


def story_summary(context: AppContext, key: str | None) -> StorySummary | None:
    """Return the story's summary, or None if it doesn't exist or is hidden."""
    story = context.index.get([key])[0] if key else None
    return serialize_hit(Hit(story, 0.0)) if story and not story.is_hidden else None


def find_newest(context: AppContext, query: Node, limit: int, after: str | None = None) -> SearchResult:
    """Find a page of the newest matching stories, without duplicates."""
    search = Search(query, "newest", limit, after or None)
    return context.searcher.find(SearchRequest("", search, is_by_event=False))


def facet_counts(context: AppContext, result: IndexResponse) -> dict[str, tuple[FacetCount, ...]]:
    """Return the facets of a search result, with a display name for each value."""
    return {
        facet.field: tuple(
            FacetCount(value, display_value(context, facet.field, value), stories) for value, stories in facet.counts
        )
        for facet in result.facets
    }


def link_untagged(context: AppContext, params: SearchParams, result: SearchResult, untagged: UntaggedHeadlines) -> str:
    """Return the URL of the same search with a person's untagged headlines in place of the person.

    Words that have the person in a field are left out, so that search may find more.
    """

    def has_person(query: Node) -> bool:
        return untagged.id in wanted_values(query, "celebrity", "about")

    def list_others(names: Iterable[str]) -> tuple[str, ...]:
        return tuple(name for name in names if name.strip() and not has_person(context.name_query(name)))

    words = "" if has_person(result.parsed) else params.q
    if isinstance(result.parsed, Or) and words:
        words = f"({words})"
    query = f"{words} {untagged.query}".strip()
    return params.url("/search", q=query, celebrity=list_others(params.celebrity), about=list_others(params.about))


def display_value(context: AppContext, field: str, value: str) -> str:
    """Return a filter value as readers see it, such as the name of a person, an outlet or a language."""
    match field:
        case "celebrity" | "about":
            return context.person_name(value)
        case "cites":
            return context.outlet_name(value)
        case "site":
            return context.site_name(value)
        case "language":
            return native_name(value)
        case "happening" if value in HAPPENINGS:
            return HAPPENINGS[value].topic
        case "claim":
            return CLAIM_FILTER_NAMES.get(canonical_filter(cast(ClaimFilter, value)), value.capitalize())
    return value


def disambiguate_names(context: AppContext, people: Iterable[PersonLike]) -> tuple[tuple[str, str], ...]:
    """Return the id and name of each person. People who share a name get their occupation in brackets."""
    people = list(people)
    name_counts = Counter(person.name for person in people)
    labelled = []
    for person in people:
        occupations = context.person_facts(person.id).occupations if name_counts[person.name] > 1 else ()
        labelled.append((person.id, f"{person.name} ({occupations[0]})" if occupations else person.name))
    return tuple(labelled)
