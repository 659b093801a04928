"""Keeps a stored text if its page is read again with a wrong charset, as when a site's header is wrong."""

from dataclasses import replace
from datetime import datetime

lazy from ftfy.badness import is_bad  # slow to import, and few texts get here

from aggregator.model import Revision, Story

REPLACEMENT_CHARACTER = "\ufffd"  # stands for bytes that could not be decoded


def keep_readable_texts(stored: Story, new: Story) -> Story:
    """Return what to merge in place of *new*, so that no stored fetch gets a more garbled text than it has.

    That is the stored story itself if the own fetch of *new* would. The text of a new fetch always stays.
    """
    stored_texts = _find_texts_by_time(stored)
    if _garbles(new, stored_texts.get(new.fetched)):
        return _with_new_notices(stored, new)

    stored_fetches = {fetch.at: fetch for fetch in stored.fetches}
    new_texts = _find_texts_by_time(new)
    fetches = []
    for fetch in new.fetches:
        if _garbles(new_texts.get(fetch.at), stored_texts.get(fetch.at)):
            # The next text may differ from this one only in how it was decoded.
            fetches.append(replace(stored_fetches[fetch.at], is_unverified=True))
        else:
            fetches.append(fetch)
    return replace(new, fetches=tuple(fetches))


def _find_texts_by_time(story: Story) -> dict[datetime, Story | Revision]:
    """Return the text of each fetch whose text the story has."""
    versions: tuple[Story | Revision, ...] = (*story.revisions, story)
    texts = {text.text_hash: text for text in versions}
    return {fetch.at: texts[fetch.text_hash] for fetch in story.fetches if fetch.text_hash in texts}


def _garbles(new: Story | Revision | None, stored: Story | Revision | None) -> bool:
    """Return whether a text has more unreadable characters than the stored one, or mojibake that the other lacks."""
    if new is None or stored is None:
        return False
    new_text, stored_text = f"{new.title}\n{new.body}", f"{stored.title}\n{stored.body}"
    if new_text == stored_text or new_text.isascii():
        return False
    if new_text.count(REPLACEMENT_CHARACTER) > stored_text.count(REPLACEMENT_CHARACTER):
        return True
    return is_bad(new_text) and not is_bad(stored_text)


def _with_new_notices(stored: Story, new: Story) -> Story:
    """Return the stored story with the kinds of notices that only the new reading has found, such as a retraction."""
    fetch = next(fetch for fetch in stored.fetches if fetch.at == new.fetched)
    known_kinds = {notice.kind for notice in fetch.notices}
    added = tuple(notice for notice in new.notices if notice.kind not in known_kinds)
    completed = replace(fetch, notices=fetch.notices + added)
    fetches = tuple(completed if other is fetch else other for other in stored.fetches)
    notices = stored.notices + added if fetch.at == stored.fetched else stored.notices
    return replace(stored, fetches=fetches, notices=notices)
