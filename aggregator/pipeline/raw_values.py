"""Keeps the projects of releases before 0.11 working, whose pipelines may clean up what their spiders have set.

Such a pipeline expects a value just as the spider gave it, such as a list of one title. So for an item from `Item.of`,
the pipelines get the spider's own objects. For a replay, each value that our checks changed or refused is archived raw.
"""

from collections.abc import Mapping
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
    """Return a deep copy of an item's fields. A raw value that cannot be copied, such as a selector, is shared."""
    copies = {}
    for name, value in values.items():
        try:
            copies[name] = deepcopy(value)
        except TypeError:
            copies[name] = value
    return copies
