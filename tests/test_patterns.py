"""The regular expressions of the source work on every supported Python."""

import re
from pathlib import Path

SOURCE = Path(__file__).parents[1] / "aggregator"
POSSESSIVE_GROUP = re.compile(r"(?<!\\)\)(?:[*+?]|\{+[\d,]+\}+)\+")


def test_no_group_has_a_possessive_quantifier() -> None:
    """Python before 3.11.5, which Debian 12 has, matches too much with one. Write (?>(?:...)*) instead."""
    found = [path for path in SOURCE.rglob("*.py") if POSSESSIVE_GROUP.search(path.read_text(encoding="utf-8"))]
    assert found == []
