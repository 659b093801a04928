"""Makes Scrapy's feed exports (`-O`, `-o` and FEEDS) write the same fields as `aggregator export`."""

import csv
import re
from collections.abc import Iterable
from operator import attrgetter
from typing import Any, Final, TextIO

from scrapy.exporters import CsvItemExporter, XmlItemExporter

from aggregator.pipeline.exporting.exports import story_to_cells, story_to_dict
from aggregator.pipeline.items.item import Item
from aggregator.utils.spreadsheet import escape_formula, format_csv_row

_INVALID_IN_XML = re.compile(r"[^\t\n\r -\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_get_quoting_rules = attrgetter("delimiter", "quoting", "quotechar", "doublequote", "escapechar")


class _RowWriter:
    """Stands in for a `csv.writer`, and quotes the same cells as `aggregator export`."""

    def __init__(self, stream: TextIO, line_end: str) -> None:
        self._stream = stream
        self._line_end = line_end

    def writerow(self, values: Iterable[object]) -> None:
        cells = ["" if value is None else str(value) for value in values]
        self._stream.write(format_csv_row(cells, self._line_end))

    def writerows(self, rows: Iterable[Iterable[object]]) -> None:
        for row in rows:
            self.writerow(row)


class StoryCsvExporter(CsvItemExporter):
    """A row for each story, as in a CSV file of `aggregator export`. Other items have their usual columns."""

    csv_writer: Any

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        dialect = self.csv_writer.dialect
        if _get_quoting_rules(dialect) == _get_quoting_rules(csv.excel):  # a project may have chosen its own
            self.csv_writer = _RowWriter(self.stream, dialect.lineterminator)

    def export_item(self, item: Any) -> None:
        if isinstance(item, Item) and item.story:
            item = {name: escape_formula(text) for name, text in story_to_cells(item.story).items()}
        super().export_item(item)


class StoryXmlExporter(XmlItemExporter):
    """An element for each field that a story has. Other items are exported as usual."""

    def export_item(self, item: Any) -> None:
        if isinstance(item, Item) and item.story:
            item = _prepare_for_xml(story_to_dict(item.story))
        super().export_item(item)


def _prepare_for_xml(fields: dict[str, Any]) -> Any:
    """Return a story's fields cleaned for an XML export, with `author_urls` turned into a list.

    It must be a list because the names of authors are not valid element names.
    """
    author_urls = [{"name": name, "url": url} for name, url in fields["author_urls"].items()]
    return _clean(fields | {"author_urls": author_urls})


def _clean(value: Any) -> Any:
    """Remove empty fields, and characters that XML cannot represent."""
    if isinstance(value, dict):
        return {name: _clean(inner) for name, inner in value.items() if inner not in (None, [], "")}
    if isinstance(value, list):
        return [_clean(inner) for inner in value]
    return _INVALID_IN_XML.sub("", value) if isinstance(value, str) else value


EXPORTERS: Final = {"csv": f"{__name__}.StoryCsvExporter", "xml": f"{__name__}.StoryXmlExporter"}
