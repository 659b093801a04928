"""Keeps the matches of a watch on an unlisted spelling, where the tagger takes it for a listed person."""

from collections.abc import Callable

from aggregator.index.query.nodes import And, Constant, Exact, Node, Not, Or, any_of, map_children
from aggregator.people import Gazetteer
from aggregator.search.names.korean_names import find_respelled_ids


def keep_respelled_subjects(node: Node, gazetteer: Callable[[], Gazetteer]) -> Node:
    """Return the query with each `about:` of such a spelling also accepting that person's role.

    A story must still print the spelling, because the watch may be meant for a namesake.
    """
    match node:
        case And((Or((Exact("name", name), _)) as printed, Constant(subject))):  # from `match_about_unknown_name`
            if ids := find_respelled_ids(name, gazetteer()):
                about = any_of(Exact("about", id) for id in ids)
                # The double negation keeps alerts and reports from taking the person for one whom the watch follows.
                return And((printed, Constant(Or((subject, Not(Not(about)))), 0)))
        case And() | Or() | Not():
            return map_children(node, lambda child: keep_respelled_subjects(child, gazetteer))
    return node
