"""Tells an outlet's edit of a feed entry from a change in how we clean entries.

An entry is archived after it was cleaned, so it can't be cleaned again. Instead, `merge_story` takes fetches with the
same `entry_checksum` for one text. This module handles the fetches for which the checksum doesn't decide.
"""

from dataclasses import replace

lazy import ftfy  # slow to import, and few entries get here

from aggregator.model import Headline, Revision, Story
from aggregator.pipeline.items.item import Item
from aggregator.revisions.merge import all_revisions, have_same_rank
from aggregator.utils.printable import comparison_key


def recognise_earlier_texts(stored: Story, item: Item) -> Story:
    """Return the item's story with corrected `fetches` for the stored texts that its entry still has.

    A fetch from before version 0.9 has no checksum, and gets that of the entry. If a fetch has another checksum,
    something in the entry did change, so the difference between the texts is unverified.
    """
    new = item.read
    checksum = item.entry_checksum
    if not checksum or item.page.headline is None or not have_same_rank(stored, new):
        return new
    texts = {text.text_hash: text for text in (*new.revisions, *all_revisions(stored))}
    corrected = {fetch.at: fetch for fetch in new.fetches}
    earlier = [corrected.get(fetch.at, fetch) for fetch in stored.fetches if fetch.at < new.fetched]
    for fetch in reversed(earlier):
        if fetch.entry_checksum == checksum:
            continue
        text = texts.get(fetch.text_hash)
        if text is None or not _is_still_in_entry(text, new, item.page.headline):
            break
        if fetch.entry_checksum:  # the entry changed after this fetch, so the ones before it are left alone
            if fetch.text_hash != new.text_hash:
                corrected[fetch.at] = replace(fetch, is_unverified=True)
            break
        corrected[fetch.at] = replace(fetch, entry_checksum=checksum)
    return replace(new, fetches=tuple(corrected.values()))


def _is_still_in_entry(old: Revision, new: Story, headline: Headline) -> bool:
    """Return whether our own cleaning can explain how a stored title and body differ from the new ones."""
    has_title = _is_cleaned_differently(old.title, new.title, (headline.original_title,))
    return has_title and _is_cleaned_differently(old.body, new.body, headline.original_summaries)


def _is_cleaned_differently(old: str, new: str, originals: tuple[str, ...]) -> bool:
    """Return whether two texts are equal, or may be two ways of cleaning the same entry.

    They may be if the entry still has the old text, and we now take only a part of it, or another text of the entry.

    originals: the texts of the entry before we cleaned them.
    """
    if comparison_key(old) == comparison_key(new) or _is_decoded_differently(old, new):
        return True
    if _contains(new, old):  # the outlet may have added something
        return False
    sources = [original for original in originals if _contains(original, old)]
    return any(_contains(old, new) or not _contains(source, new) for source in sources)


def _is_decoded_differently(old: str, new: str) -> bool:
    """Return whether two texts may be the same bytes in two charsets. The checksum is that of the decoded entry."""
    if _ascii_letters(old) != _ascii_letters(new):
        return False
    return any("\ufffd" in text or ftfy.fix_encoding(text) != text for text in (old, new))


def _ascii_letters(text: str) -> str:
    return comparison_key(text.encode("ascii", "ignore").decode())


def _contains(whole: str, text: str) -> bool:
    """Return whether each paragraph of *text* is in *whole*, apart from spaces and punctuation."""
    letters = comparison_key(whole)
    return all(comparison_key(paragraph) in letters for paragraph in text.split("\n\n"))
