"""The stages that read a page: from its bytes to a dated story with its people. They change nothing outside of it."""

from collections.abc import Sequence
from importlib.util import find_spec
from typing import Self

from aggregator.claims.stage import Claims
from aggregator.config import Config, project
from aggregator.drops import Drop, LedHome, Refused, SoftError
from aggregator.errors import REFUSALS
from aggregator.model import Page, Story
from aggregator.reading import Reading, headline
from aggregator.reading.stage import ReadStage
from aggregator.text.urls import is_home


class Line:
    """Runs the reading stages in order."""

    def __init__(self, stages: Sequence[ReadStage]) -> None:
        self._stages = stages

    @classmethod
    def of(cls, config: Config) -> Self:
        """The stages of READ_STAGES. Raises BadSetting if one cannot be imported.

        A project of a release without `pipelines/claims.py` cannot name that stage, so it comes last there.
        """
        stages = [project.load(path, "READ_STAGES")(config) for path in config.read_stages]
        return cls(stages if find_spec("pipelines.claims") else [*stages, Claims(config)])

    def read(self, page: Page) -> Reading:
        """Read a page. If the site does not let programs read the story, only its headline.

        Raises Drop if it is no story.
        """
        try:
            if page.status in REFUSALS:
                raise Refused(f"{page.url}: answered {page.status}, so programs may not read it")
            if is_home(page.url) and page.requested and not is_home(page.requested):
                raise LedHome(f"{page.requested}: leads to the home page; nothing to do unless it lasts")
            found = self._staged(Reading.open(page))
            if page.headline and headline.is_untold(found, page.headline):
                raise SoftError(f"{page.url}: tells nothing of its headline; nothing to do unless it lasts")
            return found
        except Drop as drop:
            if page.headline is None or not headline.stands_in(page, drop):
                raise
            return self._staged(headline.reading(page, page.headline))

    def told(self, story: Story) -> Story:
        """A story that another program has read, with what the stages find in its title and body."""
        return self._staged(headline.told(story)).story

    def _staged(self, reading: Reading) -> Reading:
        try:
            for stage in self._stages:
                reading.story = stage.process(reading)
        except Drop as drop:
            drop.read = reading.story
            raise
        return reading

    def retag(self, story: Story) -> Story:
        """A stored story, with what the stages find again in its title and body."""
        for stage in self._stages:
            story = stage.retag(story)
        return story
