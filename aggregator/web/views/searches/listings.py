"""Chooses the stories that the page of a search lists, so that a person's heading stands only over their own.

A typed name also matches the stories that only print it. If at least half of its matches have the person's tag, the
page lists those, and links to the others. Otherwise the name counts as a word, as "Pink" does in most archives.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial

from aggregator.index import Search
from aggregator.index.cursor import ForeignCursor
from aggregator.index.prefetch import prefetching
from aggregator.index.query.nodes import And, Node, Not, all_of, flatten, without_preferences
from aggregator.people.spelling.fold import key
from aggregator.search import SearchResult
from aggregator.search.interpretation.scoring import match_person
from aggregator.search.stand_ins import count_matches
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import SearchParams, run_search
from aggregator.web.views.schemas import StorySummary
from aggregator.web.views.searches.subjects import SearchSubject, find_subject

RunSearch = Callable[[SearchParams], SearchResult]


@dataclass(frozen=True, slots=True)
class Listing:
    """What the page of a search lists.

    params: those with which the API and a download give the same stories.
    has_heading: all listed stories have the tag of the subject. is_narrowed: other matches may have been left out.
    """

    params: SearchParams
    result: SearchResult
    subject: SearchSubject | None
    has_heading: bool = False
    is_narrowed: bool = False

    @property
    def excludes_tag(self) -> bool:
        """Whether the words ask for the stories that lack the subject's tag."""
        return self.subject is not None and Not(self.subject.tagged) in flatten(self.result.parsed, And)

    @property
    def word_names(self) -> tuple[str, ...]:
        """The typed names that count as words."""
        return self.subject.typed_names if self.subject and not self.has_heading else ()

    def may_show(self, story: StorySummary) -> bool:
        """Return whether a story that is no match, such as a near one, may stand on the page."""
        if self.subject is None or not self.has_heading:
            return True
        return any(person.id in self.subject.ids for person in story.people)


@dataclass(frozen=True, slots=True)
class OtherStories:
    """A link from the tagged stories to those that only print the name, or from all matches to the tagged ones.

    name: the person's main name.
    """

    name: str
    count: int
    url: str


def list_first_page(context: AppContext, params: SearchParams, search: RunSearch) -> Listing:
    """Run a search, for the tagged stories alone if others would stand under a heading."""
    if listing := _list_main_name(context, params, search):
        return listing
    listing = _list_as_typed(context, params, search(params))
    subject = listing.subject
    if subject is None or not listing.word_names or listing.excludes_tag:
        return listing
    if not _is_mostly_tagged(context, subject.id, (subject.name, *subject.typed_names)):
        return listing
    return _list_tagged(context, params, subject.id, search)


def list_later_page(context: AppContext, params: SearchParams, search: RunSearch) -> Listing:
    """Continue the list to which the cursor of `search` belongs, whatever the counts are by now."""
    try:
        return _list_as_typed(context, params, search(params))
    except ForeignCursor:
        subject = find_subject(context, params, run_search(params, context, limit=0, highlighted=False))
        if subject is None:
            raise
        return _list_tagged(context, params, subject.id, search)


def link_other_stories(context: AppContext, params: SearchParams, listing: Listing) -> OtherStories | None:
    """Return the link to the matches that a heading leaves out, or without a heading to those with the tag."""
    subject, search = listing.subject, listing.result.counted.search
    if subject is None or (listing.has_heading and not listing.is_narrowed):
        return None
    parts = [part for part in flatten(without_preferences(search.query), And) if part != subject.tagged]
    if listing.has_heading:
        parts.append(Not(subject.tagged))
        url = params.url("/search", q=f"-celebrity:{subject.id} {params.q}")  # a time in the words must stay last
    else:
        parts.append(subject.tagged)
        url = _with_tag(params, subject.id).url("/search")
    return OtherStories(subject.name, _count_listed(context, all_of(*parts), search.deduplicated), url)


def _list_main_name(context: AppContext, params: SearchParams, search: RunSearch) -> Listing | None:
    """List the tagged stories at once if the words are one person's main name. That saves the search as typed."""
    people = context.gazetteer.find(params.q)
    if [key(person.name) for person in people] != [key(params.q)] or params.celebrity or params.about:
        return None
    (person,) = people
    is_mostly_tagged = partial(_is_mostly_tagged, context, person.id, (person.name,))
    list_tagged = partial(_list_tagged, context, params, person.id, search)
    with prefetching(context.index, is_mostly_tagged, list_tagged):
        listing = list_tagged() if is_mostly_tagged() else None
    return listing if listing and listing.subject and listing.subject.typed_names else None


def _list_as_typed(context: AppContext, params: SearchParams, result: SearchResult) -> Listing:
    subject = find_subject(context, params, result)
    if subject and subject.is_tag_required:
        return Listing(params, result, subject, has_heading=True)
    listing = Listing(params, result, subject)
    if subject and _are_all_tagged(result, subject) and not listing.excludes_tag:
        return Listing(_with_tag(params, subject.id), result, subject, has_heading=True)
    return listing


def _list_tagged(context: AppContext, params: SearchParams, person_id: str, search: RunSearch) -> Listing:
    """List the tagged stories, without the note on untagged headlines. The link to other stories takes its place."""
    narrowed = _with_tag(params, person_id)
    result = search(narrowed)
    replaced = [headlines.note for headlines in result.untagged]
    result = replace(result, untagged=(), notes=tuple(note for note in result.notes if note not in replaced))
    return Listing(narrowed, result, find_subject(context, params, result), has_heading=True, is_narrowed=True)


def _with_tag(params: SearchParams, person_id: str) -> SearchParams:
    return params.model_copy(update=params.with_value("celebrity", person_id))


def _are_all_tagged(result: SearchResult, subject: SearchSubject) -> bool:
    """Return whether the facets show that no match lacks the tag. That takes no request."""
    counts = {id: count for facet in result.response.facets if facet.field == "celebrity" for id, count in facet.counts}
    return counts.get(subject.id, 0) == result.response.total


def _is_mostly_tagged(context: AppContext, person_id: str, names: Sequence[str]) -> bool:
    """Return whether at least half of the matches of a person's names have the tag. That takes one request.

    Dates, outlets and such filters are ignored, so that a link which adds one finds as many stories as it says.
    """
    matches = without_preferences(match_person(context.gazetteer.ids(person_id), names))
    has_tag = context.person_query(context.person(person_id))
    tagged, untagged = context.index.count_each(Search(matches), [has_tag, Not(has_tag)])
    return tagged > 0 and tagged >= untagged


def _count_listed(context: AppContext, query: Node, is_deduplicated: bool) -> int:
    if is_deduplicated:
        return count_matches(context.index, query).total
    return context.index.search(Search(query, limit=0, deduplicated=False)).total
