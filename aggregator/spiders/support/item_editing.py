"""Calls the method `edit_item` of a site, in crawls, checks and tests."""

import traceback
from collections.abc import Callable
from pathlib import Path

from scrapy import Request
from scrapy.http import HtmlResponse

from aggregator.model import Page
from aggregator.pipeline.item import Item

ItemEditor = Callable[[Item, HtmlResponse], object]


def run_item_editor(
    edit_item: ItemEditor, item: Item, report: Callable[[str], None], request: Request | None = None
) -> None:
    """Let a site edit the item of a page that it has served. A failure is only reported, so that no story is lost."""
    if not item.is_from_page:
        return
    result = None
    try:
        result = edit_item(item, to_response(item.page, request))
    except Exception as error:  # noqa: BLE001 - a selector may meet any page
        frame = traceback.extract_tb(error.__traceback__)[:2][-1]  # that of the method, unless the call itself failed
        place = f"{Path(frame.filename).name}, line {frame.lineno}"
        report(f"edit_item raised {type(error).__name__} at {place}, so its further values are missing; fix that line")
    if item.state.fields:
        item.state.has_raw_values = False
    if result is not None and result is not item:
        report(f"edit_item returned a {type(result).__name__}; make it an ordinary method that only edits the item")


def to_response(page: Page, request: Request | None = None) -> HtmlResponse:
    """Return a page as a response, for selectors."""
    return HtmlResponse(page.url, page.status, page.headers, page.body, request=request or Request(page.url))
