"""Keeps the authors and the date that an editor has set apart from a page's own values, when an export is imported."""

from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Annotated

from pydantic import AwareDatetime, StringConstraints

from aggregator.index import Index
from aggregator.index.audit_log import LOGGED_CHANGES, LoggedChange
from aggregator.index.corrections import BULK_COUNT, add_correction, load_decisions
from aggregator.model import Correction, Precision, Story
from aggregator.pipeline.exporting.exports import in_whole_seconds
from aggregator.revisions.corrections import with_corrections
from aggregator.revisions.datelines import find_correction, make_date_correction
from aggregator.revisions.merge import with_date_of

_ChangeId = Annotated[str, StringConstraints(pattern=r"^[0-9]{20}-[0-9a-f]{6}$")]
_IS_IMPORTED = "is_imported"  # a detail of the log's entry for a correction that was made in another index
_LOG_TEXTS = {
    "author": "Imported an editor's correction of authors",
    "published": "Imported an editor's correction of a date",
}


@dataclass(frozen=True, slots=True)
class ReplacedAuthors:
    """The id of a correction, and the authors that it has replaced."""

    correction: _ChangeId
    extracted: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ReplacedDate:
    """The id of a correction, and the date that it has replaced."""

    correction: _ChangeId
    extracted: AwareDatetime | None
    precision: Precision | None


@dataclass(frozen=True, slots=True)
class SetByEditor:
    """The field `set_by_editor` of our own export."""

    authors: ReplacedAuthors | None = None
    published: ReplacedDate | None = None


def split_record(story: Story, edited: SetByEditor) -> tuple[Story, list[Correction]]:
    """Return an exported story as it was extracted, and the corrections that give it the exported values."""
    corrections = []
    if edited.authors:
        corrections.append(Correction(edited.authors.correction, "author", authors=story.authors))
        story = replace(story, authors=edited.authors.extracted)
    if edited.published and story.published:
        published = story.published.date() if story.published_precision == "day" else story.published
        corrections.append(replace(make_date_correction(published), id=edited.published.correction))
        story = replace(story, published=edited.published.extracted, published_precision=edited.published.precision)
        if story.published is None:
            story = replace(story, published_source=None, published_confidence=0.0)
    return story, corrections


def without_editors_values(story: Story, stored: Story) -> Story:
    """Return a record with the extracted values of a stored story where it only repeats the editor's, as a table does.

    stored: see `as_extracted`.
    """
    if stored.uncorrected is None or stored.uncorrected.dateline is None:
        return story
    shown = with_corrections(stored, stored.corrections)
    if find_correction(stored, "author") and story.authors == shown.authors:
        story = replace(story, authors=stored.authors)
    if find_correction(stored, "published") and in_whole_seconds(story.published) == shown.published:
        story = with_date_of(story, stored)
    return story


def import_correction(index: Index, story_id: str, correction: Correction) -> None:
    """Give a story a correction from another index, unless it has been undone here or the story has a later one.

    The story need not be stored yet. The correction keeps its id, so that one undo still covers all of its stories.
    """
    known = LOGGED_CHANGES.get(index, correction.id)
    if known and (known.undone or _IS_IMPORTED not in known.details):
        return
    decided = load_decisions(index, story_id).corrections
    if any(each.kind == correction.kind and each.id >= correction.id for each in decided):
        return

    def count_story(change: LoggedChange) -> LoggedChange:
        return replace(change, details={**change.details, BULK_COUNT: change.details[BULK_COUNT] + 1})

    details = {BULK_COUNT: 0, _IS_IMPORTED: True}
    new = LoggedChange(correction.id, datetime.now(UTC), "import", "story", _LOG_TEXTS[correction.kind], "", details)
    LOGGED_CHANGES.update(index, correction.id, count_story, new)
    add_correction(index, story_id, correction)
