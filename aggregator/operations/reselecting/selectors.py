"""Runs the present selectors of a site on an archived page."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from aggregator.crawl.pages.item_editing import ItemEditor, run_item_editor
from aggregator.model import Page
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.items.raw_values import is_empty
from aggregator.pipeline.items.story_edits import EDITABLE_FIELDS
from aggregator.pipeline.spider_values.collecting import collect_values

IDENTIFYING_FIELDS = ("url", "site")  # with other values for these, a replay might store a second story


@dataclass(frozen=True, slots=True)
class SelectedValues:
    """What the selectors give for a page.

    values: its new `spider_values`. obstacle: why it keeps its old ones instead, if it does.
    empty_fields: those for which a selector finds nothing, or that only the old selectors have set.
    problems: the mistakes of which a crawl would warn.
    """

    values: Mapping[str, Any]
    obstacle: str = ""
    empty_fields: frozenset[str] = frozenset()
    problems: tuple[str, ...] = ()


def select_values(edit_item: ItemEditor, page: Page) -> SelectedValues:
    """Return the values that a crawl would archive with a page today, unless that would be unsafe."""
    old_values = page.spider_values
    problems: list[str] = []
    item = run_item_editor(edit_item, Item.of(replace(page, spider_values={})), problems.append)
    if problems:
        return SelectedValues(old_values, obstacle=problems[0])

    given = _flatten({name: value for name, value in item.state.fields.items() if name not in IDENTIFYING_FIELDS})
    empty_fields = {name for name, value in given.items() if is_empty(value)}
    values = json.loads(json.dumps(dict(collect_values(item, problems.append).page.spider_values)))  # as archived
    for name in IDENTIFYING_FIELDS:
        if values.get(name) != old_values.get(name):
            return SelectedValues(old_values, obstacle=f"the spider's value for {name!r} would change")

    lost_fields = _flatten(old_values).keys() - _flatten(values).keys()
    refused_fields = (lost_fields & given.keys()) - empty_fields
    if refused_fields and problems:  # a mistake in the new selector must not cost the old value
        return SelectedValues(old_values, obstacle="; ".join(problems))
    return SelectedValues(values, empty_fields=frozenset(empty_fields | lost_fields), problems=tuple(problems))


def _flatten(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that selectors set, with each key of `custom` as a field, and without what a date implies."""
    fields = {name: value for name, value in values.items() if name in EDITABLE_FIELDS}
    fields = {name: value for name, value in fields.items() if not name.startswith("published_")}
    custom = values.get("custom")
    if isinstance(custom, Mapping):
        fields |= {f"custom.{key}": value for key, value in custom.items()}
    return fields
