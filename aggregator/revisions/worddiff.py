"""Compares two texts word by word."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from itertools import groupby, islice
from typing import Literal

from aggregator.revisions.prose import changes_prose

Op = Literal["same", "gone", "new"]

MAX_PARAGRAPHS = 1000  # the rest of a longer text counts as one paragraph
MAX_WORDS = 2000  # a longer run of changed paragraphs is reported as deleted and inserted in one piece
MAX_COUNTED_WORDS = 20_000  # per text, when the size of a change is measured
MAX_ISLAND_WORDS = 2  # so few unchanged words between two changes are easier to read as part of the change
MINOR_SHARE = 0.02  # in a story of 500 words, this is one sentence of ten words replaced

_TOKEN = re.compile(r"\s*\S+|\s+$")
_WORD = re.compile(r"\w+(?:['’]\w+)*")
_PARAGRAPH_END = re.compile(r"(?<=\n\n)(?!\n)")


@dataclass(frozen=True, slots=True)
class DiffSegment:
    """A run of text that is in both versions (`same`), only in the earlier one (`gone`) or in the later one (`new`)."""

    op: Op
    text: str


def diff(before: str, after: str, *, max_island_words: int = MAX_ISLAND_WORDS) -> tuple[DiffSegment, ...]:
    """Return the segments that are unchanged, deleted and inserted between two texts.

    Apart from white space, the `same` and `gone` segments add up to *before*, and `same` and `new` to *after*.
    Paragraphs are compared first, then the words of those that changed, which bounds the running time.
    max_island_words: so many unchanged words between two changes are reported as deleted and inserted too.
    """
    old, new = _split_paragraphs(before), _split_paragraphs(after)
    segments: list[DiffSegment] = []
    for is_same, in_old, in_new in _align(old, new):
        if is_same:
            segments.append(DiffSegment("same", _join_unchanged(old[in_old], new[in_new])))
        else:
            segments += _diff_words("".join(old[in_old]), "".join(new[in_new]), max_island_words)
    return tuple(_merge_adjacent(segments))


def measure_change(before: tuple[str, str], after: tuple[str, str]) -> tuple[float, bool]:
    """Compare two (title, body) pairs. Returns the share of words that differ, and whether the change is minor.

    A minor change leaves the title alone. It is outside the prose, or has few words and no name or number.
    """
    old_title, old_body = before
    new_title, new_body = after
    old = Counter(_split_words(old_title) + _split_words(old_body))
    new = Counter(_split_words(new_title) + _split_words(new_body))
    changed_words = (old - new) + (new - old)
    share = changed_words.total() / max(1, old.total() + new.total())
    changes_title = set(_split_words(old_title)) != set(_split_words(new_title))
    changes_name_or_number = any(not word.islower() for word in changed_words)
    is_small = share <= MINOR_SHARE and not changes_name_or_number
    is_minor = not changes_title and (is_small or not changes_prose(old_body, new_body, new_title))
    return round(share, 4), is_minor


def _split_paragraphs(text: str) -> list[str]:
    """Split a text into paragraphs, each of which keeps the blank line that follows it."""
    return [paragraph for paragraph in _PARAGRAPH_END.split(text, maxsplit=MAX_PARAGRAPHS) if paragraph]


def _split_words(text: str) -> list[str]:
    return [match[0] for match in islice(_WORD.finditer(text), MAX_COUNTED_WORDS)]


def _diff_words(before: str, after: str, max_island_words: int) -> Iterator[DiffSegment]:
    """Yield the segments of a run of changed paragraphs."""
    old, new = _TOKEN.findall(before), _TOKEN.findall(after)
    if max(len(old), len(new)) > MAX_WORDS:
        yield DiffSegment("gone", before)
        yield DiffSegment("new", after)
        return
    for is_same, in_old, in_new in _align(old, new):
        is_at_start = in_old.start == 0 or in_new.start == 0
        is_at_end = in_old.stop == len(old) and in_new.stop == len(new)
        word_count = in_new.stop - in_new.start
        is_island = word_count <= max_island_words and not is_at_start and not is_at_end
        if is_same and not is_island:
            yield DiffSegment("same", _join_unchanged(old[in_old], new[in_new]))
        else:
            yield DiffSegment("gone", "".join(old[in_old]))
            yield DiffSegment("new", "".join(new[in_new]))


def _align(old: list[str], new: list[str]) -> Iterator[tuple[bool, slice, slice]]:
    """Yield (is unchanged, slice of *old*, slice of *new*) for each run, ignoring surrounding white space.

    difflib's autojunk stays on: it bounds the time for long texts, and the result reads better.
    """
    matcher = SequenceMatcher(None, [token.strip() for token in old], [token.strip() for token in new])
    for tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        yield tag == "equal", slice(old_start, old_end), slice(new_start, new_end)


def _join_unchanged(old: Sequence[str], new: Sequence[str]) -> str:
    """Take each token from the version that has more white space, so that no two words run together."""
    return "".join(max(pair, key=len) for pair in zip(old, new, strict=True))


def _merge_adjacent(segments: Sequence[DiffSegment]) -> Iterator[DiffSegment]:
    """Join neighbouring segments. In a run of changes, all deleted text comes before all inserted text."""
    for is_same, group in groupby(segments, lambda segment: segment.op == "same"):
        run = list(group)
        ops: tuple[Op, ...] = ("same",) if is_same else ("gone", "new")
        for op in ops:
            text = "".join(segment.text for segment in run if segment.op == op)
            if text:
                yield DiffSegment(op, text)
