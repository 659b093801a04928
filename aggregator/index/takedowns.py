"""The list of takedowns, kept in the key-value store of the index."""

import time
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from aggregator.errors import BadInput
from aggregator.index.base import Index
from aggregator.index.post_checksums import edition_checksums, post_checksums, text_checksums
from aggregator.model import Page, Story
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable
from aggregator.utils.urls import BadUrl, canonical, story_id

REFRESH_S = 30.0  # how often a running crawl reloads the takedowns
MAX_URLS = 12  # of one story; an entry holds 64 KB, and a URL has up to 4,096 characters
MAX_FETCHES = 200
MAX_IDS = 50
MAX_CHECKSUMS = 60
MAX_SOURCES = 1000  # of one site


@dataclass(frozen=True, slots=True)
class SharedUrls:
    """The URLs that a taken-down story has in common with other stories. They can't be blocked as a whole.

    urls: for each, whether the story was still there, so that all later fetches are blocked too.
    fetches: when the story was fetched, oldest first. story_ids: the ids that it had.
    """

    urls: Mapping[str, bool] = field(default_factory=dict)
    fetches: tuple[datetime, ...] = ()
    story_ids: tuple[str, ...] = ()

    def covers(self, url: str, fetched: datetime) -> bool:
        """Return whether a fetch of a canonical URL is one of the taken-down story."""
        spellings = url_spellings(url).intersection(self.urls)
        if not spellings or not self.fetches:
            return False
        is_blocked = any(self.urls[spelling] for spelling in spellings)
        return fetched in self.fetches or (is_blocked and fetched > self.fetches[-1])

    def shortened(self) -> SharedUrls:
        """Return as much as fits into an entry."""
        blocked_first = sorted(self.urls.items(), key=lambda item: (not item[1], item[0]))
        fetches = (*self.fetches[:-1][:MAX_FETCHES], *self.fetches[-1:])
        return SharedUrls(dict(blocked_first[: MAX_URLS // 2]), fetches, self.story_ids[:MAX_IDS])


@dataclass(frozen=True, slots=True)
class Takedown:
    """The takedown of one story or site.

    what: the canonical URL of the story, or the name of the site. also: other URLs of the story.
    shared: its URLs that other stories have had too. checksums: recognise it at a new URL; see `post_checksums.py`.
    at, by, reason: when it was taken down, by whom, and why.
    lifted, lifted_by, lifted_why: the same for undoing it. `lifted` is None while the takedown is in force.
    is_unfinished: no try has removed everything yet. Earlier releases didn't record this.
    has_found_nothing: no try has found anything under the URL, so the story may still be stored under another one.
    sources: the `source_checksums` of a site's feeds, sitemaps and listings, which recognise it under a new name.
    sibling_sites: the other sites that had these sources too, as for another section. They are still crawled.
    """

    what: str
    is_site: bool
    at: datetime
    by: str
    reason: str = ""
    also: tuple[str, ...] = ()
    lifted: datetime | None = None
    lifted_by: str = ""
    lifted_why: str = ""
    shared: SharedUrls | None = field(default=None, kw_only=True)
    checksums: tuple[str, ...] = field(default=(), kw_only=True)
    is_unfinished: bool = field(default=False, kw_only=True)
    has_found_nothing: bool = field(default=False, kw_only=True)
    sources: tuple[str, ...] = field(default=(), kw_only=True)
    sibling_sites: tuple[str, ...] = field(default=(), kw_only=True)

    @property
    def key(self) -> str:
        """Its key in the key-value store."""
        return site_key(self.what) if self.is_site else story_id(self.what)

    @property
    def keys(self) -> frozenset[str]:
        """The keys that identify its pages. Empty if it was lifted."""
        if self.lifted:
            return frozenset()
        return frozenset({self.key, *map(story_id, self.also)})

    def is_renamed_as(self, site: str, source_urls: Iterable[str]) -> bool:
        """Return whether another site is this taken-down site under a new name, judging by their sources.

        It is if it has all the sources of this one, or has no others.
        """
        if self.lifted or not self.sources or site in (self.what, *self.sibling_sites):
            return False
        sources = set(source_checksums(source_urls))
        return bool(sources) and (sources.issubset(self.sources) or sources.issuperset(self.sources))


TAKEDOWNS = EntryTable.of_dataclass("forgotten", Takedown)  # by `Takedown.key`


class TakedownCache:
    """The takedowns in force, loaded once so that a crawl need not query the index for each page."""

    def __init__(self, index: Index) -> None:
        self._index = index
        self._keys: frozenset[str] = frozenset()
        self._given_urls: frozenset[str] = frozenset()
        self._shared: list[SharedUrls] = []
        self._times_by_checksum: dict[str, datetime] = {}
        self._takedowns: tuple[Takedown, ...] = ()
        self.load()
        self._initial_keys = self._keys

    def load(self) -> None:
        """Reload the takedowns. Raises IndexUnavailable, and then keeps the previous ones."""
        self._loaded_at = time.monotonic()
        self._takedowns = load_takedowns(self._index)
        takedowns = [takedown for takedown in self._takedowns if not takedown.lifted]
        self._keys = frozenset(key for takedown in takedowns for key in takedown.keys)
        self._given_urls = frozenset(takedown.what for takedown in takedowns if not takedown.is_site)
        self._shared = [takedown.shared for takedown in takedowns if takedown.shared]
        self._times_by_checksum = {checksum: takedown.at for takedown in takedowns for checksum in takedown.checksums}

    @property
    def is_stale(self) -> bool:
        return time.monotonic() - self._loaded_at > REFRESH_S

    @property
    def new_takedowns(self) -> tuple[Takedown, ...]:
        """Reloads, and returns the takedowns added since this cache was created. Raises IndexUnavailable."""
        self.load()
        return tuple(takedown for takedown in self._takedowns if takedown.keys - self._initial_keys)

    def has(self, site: str, *urls: str) -> bool:
        """Return whether the site or one of these canonical URLs was taken down, whatever its scheme and "www."."""
        if not self._keys:
            return False
        return site_key(site) in self._keys or any(
            story_id(spelling) in self._keys for url in urls for spelling in url_spellings(url)
        )

    def find_old_name(self, site: str, source_urls: Collection[str]) -> str:
        """Return the other name under which the site with these feeds, sitemaps and listings was taken down, or ""."""
        return next((takedown.what for takedown in self._takedowns if takedown.is_renamed_as(site, source_urls)), "")

    def has_page(self, page: Page) -> bool:
        """Return whether a page was taken down, by its site or by its URL before or after redirects."""
        if not self._keys:
            return False
        urls = page_urls(page)
        return self.has(page.site, *urls) or any(self._has_fetch(url, page.fetched) for url in urls)

    def has_story(self, story: Story) -> bool:
        """Return whether a story was taken down, by its site, its canonical URL, or the URL that it shows."""
        if self._given_urls and url_spellings(normalise_url(story.url)) & self._given_urls:
            return True
        return self.has(story.site, story.canonical_url) or self._has_fetch(story.canonical_url, story.fetched)

    def has_moved(self, story: Story) -> bool:
        """Return whether a story had been taken down before it was fetched, whatever its URL was then."""
        if not self._times_by_checksum:
            return False
        matches = post_checksums(story) & self._times_by_checksum.keys()
        return any(self._times_by_checksum[checksum] <= story.fetched for checksum in matches)

    def has_edition(self, story: Story, feed_id: str = "") -> bool:
        """Return whether a story is a post that was taken down, under another headline or in another edition."""
        if not self._times_by_checksum:
            return False
        return any(checksum in self._times_by_checksum for checksum in edition_checksums(story, feed_id))

    def has_text(self, story: Story) -> bool:
        """Return whether a story has the same site, minute and long text as one that was taken down."""
        if not self._times_by_checksum:
            return False
        return any(checksum in self._times_by_checksum for checksum in text_checksums(story))

    def _has_fetch(self, url: str, fetched: datetime) -> bool:
        return any(shared.covers(url, fetched) for shared in self._shared)


def load_takedowns(index: Index) -> tuple[Takedown, ...]:
    """Return all takedowns, including lifted ones, oldest first. Raises IndexUnavailable."""
    return tuple(sorted(TAKEDOWNS.read(index).values(), key=lambda takedown: (takedown.at, takedown.what)))


def find_earlier_try(index: Index, takedown: Takedown) -> Takedown | None:
    """Return the takedown of the same story or site that is in force, if there is one. Raises IndexUnavailable."""
    earlier = TAKEDOWNS.get(index, takedown.key)
    return earlier if earlier and not earlier.lifted else None


def load_taken_down_sites(store: KeyValueStore, among: Collection[str] | None = None) -> set[str]:
    """Return the sites whose takedown is in force. among: read only these sites. Raises IndexUnavailable."""
    keys = None if among is None else map(site_key, among)
    takedowns = TAKEDOWNS.read(store, keys).values()
    return {takedown.what for takedown in takedowns if takedown.is_site and not takedown.lifted}


def save_takedown(index: Index, takedown: Takedown) -> None:
    """Store a takedown, replacing an earlier one of the same story or site. Raises IndexUnavailable."""
    TAKEDOWNS.put(index, takedown.key, takedown)


def extend_takedowns(index: Index, checksums: Iterable[str]) -> None:
    """Add the checksums of one post to the takedowns that have one of them. Raises IndexUnavailable."""
    added = tuple(checksums)

    def extend(stored: Takedown) -> dict[str, object]:
        return {"checksums": limit_checksums((*stored.checksums, *added))}

    for takedown in load_takedowns(index):
        missing = set(added).difference(takedown.checksums)
        if not takedown.lifted and 0 < len(missing) < len(set(added)):
            TAKEDOWNS.update_fields(index, takedown.key, extend)


def limit_checksums(checksums: Iterable[str]) -> tuple[str, ...]:
    """Return as many of the first distinct checksums as fit into an entry."""
    return tuple(dict.fromkeys(checksums))[:MAX_CHECKSUMS]


def find_in_force(index: Index, url_or_site: str) -> Takedown:
    """Return the takedown that was given this URL or site, or else one that blocks it. Raises BadInput for none."""
    in_force = [takedown for takedown in load_takedowns(index) if not takedown.lifted]
    matches = [takedown for takedown in in_force if url_or_site == takedown.what]
    matches += [takedown for takedown in in_force if url_or_site in takedown.also]
    if not matches:
        raise BadInput(f"{url_or_site} has not been taken down; `aggregator forget --list` lists all takedowns")
    return matches[0]


def lift_takedown(index: Index, url_or_site: str, now: datetime, by: str, reason: str) -> Takedown:
    """Allow a story or site to be crawled again. Raises BadInput if it was not taken down."""
    lifted = replace(find_in_force(index, url_or_site), lifted=now, lifted_by=by, lifted_why=reason)
    save_takedown(index, lifted)
    return lifted


def source_checksums(urls: Iterable[str]) -> tuple[str, ...]:
    """Return a checksum of each URL, whatever its scheme and "www.". The URL of a private feed may have a key in it."""
    checksums = {story_id(_without_prefix(url).rstrip("/")) for url in urls}
    return tuple(sorted(checksums)[:MAX_SOURCES])


def _without_prefix(url: str) -> str:
    return url.partition("://")[2].removeprefix("www.")


def url_spellings(url: str) -> set[str]:
    rest = _without_prefix(url)
    return {url, *(f"{scheme}://{www}{rest}" for scheme in ("http", "https") for www in ("", "www."))}


def site_key(site: str) -> str:
    """Return the key of a takedown that covers all pages of a site. It can't collide with a story id."""
    return f"site {site}"


def page_urls(page: Page) -> frozenset[str]:
    """Return the canonical URLs of a page before and after redirects."""
    return frozenset(map(normalise_url, (page.requested or page.url, page.url)))


def normalise_url(url: str) -> str:
    """Return the canonical form of a URL. Anything that is not a URL, such as a file name, is returned as it is."""
    try:
        return canonical(url)
    except BadUrl:
        return url
