"""A copy of the stories that follows the files of `export --changes`."""

import csv
import io
import json
import os
import shutil
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest

from aggregator.index import Index
from aggregator.index.query.nodes import Everything
from aggregator.pipeline.exporting import exports
from aggregator.pipeline.exporting.change_folder import ChangeFile, write_changes
from aggregator.pipeline.exporting.export_changes import ChangeFormat

Rows = dict[str, dict[str, Any]]  # by story id


def export_changes(index: Index, folder: Path, file_format: ChangeFormat = "jsonl") -> ChangeFile:
    """Run an export that may delete any number of stories."""
    index.refresh()
    return write_changes(index, Everything(), folder, file_format, lambda question: None)


def list_killed_exports(index: Index, folder: Path, file_format: ChangeFormat = "jsonl") -> list[Path]:
    """Run an export, and return copies of its folder as a kill would have left it, before and after each rename.

    An exception would not do, because the export cleans up after one.
    """
    folders: list[Path] = []
    rename = os.replace

    def copy_around_rename(source: Path, target: Path) -> None:
        folders.append(shutil.copytree(folder, folder.with_name(uuid4().hex)))
        rename(source, target)
        folders.append(shutil.copytree(folder, folder.with_name(uuid4().hex)))

    index.refresh()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(os, "replace", copy_around_rename)
        write_changes(index, Everything(), folder, file_format, lambda question: None)
    return folders


def load_changes(folder: Path, copy: Rows) -> None:
    """Apply the files in order, and delete them."""
    for path in sorted(folder.glob("[0-9]*")):
        rows = parse_rows(path.read_bytes().decode(), path.suffix[1:])
        assert len({row["id"] for row in rows}) == len(rows), "an id occurs twice"
        for row in rows:
            if row.pop("deleted") in (True, "True"):
                assert [name for name in row if row[name]] == ["id"], "a deletion has more than its id"
                del copy[row["id"]]
            else:
                copy[row["id"]] = row
        path.unlink()


def export_all(index: Index, file_format: ChangeFormat = "jsonl") -> Rows:
    """Return the full export."""
    stories = index.scan(Everything())
    lines = exports.csv_lines(stories, has_custom=True) if file_format == "csv" else exports.json_lines(stories)
    return {row["id"]: row for row in parse_rows("".join(lines), file_format)}


def parse_rows(text: str, file_format: str) -> list[dict[str, Any]]:
    if file_format == "csv":
        return list(csv.DictReader(io.StringIO(text, newline="")))
    return [json.loads(line) for line in text.splitlines()]
