"""docs/query-reference.md covers the whole query language."""

from pathlib import Path

from aggregator.index.query.fields import FIELDS, ORIGINAL
from aggregator.index.query.states import STATES

TEXT = (Path(__file__).parents[2] / "docs" / "query-reference.md").read_text(encoding="utf-8")


def test_every_field_of_the_query_language_is_documented() -> None:
    assert not [field for field in FIELDS if f"`{field}:" not in TEXT]
    assert not [state for state in (ORIGINAL, *STATES) if f"`is:{state}`" not in TEXT]
