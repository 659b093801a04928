"""Applies editors' corrections to digests and alerts that were composed before them. What is stored stays as it is."""

from collections.abc import Callable, Iterator
from dataclasses import fields, is_dataclass, replace
from typing import Any, TypeVar

from aggregator.digest.edition import DigestEntry, DigestEvent, Edition, Section
from aggregator.digest.quotes import CreditedQuote
from aggregator.digest.selection import EVERYTHING
from aggregator.index.base import Index, Search
from aggregator.model import Story
from aggregator.query.nodes import Exact, Node, all_of, any_of
from aggregator.revisions.corrections import without_corrections

T = TypeVar("T")
_NAME_FIELDS = ("people", "named_in_text")  # of an event or an alert


def correct_edition(index: Index, edition: Edition, get_query: Callable[[], Node] = lambda: EVERYTHING) -> Edition:
    """get_query: returns the query of the edition's watch."""
    if edition.people:
        people = any_of(Exact("celebrity", person) for person in edition.people)
        return correct_items(index, edition, lambda: people)
    return correct_items(index, edition, get_query)


def correct_items(index: Index, items: T, get_query: Callable[[], Node]) -> T:
    """Correct the stories in nested tuples and dataclasses.

    A story is left out if it is now hidden or a promotion, or if it lost a tag and no longer matches the query.
    get_query: is called only if a story has lost a tag.
    """
    stories = index.get(sorted(set(_story_ids(items))))
    corrected = {story.id: story for story in stories if story and story.corrections}
    if not corrected:
        return items
    dropped = {story.id for story in corrected.values() if _is_dropped(index, story, get_query)}
    result: T = _correct(items, corrected, dropped)
    return result


def _is_dropped(index: Index, story: Story, get_query: Callable[[], Node]) -> bool:
    kinds = {correction.kind for correction in story.corrections}
    if kinds & {"hide", "promotion"}:
        return True
    if kinds == {"add-person"}:
        return False
    return not index.search(Search(all_of(get_query(), Exact("id", story.id)), limit=0, deduplicated=False)).total


def _story_id(item: Any) -> str:
    """The story that a dataclass shows, if any. Quotations and alerts call it `story`."""
    if isinstance(item, DigestEvent):
        return item.lead.id
    if not hasattr(item, "url"):
        return ""
    return str(item.story if hasattr(item, "story") else item.id)


def _story_ids(item: Any) -> Iterator[str]:
    if isinstance(item, tuple):
        for part in item:
            yield from _story_ids(part)
    elif is_dataclass(item):
        if story_id := _story_id(item):
            yield story_id
        yield from _story_ids(tuple(getattr(item, field.name) for field in fields(item)))


def _correct(item: Any, corrected: dict[str, Story], dropped: set[str]) -> Any:
    """Return the item with the corrections applied, or None if it is left out."""
    if isinstance(item, tuple):
        parts = (_correct(part, corrected, dropped) for part in item)
        return tuple(part for part in parts if part is not None)
    if not is_dataclass(item) or isinstance(item, type):
        return item
    story = corrected.get(_story_id(item))
    if story and (story.id in dropped or (isinstance(item, CreditedQuote) and story.evidence is None)):
        return None
    values = {field.name: _correct(getattr(item, field.name), corrected, dropped) for field in fields(item)}
    if story:
        removed = {person.name for person in without_corrections(story).people}
        removed -= {person.name for person in story.people}
        for field in values.keys() & _NAME_FIELDS:
            values[field] = tuple(name for name in values[field] if name not in removed)
    if isinstance(item, Section):
        entries = tuple(entry for entry in values["entries"] if _still_names(entry, item.id, corrected))
        if item.entries and not entries:
            return None
        values |= {"entries": entries, "total": item.total - len(item.entries) + len(entries)}
    return replace(item, **values)


def _still_names(entry: DigestEntry, person_id: str, corrected: dict[str, Story]) -> bool:
    story = corrected.get(entry.id)
    return story is None or any(person.id == person_id for person in story.people)
