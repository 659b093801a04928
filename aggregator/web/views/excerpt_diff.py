"""Shows the passages in which two texts of a story differ, in no more room than an excerpt takes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from aggregator.digest.contents.excerpt import MAX_CHARS, MAX_SHARE
from aggregator.revisions.worddiff import DiffSegment, diff
from aggregator.utils.printable import sanitize
from aggregator.utils.sentences import split_sentences

MAX_COMPARED_CHARS = 8000  # of each version, from the first difference on
MIN_MOVED_WORDS = 5  # fewer words may be somewhere in the other version by chance
MIN_REWRITTEN_WORDS = 15  # a smaller change is easy to read word by word
MIN_CUT_CHARS = 40  # a long change is cut to leave room for the others, but not to less than this
# The characters of each change, and the words on each side of it. The first layout in which all changes fit is used.
LAYOUTS = ((MAX_CHARS, 5), (MAX_CHARS, 2), (240, 2), (140, 2), (100, 2), (70, 1), (MIN_CUT_CHARS, 1))
ELLIPSIS = DiffSegment("same", "…")


def diff_excerpts(earlier_body: str, later_body: str, edit_count: int = 1) -> tuple[DiffSegment, ...]:
    """Return what the outlet has deleted or added, with a few words around it, on one line.

    After a rewrite, that is only the opening of the earlier text.
    edit_count: how many edits the story has. Their passages together never have more than MAX_SHARE of its length.
    """
    earlier, later = _sanitize_paragraphs(earlier_body), _sanitize_paragraphs(later_body)
    segments = _compare(earlier, later)
    if all(segment.op == "same" for segment in segments):
        return ()
    max_chars = min(MAX_CHARS, int(MAX_SHARE * max(len(earlier), len(later)) / edit_count))
    if _is_rewrite(segments) and (opening := _show_opening(earlier, later, max_chars)):
        return opening
    for max_change_chars, context in LAYOUTS:
        passages = list(_select_passages(segments, max_change_chars, context))
        if sum(len(passage.text.strip()) for passage in passages) <= max_chars:
            break
    return tuple(_join(_limit(passages, max_chars)))


def _is_rewrite(segments: Sequence[DiffSegment]) -> bool:
    """Return whether two texts share little but single words. Their differences would be a row of fragments."""
    words = Counter[str]()
    for segment in segments:
        count = len(segment.text.split())
        is_chance = segment.op == "same" and count < MIN_MOVED_WORDS
        words.update(dict.fromkeys(("gone", "new") if is_chance else (segment.op,), count))
    changed_count = min(words["gone"], words["new"])
    return changed_count >= MIN_REWRITTEN_WORDS and changed_count > 2 * words["same"]


def _show_opening(earlier: str, later: str, max_chars: int) -> tuple[DiffSegment, ...]:
    """Return the start of the earlier text, with the sentences that are gone. It is empty if all are still there."""
    sentences = split_sentences(earlier[:MAX_COMPARED_CHARS])
    segments = (DiffSegment("same" if sentence in later else "gone", sentence) for sentence in sentences)
    opening = tuple(_join(_limit(segments, max_chars)))
    return opening if any(segment.op == "gone" for segment in opening) else ()


def _sanitize_paragraphs(body: str) -> str:
    return "\n\n".join(map(sanitize, body.split("\n\n")))


def _compare(earlier: str, later: str) -> list[DiffSegment]:
    """Return the segments of two texts. A passage that has only moved is no change."""
    pairs = enumerate(zip(earlier, later, strict=False))
    first_difference = next((place for place, (old, new) in pairs if old != new), min(len(earlier), len(later)))
    start = earlier.rfind(" ", 0, max(0, first_difference - MAX_CHARS)) + 1
    end = first_difference + MAX_COMPARED_CHARS
    segments = list(diff(earlier[start:end], later[start:end], max_island_words=0))
    if max(len(earlier), len(later)) > end:
        segments = _without_last_change(segments)
    other_texts = {"gone": " ".join(later.split()), "new": " ".join(earlier.split())}
    unmoved = []
    for segment in segments:
        words = segment.text.split()
        text = " ".join(words)
        has_moved = len(words) >= MIN_MOVED_WORDS and text in other_texts.get(segment.op, "")
        if has_moved and segment.op == "gone":
            continue
        if text:
            unmoved.append(DiffSegment("same" if has_moved else segment.op, text))
    return list(_join(unmoved))


def _without_last_change(segments: list[DiffSegment]) -> list[DiffSegment]:
    """Drop the changed segments at the end of a diff, after its last unchanged one.

    Two texts that were cut differ at their ends, although the outlet may have changed nothing there.
    """
    unchanged = [position for position, segment in enumerate(segments) if segment.op == "same"]
    if not unchanged or unchanged[-1] == 0:
        return segments
    return segments[: unchanged[-1] + 1]


def _select_passages(segments: Sequence[DiffSegment], max_change_chars: int, context: int) -> Iterator[DiffSegment]:
    """Yield the changes with so many words of context, and an ellipsis where words are left out."""
    for position, segment in enumerate(segments):
        if segment.op != "same":
            yield from _cut(segment, max_change_chars)
            continue
        words = segment.text.split()
        after_count = context if position > 0 else 0
        before_count = context if position < len(segments) - 1 else 0
        if len(words) > after_count + before_count:
            words = [*words[:after_count], ELLIPSIS.text, *words[len(words) - before_count :]]
        text = " ".join(words)
        is_too_long = len(text) > MAX_CHARS // 2  # in a script without spaces, a word is a whole paragraph
        yield ELLIPSIS if is_too_long else DiffSegment("same", text)


def _limit(segments: Iterable[DiffSegment], max_chars: int) -> Iterator[DiffSegment]:
    """Yield the first segments, with so many characters in all."""
    for segment in segments:
        yield from _cut(segment, max_chars)
        max_chars -= len(segment.text.strip())
        if max_chars < 0:
            return


def _cut(segment: DiffSegment, max_chars: int) -> Iterator[DiffSegment]:
    """Yield a segment, or its beginning and an ellipsis. It is cut between words if it has spaces."""
    text = segment.text.strip()
    if len(text) <= max_chars:
        yield segment
        return
    beginning = text[: max_chars + 1].rpartition(" ")[0]
    if not beginning and max_chars >= MIN_CUT_CHARS:  # some scripts have no spaces
        beginning = text[:max_chars]
    if beginning:
        yield DiffSegment(segment.op, beginning)
    yield ELLIPSIS


def _join(segments: Iterable[DiffSegment]) -> Iterator[DiffSegment]:
    """Join neighbours of the same kind. Each result but the first begins with a space."""
    for position, (op, group) in enumerate(groupby(segments, lambda segment: segment.op)):
        text = " ".join(segment.text.strip() for segment in group).replace("… …", "…")
        yield DiffSegment(op, f" {text}" if position else text)
