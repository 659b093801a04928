"""Compares the revisions of a story."""

from dataclasses import dataclass
from datetime import datetime

from aggregator.model import EditKind, Revision, Story
from aggregator.revisions.worddiff import DiffSegment, diff
from aggregator.utils.printable import sanitize
from aggregator.web.views.excerpt_diff import diff_excerpts


@dataclass(frozen=True, slots=True)
class TextChange:
    """An earlier text of a story, and how the next one differs from it.

    number: the revision number of the earlier text, starting at 1.
    title, excerpt: word-by-word differences. `excerpt` has the changed passages, up to the length of an excerpt.
    kind, share, is_minor: describe the edit of the full text; kind is null if that was not recorded.
    body: the earlier text; null unless WEB_FULL_TEXT is set.
    """

    number: int
    fetched: datetime
    title: tuple[DiffSegment, ...]
    excerpt: tuple[DiffSegment, ...]
    kind: EditKind | None
    share: float
    is_minor: bool
    body: str | None


def text_changes(story: Story, *, with_texts: bool) -> tuple[TextChange, ...]:
    """Return the changes between the successive revisions of a story, oldest first."""
    edits = {edit.number: edit for edit in story.edits}
    versions: list[Revision | Story] = [*story.revisions, story]
    changes = []
    for earlier, later in zip(story.revisions, versions[1:], strict=True):
        edit = edits.get(earlier.number + 1)
        change = TextChange(
            number=earlier.number,
            fetched=earlier.fetched,
            title=diff(sanitize(earlier.title), sanitize(later.title), max_island_words=0),
            excerpt=diff_excerpts(earlier.body, later.body, len(story.revisions)),
            kind=edit.kind if edit else None,
            share=edit.share if edit else 0.0,
            is_minor=edit.is_minor if edit else False,
            body=earlier.body if with_texts else None,
        )
        changes.append(change)
    return tuple(changes)
