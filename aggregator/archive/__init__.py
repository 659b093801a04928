"""Stores every fetched page unchanged, in WARC files."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.archive.runs import ArchiveWriter as ArchiveWriter
else:
    from aggregator.moved import names_of

    __getattr__ = names_of("aggregator.archive.runs")
