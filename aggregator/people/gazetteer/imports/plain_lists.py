"""Reads a list of names that has no header: one name on each line of a text file, or in each row of a sheet."""

import re
from collections.abc import Container, Iterator
from itertools import islice
from pathlib import Path

from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import load_vocabulary
from aggregator.utils import tables
from aggregator.utils.wordlists import load_dictionary

MAX_NAME_WORDS = 6
SAMPLE_LINES = 100  # by which a file is judged
LIST_MARK = re.compile(r"^(?:[-*•]|\d{1,4}[.)])\s+")  # but not the number in "50 Cent"
_NOT_IN_NAMES = re.compile(r"[:@/=<>\x00-\x1f]|^[\W\d]*$")  # a heading, an address, binary data or a number
TWO_NAMES = re.compile(r"\S \S+(?:, |\s*\n)[A-Z]\S* \S")  # full ones, unlike "Lind, Ada Maria"
_NOTE_AFTER_DASH = re.compile(r" [-–—] ")
_LOWERCASE_NOTE = re.compile(r", (?!the |jr|sr)[a-z0-9]")  # "Ada Lind, singer", unlike "Lind, Ada" or "Ada, the Great"


def is_plain_list(path: Path) -> bool:
    """Return whether most lines of a file without a header are one name each, unlike those of a table or of prose."""
    sample = [cells for _, cells in islice(_read_lines(path), SAMPLE_LINES)]
    name_count = sum(len(cells) == 1 and _may_be_name(cells[0]) for cells in sample)
    return name_count > len(sample) / 2


def read_names(path: Path, warn: tables.Warn, known_names: Container[str] = ()) -> Iterator[tables.Row]:
    """Yield a row with the field "name" for each line. A heading and comments after "#" are left out.

    known_names: folded names that are no heading, even if they are ordinary words.
    """
    for position, (line, cells) in enumerate(_read_lines(path, warn)):
        name = ", ".join(cells)
        is_heading = tables.is_plural_header(name) or (position == 0 and _is_heading(name))
        if is_heading and key(name) not in known_names:
            warn(f"line {line} was taken as a heading: {name[:80]!r}. If it is a name, write the header name above it")
            continue
        if position == 0:
            warn(f"the file has no header, so each line is taken as a name, beginning with {name[:80]!r}")
        if _may_be_name(name):
            yield tables.Row(line, {"name": (name,)})
        else:
            yield tables.Row(line, {}, f"is not just a name: {name[:80]!r}")


def _read_lines(path: Path, warn: tables.Warn = lambda message: None) -> Iterator[tuple[int, list[str]]]:
    for line, cells in tables.read_cells(path, warn):
        if cells and not cells[0].startswith("#"):
            yield line, [LIST_MARK.sub("", cells[0]), *cells[1:]]


def _may_be_name(text: str) -> bool:
    name = text.partition(" (")[0]  # a note in parentheses is removed later
    has_other_text = any(
        pattern.search(name) for pattern in (_NOT_IN_NAMES, _LOWERCASE_NOTE, _NOTE_AFTER_DASH, TWO_NAMES)
    )
    return len(name.split()) <= MAX_NAME_WORDS and not has_other_text


def _is_heading(text: str) -> bool:
    """Return whether a line is a heading such as "Our Celebrities" or "Tattle guest list", rather than a name.

    A line that begins with a first name is never a heading.
    """
    words = [word for word in key(text).split() if not word.isdecimal()]
    if not words or words[0] in load_vocabulary().given:
        return False
    ends_like_sentence = text[0].isupper() and text.split()[-1] in load_dictionary()  # which is in lower case
    return ends_like_sentence or load_dictionary().issuperset(words)
