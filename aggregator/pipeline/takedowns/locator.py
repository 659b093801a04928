"""Finds the stories and the page log's records of URLs, and reads all stories only once for any number of takedowns."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from aggregator.clusters.dedupe.originals import read_in_chunks
from aggregator.index.base import Index
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import normalise_url, url_spellings
from aggregator.model import Fetch, Story
from aggregator.pipeline.takedowns.owners import ScanTracker, UrlHistory, merged_urls, part_urls
from aggregator.serialization import from_stored
from aggregator.utils.page_numbers import is_in_slug
from aggregator.utils.urls import story_id


@dataclass(slots=True)
class _UnusualStories:
    """The ids of the stories that the hash of a URL doesn't lead to. All others need no table.

    by_url: by each URL that they show, were fetched at or have merged.
    moved_by_site: those whose id is not that of their URL, because they have moved or the URL was reused.
    """

    by_url: defaultdict[str, list[str]] = field(default_factory=lambda: defaultdict(list))
    moved_by_site: defaultdict[str, list[str]] = field(default_factory=lambda: defaultdict(list))


class StoryLocator:
    """Remembers only ids and URLs, so it never returns what has been deleted since. Raises IndexUnavailable."""

    def __init__(self, index: Index, track: ScanTracker = iter) -> None:
        self.index = index
        self.track = track
        self._histories_by_site: dict[str, dict[str, UrlHistory]] = {}
        self._logged_by_site: dict[str | None, dict[str, str | None]] = {}

    def find_stories(self, urls: Collection[str]) -> list[Story]:
        """Return the stories that are at these canonical URLs, or have been there, whatever the scheme and "www."."""
        if not urls:
            return []
        spellings = {*url_spellings(url) for url in urls}
        records = [record for record in self.index.get_pages([*spellings]) if record]
        ids = {*map(story_id, spellings), *self.index.ids_at(spellings, ALL_STORED)}
        ids.update(record.story for record in records if record.story)
        stories = {story.id: story for story in self.index.get([*ids]) if story}
        for site in {record.site for record in records} | {story.site for story in stories.values()}:
            moved_ids = [id for id, history in self._load_histories(site).items() if any(map(history.has, spellings))]
            stories |= {story.id: story for story in read_in_chunks(self.index.get, moved_ids)}
        return list(stories.values())

    def find_shown_stories(self, urls: Collection[str]) -> list[Story]:
        """Return what `find_stories` may miss: the stories that show one of these URLs, or have merged its page."""
        spellings = {*url_spellings(url) for url in urls}
        ids = {*self._unusual.by_url.get(spelling, ()) for spelling in spellings}
        return list(read_in_chunks(self.index.get, sorted(ids)))

    def find_part_stories(self, story: Story) -> Iterator[Story]:
        """Yield the merged pages of a story that are also stored on their own. One at "slug-2" may be another post."""
        urls = {url for url in merged_urls(story) if not is_in_slug(url)}
        for part in self.find_stories(urls):
            first_paragraph, _, _ = part.body.partition("\n\n")
            if part.canonical_url in urls and first_paragraph in story.body:
                yield part

    def list_logged(self, site: str | None) -> Mapping[str, str | None]:
        """Return the URLs in the page log of a site, or of all sites, each with the id of its story."""
        if site not in self._logged_by_site:
            self._logged_by_site[site] = {record.url: record.story for record in self.index.scan_pages(site)}
        return self._logged_by_site[site]

    def _load_histories(self, site: str) -> dict[str, UrlHistory]:
        """Return the histories of a site's moved stories, by id."""
        if site not in self._histories_by_site:
            stories = read_in_chunks(self.index.get, self._unusual.moved_by_site[site])
            self._histories_by_site[site] = {story.id: UrlHistory.of(story) for story in stories}
        return self._histories_by_site[site]

    @cached_property
    def _unusual(self) -> _UnusualStories:
        unusual = _UnusualStories()
        for row in self.track(self.index.scan_fields(ALL_STORED, ("id", "site", "url", "canonical_url", "fetches"))):
            urls = _list_urls(row)
            has_moved = row["id"] != story_id(row["canonical_url"])
            if has_moved:
                unusual.moved_by_site[row["site"]].append(row["id"])
            if has_moved or len(urls) > 1:
                for url in urls:
                    unusual.by_url[url].append(row["id"])
        return unusual


def _list_urls(row: Mapping[str, Any]) -> set[str]:
    """Return the canonical URLs that a story has, shows, was fetched at or has merged."""
    urls = {row["canonical_url"], normalise_url(row["url"])}
    for stored in row.get("fetches") or ():
        fetch = from_stored(Fetch, stored)
        urls |= part_urls(fetch, row["url"])
        if fetch.page_url:
            urls.add(normalise_url(fetch.page_url))
    return urls
