"""Splits a list of names, such as "A, B, and C", so that each name means what it means alone."""

import re
from collections.abc import Callable, Iterator

MAX_NAME_PIECES = 4  # of one name that has separators itself, such as "Crosby, Stills, Nash & Young"
_CONJUNCTION = r"(?:and|&|or|OR)"
COMMA = re.compile(rf"\s*[,;]\s*(?:{_CONJUNCTION}\s+)?")
_QUOTED_OR_SEPARATOR = re.compile(rf'["“][^"”]*["”]|(?P<separator>{COMMA.pattern}|\s{_CONJUNCTION}\s)')
_HAS_COMMA_AND_CONJUNCTION = re.compile(rf"[,;]\s*{_CONJUNCTION}\s")


def split_names(
    text: str, is_known: Callable[[str], bool], is_title: Callable[[str], bool] = lambda _: False
) -> Iterator[str]:
    """Yield the names in a list. The longest known name comes first, and words in quotation marks stay whole.

    is_title: whether words without a comma or a known name are one title, such as "Salt and Pepper".
    """
    text = " ".join(text.split())
    pieces = _find_pieces(text)

    def is_one_name(first: int, last: int) -> bool:
        joined = text[pieces[first].start : pieces[last].stop]
        if last == first + 1 and _HAS_COMMA_AND_CONJUNCTION.search(joined):  # "A, and B" is no couple's name
            return False
        if is_known(joined):
            return True
        has_known_piece = any(is_known(text[piece]) for piece in pieces[first : last + 1])
        return not COMMA.search(joined) and not has_known_piece and is_title(joined)

    first = 0
    while first < len(pieces):
        ends = reversed(range(first + 1, min(first + MAX_NAME_PIECES, len(pieces))))
        last = next((end for end in ends if is_one_name(first, end)), first)
        yield text[pieces[first].start : pieces[last].stop]
        first = last + 1


def _find_pieces(text: str) -> list[slice[int, int, None]]:
    """Return the places of the words between the separators."""
    separators = [match.span() for match in _QUOTED_OR_SEPARATOR.finditer(text) if match["separator"]]
    starts = [0, *(end for _, end in separators)]
    ends = [*(start for start, _ in separators), len(text)]
    return [slice(start, end) for start, end in zip(starts, ends, strict=True) if text[start:end].strip()]
