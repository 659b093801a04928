"""Takes a fetched page to the index: the stages, the worker processes that extract stories, crawls and replays."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.pipeline.read_stages import ReadPipeline as ReadPipeline
else:
    from aggregator.moved import names_of

    __getattr__ = names_of("aggregator.pipeline.read_stages")
