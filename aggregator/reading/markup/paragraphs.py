"""Splits plain text into paragraphs."""

import re
from html import escape
from itertools import pairwise

MAX_WRAPPED_CHARS = 100  # a longer line is not hard-wrapped
MIN_WRAPPED_SHARE = 0.5  # of the lines of hard-wrapped text are directly followed by another line
BLANK_LINES = re.compile(r"\n[ \t]*(?:\n[ \t]*)+")


def text_to_html(text: str) -> str:
    """Convert plain text to HTML, with one escaped <p> for each paragraph."""
    return "".join(f"<p>{escape(paragraph, quote=False)}</p>\n" for paragraph in split_paragraphs(text))


def split_paragraphs(text: str) -> list[str]:
    """Split hard-wrapped text at blank lines, and other text at every line break."""
    text = text.replace("\r\n", "\n").replace("\r", "\n")
    paragraphs = BLANK_LINES.split(text) if _is_hard_wrapped(text) else text.split("\n")
    return [" ".join(paragraph.split()) for paragraph in paragraphs if paragraph.strip()]


def _is_hard_wrapped(text: str) -> bool:
    lines = [line.strip() for line in text.strip().split("\n")]
    if "" not in lines or max(map(len, lines)) > MAX_WRAPPED_CHARS:
        return False
    continued = sum(1 for line, next_line in pairwise(lines) if line and next_line)
    return continued > MIN_WRAPPED_SHARE * sum(map(bool, lines))
