"""Stories that print the name of a listed person, whether or not they have the person's tag."""

from collections.abc import Iterator, Sequence

from aggregator.index.query.nodes import (
    And,
    Constant,
    Exact,
    ExactField,
    Node,
    Not,
    Or,
    Phrase,
    all_of,
    any_of,
    children,
)
from aggregator.index.query.states import removal_term
from aggregator.index.query.unknown_names import match_subject


def match_tagged_or_printed(field: ExactField, ids: Sequence[str], name: str) -> Node:
    """Match the stories with one of these tags, and those that print the name, unless an editor removed the tag."""
    printed = Phrase(name) if " " in name else Phrase(name, is_exact=True, has_spellings=False)
    parts = [printed, exclude_removed(ids)]
    if field == "about":
        parts.append(Constant(match_subject(name), 0))
    return Or((*(Exact(field, id) for id in ids), And(tuple(parts))))


def match_untagged(ids: Sequence[str], names: Sequence[str]) -> Node:
    """Match the headlines that have one of these names, but none of these tags and no editor's removal of one."""
    tagged = any_of(Exact("celebrity", id) for id in ids)
    return all_of(any_of(map(match_in_headline, names)), Not(tagged), exclude_removed(ids))


def match_in_headline(name: str) -> Node:
    """Match the headlines that print a name in just this form."""
    return Phrase(name, field="title", is_exact=True, has_spellings=False)


def exclude_removed(ids: Sequence[str]) -> Node:
    """Match the stories from which no editor has removed one of these people."""
    return Not(any_of(Exact("is", removal_term(id)) for id in ids))


def is_removal(node: Node) -> bool:
    """Return whether a node is what `exclude_removed` excludes."""
    first = node.parts[0] if isinstance(node, Or) and node.parts else node
    return isinstance(first, Exact) and first.field == "is" and first.value.startswith(removal_term(""))


def describe_printed_names(query: Node) -> Iterator[str]:
    """Yield a note for each name that `match_tagged_or_printed` has put into a query."""
    match query:
        case Or((Exact(field, id), *_, And((Phrase(name), Not(removed), *_)))) if is_removal(removed):
            yield (
                f"{name!r} was searched for both as text and as a listed person, so the stories may be about "
                f"different people. For the listed person alone, search for {field}:{id}."
            )
        case And() | Or():
            for part in children(query):
                yield from describe_printed_names(part)
