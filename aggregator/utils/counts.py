"""Formats counts as words and as small charts."""

from collections.abc import Sequence

BARS = "▁▂▃▄▅▆▇█"


def pluralize(count: int, singular: str, plural: str = "", *, separator: str = ",") -> str:
    """Format a count with its noun, such as "1 story" or "1,200 stories". The default plural adds an s.

    separator: what stands between groups of thousands.
    """
    noun = singular if count == 1 else plural or f"{singular}s"
    number = f"{count:,}".replace(",", separator)
    return f"{number} {noun}"


def sparkline(counts: Sequence[int]) -> str:
    """Draw a text chart with one bar for each count, scaled to the largest, and a dot for zero."""
    peak = max(counts, default=0)
    return "".join(BARS[(count * len(BARS) - 1) // peak] if count else "·" for count in counts)


def count_utf16_units(text: str) -> int:
    """Return the length of a text as Excel and most chat services count it. An emoji takes two units."""
    return len(text.encode("utf-16-le", "surrogatepass")) // 2
