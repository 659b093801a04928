"""Shows how the opening of a story has changed.

The excerpts of two versions may end at different words, even if the opening is the same. So the texts are compared,
and the result is then cut to the words that are in either excerpt.
"""

from collections.abc import Iterable, Iterator
from difflib import SequenceMatcher
from itertools import groupby

from aggregator.digest.excerpt import excerpt
from aggregator.revisions.worddiff import DiffSegment, diff
from aggregator.text.printable import sanitize

MAX_COMPARED_CHARS = 8000  # of each version
MIN_MOVED_WORDS = 5  # fewer words may be somewhere in the other version by chance
ELLIPSIS = DiffSegment("same", "…")


class _Version:
    """One text of a story, which is read word by word. Positions in it don't count white space."""

    def __init__(self, body: str) -> None:
        self.text = "\n\n".join(map(sanitize, body[:MAX_COMPARED_CHARS].split("\n\n")))
        self._letters = _without_spaces(self.text)
        self._position = 0
        opening = _without_spaces(sanitize(excerpt(body)))
        self._is_cut = opening.endswith(ELLIPSIS.text)
        self._start, self._end = _locate(opening.removesuffix(ELLIPSIS.text), self._letters)

    def read(self, word: str) -> str:
        """Move past the next word, and return as much of it as is in the excerpt."""
        start = max(0, self._start - self._position)
        end = max(0, self._end - self._position)
        self._position += len(word)
        return word[start:end]

    @property
    def is_in_cut_sentence(self) -> bool:
        """Whether the next word belongs to an excerpt that ends in the middle of a sentence."""
        return self._is_cut and self._start <= self._position < self._end

    def has_passage(self, text: str) -> bool:
        """Whether this version has these words in a row, and they are too many for a coincidence."""
        return len(text.split()) >= MIN_MOVED_WORDS and _without_spaces(text) in self._letters


def diff_excerpts(earlier_body: str, later_body: str) -> tuple[DiffSegment, ...]:
    """Return the words of both excerpts on one line. Only those that the outlet has deleted or added are marked."""
    earlier, later = _Version(earlier_body), _Version(later_body)
    segments = []
    for segment in _join(_select_words(earlier, later)):
        has_moved_here = segment.op == "new" and earlier.has_passage(segment.text)
        has_moved_away = segment.op == "gone" and later.has_passage(segment.text)
        if has_moved_here:
            segments.append(DiffSegment("same", segment.text))
        elif not has_moved_away:
            segments.append(segment)
    return tuple(_join(segments))


def _select_words(earlier: _Version, later: _Version) -> Iterator[DiffSegment]:
    """Yield each word that is in an excerpt, and an ellipsis where words are left out."""
    versions_by_op = {"gone": [earlier], "new": [later], "same": [earlier, later]}
    has_begun = has_gap = is_cut = False
    for segment in diff(earlier.text, later.text, max_island_words=0):
        versions = versions_by_op[segment.op]
        for word in segment.text.split():
            is_in_cut_sentence = any(version.is_in_cut_sentence for version in versions)
            visible = max((version.read(word) for version in versions), key=len)
            if not visible:
                has_gap = has_begun
                continue
            if has_gap:
                yield ELLIPSIS
            yield DiffSegment(segment.op, visible)
            has_begun, has_gap, is_cut = True, False, is_in_cut_sentence
    if is_cut:
        yield ELLIPSIS


def _join(segments: Iterable[DiffSegment]) -> Iterator[DiffSegment]:
    """Join neighbours of the same kind. Each result but the first begins with a space."""
    for position, (op, group) in enumerate(groupby(segments, lambda segment: segment.op)):
        text = " ".join(segment.text.strip() for segment in group)
        yield DiffSegment(op, f" {text}" if position else text)


def _locate(opening: str, text: str) -> tuple[int, int]:
    """Return where an excerpt starts and ends in its text, which may have a dateline between its sentences."""
    start = text.find(opening)
    if start >= 0:
        return start, start + len(opening)
    blocks = SequenceMatcher(None, text, opening, autojunk=False).get_matching_blocks()[:-1]
    if not blocks:
        return 0, 0
    start, end = blocks[0].a, blocks[-1].a + blocks[-1].size
    return start, min(end, start + 2 * len(opening))  # a chance match must not show the whole story


def _without_spaces(text: str) -> str:
    return "".join(text.split())
