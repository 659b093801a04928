"""Judges the message that a page shows where the rest of its story was: it may be a *wall*, or a note.

A wall is a paywall, or a request for consent or for patience. It never replaces a stored text, and it is never quoted.
"""

from collections.abc import Sequence
from typing import NamedTuple

from aggregator.model import Revision
from aggregator.revisions.note_forms import admits_fault, has_note_label, is_aside, is_note, speaks_of_article
from aggregator.revisions.own_voice import own_words, says
from aggregator.revisions.substitutes import MAX_NOTICE_CHARS, MIN_STORY_CHARS, names_subject

MAX_OPENING_SHARE = 2 / 3  # of a story, that a wall leaves
MAX_PARAGRAPHS = 100  # the rest of a longer text counts as one
MAX_OFFER_CHARS = 400  # in one paragraph
MAX_TEASING_CHARS = 200  # beside an offer; more may be a new version of the story


class _Remainder(NamedTuple):
    """What is left of a story. has_opening: some of its first paragraphs. message: the paragraphs that are new."""

    has_opening: bool
    message: list[str]


def is_wall(text: Revision, previous: Revision) -> bool:
    """Return whether a text has lost the end of the previous one, and has a message of the site instead."""
    remainder = _find_remainder(text, previous)
    if remainder is None or len(text.body) >= len(previous.body):
        return False
    if len("".join(remainder.message)) > MAX_NOTICE_CHARS:
        return False
    has_same_title = text.title == previous.title
    if not has_same_title and not remainder.has_opening:  # this may be another post
        return False
    if _is_offer(remainder.message):
        return True
    if not has_same_title or _is_note(remainder, previous, None):
        return False
    may_be_rewrite = not remainder.has_opening and names_subject(text.body, previous)
    wording = "(?:<this story>|please)" if may_be_rewrite else "<message of the site>"
    return all(says(own_words(paragraph), wording) for paragraph in remainder.message)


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


def _is_offer(message: Sequence[str]) -> bool:
    """Return whether a message offers the story, and has little else. A new version may end with a plug too."""
    offers = [each for each in message if len(each) <= MAX_OFFER_CHARS and says(own_words(each), "<offer>")]
    if not offers or admits_fault(" ".join(offers), None):
        return False
    others = [each for each in message if each not in offers]
    return len("".join(others)) <= MAX_TEASING_CHARS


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
