"""Lists the names of a watch for a report with a line for each: a roster's members, or more than ten typed names."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from aggregator.index.query.nodes import (
    Best,
    Constant,
    Exact,
    InRoster,
    Node,
    Not,
    Or,
    Phrase,
    Preferring,
    Weighted,
    all_of,
    any_of,
    conditions,
    flatten,
    without_preferences,
)
from aggregator.index.query.rosters import find_rosters, without_members
from aggregator.index.query.unknown_names import find_unknown_names, match_name_as_printed
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.rosters import list_members
from aggregator.search.names.lookup import resolve_names
from aggregator.watch.query.parsing import WatchQuery
from aggregator.watch.query.scope import WatchScope
from aggregator.watch.report.subjects import (
    QuerySubject,
    ReportSubject,
    UnknownName,
    find_title_or_group,
    member_subject,
    title_subject,
)

REST_NAME = "Other matching stories"


def report_people(query: Node, gazetteer: Gazetteer) -> tuple[str, ...]:
    """Return the current ids of the known people whom a query looks for, each once."""
    scope = WatchScope.from_query(query)
    current_ids = [gazetteer.person(id).id for id in scope.people]
    return tuple(dict.fromkeys(current_ids))


def list_printed_subjects(query: Node) -> list[ReportSubject]:
    """Return the unlisted names that a query looks for, and the quoted phrases that it joins with OR."""
    unknown_names = find_unknown_names(query)
    titles = [text for text in _list_quoted_alternatives(query) if text not in unknown_names]
    return [*map(UnknownName, unknown_names), *map(title_subject, titles)]


def list_names(query: WatchQuery, gazetteer: Gazetteer) -> list[ReportSubject]:
    """Return a subject for each name in a query, and for each member of its rosters. A group is one subject."""
    members = [*list_members(gazetteer, roster.name) for roster in find_rosters(query.node)]
    ids = report_people(without_members(query.node), gazetteer)
    typed_names = [*query.field_names, *(chip.text for chip in query.chips if chip.is_used)]
    groups = list(_find_groups(typed_names, ids, gazetteer))
    own_ids = {*_find_one_person(name, gazetteer) for name in typed_names}
    only_in_groups = {*group.people for group in groups} - own_ids
    people = [id for id in ids if id not in only_in_groups]
    subjects = [*map(member_subject, members), *people, *groups, *list_printed_subjects(query.node)]
    return list(dict.fromkeys(subjects))


def find_condition(query: Node, subjects: Sequence[ReportSubject], gazetteer: Gazetteer) -> Node:
    """Return what a query asks of the stories of these subjects, besides naming them.

    The list of all names is left out. It adds nothing, and would make each subject's searches as slow as all together.
    """
    if only_lists_people(query):
        return all_of()
    needed = {*_list_own_leaves(subject, gazetteer) for subject in subjects}
    parts = conditions(without_preferences(query))
    return all_of(*(part for part in parts if not needed.issubset(_list_alternatives(part))))


def build_rest(query: Node, subjects: Sequence[ReportSubject], gazetteer: Gazetteer) -> QuerySubject:
    """Return a subject for the stories of a query that name none of its subjects, as "NAMES OR wedding" has them."""
    named = [*_list_own_leaves(subject, gazetteer) for subject in subjects]
    named += (match_name_as_printed(subject.name) for subject in subjects if isinstance(subject, UnknownName))
    rest = all_of(without_preferences(query), Not(any_of(named)))
    return QuerySubject(kind="search", id=REST_NAME, name=REST_NAME, text="", query=rest)


def only_lists_people(query: Node) -> bool:
    """Return whether a query is one person or roster, or several joined with OR.

    Such a query adds no condition to the report, which then has the same counts as its web page.
    """
    if isinstance(query, InRoster):
        return True
    if isinstance(query, Or):
        return all(map(only_lists_people, query.parts))
    return isinstance(query, Exact) and query.field in ("about", "celebrity")


def _list_quoted_alternatives(query: Node) -> list[str]:
    if isinstance(query, Preferring):
        query = query.part
    if not isinstance(query, Or):
        return []
    return [part.text for part in query.parts if isinstance(part, Phrase) and part.is_exact]


def _find_groups(names: Sequence[str], ids: Collection[str], gazetteer: Gazetteer) -> Iterator[QuerySubject]:
    """Yield the groups among the typed names. ids: the people whom the query asks for, and doesn't exclude."""
    for name in names:
        group = find_title_or_group(name, gazetteer, means_people=True)
        if group and group.kind == "group" and all(gazetteer.person(id).id in ids for id in group.people):
            yield replace(group, is_whole=True)


def _find_one_person(name: str, gazetteer: Gazetteer) -> set[str]:
    """Return the id of the person with this name. The set is empty if the name stands for several people."""
    ids = {gazetteer.person(id).id for name_ids in resolve_names(name, gazetteer) for id in name_ids}
    return ids if len(ids) == 1 else set()


def _list_own_leaves(subject: ReportSubject, gazetteer: Gazetteer) -> list[Node]:
    """Return the alternatives that a query must have to match all stories of a subject."""
    if isinstance(subject, UnknownName):
        return [Exact("name", subject.name)]
    if isinstance(subject, QuerySubject):
        return [Exact("celebrity", id) for id in subject.people] or [subject.query]
    person_id = subject if isinstance(subject, str) else subject.id
    return [Exact("celebrity", id) for id in gazetteer.ids(person_id)]


def _list_alternatives(node: Node) -> Iterator[Node]:
    """Yield the conditions of which each alone makes a story match the node."""
    return flatten(node, Or | Best | Weighted | Constant | Preferring)
