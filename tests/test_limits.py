"""The table of limits in docs/limits.md matches the constants in the program."""

import re
from pathlib import Path
from pkgutil import resolve_name

import pytest

TABLE = (Path(__file__).parent.parent / "docs" / "limits.md").read_text(encoding="utf-8")
ROWS = re.findall(r"^\| ([^|]+) \| (\d+(?:,\d{3})*)[^|]* \| `([\w.]+)\.([A-Z_]+)` \|$", TABLE, re.MULTILINE)


def test_every_row_of_the_table_is_parsed() -> None:
    assert len(ROWS) == TABLE.count("| `aggregator.")


@pytest.mark.parametrize(("description", "limit", "module", "name"), ROWS)
def test_a_documented_limit_matches_its_constant(description: str, limit: str, module: str, name: str) -> None:
    assert f"{resolve_name(module + ':' + name):,}" == limit, description
