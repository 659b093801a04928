"""Two lenient rules for the later headlines of an event, where a reader prefers a repeat to a miss."""

from aggregator.clusters.words import stems
from aggregator.model import Story

MIN_NEW_WORDS = 2


def has_new_words(story: Story, known_words: set[str]) -> bool:
    """Return whether a headline has enough new words for somebody who watches its event. known_words: stems."""
    return len(stems(story.title) - known_words) >= MIN_NEW_WORDS
