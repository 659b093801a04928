"""A helper for short word sets that are written in code."""


def words(text: str) -> frozenset[str]:
    """The whitespace-separated words of a text."""
    return frozenset(text.split())
