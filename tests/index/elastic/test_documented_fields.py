"""docs/elasticsearch.md describes the fields that the indices really have."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from aggregator.index import Index
from aggregator.index.elastic.mapping import mapping
from tests.support.backends import request_json
from tests.support.newsroom import ODALYS, make_full_story

DOCUMENT = (Path(__file__).parents[3] / "docs" / "elasticsearch.md").read_text(encoding="utf-8")
HEADINGS = {
    "stories": ("Stories", "Internal fields of stories"),
    "pages": ("The page log",),
    "register": ("The key-value store",),
}


def list_documented_fields(heading: str) -> list[tuple[str, str, str]]:
    """Return the name, type and use of each field in the table under a heading."""
    section = DOCUMENT.partition(f"### {heading}\n")[2].partition("\n#")[0]
    rows = re.findall(r"^\| (`[^|]+) \| (\w+) \| (\w+) \|", section, re.MULTILINE)
    return [(name, kind, use) for names, kind, use in rows for name in re.findall(r"`(\w+)`", names)]


def classify_use(definition: dict[str, Any]) -> str:
    is_indexed = definition.get("index", True) and definition.get("enabled", True)
    if definition["type"] in ("text", "object"):
        return "search" if is_indexed else "display"
    if definition.get("doc_values", True):
        return "aggregate"
    return "filter" if is_indexed else "display"


@pytest.mark.parametrize("section", HEADINGS)
def test_every_field_is_documented_once_with_its_type_and_use(section: str) -> None:
    documented = [field for heading in HEADINGS[section] for field in list_documented_fields(heading)]
    mapped = [(name, field["type"], classify_use(field)) for name, field in mapping(section)["properties"].items()]
    assert sorted(documented) == sorted(mapped)


@pytest.mark.elasticsearch
@pytest.mark.parametrize("address", ["elasticsearch", "opensearch"], indirect=True)
def test_the_example_counts_stories_by_person(index: Index, address: str) -> None:
    index.put([make_full_story(people=[ODALYS])])
    index.refresh()
    body = DOCUMENT.partition("POST /stories/_search\n")[2].partition("```")[0]
    buckets = request_json(f"{address}/_search", "POST", json.loads(body))["aggregations"]["people"]["buckets"]
    assert buckets == [{"key": ODALYS.id, "doc_count": 1}]
