"""The formats in which the command writes a digest, and in which the web pages offer it."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

Format = Literal["html", "markdown", "text", "json", "atom", "csv"]
DATA_FORMATS: tuple[Format, ...] = ("json", "csv")  # programs read these, and people the others


@dataclass(frozen=True, slots=True)
class FileFormat:
    """A file format in which a digest can be written.

    The web pages show its `title`. Our files end in `suffix`, and a user's file may also end in `other_suffixes`.
    Its template escapes every value if it has a `markup`. That has no default, so that a new format can't forget it.
    """

    title: str
    media_type: str
    suffix: str
    other_suffixes: tuple[str, ...] = ()
    markup: Literal["html", "xml"] | None = field(kw_only=True)


FILE_FORMATS: Mapping[Format, FileFormat] = {
    "html": FileFormat("HTML", "text/html", ".html", (".htm",), markup="html"),
    "markdown": FileFormat("Markdown", "text/markdown", ".md", (".markdown",), markup=None),
    "text": FileFormat("Plain text", "text/plain", ".txt", (".text",), markup=None),
    "json": FileFormat("JSON", "application/json", ".json", markup=None),
    "atom": FileFormat("Atom", "application/atom+xml", ".atom", (".xml",), markup="xml"),
    "csv": FileFormat("CSV", "text/csv", ".csv", markup=None),
}


def find_format(suffix: str) -> Format | None:
    """Return the format of files with a suffix such as ".md", or None if a digest has no such format."""
    for form, file_format in FILE_FORMATS.items():
        if suffix.lower() in (file_format.suffix, *file_format.other_suffixes):
            return form
    return None
