"""Ranks a person's own news first, whether a typed name, a field or a filter asks for them."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from aggregator.index.query.nodes import (
    Constant,
    Exact,
    Node,
    Preferring,
    Words,
    all_of,
    any_of,
    conditions,
    has_scores,
    wanted_values,
)
from aggregator.index.query.unknown_names import is_full_name, match_subject
from aggregator.people import Gazetteer
from aggregator.search.interpretation import scoring
from aggregator.search.meaning import Interpretation


def find_unlisted(meaning: Interpretation, asked: Node, is_stored_name: Callable[[str], bool]) -> tuple[str, ...]:
    """Return the names that a query asks for but that are not in the gazetteer.

    Plain words count if stories have them as a name.
    """
    names = [*wanted_values(all_of(meaning.node, asked), "name")]
    if not names and not any(chip.is_used for chip in meaning.names):
        typed = (part.text for part in conditions(asked) if isinstance(part, Words) and is_full_name(part.text))
        names = [text for text in typed if is_stored_name(text)]
    return tuple(dict.fromkeys(names))


def prefer_own_news(
    meaning: Interpretation, asked: Node, gazetteer: Callable[[], Gazetteer], now: datetime
) -> Interpretation:
    """Return the interpretation with bonuses that rank the own news of the requested people first.

    The same stories match, but they are ranked as if all names in fields and filters had been typed.
    asked: the parsed query with its filters.
    """
    typed = {person_id for chip in meaning.names if chip.is_used for person_id, _ in chip.people}
    ids = [id for id in dict.fromkeys(wanted_values(asked, "celebrity", "about")) if id not in typed]
    if not ids and not meaning.unlisted:
        return meaning
    bonuses = [*_score_listed(ids, gazetteer), *_score_unlisted(meaning)]
    if not meaning.prefers_current:
        bonuses += [(scoring.RECENCY_LABEL, node) for node in scoring.prefer_recent(now)]
    if meaning.subjects or not has_scores(asked):
        subject_filter = meaning.subject_filter if meaning.subjects else meaning.node
        meaning = replace(meaning, subjects=(*meaning.subjects, *ids), subject_filter=subject_filter)
    scores = tuple(node for _, node in bonuses)
    return replace(
        meaning,
        node=_with_scores(meaning.node, scores),
        wider=meaning.wider and _with_scores(meaning.wider, scores),
        parts=(*meaning.parts, *bonuses),
        prefers_current=True,
    )


def _with_scores(node: Node, scores: tuple[Node, ...]) -> Node:
    """Return the node with these scoring bonuses added, all in one `Preferring` node.

    Excerpts and stand-ins expect all preferences in one node.
    """
    return replace(node, better=(*node.better, *scores)) if isinstance(node, Preferring) else Preferring(node, scores)


def _score_listed(ids: Sequence[str], gazetteer: Callable[[], Gazetteer]) -> Iterator[tuple[str, Node]]:
    if len(ids) > scoring.MAX_WEIGHTED_LIST:
        yield "whom it is about", Constant(any_of(Exact("about", id) for id in ids), scoring.SUBJECT)
        return
    for person in (gazetteer().person(id) for id in ids if id in gazetteer().entries):  # a merged id has no entry
        yield person.name, scoring.match_person(gazetteer().ids(person.id), [person.name])


def _score_unlisted(meaning: Interpretation) -> Iterator[tuple[str, Node]]:
    for name in meaning.unlisted[: scoring.MAX_WEIGHTED_LIST]:
        yield name, Constant(match_subject(name), scoring.SUBJECT)
        if name != meaning.phrase:  # which has this score already
            yield name, scoring.prefer_headline(name)
