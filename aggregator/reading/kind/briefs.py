"""Tells a *brief* from a notice or a teaser, on a short page that doesn't declare a dated article."""

import re

from aggregator.model import NOT_OF_THE_PAGE
from aggregator.people.spelling.fold import fold
from aggregator.reading.jsonld import plain_text
from aggregator.reading.kind.features import MARKERS, non_story_markers
from aggregator.reading.language import uncommon_words
from aggregator.reading.markup.blocks import UNSPACED_LETTER, count_words
from aggregator.reading.page import Reading

# A link such as "Read on" may follow the ellipsis.
ELLIPSIS_AT_END = re.compile(r"(?:\. ?\. ?\.|…)\W{0,5}(?:(?:\w++[ »›→>\]]{0,3}){0,3}|(?:Read|Continue)\b.{0,200})$")
STEM_LETTERS = 5
MIN_HEADLINE_WORDS = 3  # "About us" is no headline
MAX_SERVICE_TITLE_WORDS = 4  # as in "About the Harbour Lantern"


def find_doubt(reading: Reading, text: str) -> str:
    """Return why a short text may not be a whole story, as the end of a sentence. It is empty if nothing says so."""
    story, entry = reading.story, reading.page.headline
    if reading.structured.is_free is False:
        return "it is not free"
    if "listing type" in non_story_markers(reading):
        return "its metadata calls it a listing"
    if ELLIPSIS_AT_END.search(story.body):
        return "its text ends in an ellipsis"
    if entry and count_words(" ".join(text.split())) < count_words(plain_text(entry.summary)):
        return "its text is shorter than its summary in the feed"
    shared_stems = _stems(story.title, story.language) & _stems(text, story.language)
    if not shared_stems or UNSPACED_LETTER.search(story.title):  # without spaces, there are no words to compare
        return "its text may be unrelated to its headline"
    if _may_be_about_the_site(reading):
        return "it has no date and may be about the site"
    return ""


def _stems(text: str, language: str | None) -> set[str]:
    return {fold(word).words.strip()[:STEM_LETTERS] for word in uncommon_words(text, language)}


def _may_be_about_the_site(reading: Reading) -> bool:
    """Whether a page may be one such as "Contact", which the classifier takes for a story if it has little markup."""
    story = reading.story
    if story.published_source not in NOT_OF_THE_PAGE or reading.page.listed:
        return False
    first_word, _, _ = story.title.partition(" ")
    is_named_like_service = MARKERS["service path"].match(f"/{first_word}?")
    min_words = MAX_SERVICE_TITLE_WORDS + 1 if is_named_like_service else MIN_HEADLINE_WORDS
    return count_words(story.title) < min_words or bool(non_story_markers(reading))
