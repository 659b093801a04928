"""Compares the stories that a page gives with its archived values and with those of the present selectors."""

from collections.abc import Mapping
from concurrent.futures import Future
from dataclasses import dataclass
from typing import Any

from aggregator.drops import Drop
from aggregator.model import Page, Story
from aggregator.pipeline.exporting.exports import EXPORT_FIELDS, story_to_dict
from aggregator.pipeline.workers.pool import ReaderPool, UnreadablePage

IMPLIED_FIELDS = frozenset({"published_source", "published_precision"})  # by a selector for `published`


@dataclass(frozen=True, slots=True)
class PageDifference:
    """How the story of a page changes with the present selectors.

    fields: the old and the new value of each selected field that differs, as an export has them.
    problem: why the page gives no story with the new values, if it doesn't.
    """

    url: str
    fields: Mapping[str, tuple[Any, Any]]
    problem: str = ""


def compare_readings(pool: ReaderPool, old_page: Page, new_page: Page) -> PageDifference | None:
    """Return None if both give the same story, or none. No item pipeline runs. Raises BadSetting."""
    futures = pool.submit(old_page), pool.submit(new_page)
    (old, _), (new, problem) = map(_wait_for_fields, futures)
    if old == new:
        return None
    if problem:
        return PageDifference(new_page.url, {}, problem)
    selected = {*old_page.spider_values, *new_page.spider_values}
    changed = [name for name in (*EXPORT_FIELDS, "custom") if name in selected and old.get(name) != new.get(name)]
    fields = {name: (old.get(name), new.get(name)) for name in changed if name not in IMPLIED_FIELDS}
    return PageDifference(new_page.url, fields) if fields else None


def _wait_for_fields(future: Future[Story]) -> tuple[dict[str, Any], str]:
    """Return the fields of a story, or else why the page gives none."""
    try:
        return story_to_dict(future.result()), ""
    except Drop as drop:
        return {}, drop.reason
    except UnreadablePage as error:
        return {}, str(error)
