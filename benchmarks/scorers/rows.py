"""Reads the scorers' files, which are JSON Lines. A mistake in a file ends the command with a message."""

import gzip
import sys
import zlib
from collections import Counter
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from pydantic import AwareDatetime, BaseModel, ConfigDict, ValidationError

from aggregator.utils import jsonlines


class ScorerRow(BaseModel):
    """An object in a file. Unknown fields are ignored, and an id may be a number."""

    model_config = ConfigDict(frozen=True, coerce_numbers_to_str=True)


class StoryRow(ScorerRow):
    """A story to group or to search. site: its domain. source: the name of its outlet."""

    id: str
    title: str
    text: str = ""
    url: str
    site: str
    source: str = ""
    published: AwareDatetime

    def to_record(self) -> dict[str, Any]:
        """Return the story in the format of `aggregator index add`."""
        return {
            "title": self.title,
            "body": self.text,
            "url": self.url,
            "site": self.site,
            "publisher": self.source,
            "published": self.published.isoformat(),
            "language": "en",
        }


def read_rows[RowT: ScorerRow](path: Path, row_type: type[RowT]) -> list[RowT]:
    """Return the rows of a file in which all lines have the same format."""
    return [parse_row(fields, row_type, place) for place, fields in read_objects(path).items()]


def read_objects(path: Path) -> dict[str, Mapping[str, Any]]:
    """Return the objects of a file by their place, such as "labels.jsonl, line 3". A .gz file is decompressed."""
    open_file: Any = gzip.open if path.suffix == ".gz" else open
    try:
        with open_file(path, "rb") as file:
            lines = list(jsonlines.load(file))
    except (OSError, EOFError, zlib.error) as error:
        reason = getattr(error, "strerror", None) or error
        sys.exit(f"Could not read {path}: {reason}.")
    if not lines:
        sys.exit(f"{path} is empty. See --help for its format.")
    objects = {}
    for line in lines:
        if line.fields is None:
            sys.exit(f"{path}: {line.error}.")
        objects[f"{path}, line {line.number}"] = line.fields
    return objects


def parse_row[RowT: ScorerRow](fields: Mapping[str, Any], row_type: type[RowT], place: str) -> RowT:
    """Check an object against its format. place: where it is, for the error message."""
    try:
        return row_type.model_validate(fields)
    except ValidationError as error:
        problem = error.errors()[0]
        field = ".".join(map(str, problem["loc"]))
        sys.exit(f"{place}: {field}: {problem['msg']}. See --help for the format.")


def require_unique_ids(ids: Iterable[str], path: Path) -> None:
    """Exit if two rows of a file have the same id."""
    for id, count in Counter(ids).items():
        if count > 1:
            sys.exit(f"{path} has the id {id!r} {count} times. Give each line an id of its own.")


def require_known_ids(ids: Iterable[str], known: Iterable[str], place: str, among: str) -> None:
    """Exit if an id is unknown, because it would silently change the figures. among: says what the known ids are."""
    if unknown := set(ids).difference(known):
        sys.exit(f"{place}: the id {min(unknown)!r} is not among {among}. Correct or remove it.")
