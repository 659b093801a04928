"""Decides which stored story a page belongs to when its URL alone is not enough.

A story keeps its id when its URL changes, and a story that was stored under two URLs is merged. A page never overwrites
a story if it only declares that story's canonical URL, or if it shows an error notice where the story used to be.
"""

import logging
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import islice

from aggregator.drops import SoftError
from aggregator.index import Index
from aggregator.model import HEADLINE, NOT_OF_THE_PAGE, Headline, PageRecord, Story
from aggregator.pipeline import identity
from aggregator.pipeline.item import Item
from aggregator.pipeline.republished import find_earlier_versions, find_republished
from aggregator.query.nodes import Between, Exact, all_of
from aggregator.query.states import COPY
from aggregator.query.visibility import including_hidden
from aggregator.revisions.merge import combine_stories
from aggregator.text.urls import canonical, story_id

log = logging.getLogger(__name__)
DAY = timedelta(days=1)
DUPLICATES_PER_BATCH = 100  # a long story takes 50 kB
MAX_RECENT_STORIES = 500  # enough, because the pages of one site are fetched together
RELATED = identity.SAME_SUBJECT
UNRELATED = 0.1


class StoryIdResolver:
    """Assigns story ids during one run, and merges the stories that have moved at its end."""

    def __init__(self, index: Index) -> None:
        self._index = index
        self._moved: dict[str, str] = {}  # the id computed from the new URL → the id that the story is stored under
        self._recent: dict[str, Story] = {}  # by id: stories whose canonical URL is not the URL of their page
        self._recheck_urls: list[str] = []  # may redirect to a new story by now, so they are fetched once more
        self._discovered: dict[str, datetime] = {}  # by the id of each new story, when its URL was first seen
        self._sites: set[str] = set()
        self._first_fetch: datetime | None = None
        self._page_log_urls: dict[str, set[str]] = defaultdict(set)  # by story id

    def resolve(self, items: Sequence[Item]) -> list[Story | SoftError]:
        """For each item, its story with the id to store it under, or the reason not to store it."""
        self._sites.update(item.page.site for item in items)
        earliest = min(item.page.fetched for item in items)
        self._first_fetch = min(self._first_fetch or earliest, earliest)
        ids = {related_id for item in items for related_id in _ids_to_compare(item)}
        stored = {story.id: story for story in self._index.get([*ids]) if story} if ids else {}
        new_items = [item for item in items if not item.record.story]
        self._moved.update(find_republished(self._index, [item.read for item in new_items]))
        self._discovered.update(
            (item.read.id, item.record.first_seen) for item in new_items if not item.page.is_history
        )
        return [self._resolve_item(item, stored) for item in items]

    def _resolve_item(self, item: Item, stored: dict[str, Story]) -> Story | SoftError:
        previous = stored.get(item.record.story or "")
        story = self._check_canonical_url(item.read, stored)
        if item.record.url != story.canonical_url:
            self._page_log_urls[story.id].add(item.record.url)
        if previous and previous.canonical_url == story.canonical_url:
            return self._resolve_at_same_url(story, previous, item.page.headline)
        if (
            previous
            and previous.id != story.id
            and identity.is_same_post_after_redirect(previous, story, item.record.url)
        ):
            self._moved[story.id] = previous.id
        return replace(story, id=self._moved.get(story.id, story.id))

    def _resolve_at_same_url(self, story: Story, previous: Story, headline: Headline | None) -> Story | SoftError:
        """The ids of further posts at a URL include their dates. A replay may bring any of them again."""
        is_announced = headline is not None and headline.title == story.title
        if not is_announced and _is_error_notice(story, previous):
            return SoftError(f"{story.url}: the page no longer shows its story")
        if _belongs_to(story, previous):
            return replace(story, id=previous.id)
        dated_id = story_id(f"{story.canonical_url} {story.published}")
        (first,) = self._index.get([story.id])
        return story if first and _belongs_to(story, first) else replace(story, id=dated_id)

    def _check_canonical_url(self, story: Story, stored: dict[str, Story]) -> Story:
        """Keep the canonical URL that the page declares, unless it belongs to a different story."""
        page_url = canonical(story.url)
        if page_url == story.canonical_url:
            claimant = self._recent.pop(story.id, None)
            if claimant and not _may_share_url(claimant, story):
                # An earlier page wrongly declared this URL. Move it before this story overwrites it.
                self._index.put([_with_canonical_url(claimant, canonical(claimant.url))])
            return story
        owner = stored.get(story.id)
        if owner and canonical(owner.url) != page_url and not _may_share_url(owner, story):
            return _with_canonical_url(story, page_url)
        self._recent[story.id] = stored[story.id] = story
        if len(self._recent) > MAX_RECENT_STORIES:
            del self._recent[next(iter(self._recent))]
        return story

    def merge_moved(self) -> Mapping[str, int]:
        """Merge the stories that are stored under two URLs. Returns the number of merges by site.

        The stories of the run must have been deduplicated. Raises IndexUnavailable.
        """
        merges: Counter[str] = Counter()
        original_ids = dict(self._moved)
        if self._first_fetch:
            original_ids.update(self._find_moved_duplicates(self._first_fetch))
            original_ids = dict(self._find_renamed(self._first_fetch)) | original_ids
        for moved_id, original_id in original_ids.items():
            original, moved = self._index.get([_follow_moves(original_ids, original_id), moved_id])
            if original is None:
                continue
            merged = combine_stories(original, moved) if moved else original
            if moved:
                log.info("merged a story with two URLs site=%s %s %s", merged.site, moved.canonical_url, merged.url)
                self._index.load([merged])
                self._index.delete([moved.id])
            merges[merged.site] += 1
            self._update_page_log(merged, [story for story in (original, moved) if story])
        records = [record for record in self._index.get_pages(self._recheck_urls) if record and not record.dead]
        self._index.put_pages([replace(record, next_due=record.checked or record.next_due) for record in records])
        return merges

    def _find_renamed(self, since: datetime) -> Iterator[tuple[str, str]]:
        """(new id, earlier id) for the moves that neither a redirect nor deduplication has shown."""
        ids = iter(self._discovered)
        while batch := list(islice(ids, DUPLICATES_PER_BATCH)):
            for earlier, story in find_earlier_versions(self._index, [*filter(None, self._index.get(batch))]):
                if earlier.first_seen >= self._discovered[story.id]:  # both were listed at once
                    continue
                is_copy_of_removed = earlier.removed and identity.have_same_text(earlier, story)
                is_moved = is_copy_of_removed and identity.is_moved_duplicate(earlier, story)
                if is_moved or identity.is_renamed_headline(earlier, story):
                    yield story.id, earlier.id
                elif earlier.fetched < since and identity.have_same_time(earlier, story):
                    self._recheck_urls.append(earlier.canonical_url)

    def _find_moved_duplicates(self, since: datetime) -> Iterator[tuple[str, str]]:
        """(duplicate id, original id) for each duplicate that is the same story of the same site."""
        is_replay = datetime.now(UTC) - since >= DAY
        all_duplicates = self._index.scan(including_hidden(all_of(Exact("is", COPY), Between(since, None, "fetched"))))
        duplicates = (story for story in all_duplicates if story.site in self._sites)
        while batch := list(islice(duplicates, DUPLICATES_PER_BATCH)):
            originals = self._index.get([duplicate.duplicate_of or "" for duplicate in batch])
            for duplicate, original in zip(batch, originals, strict=True):
                if original is None or original.site != duplicate.site:
                    continue
                if identity.is_moved_duplicate(original, duplicate):
                    yield duplicate.id, original.id
                elif original.fetched < since <= duplicate.first_seen and not is_replay:
                    self._recheck_urls.append(original.canonical_url)

    def _update_page_log(self, merged: Story, parts: Sequence[Story]) -> None:
        """Point all URLs of a merged story to it. Only its canonical URL is fetched again."""
        urls = {url for story in (merged, *parts) for url in (story.canonical_url, *self._page_log_urls[story.id])}
        records = {record.url: record for record in self._index.get_pages([*urls]) if record}
        latest = max(records.values(), key=lambda record: record.checked or record.first_seen, default=None)
        if latest is None:
            return
        address = merged.url if merged.url != merged.canonical_url else ""
        records.setdefault(merged.canonical_url, replace(latest, url=merged.canonical_url, address=address))
        self._index.put_pages([_point_to_story(record, merged, latest) for record in records.values()])


