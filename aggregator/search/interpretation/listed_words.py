"""Adds the project's own synonyms to the parts of a query.

The words are first interpreted as if none were listed. A listed expression then gets its synonyms beside whatever its
words match, so a line without `=>` can't take a match away.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace

from aggregator.index.query.analysis import stems
from aggregator.index.query.nodes import Best, Node, Weighted, Words, all_of
from aggregator.search.interpretation import scoring
from aggregator.search.interpretation.query_parts import QueryPart
from aggregator.search.meaning import SynonymUse
from aggregator.search.names.name_recognition import NameMatch
from aggregator.search.words.own_synonyms import ListedExpression, OwnSynonyms

MAX_ALTERNATIVES = 100  # in one query; a side of OR may have each three times, and a server may allow 1,024 clauses


@dataclass(slots=True)
class SynonymExpander:
    """Expands the listed expressions of one query. uses: those that it has met."""

    synonyms: OwnSynonyms
    uses: list[SynonymUse] = field(default_factory=list)

    def overrides(self, name: NameMatch, words: Sequence[str]) -> bool:
        """Return whether a name in these words is only a guess, about words that are listed."""
        if name.meant:
            return any(span.start < name.end and name.start < span.stop for span, _ in self.synonyms.find_all(words))
        if name.people or name.kind == "show":
            return False
        return any(span.start <= name.start and name.end <= span.stop for span, _ in self.synonyms.find_all(words))

    def expand_parts(
        self, words: Sequence[str], parts: Sequence[QueryPart], start: int = 0, *, is_excluded: bool = False
    ) -> list[QueryPart]:
        """Return the parts of these words, with one in place of those of each listed expression. The longest wins.

        start: the number of words, such as "latest", before the one from which the spans of the parts are counted.
        """
        expanded = list(parts)
        taken: set[int] = set()
        for positions, expression in sorted(self.synonyms.find_all(words), key=lambda found: -len(found[0])):
            span = range(positions.start - start, positions.stop - start)
            inside = [part for part in expanded if part.span.start < span.stop and span.start < part.span.stop]
            if taken.intersection(span) or not _can_replace(span, inside):
                continue
            taken.update(span)
            node = self.expand(expression, all_of(*(part.node for part in inside)), is_excluded=is_excluded)
            is_name = any(part.is_name for part in inside)
            must = any(part.must for part in inside)
            merged = QueryPart(expression.text, node, must=must, is_name=is_name, span=span)
            expanded = [part for part in expanded if part not in inside] + [merged]
        return sorted(expanded, key=lambda part: part.span.start)

    def expand_words(
        self,
        words: Sequence[str],
        as_typed: Node,
        parts: Sequence[QueryPart],
        start: int = 0,
        *,
        is_excluded: bool = False,
    ) -> Node:
        """Return the node for words that must all match. as_typed: what they match if none is listed.

        parts: the same words one by one, and their names.
        """
        first_use = len(self.uses)
        expanded = self.expand_parts(words, parts, start, is_excluded=is_excluded)
        uses = [use for use in self.uses[first_use:] if use.others]
        if not uses:
            return as_typed
        node = all_of(*(part.node for part in expanded))
        return Best((as_typed, node)) if all(use.finds_itself for use in uses) else node

    def expand(self, expression: ListedExpression, as_typed: Node, *, is_excluded: bool = False) -> Node:
        """Return the node for a listed expression. as_typed: what it matches if it is not listed.

        A minus always excludes the typed words, and never the shipped synonyms.
        """
        finds_itself = expression.finds_itself or is_excluded
        use = SynonymUse(expression.text, expression.others, finds_itself, is_excluded)
        if not self._has_room(use):
            use = replace(use, others=(), finds_itself=True, is_over_limit=True)
        self.uses.append(use)
        if not use.others:
            return as_typed
        others = Best(tuple(scoring.match_own_synonym(text, with_shipped=not is_excluded) for text in use.others))
        return Best((as_typed, Weighted(others, scoring.SYNONYM_WEIGHT))) if finds_itself else others

    def is_replaced(self, text: str) -> bool:
        """Return whether these words were part of an expression that finds only others."""
        return any(f" {text} " in f" {use.text} " for use in self.uses if not use.finds_itself)

    def _has_room(self, use: SynonymUse) -> bool:
        return sum(len(other.others) for other in {*self.uses, use}) <= MAX_ALTERNATIVES


def list_word_parts(words: Sequence[str], skipped: Collection[int] = ()) -> list[QueryPart]:
    """Return a part for each word that can be searched for, except for those at the skipped positions."""
    searchable = ((at, word) for at, word in enumerate(words) if at not in skipped and stems(word))
    return [QueryPart(word, Words(word), span=range(at, at + 1)) for at, word in searchable]


def _can_replace(span: range, parts: Sequence[QueryPart]) -> bool:
    """Return whether a project's synonym for the words in a span may replace these query parts.

    It can't replace a piece of a longer name or topic, and a listed person's name keeps its meaning.
    """
    if not parts or any(part.people and part.span == span for part in parts):
        return False
    return all(span.start <= part.span.start and part.span.stop <= span.stop for part in parts)
