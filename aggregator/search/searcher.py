"""Answers the queries that people type, and says why each story was found."""

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import cache, cached_property
from typing import TYPE_CHECKING

from aggregator.errors import BadInput
from aggregator.index import Answer, Index, Search
from aggregator.index.base import Spread
from aggregator.index.cursor import place
from aggregator.index.queries.fields import Lookup
from aggregator.index.queries.nodes import And, Everything, Exact, Node, Not, Or, Words, any_of, both, conditions
from aggregator.index.queries.query import Parsed
from aggregator.search.folding import Folding
from aggregator.search.meaning import Chip, Understood
from aggregator.search.nearest import Near, nearest
from aggregator.search.ranking import word
from aggregator.search.reading import placed, read, sided, signed, timely, typed, written_in
from aggregator.search.sites import by_name
from aggregator.search.times import parted
from aggregator.text.named_times import IN_OPTION

if TYPE_CHECKING:
    from aggregator.people import Gazetteer
    from aggregator.search.names import Names

_SECONDS = re.compile(r"[0-9]{1,11}")  # seconds since 1970
ENOUGH = 10  # least stories that have every part of a query; with fewer, other stories are added

# (meaning, query, whether one part of the query is enough, the query as it was parsed)
_Way = tuple[Understood, Node, bool, Parsed]

Reasons = tuple[tuple[str, float], ...]


@dataclass(frozen=True, slots=True)
class Question:
    """A query as somebody typed it. search: how to answer it; its own query limits the stories.

    off: texts or ids of recognised people who are not meant. is_literal: names and instructions are not recognised.
    is_by_event: show each event by one story; such a search has cursors of its own.
    offers_near: if no story has what is asked for, look for the nearest ones.
    """

    text: str
    search: Search = field(default_factory=Search)
    off: Collection[str] = ()
    is_literal: bool = False
    is_by_event: bool = False
    offers_near: bool = False


@dataclass(frozen=True, slots=True)
class Finding:
    """An answer. search: the query as it was understood. notes: sentences that say how it was understood.

    events: how far the events of the hits have spread, by cluster; empty if the stories were not grouped by event.
    parsed: the query before names were recognised in it. is_partial: no story has all that was asked for; these have
    some of it. near: what is offered if nothing was found.
    """

    answer: Answer
    search: Search
    understood: Understood
    notes: tuple[str, ...] = ()
    events: Mapping[str, Spread] = field(default_factory=dict)
    parsed: Node = field(default_factory=Everything)
    is_partial: bool = False
    near: Near | None = None


class Searcher:
    """Answers the queries that people type.

    gazetteer: is called when a query has plain words, because reading it takes longer than most searches. now: the time
    to which "news" refers; None means the time of each question.
    """

    def __init__(
        self, index: Index, gazetteer: Callable[[], "Gazetteer"], lookup: Lookup, now: datetime | None = None
    ) -> None:
        self._index = index
        self._gazetteer = gazetteer
        self._lookup = lookup
        self._now = now
        self._outlets: tuple[str, Mapping[str, Sequence[str]]] = "", {}  # the sites by name, in a state of the index

    def find(self, question: Question) -> Finding:
        """The stories that have every part of the query. If there are few, stories with some parts follow, those with
        most first.

        Raises BadInput if the cursor belongs to another question.
        """
        typed = read(question.text, self._index, self._lookup, is_literal=question.is_literal)
        parsed = typed.parsed
        now, after = self._begun(question.search.after)
        wants_copies = not question.search.folded or _wants(parsed.node, _is_copy)
        search = replace(question.search, after=after, folded=not wants_copies)
        is_by_event = question.is_by_event and not wants_copies and not _wants(parsed.node, _is_cluster)
        best: Finding | None = None
        chosen: Folding | None = None
        totals: dict[Node, int] = {}  # of the ways that were tried
        for way in self._ways(parsed, question, now, totals):
            asked = replace(search, query=both(typed.ranked(way[1]), search.query))
            if asked.after is not None and not _is_of(asked):
                continue
            folding = Folding(asked) if is_by_event else None
            answer = self._index.search(folding.first_look() if folding else asked)
            if asked.folded:
                totals[way[1]] = answer.total
            if best is None or answer.total > best.answer.total or not best.answer.total:
                is_partial = way[2] and not (best and best.answer.total)
                notes = (*way[3].notes, *_told(way, answer, best))
                best = Finding(answer, asked, way[0], notes, parsed=way[3].node, is_partial=is_partial)
                chosen = folding
            if asked.after is not None or best.answer.total >= ENOUGH:
                break
        if best is None:
            raise BadInput("the cursor belongs to another search; ask for the first page of this one")
        if question.offers_near and not best.answer.total and after is None:
            return replace(best, near=nearest(self._index, best.search))
        found = self._by_event(best, chosen) if chosen else best
        following = found.answer.next and f"{int(now.timestamp())}.{found.answer.next}"
        return replace(found, answer=replace(found.answer, next=following))

    def _by_event(self, finding: Finding, folding: Folding) -> Finding:
        from aggregator.search.analytics.hot_clusters import spread  # other searches do not need it

        answer = folding.page(self._index, finding.answer)
        return replace(finding, answer=answer, events=spread(self._index, (hit.story for hit in answer.hits)))

    def _begun(self, after: str | None) -> tuple[datetime, str | None]:
        """(the hour in which the first page was asked for, the cursor of the index). "News" refers to that hour.

        It is the hour and not the moment, so that the same question has the same answer and the same cursor until
        stories arrive.
        """
        if after is None:
            return (self._now or datetime.now(UTC)).replace(minute=0, second=0, microsecond=0), None
        begun, _, rest = after.partition(".")
        if not (_SECONDS.fullmatch(begun) and rest):
            raise BadInput(f"{after[:80]!r} is no cursor; take `next` of the page before")
        return datetime.fromtimestamp(int(begun), UTC), rest

    def _ways(self, parsed: Parsed, question: Question, now: datetime, totals: Mapping[Node, int]) -> Iterator[_Way]:
        """The ways to understand the query. Each is tried only if the one before finds too little.

        totals: how many stories the ways before have found, as far as it is known.
        """
        if question.is_literal or not has_words(parsed.node):
            yield Understood(parsed.node), parsed.node, False, parsed
            return
        from aggregator.search.understanding import understood

        names, off = self._names, question.off
        plain = understood(parsed, names, now, off)
        yield plain, plain.node, False, parsed
        has_all = totals.get(plain.node)
        if has_all is None:
            has_all = self._count(plain.node, question)
        if not has_all and (dated := self._dated(question.text)):
            meant = understood(dated, names, now, off)
            if self._count(meant.node, question):
                yield meant, meant.node, False, dated
                return
        if not has_all and (otherwise := self._otherwise(parsed, question.text)):
            meant = understood(otherwise, names, now, off)
            yield meant, meant.node, False, otherwise
            return
        there = {one.text for one in conditions(plain.node) if has_all and isinstance(one, Words)}  # in some story
        is_written = cache(lambda *texts: not there.isdisjoint(texts) or self._is_written(*texts))
        guess = understood(parsed, names, now, off, is_written)
        if guess.node != plain.node:
            yield guess, guess.node, False, parsed
        if guess.wider is not None and question.search.sort == "relevance":
            yield guess, guess.wider, True, parsed

    def _count(self, node: Node, question: Question) -> int:
        return self._index.search(Search(both(node, question.search.query), limit=0)).total

    def _dated(self, text: str) -> Parsed | None:
        """The query with its last words as a time, even if they may mean something else: "friday", "2025"."""
        when = self._lookup.when
        found = None if parted(text, when) else parted(text, when, IN_OPTION)
        return found.narrowed(typed(found.rest, self._lookup)) if found else None

    def _otherwise(self, parsed: Parsed, text: str) -> Parsed | None:
        """The query with all words on each side of an "or" together, or with the name of an outlet, a language or an
        author as a condition.
        """
        if parsed.is_spoken:
            found = timely(text, self._lookup, lambda rest, lookup: sided(rest, lookup) or typed(rest, lookup))
            return found if found != parsed else None
        state = self._index.state()
        if state != self._outlets[0]:
            self._outlets = state, by_name(self._index)
        return placed(parsed, self._outlets[1]) or written_in(parsed) or signed(parsed, self._index)

    @cached_property
    def _names(self) -> "Names":
        from aggregator.search.names import Names  # loading all people takes longer than most searches

        return Names(self._gazetteer())

    def _is_written(self, *texts: str) -> bool:
        return self._index.search(Search(any_of(map(word, texts)), limit=0)).total > 0


