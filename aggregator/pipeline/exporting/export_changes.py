"""Finds what a copy of the export lacks, and writes that as JSON Lines or CSV.

It compares checksums of the exported records, so the index keeps nothing for it. A write that one scan doesn't see yet
is found by the next, whoever made it and when. That includes a restore, and values that are computed on reading.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from hashlib import blake2b
from pathlib import Path
from typing import Literal

from aggregator.index import Index
from aggregator.index.query.nodes import Everything, Node
from aggregator.model import Story
from aggregator.pipeline.exporting import exports
from aggregator.utils import jsonlines
from aggregator.utils.spreadsheet import escape_formula, format_csv_row

ChangeFormat = Literal["jsonl", "csv"]
COLUMNS = ("deleted", *exports.EXPORT_FIELDS, "custom")  # `deleted` is first, because new fields go at the end
CHECKSUM_BYTES = 8

# Other programs have a field `deleted` too, so it takes our id or our columns to recognise a file.
_FILE_START = re.compile(
    rb'\{"deleted": ?(true|false), ?"id": ?"[0-9a-f]{32}"(\}|, ?"url": ?"[^"]*", ?"canonical_url")'
    rb"|deleted,id,url,canonical_url,kind,"
)


@dataclass(frozen=True, slots=True)
class RecordChange:
    """A story that the copy lacks or has in another form. Without a story, the copy must delete the id.

    json_line: the story as the full export has it. checksum: that of this line.
    """

    id: str
    story: Story | None = None
    json_line: str = ""
    checksum: str = ""


def find_changes(index: Index, query: Node, known: Mapping[str, str]) -> Iterator[RecordChange]:
    """Yield each id at most once. The deletions come last, and only after a complete scan. It only reads the index.

    known: the checksum of each story in the copy, by id. The caller may update it meanwhile.
    Call `require_whole_index` first. Raises IndexUnavailable.
    """
    unseen = dict(known)
    for story in index.scan(query):
        (line,) = exports.json_lines([story])
        checksum = blake2b(line.encode(), digest_size=CHECKSUM_BYTES).hexdigest()
        if unseen.pop(story.id, None) != checksum:
            yield RecordChange(story.id, story, line, checksum)
    for id in sorted(unseen):
        yield RecordChange(id)


def find_deletions(index: Index, known: Mapping[str, str]) -> list[RecordChange]:
    """Return only the deletions of the stories that no export has any more, whatever its filters."""
    return [change for change in find_changes(index, Everything(), known) if change.story is None]


def format_changes(changes: Iterable[RecordChange], file_format: ChangeFormat) -> Iterator[str]:
    """Yield the lines of a file of changes. A table always has the column `custom`, so that all files have the same."""
    if file_format == "csv":
        yield format_csv_row(COLUMNS)
        yield from map(_format_csv_line, changes)
    else:
        yield from map(_format_json_line, changes)


def is_change_file(path: Path) -> bool:
    """Return whether a file begins like those of `format_changes`. Raises OSError."""
    with path.open("rb") as file:
        return _FILE_START.match(file.readline(jsonlines.MAX_LINE_BYTES)) is not None


def _format_json_line(change: RecordChange) -> str:
    if change.story is None:
        return jsonlines.dump({"deleted": True, "id": change.id}) + "\n"
    return '{"deleted": false, ' + change.json_line.removeprefix("{")


def _format_csv_line(change: RecordChange) -> str:
    cells = exports.story_to_cells(change.story) if change.story else {"id": change.id}
    cells["deleted"] = str(change.story is None)
    return format_csv_row(escape_formula(cells.get(name, "")) for name in COLUMNS)
