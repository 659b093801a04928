"""Keeps the projects of releases before 0.11 working, whose pipelines may clean up what their spiders have set.

Such a pipeline expects a value just as the spider gave it, such as a list of one title. So for an item from `Item.of`,
the pipelines get the spider's own objects. For a replay, each value that our checks changed or refused is archived raw.
"""

from collections.abc import Mapping
from contextlib import suppress
from copy import deepcopy
from datetime import datetime
from typing import Any

from aggregator.model import Page

RAW = "raw"  # their key in `Page.spider_values`


def encode_raw_value(value: Any, as_json: Any) -> dict[str, Any]:
    """Return the form in which a value is archived."""
    return {"value": as_json, "is_datetime": isinstance(value, datetime)}


def read_raw_values(page: Page) -> dict[str, Any]:
    """Return the raw values of a page, by the names of their fields."""
    values = {}
    for name, raw in page.spider_values.get(RAW, {}).items():
        values[name] = datetime.fromisoformat(raw["value"]) if raw["is_datetime"] else raw["value"]
    return values


def copy_values(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a deep copy of an item's fields. A raw value that has no equal copy, such as a selector, is shared."""
    copies = dict(values)
    for name, value in values.items():
        with suppress(TypeError):
            copy = deepcopy(value)
            if copy == value:
                copies[name] = copy
    return copies


def is_empty(value: Any) -> bool:
    """Return whether a value is what a selector gives if it finds nothing."""
    if isinstance(value, str):
        return not value.strip()
    if isinstance(value, list):
        return all(map(is_empty, value))
    return value is None or value == {}
