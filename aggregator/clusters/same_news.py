"""Tells a copy from a follow-up, which has its own headline and opening above the paragraphs that it reuses."""

from dataclasses import dataclass
from functools import cached_property

from aggregator.clusters.duplicates import NEAR_DUPLICATE, ShingledText, duplicate_probability
from aggregator.clusters.lead import LEAD_CHARS, lead_of
from aggregator.clusters.openings import skip_front_matter
from aggregator.clusters.profiles import MAX_TEXT_CHARS
from aggregator.clusters.words import all_stems, is_negated, stems
from aggregator.happenings.detect import detect_happenings
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.model import HEADLINE
from aggregator.utils.printable import comparison_key
from aggregator.utils.sentences import split_sentences

TOP_CHARS = LEAD_CHARS
CAPTION_CHARS = 450  # room for a caption and the opening below it
MIN_OWN_WORDS = 2  # a single one is usually a synonym or a corrected spelling


@dataclass(frozen=True)
class StoryText(ShingledText):
    """The body of a story, with its headline."""

    title: str = ""

    @cached_property
    def top(self) -> str:
        return lead_of(skip_front_matter(self.original, self.title))

    @cached_property
    def body_stems(self) -> set[str]:
        return all_stems(self.original[:MAX_TEXT_CHARS])


def is_duplicate(first: StoryText, second: StoryText, cosine: float) -> bool:
    """Return whether one text was derived from the other, and neither has news of its own.

    See `duplicate_probability`.
    """
    return duplicate_probability(first, second, cosine) >= NEAR_DUPLICATE and has_same_news(first, second)


def has_same_news(first: StoryText, second: StoryText) -> bool:
    """Return whether a reader of either story misses no news of the other. Use this only for texts that overlap."""
    headline = comparison_key(first.title)
    if headline and headline == comparison_key(second.title):
        return True
    return not adds_news(first, second) and not adds_news(second, first)


def adds_news(story: StoryText, other: StoryText) -> bool:
    """Return whether the headline and the opening of a story say something that the other does not."""
    if story.top != other.top and changes_claim(story, other):
        return True
    new_words = stems(story.title) - stems(other.title)
    if other.has_opening(story.top):  # some outlets open with background, so the headline still counts
        return len((new_words & story.body_stems) - other.body_stems) >= MIN_OWN_WORDS
    # What is on top is only a caption or a summary if the other story has all that the headline says.
    below_first_sentence = " ".join(split_sentences(story.top[:CAPTION_CHARS])[1:])
    is_caption = ShingledText(below_first_sentence).has_opening(other.top)
    return not story.title or not new_words <= (other.body_stems if is_caption else all_stems(other.top))


def is_rewrite(new: StoryText, old: StoryText, kind: str) -> bool:
    """Return whether the new text of a story has a different headline and brings news that the old text lacks.

    A new headline above the same text brings no news, unless the headline is all that we have.
    kind: the kind of the story.
    """
    if new.title == old.title:
        return False
    return (new.top != old.top and adds_news(new, old)) or (kind == HEADLINE and changes_claim(new, old))


def changes_claim(story: StoryText, other: StoryText) -> bool:
    """Return whether a story's headline has a negation or a major happening that the other story lacks.

    A negation is looked for in the other's headline, and a happening in both its headline and its opening.
    """
    if is_negated(story.title) and not is_negated(other.title):
        return True
    kinds = set(detect_happenings(story.title)).difference(detect_happenings(other.title), detect_happenings(other.top))
    return any(HAPPENINGS[kind].is_major for kind in kinds)
