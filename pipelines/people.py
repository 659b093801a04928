"""Tags each story with the people in it. A search by celebrity looks for these tags.

aggregator/people/tagger.py finds the names, and decides whom the story is about and whom it only mentions.
"""

from dataclasses import replace
from functools import cached_property

from aggregator.config import Config
from aggregator.model import Story
from aggregator.people.tagger import Tagger, current_gazetteer, tagger
from aggregator.reading import Note, Reading
from aggregator.stage import ReadStage


class People(ReadStage):
    """Find the celebrities in the title and body, their roles, and the names of unknown people."""

    computes = ("people", "mentions", "names")  # from the story alone; delete this if the stage reads the page

    def __init__(self, config: Config) -> None:
        """Load the gazetteer, which is the list of people. Raises BadGazetteer if that fails."""
        super().__init__(config)
        current_gazetteer(config.people_file)

    @cached_property
    def _tagger(self) -> Tagger:
        return tagger(self.config.people_file)  # built on first use, to save `aggregator doctor` 0.2 s

    @classmethod
    def prepare(cls, config: Config) -> None:
        """Load the gazetteer, and tag a sample so that the lazily built tables are ready for the first story."""
        tagger(config.people_file).tag("#Whoever", "Elton John and Ida Umberquill, 34, sang.")

    def retag(self, story: Story) -> Story:
        """Tag a stored story again. This needs no page."""
        tagging = self._tagger.tag_story(story)
        return replace(story, people=tagging.people, mentions=tagging.mentions, names=tagging.names)

    def process(self, reading: Reading) -> Story:
        """Tag the story, and add notes on rejected and unknown names. A story without known people is kept too."""
        story = reading.story
        tagging = self._tagger.tag_story(story)
        for rejected in tagging.rejected:
            candidates = ", ".join(self._tagger.gazetteer.person(person_id).name for person_id in rejected.candidates)
            reason = f"{rejected.why} (could be {candidates})" if candidates else rejected.why
            location = f"{rejected.field} {rejected.start}"
            reading.notes.append(Note("people", rejected.text, location, 0.0, False, reason))
        for mention in tagging.places:  # mentions of people who are not in the gazetteer
            location = f"{mention.field} {mention.start}"
            reading.notes.append(Note("names", mention.text, location, mention.confidence, True, mention.rule))
        return replace(story, people=tagging.people, mentions=tagging.mentions, names=tagging.names)
