"""Extracts when the story was published and updated. dateparser parses the printed dates.

aggregator/reading/dates/dates.py chooses among the dates that the page declares and prints.
"""

from aggregator.model import Story
from aggregator.reading import Reading
from aggregator.reading.dates.dates import extract_dates
from aggregator.stage import ReadStage


class Date(ReadStage):
    """Set the story's dates."""

    def process(self, reading: Reading) -> Story:
        """Return the story with its dates in UTC. A story without a date is kept too."""
        return extract_dates(reading)
