"""Decides whether the page is a story, and of which kind."""

from dataclasses import replace

from aggregator.model import Story
from aggregator.reading import Reading
from aggregator.reading.kind.kinds import classify_page
from aggregator.stage import ReadStage


class Kind(ReadStage):
    """Set the story's kind, and drop pages that are not stories."""

    def process(self, reading: Reading) -> Story:
        """Raises Drop."""
        return replace(reading.story, kind=classify_page(reading))
