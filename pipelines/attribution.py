"""Finds the outlets that a story credits.

That begins in aggregator/attribution/attributor.py.
"""

from dataclasses import replace
from functools import cache

from aggregator.attribution import Attributor, load
from aggregator.config import Config
from aggregator.model import Story
from aggregator.reading import Reading
from aggregator.stage import ReadStage


class Attribution(ReadStage):
    """Find the outlets that the story credits for a claim, a quotation or a post."""

    computes = ("attributions",)  # from the story alone; delete this if the stage reads the page

    def __init__(self, config: Config) -> None:
        super().__init__(config)
        self._attributor = _attributor()

    @classmethod
    def prepare(cls, config: Config) -> None:
        """Load the table of outlets."""
        _attributor()

    def process(self, reading: Reading) -> Story:
        """Return the story with its credits. A story without any is kept too."""
        story = reading.story
        return replace(story, attributions=self._attributor.attributions(story.title, story.body, story.canonical_url))


@cache
def _attributor() -> Attributor:
    return Attributor(load())
