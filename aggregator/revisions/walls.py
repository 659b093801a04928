"""Judges the message that a page shows where the rest of its story was: it may be a *wall*, or a note.

A wall is a paywall, or a request for consent or for patience. It never replaces a stored text, and it is never quoted.
What is taken for one is lost, while a wall that is missed only turns the stored text into a revision. So in doubt, a
message is no wall.
"""

from typing import NamedTuple

from aggregator.model import Revision
from aggregator.revisions.note_forms import (
    admits_fault,
    has_note_label,
    is_aside,
    is_labelled,
    is_note,
    speaks_of_article,
)
from aggregator.revisions.own_voice import MAX_PARAGRAPH_CHARS, own_sentences, own_words, says
from aggregator.revisions.substitutes import MIN_STORY_CHARS, is_placeholder, names_subject

MAX_OPENING_SHARE = 2 / 3  # of a story, that a wall leaves
MAX_PARAGRAPHS = 100  # the rest of a longer text counts as one


class _Remainder(NamedTuple):
    """What is left of a story. has_opening: some of its first paragraphs. message: the paragraphs that are new."""

    has_opening: bool
    message: list[str]


def is_wall(text: Revision, previous: Revision) -> bool:
    """Return whether a text has lost the end of the previous one, and only tells the reader about access instead."""
    if text.title != previous.title or len(text.body) >= len(previous.body):
        return False
    remainder = _find_remainder(text, previous)
    if remainder is None or len("".join(remainder.message)) > MAX_PARAGRAPH_CHARS:
        return False
    if any(map(is_labelled, remainder.message)) and not _may_be_site_notice(text, previous):
        return False
    sentences = [sentence for paragraph in remainder.message for sentence in own_sentences(paragraph)]
    is_about_access = any(says(sentence, "<wall>") for sentence in sentences)
    has_news = not all(says(sentence, "(?:<wall>|<beside a wall>)") for sentence in sentences)
    return is_about_access and not has_news and not _is_note(remainder, previous, None)


def find_note_in_place(text: Revision, previous: Revision, outlet: str | None = None) -> str | None:
    """Return the note for which a text has lost the previous one or its end, or None."""
    remainder = _find_remainder(text, previous)
    if remainder is None or not _is_note(remainder, previous, outlet):
        return None
    return " ".join(remainder.message)


def _find_remainder(text: Revision, previous: Revision) -> _Remainder | None:
    """Split a text into the opening of the previous one and a message. Returns None if it is anything else."""
    if len(previous.body) < MIN_STORY_CHARS:
        return None
    opening = previous.body[: int(MAX_OPENING_SHARE * len(previous.body))]
    has_opening, message = False, []
    for paragraph in filter(None, text.body.split("\n\n", MAX_PARAGRAPHS)):
        start = paragraph.removesuffix("...").removesuffix("…").rstrip()
        if start in opening:
            has_opening = True
        elif start in previous.body:
            return None
        else:
            message.append(paragraph)
    return _Remainder(has_opening, message) if message else None


def _may_be_site_notice(text: Revision, previous: Revision) -> bool:
    """Return whether a labelled text has nothing of the story, as in "To our readers: We will be back on Monday"."""
    return is_placeholder(text, previous) and not says(own_words(text.body), r"^\W*<update label>")


def _is_note(remainder: _Remainder, previous: Revision, outlet: str | None) -> bool:
    """Return whether a message is a note. Walls say "we" and "this article" too, so that is not enough."""
    message = " ".join(remainder.message)
    if not is_note(message, outlet) and not is_aside(message, outlet):
        return False
    words = own_words(message, outlet)
    if says(words, "<wall or error>"):
        return False
    if admits_fault(message, outlet) or says(words, "(?:<removed>|<remove>|<under review>)"):
        return True
    is_named = names_subject(message, previous)
    is_request = says(words, "(?:<request>|please)")
    if has_note_label(message, outlet):
        return is_named or (speaks_of_article(message, outlet) and not is_request)
    return is_named and not remainder.has_opening and not is_request  # a paywall keeps the opening
