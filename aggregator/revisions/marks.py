"""Marks: warnings that a reader should see before trusting the text of a story."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from textwrap import shorten
from typing import Literal, get_args

from aggregator.model import HEADLINE, Fetch, Notice, NoticeKind, Revision, Story
from aggregator.revisions.note_forms import is_editors_note

Mark = Literal["removed", "retracted", "corrected", "silent", "headline"]
MARKS: tuple[Mark, ...] = get_args(Mark)
MAX_SHOWN_NOTICE_CHARS = 200


def story_marks(story: Story) -> Iterator[Mark]:
    """Yield the marks of a story, the most serious first.

    silent: the text had a substantial edit without a notice. headline: the page could not be read, so the text comes
    from a feed or sitemap.
    """
    if story.removed:
        yield "removed"
    if first_notice(story, ("retraction",)):
        yield "retracted"
    if first_notice(story, ("correction",)):
        yield "corrected"
    if any(edit.kind == "silent" and not edit.is_minor for edit in story.edits):
        yield "silent"
    if story.kind == HEADLINE:
        yield "headline"


def first_notice(story: Story, kinds: Iterable[NoticeKind]) -> tuple[datetime, str] | None:
    """Return the fetch time and the text of the earliest notice of these kinds, or None if the page never had one."""
    notice_kinds = frozenset(kinds)
    for fetch in story.fetches:
        for notice in fetch.notices:
            if notice.kind in notice_kinds:
                return fetch.at, notice.text
    return None


def shorten_notice(text: str, max_chars: int = MAX_SHOWN_NOTICE_CHARS) -> str:
    """Return as much of a notice as stands beneath a headline."""
    return shorten(text, max_chars, placeholder=" …")


def text_before_retraction(story: Story) -> Story | Revision:
    """Return the version of a story that its outlet has retracted, because a notice may have replaced it since.

    Without a retraction, or without an earlier version, that is the story itself.
    """
    retraction = first_notice(story, ("retraction",))
    if not retraction:
        return story
    retracted_at, _ = retraction
    earlier = [revision for revision in story.revisions if revision.fetched < retracted_at]
    return earlier[-1] if earlier else story


def date_notices(fetches: Mapping[datetime, Fetch], texts: Mapping[str, Revision], new: Story) -> dict[datetime, Fetch]:
    """Give a story's corrections, retractions and editor's notes to the earlier fetches whose texts print them.

    The rules of that time may have missed a notice, which must not count as new when a recheck finds it.
    fetches: by time. texts: by hash.
    """
    dated = dict(fetches)
    for notice in new.notices:
        if notice.kind == "update" and not is_editors_note(notice.text, new.publisher):
            continue
        hashes = {text_hash for text_hash, text in texts.items() if _prints(text, notice)}
        for at, fetch in dated.items():
            if at < new.fetched and fetch.text_hash in hashes and notice not in fetch.notices:
                dated[at] = replace(fetch, notices=(*fetch.notices, notice))
    return dated


def _prints(text: Revision, notice: Notice) -> bool:
    is_in_headline = text.title.startswith(notice.text) or text.title.endswith(notice.text)
    return is_in_headline or f"\n\n{notice.text}" in f"\n\n{text.body}"


def remove_notices(body: str, notices: Iterable[Notice]) -> str:
    """Return a body without the paragraphs that are these notices. The text of a long notice is only its start."""
    starts = tuple(notice.text for notice in notices)
    return "\n\n".join(paragraph for paragraph in body.split("\n\n") if not paragraph.startswith(starts))
