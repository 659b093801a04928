"""Lets a project's pipelines clean up what its spiders have set, as is usual in Scrapy.

Such a pipeline expects a value just as the spider gave it, such as a list of one title. So for an item from `Item.of`,
the pipelines get the spider's own objects. For a replay, each value that our checks changed or refused is archived raw.

An empty value is an exception. The extracted one is stored in its place, so a pipeline after `Read` gets that one.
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


def fill_empty_values(values: Mapping[str, Any], story_fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return the raw values, with the story's value in place of each empty one."""
    filled = dict(values)
    for name, value in values.items():
        is_plain = value is None or type(value) in (str, list, dict)  # a pipeline calls the methods of a selector
        if is_plain and is_empty(value) and not is_empty(story_fields.get(name)):
            filled[name] = _in_shape_of(value, name, story_fields[name])
    return filled


def _in_shape_of(raw_value: Any, name: str, value: Any) -> Any:
    """Return a story's value as a list or as a string, if that is what the pipeline expects from its spider."""
    if isinstance(raw_value, list) and name in ("body", "extra_text"):
        return value.split("\n\n")
    if isinstance(raw_value, list) and not isinstance(value, list):
        return [value]
    if isinstance(raw_value, str) and name == "authors":
        return ", ".join(value)
    return value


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
