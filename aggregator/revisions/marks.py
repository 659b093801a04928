"""Marks: warnings that a reader should see before trusting the text of a story."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import Literal, get_args

from aggregator.model import HEADLINE, Notice, NoticeKind, Story

Mark = Literal["removed", "retracted", "corrected", "silent", "headline"]
MARKS: tuple[Mark, ...] = get_args(Mark)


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


def remove_notices(body: str, notices: Iterable[Notice]) -> str:
    """Return a body without the paragraphs that are these notices. The text of a long notice is only its start."""
    starts = tuple(notice.text for notice in notices)
    return "\n\n".join(paragraph for paragraph in body.split("\n\n") if not paragraph.startswith(starts))
