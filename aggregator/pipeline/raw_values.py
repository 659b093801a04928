"""Keeps the projects of releases before 0.11 working, whose pipelines may clean up what their spiders have set.

Such a pipeline expects a value just as the spider gave it, such as a list of one title. So for an item from `Item.of`,
each value that our checks changed or refused is also archived raw, and shown to the pipelines in that form.
"""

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
