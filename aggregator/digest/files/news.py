"""Compares the news in a file with a digest, if no checksum proves that the file was rendered from it."""

import html
from collections.abc import Collection, Iterable
from dataclasses import replace
from typing import Any

from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import Clip
from aggregator.digest.editing.corrections import list_shown_stories, shown_story_id
from aggregator.digest.files.folder import find_linked_urls
from aggregator.digest.files.sources import FileSource
from aggregator.digest.rendering.render import render
from aggregator.index.base import Index
from aggregator.index.takedowns import normalise_url, url_spellings
from aggregator.model import Story
from aggregator.revisions.datelines import list_other_corrections
from aggregator.utils.printable import comparison_key, sanitize
from aggregator.utils.urls import story_id

_LISTS_OF_NEWS = ("events", "also", "watched", "since_midnight", "changes", "sections", "mentions")  # of an edition


class FileNews:
    """The stories that a file shows. The index tells them from other links, such as those of a footer.

    returning_ids: stories that have just been corrected, so that the file may lack them because they were hidden.
    """

    def __init__(self, text: str, index: Index | None, returning_ids: Collection[str] = ()) -> None:
        self.links = set(map(normalise_url, find_linked_urls(text)))
        self._letters = extract_letters(text)
        self._index = index
        self._returning_ids = returning_ids
        spellings = [*url_spellings(url) for url in self.links]
        records = index.get_pages(spellings) if index else ()
        ids = {*map(story_id, spellings), *(record.story for record in records if record and record.story)}
        self._stories = self._load(ids)

    def shares_news(self, item: Any) -> bool:
        """Return whether the file has a story of an edition or of a part of one, or another story of the same event."""
        for shown in list_shown_stories(item):
            title = extract_letters(getattr(shown, "title", ""))
            if shown.url and (normalise_url(shown.url) in self.links or (title and title in self._letters)):
                return True
        events = {story.event_id for story in self._load_shown(item)}
        return any(story.event_id in events for story in self._stories)

    def list_other_news(self, edition: Edition) -> list[Story]:
        """Return the stories that the file would lose if it were rendered from an edition, which lacks their events."""
        events = {story.event_id for story in self._load_shown(edition)}
        others = (story for story in self._stories if story.event_id not in events)
        # These may have left the digest since the file was written.
        return [
            story for story in others if not (list_other_corrections(story) or story.is_withdrawn or story.promotion)
        ]

    def count_missing(self, source: FileSource) -> int:
        """Return how many items the file would gain if it were rendered from a source. No format prints them all."""
        printed_links = list_printed_links(source)
        count = 0
        for name in _LISTS_OF_NEWS:
            for item in getattr(source.edition, name):
                is_printed = any(normalise_url(shown.url) in printed_links for shown in list_shown_stories(item))
                if is_printed and not self._keeps(item):
                    count += 1
        return count + len(self._find_missing_clips(source.edition, printed_links))

    def narrow(self, source: FileSource) -> Edition:
        """Return the edition of a source without the news that the file lacks."""
        edition = source.edition
        lists: dict[str, Any] = {name: tuple(filter(self._keeps, getattr(edition, name))) for name in _LISTS_OF_NEWS}
        missing_ids = self._find_missing_clips(edition, list_printed_links(source))
        return _without_clips(replace(edition, **lists), missing_ids)

    def _find_missing_clips(self, edition: Edition, printed_links: Collection[str]) -> set[str]:
        """Return the ids of the clips that would be printed, and that the file lacks.

        If it lacks all those of a person, it may be another query's, so their counted ones are missing too.
        """
        missing_ids: set[str] = set()
        for line in edition.roster:
            printed = [clip for clip in line.all_clips if clip.url and normalise_url(clip.url) in printed_links]
            missing = [clip for clip in printed if not self._keeps_clip(clip)]
            has_none = bool(missing) and missing == printed
            missing_ids.update(clip.id for clip in missing)
            missing_ids.update(clip.id for clip in line.all_clips if has_none and not self._keeps_clip(clip))
        return missing_ids

    def _keeps_clip(self, clip: Clip) -> bool:
        """Return whether the file has this very story, or lacks it only because of a correction or a takedown."""
        if not clip.url or normalise_url(clip.url) in self.links:
            return True
        return any(_is_left_out(story) or story.id in self._returning_ids for story in self._load([clip.id]))

    def _keeps(self, item: Any) -> bool:
        if self.shares_news(item):
            return True
        stories = self._load_shown(item)
        is_taken_down = not any(shown.url for shown in list_shown_stories(item))
        return is_taken_down or any(_is_left_out(story) or story.id in self._returning_ids for story in stories)

    def _load_shown(self, item: Any) -> list[Story]:
        return self._load(set(map(shown_story_id, list_shown_stories(item))) - {""})

    def _load(self, ids: Collection[str]) -> list[Story]:
        return list(filter(None, self._index.get(sorted(ids)))) if self._index else []


def list_printed_links(source: FileSource) -> set[str]:
    """Return the canonical URLs in a file that is rendered from a source with the shipped template."""
    return set(map(normalise_url, find_linked_urls(render(source.edition, source.form))))


def extract_letters(text: str) -> str:
    """Return the letters and digits of a text, which are the same in every format. Atom escapes HTML twice."""
    return comparison_key(sanitize(html.unescape(html.unescape(text))))


def _without_clips(edition: Edition, ids: Collection[str]) -> Edition:
    """Return the edition without these stories, and without the people who have no other."""

    def keep(clips: Iterable[Clip]) -> tuple[Clip, ...]:
        return tuple(clip for clip in clips if clip.id not in ids)

    if not ids:
        return edition
    roster = []
    for line in edition.roster:
        kept = replace(line, clips=keep(line.clips or ()), overnight=keep(line.overnight), mentions=keep(line.mentions))
        kept = replace(kept, untagged=keep(line.untagged))
        if kept.all_clips or not line.all_clips:
            roster.append(kept)
    return replace(
        edition,
        events=tuple(event for event in edition.events if event.lead.id not in ids),
        also=tuple(brief for brief in edition.also if brief.id not in ids),
        since_midnight=tuple(brief for brief in edition.since_midnight if brief.id not in ids),
        roster=tuple(roster),
    )


def _is_left_out(story: Story) -> bool:
    return story.is_hidden or bool(story.promotion)
