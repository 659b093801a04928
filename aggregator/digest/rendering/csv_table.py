"""Renders a digest as CSV, with one row for each headline that its readers see."""

import csv
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from datetime import UTC
from io import StringIO

from aggregator.digest.building.unread_outlets import describe_unread_outlets
from aggregator.digest.chosen import NAME_ONLY
from aggregator.digest.contents.changes import StoryChange
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import (
    BriefEvent,
    Clip,
    DigestEntry,
    DigestEvent,
    Section,
    StoryLink,
    later_of,
    updates_of,
)
from aggregator.digest.contents.quotes import CreditedQuote
from aggregator.utils.printable import sanitize
from aggregator.utils.spreadsheet import escape_formula

COLUMNS = (
    "day", "part", "title", "url", "outlet", "published", "people", "summary", "summary_outlet", "summary_url",
    "quote", "quote_url", "updates", "later", "editor_note", "digest_note", "story", "event",
)  # fmt: skip
PERSON_COLUMNS = ("person", "role", "time")  # follow these in a digest that has every story of its people

Row = dict[str, str]  # by column; a missing cell is empty


def render_csv(edition: Edition) -> str:
    """Return the header and the rows. No cell has a control character, or runs as a formula in a spreadsheet."""
    output = StringIO()
    # A takedown looks for URLs in the file. They may contain commas, so only a quotation mark shows where one ends.
    columns = COLUMNS + PERSON_COLUMNS if edition.is_complete else COLUMNS
    writer = csv.DictWriter(output, columns, quoting=csv.QUOTE_ALL)
    writer.writeheader()
    note = " ".join(filter(None, (edition.editor_note, describe_unread_outlets(edition))))
    for row in _list_rows(edition):
        cells = row | {"day": edition.day.isoformat(), "digest_note": note}
        writer.writerow({column: escape_formula(sanitize(text)) for column, text in cells.items()})
    return output.getvalue()


def _list_rows(edition: Edition) -> Iterator[Row]:
    rows = _list_event_rows(edition)
    yield from _add_clips(rows, edition) if edition.is_complete else rows
    for change in edition.changes:
        notice = f"{change.what}: {change.note}" if change.note else change.what
        yield _story_row("changes", change) | {"updates": notice}


def _list_event_rows(edition: Edition) -> Iterator[Row]:
    """Yield the rows of the events, in their order."""
    yield from _brief_rows("since_midnight", edition.since_midnight)
    for event in edition.events:
        yield _event_row(event)
        yield from _related_rows(event)
    yield from _brief_rows("also", edition.also)
    yield from _brief_rows("watched", edition.watched)
    for section in edition.extra_sections:
        for entry in section.entries:
            row = _story_row("sections", entry, section)
            yield row | {"published": _format_published(entry), "people": section.name, "event": entry.event}


def _add_clips(event_rows: Iterable[Row], edition: Edition) -> Iterator[Row]:
    """Yield one row for each story under each name. The row of an event stands for its story under the first name."""
    clip_rows: dict[str, list[Row]] = defaultdict(list)  # by the id of the story
    event_rows = list(event_rows)
    event_story_ids = {row["story"] for row in event_rows}
    for part, name, clip in _list_clips(edition, event_story_ids):
        clip_rows[clip.id].append(_clip_row(part, name, clip))
    for row in event_rows:
        rows_of_story = clip_rows[row["story"]]
        own_row = rows_of_story.pop(0) if rows_of_story else {}
        yield own_row | {column: text for column, text in row.items() if text}
    for rows in clip_rows.values():
        yield from rows


def _list_clips(edition: Edition, event_story_ids: Collection[str]) -> Iterator[tuple[str, str, Clip]]:
    """Yield the part, the person's name and the clip: all own stories, and then the others that have a row."""
    for line in edition.roster:
        yield from (("overnight", line.person.name, clip) for clip in line.overnight)
        yield from (("clips", line.person.name, clip) for clip in line.clips or ())
    for line in edition.roster:
        listed_ids = {*event_story_ids, *(clip.id for clip in (*line.shown_mentions, *line.unsure_mentions))}
        listed_ids -= {clip.id for clip in line.untagged}
        yield from (("mentions", line.person.name, clip) for clip in line.mentions if clip.id in listed_ids)
        yield from (("untagged", line.person.name, clip) for clip in line.standing_untagged)


def _clip_row(part: str, name: str, clip: Clip) -> Row:
    row = _story_row(part, clip, clip) | _quote_cells(clip.quote, clip.title)
    row |= {"published": _format_published(clip), "event": clip.event}
    if clip.published:
        row["time"] = f"{clip.published:%Y-%m-%d}" if clip.is_day else f"{clip.published:%Y-%m-%d %H:%M}"
    if clip.url:  # a placeholder must not tell whom its story was about
        row |= {"person": "" if clip.role == NAME_ONLY else name, "role": clip.role}
    return row


def _event_row(event: DigestEvent) -> Row:
    lead = event.lead
    row = _story_row("events", lead, event)
    row |= _quote_cells(event.shown_quote, lead.title)
    if summary := event.teaser():
        source = event.summary or lead
        row |= {"summary": summary, "summary_outlet": source.outlet, "summary_url": source.url}
    if lead.url:  # the placeholder for a story that was taken down has none
        row["people"] = "; ".join(event.people)
    return row | {"published": _format_published(lead), "editor_note": event.editor_note, "event": event.id}


def _brief_rows(part: str, briefs: Iterable[BriefEvent]) -> Iterator[Row]:
    for brief in briefs:
        row = _story_row(part, brief, brief)
        row |= _quote_cells(brief.quote, brief.title)
        yield row | {"editor_note": brief.editor_note, "event": brief.event}
        yield from _related_rows(brief)


def _related_rows(event: DigestEvent | BriefEvent) -> Iterator[Row]:
    for link in event.related:
        yield _story_row("related", link, event)


def _story_row(
    part: str,
    story: DigestEntry | BriefEvent | StoryLink | StoryChange,
    item: DigestEvent | BriefEvent | Section | Clip | None = None,
) -> Row:
    """Return the cells that every row has. item: the part of the digest that shows the story."""
    updates = updates_of(item, story.id) if item else []
    later = later_of(item, story.id) if item else None
    update_texts = [f"{update.text_below(story.title)} <{update.url}>" for update in updates]
    return {
        "part": part,
        "title": story.title,
        "url": story.url,
        "outlet": story.outlet,
        "updates": "; ".join(update_texts),
        "later": f"{later.text} <{later.url}>" if later else "",
        "story": story.id,
    }


def _quote_cells(quote: CreditedQuote | None, title: str) -> Row:
    if quote is None:
        return {}
    return {"quote": quote.text_below(title), "quote_url": quote.url}


def _format_published(entry: DigestEntry) -> str:
    """Return the time in UTC, or only the date if the time of day is unknown."""
    if entry.published is None:
        return ""
    if entry.is_day:
        return entry.published.date().isoformat()
    return f"{entry.published.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"
