"""Decides which stored story a page belongs to when its URL alone is not enough.

A story keeps its id when its URL changes, and a story that was stored under two URLs is merged (see `moves.py`). A page
never overwrites a story if it only declares that story's canonical URL, or if it shows an error notice where the story
used to be.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import NamedTuple

from cachetools import FIFOCache

from aggregator.drops import SoftError
from aggregator.index import Index
from aggregator.model import HEADLINE, NOT_OF_THE_PAGE, SPIDER, Headline, PageRecord, Story
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.posts import same_post
from aggregator.pipeline.posts.false_merges import split_false_merge
from aggregator.pipeline.posts.moves import MoveTracker
from aggregator.pipeline.posts.republished import find_earlier_versions, find_republished
from aggregator.pipeline.posts.stored_posts import StoredPosts, possible_ids
from aggregator.revisions.copies import as_copy_of, is_copy, last_own_time
from aggregator.revisions.merge import all_revisions
from aggregator.revisions.page_values import last_fetch, page_url, with_extracted_date
from aggregator.revisions.source_rank import outranks
from aggregator.utils.page_numbers import is_further_page
from aggregator.utils.urls import canonical, story_id

DUPLICATES_PER_BATCH = 100  # are read at once in the search for moves; a long story takes 50 kB
MAX_RECENT_STORIES = 500  # enough, because the pages of one site are fetched together
UNRELATED = 0.1  # two texts with a lower `term_similarity` have nothing in common
CLOCK_MARGIN = timedelta(minutes=1)  # a spider has taken a date this close to the fetch from the clock


class StoryExists(Exception):
    """The id of a story that was taken to be new leads to a stored story. Nothing was written."""


class _Target(NamedTuple):
    """The stored stories that a page belongs to.

    story: the story that the page updates, or None if the page is a new post.
    twin: a second story of the same post, which is already stored at the URL that the page redirects to.
    """

    story: Story | None
    twin: Story | None = None


class StoryIdResolver:
    """Assigns story ids during one crawl. Its methods raise IndexUnavailable.

    For each batch of pages, call `resolve`, store the stories, and call `merge_redirected`. When the crawl ends, call
    `merge_moved`. A `MoveTracker` does the merging.

    mute_restored: the method of `Run`. It is called before a story is written that a replay brings back.
    """

    def __init__(self, index: Index, mute_restored: Callable[[Story], None]) -> None:
        self._index = index
        self._mute_restored = mute_restored
        self._moves = MoveTracker(index, batch_size=DUPLICATES_PER_BATCH)
        # The recent stories whose page declares another URL than its own as canonical, by id and oldest first.
        self._claimants = FIFOCache[str, Story](MAX_RECENT_STORIES)

    def resolve(self, items: Sequence[Item], must_be_new: Collection[int] = ()) -> list[Story | Exception]:
        """Return, for each item, its story with the id to store it under, or the reason not to store it.

        must_be_new: the positions of the items that get StoryExists if their id leads to a stored story.
        """
        self._moves.note_pages([item.page for item in items])
        posts = self._load_posts(items)
        existing = {position for position in must_be_new if posts.get(items[position].read.id)}
        writable = [item for position, item in enumerate(items) if position not in existing]
        canonical_records = self._load_canonical_records(writable)
        # A page of the archive is no new copy of a stored story, and must not give that story its old URL and date.
        news = [item for item in writable if not (item.page.is_backfill and item.read.is_history)]
        at_new_urls = [item.read for item in news if not item.record.story]
        republished_ids = find_republished(self._index, at_new_urls)

        results: list[Story | Exception] = []
        for position, item in enumerate(items):
            if position in existing:
                results.append(StoryExists())
                continue
            republished_id = republished_ids.get(item.read.id)
            results.append(self._resolve_item(item, posts, canonical_records, republished_id))

        self._moves.hold_possible_moves([result for result in results if isinstance(result, Story)])
        return results

    def merge_redirected(self) -> None:
        """Merge the stories that a redirect has shown to be one post.

        Call this after the resolved stories are stored, and before their pages are written to the page log, which then
        forgets the stories that their URLs had.
        """
        self._moves.merge_redirected()

    def merge_moved(self) -> Mapping[str, int]:
        """Merge the stories that are stored under two URLs, and return the number of moves by site.

        The stories of the crawl must have been deduplicated.
        """
        self.merge_redirected()
        return self._moves.finish()

    def _load_posts(self, items: Sequence[Item]) -> StoredPosts:
        """Read the stored stories that the items may belong to, and split those that were merged by mistake."""
        ids: list[str | None] = []
        for item in items:
            ids.append(item.record.story)
            ids.extend(possible_ids(item.read))
        posts = StoredPosts(self._index, ids)

        for item in items:
            stored = posts.get(item.record.story)
            if stored and split_false_merge(self._index, stored, item.read, self._mute_restored):
                posts = StoredPosts(self._index, ())  # what was read before the split is out of date
        return posts

    def _load_canonical_records(self, items: Sequence[Item]) -> dict[str, PageRecord]:
        """Return, by URL, the page log's records of the canonical URLs that differ from the requested ones."""
        urls = [item.read.canonical_url for item in items if item.read.canonical_url != item.record.url]
        if not urls:
            return {}
        return {record.url: record for record in self._index.get_pages(urls) if record}

    def _resolve_item(
        self, item: Item, posts: StoredPosts, canonical_records: Mapping[str, PageRecord], republished_id: str | None
    ) -> Story | SoftError:
        """Return the item's story with its id, or the reason not to store it."""
        if _is_second_story(item, posts):
            story = _with_canonical_url(item.read, _own_url(item.read))
        else:
            story = self._claim_canonical_url(item.read, posts)
        canonical_record = canonical_records.get(story.canonical_url)
        target = self._find_target(item, story, posts, canonical_record, republished_id)
        if isinstance(target, SoftError):
            return target

        story = posts.place(story, target.story)
        if target.story and _is_backfilled_copy(item, story, target.story):
            only_this_fetch = replace(story, fetches=(last_fetch(story),), revisions=())
            story = as_copy_of(only_this_fetch, target.story)
            self._moves.note_copy(item, target.story)
        record = canonical_record or item.record
        self._moves.note_story(item, story, target.story, url_first_seen=record.first_seen)
        if target.story and target.twin:
            self._moves.note_redirect(target.story, target.twin)
        if target.story is None and self._is_restored_by_replay(item):
            self._mute_restored(story)
        return story

    def _claim_canonical_url(self, story: Story, posts: StoredPosts) -> Story:
        """Return the story with the canonical URL that its page declares, unless a different story owns that URL.

        In that case, the story gets the URL of its own page. If the owner of a URL arrives after a story that wrongly
        declared it, that story is written to the index again under the URL of its own page.
        """
        own_url = _own_url(story)
        if own_url == story.canonical_url:
            self._move_wrong_claimant(story, posts)
            return story

        owner = posts.get(story.id)
        if owner and _own_url(owner) != own_url and not _may_share_url(owner, story):
            return _with_canonical_url(story, own_url)

        if owner and is_further_page(page_url(story), page_url(owner)) and not owner.body.startswith(story.body):
            return _with_canonical_url(story, canonical(page_url(story)))  # one page must not replace the others

        self._claimants[story.id] = story
        return story

    def _move_wrong_claimant(self, owner: Story, posts: StoredPosts) -> None:
        """Move a story that wrongly declared the URL of *owner* to its own URL, before *owner* overwrites it."""
        claimant = self._claimants.pop(owner.id, None)
        if claimant is None or _may_share_url(claimant, owner):
            return
        at_own_url = _with_canonical_url(claimant, _own_url(claimant))
        self._index.put([at_own_url])
        posts.release(owner.id)

    def _find_target(
        self,
        item: Item,
        story: Story,
        posts: StoredPosts,
        canonical_record: PageRecord | None,
        republished_id: str | None,
    ) -> _Target | SoftError:
        """Decide which stored story a page updates. This writes nothing.

        canonical_record: the page log's record of the story's canonical URL, if another URL was requested.
        republished_id: the id of an older story of the site that has the same title and text.
        """
        previous = posts.get(item.record.story)  # what the requested URL showed last time
        latest_id = canonical_record.story if canonical_record else None  # what the canonical URL showed last time
        if previous and _is_same_page(story, previous) and _is_error_notice(story, previous, item.page.headline):
            return SoftError(f"{story.url}: the page no longer shows its story")
        if previous and previous.canonical_url == story.canonical_url:
            latest_id = item.record.story

        url_first_seen = canonical_record.first_seen if canonical_record else story.fetched
        if previous and self._has_moved(previous, story, item.record.url, url_first_seen):
            twin = posts.find(story, without=previous.id)
            if twin and same_post.have_same_news(twin, story):
                return _Target(previous, twin)
            return _Target(previous)

        republished = posts.get(republished_id)
        if republished and _may_be_edition(item, story, republished) and same_post.is_second_story(story, republished):
            republished = None
        return _Target(posts.find(story, latest_id) or republished)

    def _has_moved(self, previous: Story, story: Story, requested_url: str, url_first_seen: datetime) -> bool:
        """Return whether a request led to the same post as last time, but at another URL.

        previous: the story that the page log has for *requested_url*. story: what the request gave this time.
        """
        if requested_url == previous.canonical_url == story.canonical_url:
            return False
        if not same_post.is_same_post_after_redirect(previous, story, requested_url, url_first_seen=url_first_seen):
            return same_post.has_fetch(previous, story)  # a replayed page stays in the story that already has it
        if same_post.have_same_news(previous, story):
            return True
        # The text has changed too. That is a rewrite of the post, unless another post has had the new text before.
        earlier_versions = find_earlier_versions(self._index, [story], url_first_seen=url_first_seen)
        return not any(same_post.have_same_news(earlier, story) for earlier, _ in earlier_versions)

    def _is_restored_by_replay(self, item: Item) -> bool:
        """Return whether a page that belongs to no stored story was processed before, when its URL had a story."""
        if not item.record.story:
            return False
        (record,) = self._index.get_pages([item.record.url])
        if record is None or record.checked is None:
            return False
        return record.checked >= item.page.fetched


