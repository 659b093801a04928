"""Tells the writers from the people whom a story's header credits with photos, styling or the like."""

import re

from aggregator.reading.byline.prefixes import OTHER_WORK, WRITING
from aggregator.reading.page import Reading, cached_per_page
from aggregator.reading.surroundings import page_outline

ELEMENTS_AFTER_HEADER = 30  # which may still hold credits
BARE_BY = re.compile(r"\b(?:By|BY):? ")
# The credit begins with another, as in "Words and photos by".
SECOND_WORK = re.compile(r"(?i:words|text|story|written) (?:and|&) $")


def remove_other_credits(reading: Reading, names: tuple[str, ...]) -> tuple[str, ...]:
    """Remove the names that the header credits with other work than writing, such as photos or styling.

    The first name is always kept. It is the writer's, who may have taken photos too.
    """
    if len(names) < 2:
        return names
    first, *others = names
    return first, *(name for name in others if not _find_labels(reading, OTHER_WORK, name))


def has_only_other_credit(reading: Reading, name: str) -> bool:
    """Return whether the header names a person, but only ever for other work than writing, such as photos."""
    text = _header_text(reading)
    labels = _find_labels(reading, OTHER_WORK, name)
    is_writer_too = any(SECOND_WORK.search(text, 0, label.start()) for label in labels)
    return 0 < len(labels) == text.count(name) and not is_writer_too


def is_credited_as_writer(reading: Reading, name: str) -> bool:
    """Return whether a label such as "Words by" or "By" precedes a name in the header."""
    has_label = _find_labels(reading, WRITING, name) or _find_labels(reading, BARE_BY, name)
    return bool(has_label) and not has_only_other_credit(reading, name)


def _find_labels(reading: Reading, pattern: re.Pattern[str], name: str) -> list[re.Match[str]]:
    text = _header_text(reading)
    return [label for label in pattern.finditer(text) if text.startswith(name, label.end())]


@cached_per_page
def _header_text(reading: Reading) -> str:
    outline = page_outline(reading)
    header = outline.elements[outline.header_start : outline.header_end + ELEMENTS_AFTER_HEADER]
    pieces = (piece for element in header for piece in (element.text, element.tail) if piece)
    return " ".join(" ".join(pieces).split())
