"""Calls the method `edit_item` of a site, in crawls, checks and tests."""

import traceback
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from scrapy import Request
from scrapy.http import HtmlResponse

from aggregator.model import Page
from aggregator.pipeline.items.item import Item, ItemState

ItemEditor = Callable[[Item, HtmlResponse], object]


def run_item_editor(
    edit_item: ItemEditor, item: Item, report: Callable[[str], None], request: Request | None = None
) -> Item:
    """Return the item of a served page with the site's values. A failure is only reported, so that no story is lost."""
    if not item.is_from_page:
        return item
    edited = replace(item, state=ItemState(raw_values=None))
    result = None
    try:
        result = edit_item(edited, to_response(item.page, request))
    except Exception as error:  # noqa: BLE001 - a selector may meet any page
        frame = traceback.extract_tb(error.__traceback__)[:2][-1]  # that of the method, unless the call itself failed
        place = f"{Path(frame.filename).name}, line {frame.lineno}"
        report(f"edit_item raised {type(error).__name__} at {place}, so its further values are missing; fix that line")
    if result is not None and result is not edited:
        report(f"edit_item returned a {type(result).__name__}; make it an ordinary method that only edits the item")
    return edited if edited.state.fields else item  # an overridden `parse` may still set raw values on an unused item


def to_response(page: Page, request: Request | None = None) -> HtmlResponse:
    """Return a page as a response, for selectors."""
    return HtmlResponse(page.url, page.status, page.headers, page.body, request=request or Request(page.url))