def _is_backfilled_copy(item: Item, story: Story, stored: Story) -> bool:
    """Return whether a page is another edition of a stored post, and has nothing that the post lacks."""
    if same_post.has_fetch(stored, story):  # a replay decides as the crawl did
        return any(is_copy(fetch) for fetch in stored.fetches if fetch.at == story.fetched == item.page.fetched)
    return _may_be_edition(item, story, stored) and not same_post.supersedes(story, stored)


def _is_second_story(item: Item, posts: StoredPosts) -> bool:
    """Return whether a page that declares the URL of a stored post is an edition with news of its own.

    A backfill decides this, and the rechecks of the page keep to that decision.
    """
    story = item.read
    owner = posts.get(story.id)
    if owner is None or _own_url(story) == story.canonical_url:
        return False
    previous = posts.get(item.record.story)
    if previous and previous.id == owner.id and story.fetched == owner.first_seen:
        return False  # this is a replay of the page that the post began with
    if previous and _is_stored_edition(previous, story, owner):
        if same_post.has_own_news(all_revisions(previous), owner):
            return True
    elif not _may_be_edition(item, story, owner):
        return False
    if outranks(owner, story):  # a merge would discard the page's text, even with a correction
        return same_post.supersedes(story, owner)
    return same_post.is_second_story(story, owner)


