"""The parts into which the words of a query are split, and what a recognised name matches."""

from dataclasses import dataclass
from itertools import chain

from aggregator.index.query.nodes import Exact, Node, all_of, any_of
from aggregator.index.query.unknown_names import match_unknown_name
from aggregator.search.interpretation import scoring
from aggregator.search.names.name_recognition import NameMatch, NameRecogniser

_NO_WORDS = range(0)


@dataclass(frozen=True, slots=True)
class QueryPart:
    """One part of a query.

    label: its words.
    loose: a weaker condition, for when few stories match every part.
    must: whether partial matches need it too.
    score: what it adds to a partial match.
    people: if the part is a name, the ids with which its people may be tagged. tagged: matches by those tags alone.
    is_name: it is the name of a person, known or not, or of a show.
    span: the positions of its words among the plain words that it is from.
    """

    label: str
    node: Node
    loose: Node | None = None
    must: bool = False
    score: float = scoring.HAS_WORD
    people: tuple[str, ...] = ()
    tagged: Node | None = None
    is_name: bool = False
    span: range = _NO_WORDS


def build_name_part(match: NameMatch, names: NameRecogniser, *, is_about: bool, weighs: bool) -> QueryPart:
    """Return the part for a name. The keywords are those of `scoring.match_person`."""
    node = _match_people(match, names, is_about, weighs)
    span = range(match.start, match.end)
    if not match.people or match.kind == "show":
        return QueryPart(match.text, node, score=scoring.HAS_PERSON, is_name=True, span=span)
    loose = _match_people(match, names, False, weighs, is_any=True) if is_about or match.kind == "couple" else node
    who = (match.text,) if match.kind == "group" else tuple(map(names.name, match.people))
    label = match.meant or (" and " if match.kind == "couple" else " or ").join(who)
    ids = [names.ids(slug) for slug in match.people]
    tags = [any_of(Exact("celebrity", person_id) for person_id in person_ids) for person_ids in ids]
    tagged = all_of(*tags) if match.kind == "couple" else any_of(tags)
    return QueryPart(
        label, node, loose, score=scoring.HAS_PERSON, people=tuple(chain(*ids)), tagged=tagged, is_name=True, span=span
    )


def _match_people(
    match: NameMatch, names: NameRecogniser, is_about: bool, weighs: bool, *, is_any: bool = False
) -> Node:
    if match.kind == "show":
        return scoring.match_title(match.meant or match.text, match.titles)
    if not match.people:
        return match_unknown_name(match.text)
    nodes = []
    for slug in match.people:
        printed_names = (names.name(slug), *([match.text] if match.kind == "person" else []))
        nodes.append(scoring.match_person(names.ids(slug), printed_names, is_about=is_about, weighs=weighs))
    if match.kind == "person":
        return any_of(nodes)
    together = all_of(*nodes) if match.kind == "couple" and not is_any else any_of(nodes)
    return any_of([together, scoring.match_printed_name(match.titles or [match.text])])