def _point_to_story(record: PageRecord, merged: Story, latest: PageRecord) -> PageRecord:
    next_due = latest.next_due if record.url == merged.canonical_url else None
    return replace(record, story=merged.id, checked=latest.checked, next_due=next_due)


def _ids_to_compare(item: Item) -> Iterator[str]:
    """The ids of the stored stories that are needed to decide where the item's story belongs."""
    story, previous_id = item.read, item.record.story
    if previous_id:
        yield previous_id
    if story.canonical_url != canonical(story.url):
        yield story.id


def _belongs_to(story: Story, stored: Story) -> bool:
    return any(fetch.at == story.fetched for fetch in stored.fetches) or identity.is_same_post_at_url(stored, story)


def _with_canonical_url(story: Story, url: str) -> Story:
    return replace(story, id=story_id(url), canonical_url=url)


def _follow_moves(original_ids: Mapping[str, str], current_id: str) -> str:
    """The final id of a story that may have moved more than once."""
    seen = {current_id}
    while (next_id := original_ids.get(current_id, current_id)) not in seen:
        current_id = next_id
        seen.add(current_id)
    return current_id


def _may_share_url(first: Story, second: Story) -> bool:
    """Whether two pages may have one canonical URL: they have the same title (page 2 of a story), or the same text."""
    return first.title.casefold() == second.title.casefold() or identity.have_same_text(first, second)


def _is_error_notice(story: Story, stored: Story) -> bool:
    """Whether a page has lost its story: it has no date, and nothing in common with the stored text."""
    if story.published_source not in NOT_OF_THE_PAGE or HEADLINE in (story.kind, stored.kind):
        return False
    return identity.term_similarity(story, stored) < UNRELATED and not _may_share_url(story, stored)
