"""Reads a site's feeds, sitemaps and listing pages, each within the site's scope."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from urllib.parse import urljoin

from aggregator.crawl.discovery import candidates
from aggregator.crawl.discovery.activity import SourceActivity, is_in_section, measure_activity
from aggregator.crawl.discovery.fetcher import SourceFetcher, SourcePoll
from aggregator.crawl.discovery.reader import SourceReader
from aggregator.crawl.discovery.recorder import LinkRecorder
from aggregator.crawl.discovery.scope import Scope, names_section
from aggregator.crawl.discovery.site import Site, Source
from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.fetch.page_headers import content_type
from aggregator.pipeline.run import Run

MAX_ROBOTS_BYTES = 512 * 1024


class SourcePoller:
    """Reads the sources that it is asked for, and gives their story links to *recorder*. Call `load_state` first.

    previous: the state that the last crawl saved. This class neither changes nor saves it.
    activity: of the sources that could be read, by URL.
    has_read_all: no source that `poll_all` was asked for has failed, even in part.
    unread: the next value of `DiscoveryState.unread`. is_continuing: it has read what the last crawl left unread.
    """

    def __init__(self, spider: Site, run: Run, recorder: LinkRecorder, now: datetime, *, unconditional: bool) -> None:
        self._spider = spider
        self._run = run
        self._recorder = recorder
        self._now = now
        self._stats = run.counts_for(spider.name)
        self.fetcher = SourceFetcher(spider, run, now, unconditional=unconditional)
        self.activity: dict[str, SourceActivity] = {}
        self.failure_reasons: set[str] = set()
        self.has_read_sitemap = False
        self.has_read_all = True
        self.unread: dict[str, tuple[str, ...]] = {}
        self.is_continuing = False

    async def load_state(self) -> None:
        """Load what the last crawl has learnt about the site. Raises IndexUnavailable."""
        state = await asyncio.to_thread(DiscoveryState.load, self._run.index, self._spider.name, self._spider.sources)
        self.previous = state.without_future_times(self._now)
        self.reader = SourceReader(self._spider, self.fetcher, self._recorder, self.previous, again=self._run.again)
        self._spider.moved_to.update(self.previous.domains)

    async def poll_in_parts(self, sources: Sequence[Source]) -> bool:
        """Do what `poll_all` does, but over several crawls if a long Crawl-delay allows too few requests in one."""
        remaining = [source for source in sources if source.url in self.previous.unread and not self._run.again]
        self.is_continuing = bool(remaining)
        self.fetcher.may_defer = True
        works = await self.poll_all(remaining or sources)
        self.fetcher.may_defer = False
        return works

    async def poll_all(self, sources: Sequence[Source], *, is_successor: bool = False) -> bool:
        """Poll each of the sources, and return whether at least one could be read.

        A source that has left the site's scope does not count.
        """
        polls = [await self.poll(source, is_successor=is_successor) for source in sources if self._run.error is None]
        self.failure_reasons.update(poll.reason for poll in polls if poll.reason)
        self.has_read_all &= len(polls) == len(sources) and all(poll.is_complete for poll in polls)
        polls = [poll for poll in polls if not poll.is_deferred]
        self._stats.unread += sum(not poll.works for poll in polls)
        return any(poll.works and not poll.is_out_of_scope for poll in polls)

    async def poll(
        self, source: Source, *, is_trial: bool = False, since: datetime | None = None, is_successor: bool = False
    ) -> SourcePoll:
        """Read one source, and record its documents. `SourceReader.read` and `scope_for` explain the arguments."""
        scope = self.scope_for(source, is_successor=is_successor)
        urls = self.previous.unread.get(source.url) if self.is_continuing and not is_trial else None
        urls = urls or (source.url,)
        poll = await self.reader.read(source, is_trial=is_trial, since=since, scope=scope, urls=urls)
        deferred, self.fetcher.deferred = self.fetcher.deferred, []
        if deferred:
            self.unread[source.url] = tuple(deferred)
        if urls[0] in deferred:
            return replace(poll, is_deferred=True)
        await self.fetcher.finish(poll)
        self.has_read_sitemap |= source.kind == "sitemap" and poll.stories > 0
        is_unchanged = poll.is_complete and not poll.documents
        is_empty_feed = self.previous.seen.get(source.url) == ()
        self._stats.has_same_source |= is_unchanged and not is_empty_feed
        if poll.works and not is_trial:
            self._update_activity(source, poll)
        return poll

    @property
    def is_outlet(self) -> bool:
        """Whether the site's home page and sitemaps list the same stories as its feeds."""
        stories = self._recorder.found.values()
        has_others_stories = any(story.link.is_external or story.link.source_home for story in stories)
        return self._spider.has_own_home and not has_others_stories

    def scope_for(self, source: Source, *, is_successor: bool = False) -> Scope | None:
        """Return the scope that limits a source which was found automatically, or None if all its stories count.

        The folders of the stories in the site's own feeds count as its sections, except for those that the feed is a
        part of: /life/ for /life/stars/feed. A general one such as /news/ may hold the whole paper, so it counts only
        for a successor, which the health check reports.
        """
        scope = self._spider.url_scope
        if source in self._spider.sources or scope.includes_source(source.url):
            return None
        if source.url == self._spider.home_url and type(self._spider).home_url is not Site.home_url:
            return None  # the spider's own code names this page
        activity = {**self.previous.activity, **self.activity}
        feeds = [own.url for own in self._spider.sources if own.kind == "feed" and own.url in activity]
        folders = [folder for feed in feeds for folder in activity[feed].folders if not is_in_section(feed, folder)]
        return scope.with_sections(folder for folder in folders if is_successor or names_section(folder))

    async def find_sources(self) -> list[Source]:
        """Fetch the home page and robots.txt, and return the possible sources in them that are not in the spec.

        The likeliest comes first.
        """
        home_url = self._spider.home_url
        home = await self.fetcher.fetch(SourcePoll(is_trial=True), home_url)
        robots = await self.fetch_robots()
        pages = list(self.reader.results.unexpected_pages)
        if home is not None:
            listing = await self.reader.parse_listing(SourcePoll(is_trial=True), home.url, home)
            self._spider.detect_move(home_url, home.url, listing.links if listing else ())
            pages.append(home)
        groups: list[candidates.SourceCandidates] = []
        for page in pages:
            arguments = page.body, page.url, robots, content_type(page)
            if group := await self.fetcher.parse(SourcePoll(is_trial=True), page.url, candidates.discover, *arguments):
                groups.append(group)
        groups.append(candidates.default_candidates(robots, home_url))
        sources = (
            *(Source("feed", url) for group in groups for url in group.feeds),
            *(Source("sitemap", url) for group in groups for url in group.sitemaps),
            *(Source("listing", url) for group in groups for url in group.listings),
        )
        others = [source for source in dict.fromkeys(sources) if source not in self._spider.sources]
        return sorted(others, key=lambda source: not self._spider.url_scope.includes_source(source.url))

    async def fetch_robots(self) -> str:
        """Fetch the site's robots.txt and return its text, or an empty string if that fails."""
        response = await self.fetcher.fetch(SourcePoll(is_trial=True), urljoin(self._spider.home_url, "/robots.txt"))
        return response.body[:MAX_ROBOTS_BYTES].decode("utf-8", "replace") if response else ""

    def _update_activity(self, source: Source, poll: SourcePoll) -> None:
        previous = self.previous.activity.get(source.url)
        current = measure_activity(source.url, poll.urls, poll.dates) if poll.dates else None
        if current and poll.is_widened:  # its stories no longer show which folders are the section's
            current = replace(current, folders=previous.folders if previous else ())
        if current and (previous is None or current.newest >= previous.newest):
            self.activity[source.url] = current
        else:
            self.activity[source.url] = previous or SourceActivity(self._now)
