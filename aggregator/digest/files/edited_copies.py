"""Keeps what somebody has written into the file of a digest, before that file is replaced."""

import os
from dataclasses import replace
from itertools import count
from pathlib import Path

from aggregator.digest.files.sources import FileSource, save_source, source_path
from aggregator.utils.files import open_replacement, report_write_errors


def save_edited_copy(digest_dir: Path, path: Path, source: FileSource) -> Path:
    """Copy a file to NAME.edited.EXT with its permissions, and return that path. Raises BadInput.

    An earlier copy is never replaced, so the next ones are NAME.edited-2.EXT and so on.
    """
    copy = _find_free_name(path)
    if record := source_path(digest_dir, copy):  # first, so that no takedown finds the copy without its record
        save_source(record, replace(source, is_edited_copy=True))
    with report_write_errors(copy), open_replacement(copy, mode=0o600) as file:
        file.write(path.read_bytes())
        Path(file.name).chmod(path.stat().st_mode & 0o777)
    return copy


def _find_free_name(path: Path) -> Path:
    labels = ("edited" if number == 1 else f"edited-{number}" for number in count(1))
    candidates = (path.with_stem(f"{path.stem}.{label}") for label in labels)
    return next(candidate for candidate in candidates if not os.path.lexists(candidate))