def _told(way: _Way, answer: Answer, before: Finding | None) -> Iterator[str]:
    meaning, _, is_wider, _ = way
    for chip in meaning.chips:
        if chip.meant:
            yield f"{chip.text!r} was taken for {chip.meant}."
        elif not chip.is_used:
            yield f"{chip.text!r} was taken as a word, not as a name; {_offer(chip)}."
        elif chip.namesakes:
            yield chip.namesakes
    if is_wider and answer.total:
        count = before.answer.total if before else 0
        found = f"only {count} {'story has' if count == 1 else 'stories have'}" if count else "no story has"
        like = "" if count else ", or words like it,"
        yield f"{found.capitalize()} all that is asked for, so those that have some of it{like} follow."


def _offer(chip: Chip) -> str:
    """How to search for the first person with the name."""
    slug, name = chip.people[0]
    return f"celebrity:{slug} finds {name}"


def has_words(node: Node) -> bool:
    """Whether a part of the query is plain words."""
    match node:
        case And(parts) | Or(parts):
            return any(map(has_words, parts))
        case Not(part):
            return has_words(part)
    return isinstance(node, Words) and node.field is None


def _wants(node: Node, is_wanted: Callable[[Node], bool]) -> bool:
    """Whether a part of the query meets a condition."""
    match node:
        case And(parts) | Or(parts):
            return any(_wants(part, is_wanted) for part in parts)
    return is_wanted(node)


def _is_copy(node: Node) -> bool:
    return node == Exact("is", "copy")


def _is_cluster(node: Node) -> bool:
    return isinstance(node, Exact) and node.field == "cluster"


def _is_of(search: Search) -> bool:
    """Whether the cursor belongs to the search. Raises BadInput if it is no cursor at all."""
    try:
        place(search)
    except BadInput as error:
        if "belongs to another" not in str(error):
            raise
        return False
    return True


def explained(index: Index, finding: Finding) -> Mapping[str, Reasons]:
    """By the id of each story: the parts of the query that add to its score, and how much each adds.

    The index is asked for each part alone, so these are the figures by which it ranks.
    """
    ids = [hit.story.id for hit in finding.answer.hits]
    these = Or(tuple(Exact("id", key) for key in ids))
    totals: dict[str, dict[str, float]] = {key: {} for key in ids}
    for label, node in finding.understood.parts:
        asked = Search(And((these, node)), limit=len(ids), folded=False)
        for hit in index.search(asked).hits:
            scores = totals[hit.story.id]
            scores[label] = scores.get(label, 0.0) + hit.score
    return {key: tuple((label, round(score, 2)) for label, score in scores.items()) for key, scores in totals.items()}
