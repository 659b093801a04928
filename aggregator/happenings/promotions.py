"""Recognises stories that are not news: paid posts, shopping tips, plugs for an outlet's podcast, and horoscopes."""

from collections.abc import Iterable
from functools import partial
from urllib.parse import urlsplit

from aggregator.happenings.detect import detect_in_language
from aggregator.happenings.patterns import section_pattern
from aggregator.model import Promotion, Story
from aggregator.revisions.borrowed_sections import is_section_borrowed

MAX_LABEL_CHARS = 80
MAX_TITLE_CHARS = 300
MAX_OPENING_CHARS = 300
MAX_PATH_SEGMENTS = 10
_LABELLED_KINDS: tuple[Promotion, ...] = ("sponsored", "shopping", "horoscope")
_TITLED_KINDS: tuple[Promotion, ...] = ("shopping", "plug", "horoscope")
_SHOP_HAPPENINGS = frozenset({"award", "release"})  # which a shop post may have in its headline

_pattern = partial(section_pattern, "promotions.txt")


def detect_promotion(story: Story) -> Promotion | None:
    """Judge by the outlet's own filing (section, URL, byline) first, and then by the headline and the opening.

    A section that the page doesn't name, such as a category in the feed, counts only as a sponsored label.
    A story that is already marked as shopping stays so, because that may have been read in its page's links.
    """
    folders = urlsplit(story.url).path.split("/")[1:-1][:MAX_PATH_SEGMENTS]
    section = story.section or ""
    if is_section_borrowed(story) and not is_sponsored_label(section):
        section = ""
    if labelled_kind := find_labelled_kind((section, *folders, *story.authors[:1])):
        return labelled_kind
    title = story.title[:MAX_TITLE_CHARS].lower()
    for kind in _TITLED_KINDS:
        if _pattern(f"{kind} title").search(title):
            return kind
    if "|" in title and _pattern("plug suffix").fullmatch(title.rpartition("|")[2].strip()):
        return "plug"
    if story.kind == "horoscope":
        return "horoscope"
    first_paragraph = story.body[:MAX_OPENING_CHARS].partition("\n\n")[0]
    has_label = is_sponsored_label(first_paragraph) or is_sponsored_label(title.partition(":")[0])
    if has_label or discloses_sponsor(first_paragraph):
        return "sponsored"
    earns_commission = story.promotion == "shopping" or discloses_commission(first_paragraph)
    # Some outlets have such notes and links on every page, and a death must not be hidden as shopping.
    if earns_commission and set(detect_in_language(story.title, story.language, story.body)) <= _SHOP_HAPPENINGS:
        return "shopping"
    return "plug" if _pattern("plug opening").search(first_paragraph.lower()) else None


def find_labelled_kind(labels: Iterable[str]) -> Promotion | None:
    """Return the kind of promotion that one of these sections, folders or bylines names, such as "Shopping"."""
    normalised = [_normalise(label) for label in labels]
    for kind in _LABELLED_KINDS:
        if any(map(_pattern(f"{kind} label").fullmatch, normalised)):
            return kind
    return None


def discloses_commission(paragraph: str) -> bool:
    """Return whether the start of a paragraph says that the outlet earns from what its readers buy."""
    opening = paragraph[:MAX_OPENING_CHARS].lower().replace("’", "'")
    if _pattern("shopping opening").search(opening):
        return True
    return any(_pattern("purchases").search(part) and _pattern("earnings").search(part) for part in opening.split(". "))


def discloses_sponsor(paragraph: str) -> bool:
    """Return whether a paragraph begins with a sentence such as "This post is sponsored by Dozewell"."""
    opening = paragraph[:MAX_OPENING_CHARS].lower().replace("’", "'").lstrip("*([ ").removeprefix("disclosure: ")
    return _pattern("sponsored opening").match(opening) is not None


def is_sponsored_label(text: str) -> bool:
    """Return whether a short text says that a post was paid for, as "Sponsored content: Dozewell" does."""
    if len(text) > MAX_LABEL_CHARS:
        return False
    return (
        _pattern("sponsored label").fullmatch(_normalise(text.partition(":")[0].partition(". ")[0]).rstrip("."))
        is not None
    )


def _normalise(label: str) -> str:
    return " ".join(label[:MAX_LABEL_CHARS].lower().replace("-", " ").replace("_", " ").split())
