"""Deduplication: computes the fingerprint by which duplicates of a story are found.

A duplicate is kept, not dropped. Once stories are stored, `aggregator.dedupe` compares their fingerprints and sets
`duplicate_of` on the later one; searches then list only the original. The comparison runs after indexing because the
original may come from another crawl or another machine. See "Deduplication" in docs/internals/grouping.md.
"""

from dataclasses import replace

from aggregator.clusters import profile
from aggregator.clusters.duplicates import text_keys
from aggregator.model import Story
from aggregator.people.spelling.language import detect_language
from aggregator.reading import Reading
from aggregator.stage import ReadStage


class Dedupe(ReadStage):
    """Add the story's most distinctive terms (`profile`) and hashes of its body (`keys`)."""

    computes = ("keys", "profile")  # from the story alone; delete this if the stage reads the page

    def process(self, reading: Reading) -> Story:
        """A body of fewer than DUPLICATE_MIN_WORDS words gets no keys, so it is never marked as a duplicate."""
        story = reading.story
        min_words = self.config.duplicate_min_words
        is_long_enough = len(story.body.split(None, min_words)) >= min_words
        language = story.language or detect_language(f"{story.title}\n{story.body}")
        return replace(
            story,
            keys=text_keys(story.body) if is_long_enough else (),
            profile=profile(story.title, story.body, story.people, language),
        )
