"""The stage that judges a story. `pipelines/claims.py` names it; projects without that file get it all the same."""

from dataclasses import replace

from aggregator.claims.judge import main_claim
from aggregator.model import Claim, Story
from aggregator.people.spelling.language import language_of
from aggregator.reading import Reading
from aggregator.reading.stage import ReadStage

NO_CLAIM = ("quiz", "horoscope")  # kinds of stories that claim nothing


class Claims(ReadStage):
    """Judge on whose word the main claim of the story rests, if the story is in English."""

    def process(self, reading: Reading) -> Story:
        """Drops nothing."""
        return self.retag(reading.story)

    def retag(self, story: Story) -> Story:
        """Needs only the title, the body, the credits, the language and the kind."""
        return label_story(story)


def label_story(story: Story) -> Story:
    """The story with its main claim analysed."""
    return replace(story, main_claim=_claim(story))


def _claim(story: Story) -> Claim | None:
    if story.kind in NO_CLAIM:
        return Claim("opinion", "none")
    is_english = (story.language or "en")[:2] == "en" and language_of(f"{story.title}\n{story.body}") == "en"
    return main_claim(story.title, story.body, credits=story.attributions) if is_english and story.title else None
