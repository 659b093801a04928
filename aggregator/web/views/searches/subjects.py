"""Finds the person whom a search asks for, and whether it also matches stories that lack their tag."""

from dataclasses import dataclass

from aggregator.index.query.nodes import And, Exact, Node, Or, Preferring, any_of, conditions, flatten
from aggregator.search import SearchResult
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import SearchParams
from aggregator.web.views.searches.groups import match_groups
from aggregator.web.views.searches.name_parts import list_name_parts


@dataclass(frozen=True, slots=True)
class SearchSubject:
    """The only person whom a search asks for.

    ids: those with which their stories may be tagged. typed_names: the words that were recognised as their name.
    is_tag_required: the query matches no story that only prints the name.
    """

    id: str
    name: str
    ids: tuple[str, ...]
    typed_names: tuple[str, ...]
    is_tag_required: bool

    @property
    def tagged(self) -> Node:
        """A query for the stories with the person's tag."""
        return any_of(Exact("celebrity", id) for id in self.ids)


def find_subject(context: AppContext, params: SearchParams, result: SearchResult) -> SearchSubject | None:
    """Return the person whom all matches must name, if the search asks for nobody else and has no other words.

    A first name, a surname and the name of a group ask for nobody in particular.
    """
    meaning, gazetteer = result.interpretation, context.gazetteer
    has_other_words = bool(params.q.strip()) and not meaning.subjects
    has_alternatives = any(isinstance(part, Or) for part in conditions(result.parsed))
    people = {gazetteer.merged.get(id, id) for id in (*meaning.subjects, *result.person_ids)}
    if has_other_words or has_alternatives or meaning.unlisted or len(people) != 1:
        return None
    (id,) = people
    names = [params.q, *params.celebrity, *params.about, *(chip.text for chip in meaning.names)]
    if id not in gazetteer.entries or match_groups(context, names) or list_name_parts(context, result):
        return None
    typed_names = tuple(chip.text for chip in meaning.names if chip.is_used)
    is_tag_required = any(map(_is_only_tags, flatten(result.search.query, And | Preferring)))
    return SearchSubject(id, context.person_name(id), gazetteer.ids(id), typed_names, is_tag_required)


def describe_download(subject: SearchSubject, *, is_tagged: bool) -> str:
    """Return a sentence that says which stories a download of the search for a person holds."""
    if is_tagged:
        return f"The download has only stories that are tagged with {subject.name}."
    return f"The download has stories with the name {subject.name}, whoever or whatever is meant."


def _is_only_tags(condition: Node) -> bool:
    return all(isinstance(leaf, Exact) and leaf.field in ("celebrity", "about") for leaf in flatten(condition, Or))
