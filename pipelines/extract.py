"""Extracts title, authors and body with trafilatura."""

from aggregator.model import Story
from aggregator.reading import Reading
from aggregator.reading.extract import extract
from aggregator.stage import ReadStage


class Extract(ReadStage):
    """Extract everything except the dates."""

    def process(self, reading: Reading) -> Story:
        """Raises NoIndex."""
        return extract(reading, honours_noindex=self.config.obey_noindex)
