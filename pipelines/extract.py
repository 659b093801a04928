"""Extracts title, authors and body with trafilatura.

aggregator/reading/extract.py takes the headline, the byline, the body, the pictures and the outlet's notices in turn.
trafilatura is called in aggregator/reading/trafilatura_adapter.py.
"""

from aggregator.model import Story
from aggregator.reading import Reading
from aggregator.reading.extract import extract
from aggregator.stage import ReadStage


class Extract(ReadStage):
    """Extract everything except the dates."""

    def process(self, reading: Reading) -> Story:
        """Return the story in the page. With OBEY_NOINDEX, raises NoIndex for a page that is marked `noindex`."""
        return extract(reading, honours_noindex=self.config.obey_noindex)
