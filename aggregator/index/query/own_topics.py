"""Makes a topic that is combined with a person mean that person's own happening. Both backends ask `bind_topics`."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from aggregator.index.query.nodes import (
    And,
    Best,
    Constant,
    Everything,
    Exact,
    Node,
    Not,
    Or,
    Preferring,
    Weighted,
    all_leaves,
    all_of,
    any_of,
    map_children,
    wanted_values,
)
from aggregator.index.query.printed_names import is_removal

MAX_PRINTED_NAMES = 20  # more are not looked for twice, because a search server may allow only 1,024 clauses
_NOTHING = Not(Everything())


@dataclass(frozen=True, slots=True)
class _Owners:
    """The people with whom a query combines a topic.

    exceptions: a story that meets all these conditions matches by none of their tags, so the topic may be anybody's.
    """

    ids: frozenset[str] = frozenset()
    exceptions: tuple[Node, ...] = ()


def bind_topics(node: Node) -> Node:
    """Return the query in which a topic that is combined with people matches only if it is one of theirs.

    An alternative never takes a match away: `A OR B` finds all that `B` finds, in the place of a topic or of a person.
    """
    if not any(map(_is_topic, all_leaves(node))):
        return node
    return _bind(node, _Owners())


def _bind(node: Node, owners: _Owners) -> Node:
    match node:
        case And(parts):
            return And(tuple(_bind_together(parts, owners)))
        case Or(parts) if parts and all(map(_is_topic, parts)) and owners.ids and owners.exceptions:
            # The exceptions may be a long list of names, which a server must get once and not for each topic.
            theirs = any_of(_bind(part, replace(owners, exceptions=(_NOTHING,))) for part in parts)
            return And((node, Constant(Or((theirs, _match_exceptions(owners))), 0)))
        case Not():
            return map_children(node, bind_topics)
        case Exact("happening", kind) if owners.ids and owners.exceptions:
            parties = any_of(Exact("party", f"{id}:{kind}") for id in sorted(owners.ids))
            is_theirs = Constant(parties, 0)  # kept apart, so that a server gets one clause for a whole roster
            return And((node, Constant(Or((is_theirs, _match_exceptions(owners))), 0)))
    return map_children(node, lambda child: _bind(child, owners))


def _match_exceptions(owners: _Owners) -> Node:
    return _NOTHING if _NOTHING in owners.exceptions else all_of(*owners.exceptions)


def _bind_together(parts: Sequence[Node], owners: _Owners) -> Iterator[Node]:
    """Bind the topics of each part to the people of the others.

    A part that has both people and topics combines them in its own way, so it only adds owners and excludes nothing.
    """
    for position, part in enumerate(parts):
        if not _has_topic(part):
            yield _bind(part, _Owners())
            continue
        others = [other for at, other in enumerate(parts) if at != position and _list_people(other)]
        ids = owners.ids.union(*map(_list_people, others))
        exceptions = [_match_without_tags(other) for other in others if not _has_topic(other)]
        yield _bind(part, _Owners(ids, (*owners.exceptions, *exceptions)))


def _match_without_tags(node: Node, *, is_required: bool = True) -> Node:
    """Return a condition for the stories that match a node by an alternative whose people they aren't tagged with.

    is_required: the story matches the node anyway, so one person's name need not be looked for again.
    """
    if not _list_people(node):
        return node
    match node:
        case Or(parts) if _is_one_name(node):
            printed = [] if is_required else [_match_any_without_tags(parts)]
            return all_of(*printed, Not(any_of(Exact("celebrity", id) for id in _list_people(node))))
        case Or(parts) | Best(parts):
            return _match_any_without_tags(parts)
        case And(parts):
            required = [_match_without_tags(part, is_required=is_required) for part in parts]
            return _NOTHING if _NOTHING in required else all_of(*required)
        case Weighted(part) | Constant(part) | Preferring(part):
            return _match_without_tags(part, is_required=is_required)
    return _NOTHING


def _match_any_without_tags(parts: Sequence[Node]) -> Node:
    conditions = (_match_without_tags(part, is_required=False) for part in parts)
    possible = [condition for condition in conditions if condition != _NOTHING]
    if sum(bool(_list_people(part)) for part in parts) > MAX_PRINTED_NAMES and possible:
        is_tagged = any_of(Exact("celebrity", id) for part in parts for id in _list_people(part))
        return any_of([Not(is_tagged), *(part for part in parts if not _list_people(part))])
    return any_of(possible) if possible else _NOTHING


def _is_one_name(node: Or) -> bool:
    """Return whether the alternatives are the tags and the printed name that a search makes of one typed name."""
    printed = node.parts[-1]
    if _list_people(printed):
        return False
    match printed:
        case And((_, Not(removed), *_)):
            return is_removal(removed)
        case Weighted() | Constant():  # the name of a couple or a group
            return True
    return False


def _list_people(node: Node) -> list[str]:
    return list(wanted_values(node, "celebrity", "about"))


def _is_topic(node: Node) -> bool:
    return isinstance(node, Exact) and node.field == "happening"


def _has_topic(node: Node) -> bool:
    return any(wanted_values(node, "happening"))
