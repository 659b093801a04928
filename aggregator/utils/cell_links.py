"""The links and merged cells of a workbook. openpyxl only reads them if it loads every cell into memory."""

import posixpath
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import IO, Self
from zipfile import ZipFile

from lxml import etree

CellLinks = dict[str, str]  # the target of each cell that has one, by its reference, such as "B2"

_HYPERLINK_FORMULA = re.compile(r'\s*HYPERLINK\(\s*"([^"]+)"\s*[,;)]', re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class SheetDetails:
    """What the XML of a sheet says besides the values of its cells. merged_ranges: such as "C2:C4"."""

    links: CellLinks = field(default_factory=dict)
    merged_ranges: list[str] = field(default_factory=list)


class LinkedText(str):
    """The text of a cell that is a link."""

    target: str

    def __new__(cls, text: str, target: str) -> Self:
        """Create a string that also carries a link.

        target: an http or https URL.
        """
        linked = super().__new__(cls, text)
        linked.target = target
        return linked


def with_link(text: str, target: str | None) -> str:
    """Return a LinkedText if the target is a web address, or else the plain text."""
    if target and target.lower().startswith(("http://", "https://")):
        return LinkedText(text, target)
    return text


def read_sheet_details(book: IO[bytes]) -> dict[str, SheetDetails]:
    """Return the links and merged cells of each sheet of an .xlsx file, by the sheet's name.

    Raises BadZipFile, KeyError or XMLSyntaxError.
    """
    with ZipFile(book) as file:
        workbook = next((name for name in file.namelist() if name.endswith("/workbook.xml")), None)
        if workbook is None:
            return {}
        targets = _relationships(file, workbook)
        details = {}
        for sheet in _elements(file, workbook, "sheet"):
            part = posixpath.join("/", posixpath.dirname(workbook), targets[_relationship_id(sheet)])
            details[sheet.get("name", "")] = _read_details(file, posixpath.normpath(part).lstrip("/"))
        return details


def _read_details(file: ZipFile, part: str) -> SheetDetails:
    targets = _relationships(file, part)
    links = {}
    merged_ranges = []
    for element in _elements(file, part, "row", "hyperlink", "mergeCell"):
        if etree.QName(element).localname == "mergeCell":
            merged_ranges.append(element.get("ref", ""))
        for formula in element.iter("{*}f"):
            cell = formula.getparent()
            if cell is not None and (match := _HYPERLINK_FORMULA.match(formula.text or "")):
                links[cell.get("r", "")] = match[1]
        if target := targets.get(_relationship_id(element)):
            first_cell = element.get("ref", "").partition(":")[0]  # a range is a merged cell
            links[first_cell] = target
    return SheetDetails(links, merged_ranges)


def _relationships(file: ZipFile, part: str) -> dict[str, str]:
    """Return the targets that a part of an .xlsx file refers to, by relationship id."""
    folder, name = posixpath.split(part)
    listing = f"{folder}/_rels/{name}.rels"
    if listing not in file.namelist():
        return {}
    return {element.get("Id", ""): element.get("Target", "") for element in _elements(file, listing, "Relationship")}


def _relationship_id(element: etree._Element) -> str:
    return next((str(value) for name, value in element.attrib.items() if str(name).endswith("}id")), "")


def _elements(file: ZipFile, part: str, *names: str) -> Iterator[etree._Element]:
    """Stream the elements with these names, in any namespace."""
    with file.open(part) as source:
        tags = [f"{{*}}{name}" for name in names]
        for _, element in etree.iterparse(source, tag=tags, resolve_entities=False, huge_tree=True):
            yield element
            element.clear()
