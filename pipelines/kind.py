"""Decides whether the page is a story, of which kind, and what it is about.

aggregator/reading/kind/kinds.py drops a page that is no story, such as a listing or a login wall.
aggregator/happenings/labels.py then finds the topics of the headline, such as a wedding.
"""

from dataclasses import replace

from aggregator.happenings.labels import label_happenings
from aggregator.model import Story
from aggregator.reading import Reading
from aggregator.reading.kind.kinds import classify_page
from aggregator.stage import ReadStage


class Kind(ReadStage):
    """Set the story's kind, happenings and promotion, and drop pages that are not stories."""

    def process(self, reading: Reading) -> Story:
        """Return the story with its kind and topics. Raises Drop for another page, such as a listing."""
        return label_happenings(replace(reading.story, kind=classify_page(reading)))
