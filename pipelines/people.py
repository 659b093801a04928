"""Finds whom the story is about."""

from dataclasses import replace
from functools import cached_property

from aggregator.config import Config
from aggregator.model import Story
from aggregator.people.tagger import Tagger, known, tagger
from aggregator.reading import Note, Reading
from aggregator.stage import ReadStage


class People(ReadStage):
    """Find the celebrities in title and body, their roles, and the names of unknown people."""

    def __init__(self, config: Config) -> None:
        """Raises BadGazetteer if the people cannot be read."""
        super().__init__(config)
        known(config.people_file)

    @cached_property
    def _tagger(self) -> Tagger:
        return tagger(self.config.people_file)  # takes 0.2 s, which `aggregator doctor` need not wait for

    @classmethod
    def prepare(cls, config: Config) -> None:
        """Loads everybody who is known, and makes the tables that the first names of a story need."""
        tagger(config.people_file).tag("#Whoever", "Elton John and Ida Umberquill, 34, sang.")

    def retag(self, story: Story) -> Story:
        """Needs only the title, the body, the extra text, the language and the authors."""
        tagging = self._tagger.tag_story(story)
        return replace(story, people=tagging.people, mentions=tagging.mentions, names=tagging.names)

    def process(self, reading: Reading) -> Story:
        """Drops nothing. A story about nobody who is known is stored, too."""
        story = reading.story
        tagging = self._tagger.tag_story(story)
        for left in tagging.rejected:
            names = ", ".join(self._tagger.gazetteer.person(slug).name for slug in left.candidates)
            why = f"{left.why} (could be {names})" if names else left.why
            reading.notes.append(Note("people", left.text, f"{left.field} {left.start}", 0.0, False, why))
        for place in tagging.places:
            where = f"{place.field} {place.start}"
            reading.notes.append(Note("names", place.text, where, place.confidence, True, place.rule))
        return replace(story, people=tagging.people, mentions=tagging.mentions, names=tagging.names)
