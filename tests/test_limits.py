"""The table of limits in docs/limits.md matches the constants in the program, and other limits have a ceiling."""

import re
from pathlib import Path
from pkgutil import resolve_name

import pytest

TABLE = (Path(__file__).parent.parent / "docs" / "limits.md").read_text(encoding="utf-8")
ROWS = re.findall(r"^\| ([^|]+) \| (\d+(?:,\d{3})*)[^|]* \| `([\w.]+)\.([A-Z_]+)` \|$", TABLE, re.MULTILINE)
# Limits that are not in the table, and whose own tests replace them, because the real size would take too long.
CEILINGS = {
    "pipeline.archive.compaction:MAX_FILE_BYTES": 4 << 30,
    "pipeline.archive.packed:MAX_FRAME_BYTES": 128 << 20,
    "pipeline.archive.packed:MAX_SORT_BYTES": 512 << 20,
    "channels.webhook:MAX_PAUSES_S": 300,
    "cli.events.show:MAX_STORIES": 2000,
    "cli.terminal.log:MAX_BUFFERED_RECORDS": 5000,
    "python_api.mcp_server:MAX_STORIES": 200,
    "watch.report.building:MAX_LISTED_STORIES": 20_000,
    "search.stand_ins:MAX_COPIES": 2000,
    "watch.backtest:MAX_SIMULATED_STORIES": 5000,
    "watch.state:MAX_BULLETINS": 500,
    "web.exports:MAX_EXPORTED_STORIES": 2000,
    "web.manage.spellings:MAX_READ_STORIES": 5000,
}


def test_every_row_of_the_table_is_parsed() -> None:
    assert len(ROWS) == TABLE.count("| `aggregator.")


@pytest.mark.parametrize(("description", "limit", "module", "name"), ROWS)
def test_a_documented_limit_matches_its_constant(description: str, limit: str, module: str, name: str) -> None:
    assert f"{resolve_name(module + ':' + name):,}" == limit, description


@pytest.mark.parametrize(("name", "ceiling"), CEILINGS.items())
def test_an_undocumented_limit_is_low_enough_to_be_of_use(name: str, ceiling: int) -> None:
    assert 0 < resolve_name(f"aggregator.{name}") <= ceiling
