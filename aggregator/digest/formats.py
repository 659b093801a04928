"""The formats in which the command writes a digest, and in which the web pages offer it."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal

Format = Literal["html", "markdown", "text", "json", "atom", "csv"]


@dataclass(frozen=True, slots=True)
class FileFormat:
    """A file format in which a digest can be written.

    The web pages show its `title`. Our files end in `suffix`, and a user's file may also end in `other_suffixes`.
    """

    title: str
    media_type: str
    suffix: str
    other_suffixes: tuple[str, ...] = ()


FILE_FORMATS: Mapping[Format, FileFormat] = {
    "html": FileFormat("HTML", "text/html", ".html", (".htm",)),
    "markdown": FileFormat("Markdown", "text/markdown", ".md", (".markdown",)),
    "text": FileFormat("Plain text", "text/plain", ".txt", (".text",)),
    "json": FileFormat("JSON", "application/json", ".json"),
    "atom": FileFormat("Atom", "application/atom+xml", ".atom", (".xml",)),
    "csv": FileFormat("CSV", "text/csv", ".csv"),
}


def find_format(suffix: str) -> Format | None:
    """Return the format of files with a suffix such as ".md", or None if a digest has no such format."""
    for form, file_format in FILE_FORMATS.items():
        if suffix.lower() in (file_format.suffix, *file_format.other_suffixes):
            return form
    return None