def _is_stored_edition(previous: Story, story: Story, owner: Story) -> bool:
    """Return whether a page has a story of its own. If that is older than the post it declares, it has moved there."""
    is_apart = previous.id != owner.id and previous.canonical_url == _own_url(story)
    return is_apart and previous.first_seen > owner.first_seen


def _may_be_edition(item: Item, story: Story, stored: Story) -> bool:
    """Return whether a backfill has found a stored post at another URL, with no sign that it has left its own."""
    if not item.page.is_backfill or story.url == stored.url:
        return False
    own_urls = {stored.canonical_url, canonical(stored.url)}
    if last_fetch(story).page_url:  # the project sets its own URLs
        own_urls.update(canonical(fetch.page_url) for fetch in stored.fetches[:1] if fetch.page_url)
    if item.record.url in own_urls:
        return False
    return not same_post.is_gone(replace(stored, fetched=last_own_time(stored)))


def _own_url(story: Story) -> str:
    """Return the URL that tells a story from others whose pages declare the same canonical URL.

    A spider that makes several stories of one page tells them apart by `url`. But it may also have copied a wrong
    canonical link into that field.
    """
    shown_url = canonical(story.url)
    return canonical(page_url(story)) if shown_url == story.canonical_url else shown_url


def _is_same_page(story: Story, stored: Story) -> bool:
    """Return whether a story comes from the page of a stored one, whatever URLs the project has given them."""
    if story.canonical_url == stored.canonical_url:
        return True
    fetch = last_fetch(story)
    if fetch.page_url and fetch.source == SPIDER:  # it may be one of several stories on its page
        return False
    has_edited_url = bool(fetch.page_url or last_fetch(stored).page_url)
    return has_edited_url and page_url(story) == page_url(stored)


def _with_canonical_url(story: Story, url: str) -> Story:
    return replace(story, id=story_id(url), canonical_url=url)


def _may_share_url(first: Story, second: Story) -> bool:
    """Return whether two pages may have one canonical URL.

    They may if they have the same title, as the numbered pages of one story do, or the same text.
    """
    return first.title.casefold() == second.title.casefold() or same_post.have_same_text(first, second)


def _is_error_notice(story: Story, stored: Story, headline: Headline | None) -> bool:
    """Return whether a page has lost its story: it has no date, and nothing in common with the stored text."""
    is_announced_by_feed = headline is not None and headline.title == story.title
    if is_announced_by_feed or _has_date_on_page(story, stored) or HEADLINE in (story.kind, stored.kind):
        return False
    if last_fetch(story).is_selector_change or story.is_withdrawn:  # a retraction need not repeat its story
        return False
    if any(fetch.at == story.fetched and fetch.source == SPIDER for fetch in stored.fetches):
        return False  # the page was accepted when it was fetched, and its selectors may have been corrected since
    return same_post.term_similarity(story, stored) < UNRELATED and not _may_share_url(story, stored)


def _has_date_on_page(story: Story, stored: Story) -> bool:
    """Return whether the page that has taken the place of a stored story has a date.

    A spider may take its date from the URL or the clock. So that date counts only if it makes the page a later post,
    which replaces nothing.
    """
    if with_extracted_date(story).published_source not in NOT_OF_THE_PAGE:
        return True
    if last_fetch(story).extracted_date is None or story.published is None or stored.published is None:
        return False
    if abs(story.fetched - story.published) < CLOCK_MARGIN:
        return False
    return story.published > stored.published and not same_post.is_same_post_at_url(stored, story)
