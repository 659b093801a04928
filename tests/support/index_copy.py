"""Copies of a filled index, which are several times faster to make than to fill."""

import shutil
from contextlib import AbstractContextManager, closing
from pathlib import Path

from aggregator.index import Index, open_index


def open_index_copy(source: Path, target: Path) -> AbstractContextManager[Index]:
    """Copy an embedded index and open the copy, for use in a `with` statement."""
    return closing(open_index(f"embedded:{shutil.copytree(source, target)}"))
