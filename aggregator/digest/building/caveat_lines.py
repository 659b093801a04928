"""Converts the caveats of a headline to the lines that a digest stores and prints. It decides on none of them."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from aggregator.attribution.outlet_names import outlet_name
from aggregator.digest.building.sections import display_title
from aggregator.digest.contents.items import BriefEvent, DigestEntry, ItemUpdate, StoryLink, UpdateKind
from aggregator.digest.contents.quotes import CreditedQuote, quote_story
from aggregator.model import Story
from aggregator.revisions.notes import find_notes
from aggregator.search.ranking.caveats import CORRECTION_HEADING, Caveat, Caveats
from aggregator.search.sourcing.shown_labels import PLAIN_HEADING
from aggregator.search.turns import only_denies
from aggregator.utils.printable import comparison_key, sanitize

ShownStory = DigestEntry | BriefEvent | StoryLink  # each has the id and the title of a story


def build_updates(
    headline: ShownStory, quote: CreditedQuote | None, shown: Story, caveats: Caveats, others: Sequence[Story]
) -> Iterator[ItemUpdate]:
    """Yield a line for each caveat that the digest doesn't print yet.

    quote: what it quotes beneath the headline. shown: the headline's story. others: those that the caveats may quote.
    """
    stories = {story.id: story for story in (*others, shown)}
    if shown.removed and "retracted" not in caveats.marks:
        yield _build_line(headline, "removed", shown, shown.removed)
    for caveat in caveats.objections:
        if not _is_printed(caveat, quote):
            yield _convert(caveat, headline, shown, stories[caveat.story])


def _is_printed(caveat: Caveat, quote: CreditedQuote | None) -> bool:
    """Return whether a caveat is the headline itself, is quoted already, or is a second denial beside a quoted one."""
    if caveat.is_headline:
        return True
    if quote is None or quote.shown_heading is None:
        return False
    if caveat.kind == "denial":
        return quote.label == "denial" and (quote.is_red or not caveat.is_red)
    return caveat.kind == "latest" and comparison_key(caveat.text) == comparison_key(quote.sentence)


def _convert(caveat: Caveat, headline: ShownStory, shown: Story, story: Story) -> ItemUpdate:
    """Return the line for a caveat. story: the one that it quotes."""
    at = caveat.at if caveat.is_own else story.time
    match caveat.kind:
        case "retraction":
            return _build_line(headline, "retracted", story, caveat.at, caveat.text)
        case "note" if caveat.heading == CORRECTION_HEADING:
            return _build_line(headline, "corrected", story, caveat.at, caveat.text)
        case "note":
            return _build_line(headline, "note", story, caveat.at, caveat.text, is_plain=_is_aside(caveat, story))
        case "denial":
            quote = quote_story(story)  # None if the sentence is too long
            sentence = quote.sentence if quote else ""
            return _build_line(headline, "denied", story, story.time, sentence, is_plain=not caveat.is_red)
        case "latest" if caveat.heading == PLAIN_HEADING:
            return _build_line(headline, "overtaken", story, at, is_plain=True)
        case "outcome" if caveat.is_own or not only_denies(story, shown):  # a mere denial is often of another matter
            return _build_line(headline, "overtaken", story, at)
    return _build_line(headline, "later", story, at)


def _is_aside(caveat: Caveat, story: Story) -> bool:
    """Return whether a quoted note of a story is a mere "Update" line or the like."""
    return any(sanitize(note.text) == caveat.text and not note.is_about_article for note in find_notes(story))


def _build_line(
    headline: ShownStory, what: UpdateKind, story: Story, at: datetime, sentence: str = "", *, is_plain: bool = False
) -> ItemUpdate:
    return ItemUpdate(
        headline.id, what, at, story.id, display_title(story), story.url, outlet_name(story), sentence, is_plain
    )
