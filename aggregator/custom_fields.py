"""The limits of `Story.custom`, which holds the fields that a project adds to its stories."""

import logging
import math
import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import lru_cache

from aggregator.model import CustomValue, Story

log = logging.getLogger(__name__)
MAX_KEYS = 32
MAX_KEY_CHARS = 64
MAX_VALUE_CHARS = 500
MAX_INTEGER = 2**63 - 1
_KEY = re.compile(r"[A-Za-z_][A-Za-z0-9_-]*")  # a valid name in a query of Elasticsearch and in an XML export
_UNSTORABLE = re.compile("[\x00\ud800-\udfff]")


@lru_cache(maxsize=1000)
def warn_once(message: str) -> None:
    """Log a mistake in a project's own code, which would otherwise be reported for every page."""
    log.warning("%s", message)


def clean_custom(custom: object, report: Callable[[str], None] = warn_once) -> dict[str, CustomValue]:
    """Return the fields that can be stored, and report the others. None and blank text count as no value."""
    if custom is None:
        return {}
    if not isinstance(custom, Mapping):
        report(f"'custom' is not stored, because its type is {type(custom).__name__}; make it a dictionary")
        return {}
    fields: dict[str, CustomValue] = {}
    for key, value in custom.items():
        if value is None or (isinstance(value, str) and not value.strip()):
            continue
        if len(fields) == MAX_KEYS:
            report(f"only the first {MAX_KEYS} keys of 'custom' are stored; use fewer keys")
            break
        try:
            fields[_clean_key(key)] = _clean_value(value)
        except ValueError as problem:
            report(f"custom[{key!r:.70}] is not stored: {problem}")
    return fields


def with_custom(story: Story, *mappings: object) -> Story:
    """Return the story with the storable fields of these mappings as its `custom`. The first to have a key wins."""
    fields: dict[str, CustomValue] = {}
    for mapping in mappings:
        for key, value in clean_custom(mapping).items():
            fields.setdefault(key, value)
    if not fields and story.custom == {}:
        return story
    return replace(story, custom=clean_custom(fields))  # together, they may have too many keys


def _clean_key(key: object) -> str:
    if not isinstance(key, str) or len(key) > MAX_KEY_CHARS or not _KEY.fullmatch(key):
        raise ValueError(f"use a key of up to {MAX_KEY_CHARS} ASCII letters, digits, _ and -, with a letter first")
    return key


def _clean_value(value: object) -> CustomValue:
    """Return the value as a built-in type, even if it is of a subclass, as lxml's strings are. Raises ValueError."""
    if isinstance(value, str):
        if len(value) > MAX_VALUE_CHARS:
            raise ValueError(f"shorten it to {MAX_VALUE_CHARS} characters")
        return _UNSTORABLE.sub("?", str(value))
    if isinstance(value, bool):
        return value
    if isinstance(value, int) and abs(value) <= MAX_INTEGER:
        return int(value)
    if isinstance(value, float) and math.isfinite(value):
        return float(value)
    raise ValueError(f"convert this {type(value).__name__} to a string, a finite 64-bit number or a boolean")
