"""Stores every fetched page unchanged, in WARC files."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.pipeline.archive.runs import ArchiveWriter as ArchiveWriter
else:
    from aggregator.utils.imports import first_used

    __getattr__ = first_used(__name__, {"ArchiveWriter": "runs"})
