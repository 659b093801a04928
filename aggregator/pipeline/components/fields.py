"""Applies the edits that ordinary Scrapy pipelines make in the fields of an `Item` to its story."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from pydantic import ValidationError

from aggregator.custom_fields import warn_once, with_custom
from aggregator.errors import BadInput
from aggregator.model import HEADLINE, Story
from aggregator.pipeline.blame import blame_pipeline
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.items.raw_values import copy_values, is_empty
from aggregator.pipeline.items.story_edits import EDITABLE_FIELDS, TEXT_FIELDS, edit_story
from aggregator.pipeline.workers.pool import ReaderPool

_WAITING_FIELDS = EDITABLE_FIELDS - {"url", "site"}  # before there is a story, these two describe the page


def pending_edits(item: Item) -> dict[str, Any]:
    """Return the new values of the fields that pipelines have changed, and that the story doesn't have yet."""
    edits = item.state.find_edits()
    if item.state.custom.is_edited(item.state.fields):
        edits["custom"] = item.state.fields.get("custom")
    return edits


async def apply_edits(item: Item, pool: ReaderPool) -> Item:
    """Return the item with the pending edits in its story.

    An edited text is analysed again, because the offsets of people and credits point into it.
    Raises BadInput if a value has the wrong type, and the errors of `ReaderPool.analyse`.
    """
    edits = _take_edits(item)
    if item.story:
        item = _apply_custom(item)
    if not edits:
        return item
    try:
        story = _edit_story(item.read, edits)
    except BadInput as mistake:
        blame_pipeline(mistake, " or ".join(sorted(item.state.editors)))
        raise
    if not TEXT_FIELDS.isdisjoint(edits):
        analysed = await pool.analyse(story)
        story = _edit_story(analysed, _spider_tags(item) | edits)  # they win over the people and credits just found
    return replace(item, story=story)


def _apply_custom(item: Item) -> Item:
    """Return the item with the edits of `custom` in its story."""
    fields, tracker = item.state.fields, item.state.custom
    if not tracker.is_edited(fields):
        return item
    tracker.receive(fields, item.read.custom)
    tracker.mark_unedited(fields)
    return replace(item, story=with_custom(item.read, fields.get("custom")))


def _spider_tags(item: Item) -> dict[str, Any]:
    """Return the people and credits that the spider has set for the story."""
    if item.read.kind == HEADLINE:
        return {}
    return {name: value for name, value in item.page.spider_values.items() if name in ("people", "attributions")}


def _take_edits(item: Item) -> dict[str, Any]:
    """Return the pending edits of editable fields, and warn of the others.

    They are then no longer pending. But before the page has been read, the edits stay pending, and none is returned.
    """
    state = item.state
    editable = EDITABLE_FIELDS if item.story else _WAITING_FIELDS
    changes = state.find_edits()
    edits = {}
    for name, value in changes.items():
        if name not in editable:
            advice = "change it after the pipeline Read" if name in EDITABLE_FIELDS else "use item['custom'] instead"
            warn_once(f"a pipeline changed the field {name!r}, which is read-only at that point; {advice}")
        elif not _cleans_up_empty_value(item, name, value):
            edits[name] = value

    if item.story is None:
        state.original |= copy_values({name: value for name, value in changes.items() if name not in edits})
        return {}
    state.original |= copy_values(changes)
    if state.raw_values is not None:
        state.raw_values |= edits
    return edits


def _cleans_up_empty_value(item: Item, name: str, value: Any) -> bool:
    """Return whether a pipeline has left a spider's empty value empty, which must erase nothing that was extracted.

    A pipeline may erase an extracted picture that it has seen, but no title or body that replaces an empty one.
    """
    if not is_empty(value) or (item.story and not getattr(item.story, name)):
        return False
    raw_values = item.state.find_raw_values(item.page)
    is_unselected_text = name in ("title", "body") and name in raw_values and is_empty(raw_values[name])
    return is_unselected_text or is_empty(item.state.original[name])


def _edit_story(story: Story, edits: Mapping[str, Any]) -> Story:
    """Return the story with these values. None stands for a field's default. Raises BadInput for an invalid value."""
    try:
        return edit_story(story, edits)
    except ValidationError as error:
        problem = error.errors()[0]
        name = problem["loc"][0]
        raise BadInput(f"a pipeline gave {name!r} an invalid value ({problem['msg']}) {story.url}") from None
