"""A title or a body, divided into sentences and quotations."""

import re
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from aggregator.attribution.english.names import REQUIRED_WORDS
from aggregator.model import Field, Span
from aggregator.people.spelling.fold import Folded, fold_story_text
from aggregator.utils.sentences import sentence_starts

MAX_SENTENCE_CHARS = 1_000  # on either side of a name, for text without full stops
MAX_QUOTATION_CHARS = 3_000  # a mark that is not closed by then opens no quotation
_QUOTATION_MARK_OR_NEWLINE = re.compile('["“”\n]')


@dataclass(frozen=True)
class Passage:
    """The title or the body of a story. All offsets refer to `original`."""

    field: Field
    original: str

    @cached_property
    def folded(self) -> Folded:
        """The text without case and accents, for matching names."""
        return fold_story_text(self.original)

    def matches(self, pattern: re.Pattern[str]) -> Iterator[re.Match[str]]:
        """Return the matches of a pattern in the text. The pattern must be a key of REQUIRED_WORDS.

        The search is skipped if the text has none of the words that the pattern requires.
        """
        if REQUIRED_WORDS[pattern].isdisjoint(self.folded.vocabulary):
            return iter(())
        return pattern.finditer(self.original)

    def sentence(self, start: int, end: int) -> Span:
        """Return the span of the sentence around [start, end).

        Punctuation inside that range, as in "E! News", does not end a sentence.
        """
        position = bisect_right(self._sentence_starts, start) - 1
        first = self._sentence_starts[position]
        position = bisect_right(self._sentence_starts, end)
        last = self._sentence_starts[position] if position < len(self._sentence_starts) else len(self.original)
        return Span(max(first, start - MAX_SENTENCE_CHARS), min(last, end + MAX_SENTENCE_CHARS))

    def after(self, sentence: Span) -> Span | None:
        """Return the span of the sentence after this one, or None at the end of the text."""
        return self.sentence(sentence.end, sentence.end) if sentence.end < len(self.original) else None

    def quotation(self, start: int, end: int) -> Span | None:
        """Return the span of the quotation that encloses [start, end), or None if no quotation does."""
        for span in self.quotations_near(start, end, 0):
            if span.start < start and end < span.end:
                return span
        return None

    def quotations_near(self, start: int, end: int, reach: int) -> tuple[Span, ...]:
        """Return the quotations within `reach` characters of [start, end), in order."""
        first = max(0, bisect_right(self._quotation_ends, start - reach) - 1)
        near = []
        for span in self.quotations[first:]:
            if span.start > end + reach:
                break
            if span.end >= start - reach:
                near.append(span)
        return tuple(near)

    @cached_property
    def quotations(self) -> tuple[Span, ...]:
        """The texts between double quotation marks within a paragraph, including the marks.

        Single quotation marks are not recognised, so a text in them is read as the story's own words.
        """
        spans, opening_offset = [], None
        for mark in _QUOTATION_MARK_OR_NEWLINE.finditer(self.original):
            offset = mark.start()
            if mark[0] == "\n":
                opening_offset = None
            elif self._opens_quotation(offset):
                opening_offset = offset
            elif opening_offset is not None:
                if offset - opening_offset <= MAX_QUOTATION_CHARS:
                    spans.append(Span(opening_offset, offset + 1))
                opening_offset = None
        return tuple(spans)

    def _opens_quotation(self, offset: int) -> bool:
        """Return whether the quotation mark at this offset is an opening one.

        A straight mark is an opening one if it begins a word, for example after a space.
        """
        if self.original[offset] != '"':
            return self.original[offset] == "“"
        before, after = self.original[offset - 1 : offset], self.original[offset + 1 : offset + 2]
        return (not before or before in " \t\n\u00a0([—–-‘'") and bool(after.strip())

    @cached_property
    def _quotation_ends(self) -> tuple[int, ...]:
        return tuple(span.end for span in self.quotations)

    @cached_property
    def _sentence_starts(self) -> tuple[int, ...]:
        return tuple(sentence_starts(self.original))
