"""Finds the gazetteer's aliases in a text. Matches are whole words and never overlap."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import accumulate
from typing import NamedTuple

from aggregator.people.english import FUNCTION_WORDS
from aggregator.people.matching.variants import map_variants
from aggregator.people.spelling.fold import Folded


class NameHit(NamedTuple):  # three times faster to create than a frozen dataclass
    """A name at `words[start:end]` of a folded text. `name` is its lookup key (see `fold.key`)."""

    start: int
    end: int
    name: str


class Matcher:
    """Searches for all names in one pass over the words of a folded text.

    It uses dictionary lookups, not an automaton. An automaton of 33,000 names saves 0.4 µs of the 6 µs that tagging
    takes per word, but takes 0.07 s to build.
    """

    def __init__(self, names: Collection[str] = (), forms: Mapping[str, str] | None = None) -> None:
        """Build a matcher for these names. Names that differ only in case, accents or punctuation are treated as one.

        forms: the result of `map_variants(names)`, if the caller already has it.
        """
        forms = map_variants(names) if forms is None else forms
        self._name_by_form = forms
        self._first_words: set[str] = set()
        # For the first two words of longer names: the largest number of spaces in the rest of such a name.
        self._max_extra_spaces: dict[str, int] = {}
        # Most words that can start a name are "the", "and" or "in". Checking the second word rules them out early.
        self._allowed_second_words: dict[str, set[str]] = {}
        for form in forms:
            first, _, rest = form.partition(" ")
            self._first_words.add(first)
            if " " in rest:
                second = rest[: rest.index(" ")]
                prefix = f"{first} {second}"
                self._max_extra_spaces[prefix] = max(rest.count(" "), self._max_extra_spaces.get(prefix, 0))
            elif rest:
                second = rest
            if first in FUNCTION_WORDS and first not in forms:
                self._allowed_second_words.setdefault(first, set()).add(second)

    def hits(self, text: Folded, genitive: str = "") -> tuple[NameHit, ...]:
        """Return the names in text order. Where names overlap, the longest wins, then the first.

        genitive: a letter that the language appends to names ("Jane Oddlestones"). It is left out of the hit.
        """
        hits = self._find_all(text)
        if genitive:
            stripped = replace(text, words=re.sub(rf"(?<=[^\W\d_]{{3}}){genitive}(?= )", " ", text.words))
            hits += [hit for hit in self._find_all(stripped) if text.words[hit.end] == genitive]
        return remove_overlaps(hits)

    def _find_all(self, text: Folded) -> list[NameHit]:
        """Find all names, including overlapping ones."""
        hits: list[NameHit] = []
        first_words, second_words = self._first_words, self._allowed_second_words
        name_by_form, max_extra_spaces = self._name_by_form, self._max_extra_spaces
        tokens = text.parts
        cumulative_lengths = [*accumulate(map(len, tokens))]
        candidates = [
            index
            for index, word in enumerate(tokens[:-1])
            if word in first_words and (word not in second_words or tokens[index + 1] in second_words[word])
        ]
        for index in candidates:
            word, next_word = tokens[index], tokens[index + 1]
            end = cumulative_lengths[index] + index  # one space precedes each token but the first
            start = end - len(word)
            if word in name_by_form:
                hits.append(NameHit(start, end, name_by_form[word]))
            two_words = f"{word} {next_word}"
            if two_words in name_by_form or two_words in max_extra_spaces:
                extra_spaces = max_extra_spaces.get(two_words, 0)
                hits.extend(self._find_multi_word(text.words, start, start + len(two_words), extra_spaces))
        return hits

    def _find_multi_word(self, words: str, start: int, end: int, extra_spaces: int) -> Iterator[NameHit]:
        """Find the names that begin with the two words at `words[start:end]`."""
        for _ in range(extra_spaces + 1):
            phrase = words[start:end]
            if phrase in self._name_by_form:
                yield NameHit(start, end, self._name_by_form[phrase])
            end = words.find(" ", end + 1)
            if end < 0:
                return


def remove_overlaps(hits: Sequence[NameHit]) -> tuple[NameHit, ...]:
    """Keep the longest of overlapping hits, or the first if they are equally long. The result is in text order."""
    if len(hits) < 2:
        return tuple(hits)
    selected: list[NameHit] = []
    used_offsets: set[int] = set()
    for hit in sorted(hits, key=lambda hit: (hit.start - hit.end, hit.start)):
        if hit.start not in used_offsets and hit.end - 1 not in used_offsets:
            selected.append(hit)
            used_offsets.update(range(hit.start, hit.end))
    return tuple(sorted(selected, key=lambda hit: hit.start))
