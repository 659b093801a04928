"""Stories for Scrapy's feed exports: `-O`, `-o` and FEEDS write what `aggregator export` writes."""

import re
from typing import Any, Final

from itemadapter import ItemAdapter
from itemadapter.adapter import DictAdapter
from scrapy.exporters import CsvItemExporter, XmlItemExporter

from aggregator.pipeline.exports import cell, cells, record
from aggregator.pipeline.item import Item

_UNWRITABLE = re.compile(r"[^\t\n\r -\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")  # XML has no way to write these


class Exported(DictAdapter):
    """Shows an item of the line to Scrapy as the fields of its story; before it is read, as those of its page."""

    def __init__(self, item: Item) -> None:
        page = item.page
        unread = {"url": page.url, "site": page.site, "fetched": page.fetched.isoformat(), "status": page.status}
        super().__init__(record(item.story) if item.story else unread)

    @classmethod
    def is_item(cls, item: Any) -> bool:
        return isinstance(item, Item)

    @classmethod
    def is_item_class(cls, item_class: type) -> bool:
        return issubclass(item_class, Item)


class Csv(CsvItemExporter):
    """A row for each story, as in a CSV file of `aggregator export`. Other items are written as Scrapy does."""

    def export_item(self, item: Any) -> None:
        if isinstance(item, Item) and item.story:
            item = {name: cell(text) for name, text in cells(item.story).items()}
        super().export_item(item)


class Xml(XmlItemExporter):
    """An element for each field that a story has. Other items are written as Scrapy does."""

    def export_item(self, item: Any) -> None:
        super().export_item(_elements(record(item.story)) if isinstance(item, Item) and item.story else item)


def _elements(fields: dict[str, Any]) -> dict[str, Any]:
    """The fields without those that are empty. Names of authors are no names of elements."""
    pages = [{"name": name, "url": url} for name, url in fields["author_urls"].items()]
    found: dict[str, Any] = _written(fields | {"author_urls": pages})
    return found


def _written(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _written(inner) for name, inner in value.items() if inner not in (None, [], "")}
    if isinstance(value, list):
        return [_written(inner) for inner in value]
    return _UNWRITABLE.sub("", value) if isinstance(value, str) else value


EXPORTERS: Final = {"csv": f"{__name__}.{Csv.__name__}", "xml": f"{__name__}.{Xml.__name__}"}
ItemAdapter.ADAPTER_CLASSES = (Exported, *ItemAdapter.ADAPTER_CLASSES)
