"""The title that stands for a story which was taken down. It is stored in English."""

from dataclasses import fields, is_dataclass, replace
from typing import Any

from aggregator.config.translation import gettext
from aggregator.digest.contents.edition import Edition

PLACEHOLDER = "A story that was removed on request"


def translate_placeholders(edition: Edition) -> Edition:
    """Return an edition for display, with its placeholders in the current language."""
    title = gettext(PLACEHOLDER)
    return edition if title == PLACEHOLDER else _replace_placeholders(edition, title)


def _replace_placeholders(value: Any, title: str) -> Any:
    if isinstance(value, tuple):
        return tuple(_replace_placeholders(item, title) for item in value)
    if not is_dataclass(value) or isinstance(value, type):
        return value
    values = {field.name: _replace_placeholders(getattr(value, field.name), title) for field in fields(value)}
    if values.get("title") == PLACEHOLDER:
        values["title"] = title
    return replace(value, **values)
