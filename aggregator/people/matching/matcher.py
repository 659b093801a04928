"""Finds the aliases of the gazetteer in a text: whole words, longest first, none over another."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import accumulate
from typing import NamedTuple

from aggregator.people.english import FUNCTION_WORDS
from aggregator.people.matching.variants import lookup
from aggregator.people.spelling.fold import Folded


class Hit(NamedTuple):  # made in a third of the time of a frozen dataclass
    """One alias at words[start:end) of a folded text; name is the alias as `fold.key` writes it."""

    start: int
    end: int
    name: str


class Matcher:
    """All the names at once, in one pass over the words of a folded text.

    One word in three begins a name; what follows it is looked up. Two in three of those are "the", "and", "in": only
    a few words may follow them. An automaton of 33,000 names reads a word in 0.4 µs less, of the 6 that tagging takes,
    but takes 0.07 s to build, which is half of the time to the first tag.
    """

    def __init__(
        self, names: Collection[str] = (), forms: Mapping[str, str] | None = None, *, has_possessives: bool = False
    ) -> None:
        """names: any spellings; those that differ only by case, accents and punctuation are one.

        forms: what `variants.lookup` makes of the names, if that is known. has_possessives: whether a name of several
        words is also found with an "s" that lost its apostrophe ("Al Fenns dog"), as feeds print it.
        """
        forms = lookup(names) if forms is None else forms
        self._names = forms
        self._has_possessives = has_possessives
        self._firsts: set[str] = set()
        self._begun: dict[str, int] = {}  # the first two words of a longer form → the most spaces behind them
        self._after: dict[str, set[str]] = {}  # a small word that is no name → what may follow it
        for form in forms:
            first, _, others = form.partition(" ")
            self._firsts.add(first)
            if " " in others:
                second = others[: others.index(" ")]
                begin = f"{first} {second}"
                self._begun[begin] = max(others.count(" "), self._begun.get(begin, 0))
            elif others:
                second = others
            if first in FUNCTION_WORDS and first not in forms:
                self._after.setdefault(first, set()).add(second)

    def hits(self, text: Folded, genitive: str = "") -> tuple[Hit, ...]:
        """The names in *text*, in its order; of overlapping ones the longest, then the first.

        genitive: a letter that names get at their end ("Jane Oddlestones"), and that does not belong to the hit.
        """
        found = self._spans(text)
        if genitive:
            bare = replace(text, words=re.sub(rf"(?<=[^\W\d_]{{3}}){genitive}(?= )", " ", text.words))
            found += [hit for hit in self._spans(bare) if text.words[hit.end] == genitive]
        return free_of_overlap(found)

    def _spans(self, text: Folded) -> list[Hit]:
        """All names in a text."""
        spans: list[Hit] = []
        firsts, names, begun, after = self._firsts, self._names, self._begun, self._after
        words, parts = text.words, text.parts
        letters = [*accumulate(map(len, parts))]  # up to the end of each part
        begins = [
            number
            for number, word in enumerate(parts[:-1])
            if word in firsts and (word not in after or parts[number + 1] in after[word])
        ]
        for number in begins:
            word, follower, end = parts[number], parts[number + 1], letters[number] + number
            if word in names:
                spans.append(Hit(end - len(word), end, names[word]))
            written = f"{word} {follower}"
            start = end - len(word)
            if written in names or written in begun:
                spans.extend(self._longer(words, start, start + len(written), begun.get(written, 0)))
            elif follower[-1:] == "s" and self._is_owner(written):
                spans.append(Hit(start, start + len(written) - 1, names[written[:-1]]))
        return spans

    def _longer(self, words: str, start: int, stop: int, more: int) -> Iterator[Hit]:
        """The names of two words and more that begin at words[start]. stop: the end of the second, more: at most."""
        for _ in range(more + 1):
            written = words[start:stop]
            if written in self._names:
                yield Hit(start, stop, self._names[written])
            elif written[-1:] == "s" and self._is_owner(written):
                yield Hit(start, stop - 1, self._names[written[:-1]])
            stop = words.find(" ", stop + 1)
            if stop < 0:
                return

    def _is_owner(self, written: str) -> bool:
        """Whether the words are a name with an "s" that lost its apostrophe. "The Moles" are not the Mole's."""
        is_name = self._has_possessives and written[:-1] in self._names
        return is_name and written.partition(" ")[0] not in FUNCTION_WORDS


def free_of_overlap(spans: Sequence[Hit]) -> tuple[Hit, ...]:
    """Of overlapping hits the longest, of equally long ones the first."""
    if len(spans) < 2:
        return tuple(spans)
    kept: list[Hit] = []
    taken: set[int] = set()
    for hit in sorted(spans, key=lambda hit: (hit.start - hit.end, hit.start)):
        if hit.start not in taken and hit.end - 1 not in taken:
            kept.append(hit)
            taken.update(range(hit.start, hit.end))
    return tuple(sorted(kept, key=lambda hit: hit.start))
