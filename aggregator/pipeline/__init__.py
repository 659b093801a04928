"""The way of a page into the index: the stages, the processes that read, and one run of them."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.pipeline.read_stages import Line as Line
else:
    from aggregator.moved import names_of

    __getattr__ = names_of("aggregator.pipeline.read_stages")
