"""Looks after a site's sources: it replaces those that fail or go quiet, and fills the gaps between two polls.

A *replacement* (`DiscoveryState.found`) is read instead of failing sources, and a *successor* beside quiet ones.
"""

import asyncio
import logging
import re
import shlex
from dataclasses import replace
from datetime import UTC, datetime

from aggregator.crawl.discovery import candidates
from aggregator.crawl.discovery.activity import SourceActivity
from aggregator.crawl.discovery.fetcher import SourcePoll
from aggregator.crawl.discovery.polling import SourcePoller
from aggregator.crawl.discovery.reader import OVERLAP, SourceReader
from aggregator.crawl.discovery.recorder import DiscoveredStory, LinkRecorder
from aggregator.crawl.discovery.site import Site, Source
from aggregator.crawl.discovery.state import DiscoveryState, hash_feed_items, hash_link
from aggregator.fetch.reason_groups import HOST_FAILURES
from aggregator.pipeline.run import Run

log = logging.getLogger(__name__)
MAX_UNDATED_LINKS = 150  # that are remembered of a possible successor
REPORT_FACTOR = 2.0  # of its usual silence, after which a source is reported although the site has others
_SELECTION = re.compile(r"/(?:category|tags?|author|topics?|search)/|[?&](?!feed=|format=|type=)")  # of the stories


class Discovery:
    """The discovery phase of one crawl of a site. It decides which sources its `SourcePoller` reads.

    Every story link is written to the page log before the validators of the document that lists it, so an interrupted
    crawl loses none. unconditional: fetch sources even if they have not changed.
    """

    def __init__(self, spider: Site, run: Run, *, unconditional: bool = False) -> None:
        self.spider = spider
        self.run = run
        self.now = datetime.now(UTC)
        self._recorder = LinkRecorder(spider, run, self.now)
        self._poller = SourcePoller(spider, run, self._recorder, self.now, unconditional=unconditional)

    @property
    def found(self) -> dict[str, DiscoveredStory]:
        """The discovered stories, by canonical URL."""
        return self._recorder.found

    async def discover(self) -> None:
        """Poll the replacement sources if there are any, else those of the spec. Search for others if need be.

        A failing source is counted and does not stop the others. Raises IndexUnavailable.

        A long Crawl-delay may allow a crawl only one request. Successive crawls then read the sources in parts, and
        as many crawls after them read none, so that the pages get their turn.
        """
        await self._poller.load_state()
        self._state = self._poller.previous  # it becomes the state for the next crawl
        if await self._is_turn_of_pages():
            await self._use_turn_of_pages()
            return
        replacements = () if self._state.is_failing(self.now) else self._state.found
        works = await self._poller.poll_in_parts(replacements or self.spider.sources)
        if replacements and self.run.again:  # the user may have repaired the spec's own sources
            works |= await self._poller.poll_all(self.spider.sources)
        counts = self.run.counts_for(self.spider.name)
        counts.rejected_links += len(self._recorder.rejected)  # not those of sources that are only tried
        if works and not replacements:
            self._state = replace(self._state, found=())
        is_host_down = bool(self.spider.sources) and self._poller.failure_reasons <= HOST_FAILURES
        is_partial = self._poller.is_continuing or bool(self._poller.unread)
        if works and not is_partial:
            await self._check_quiet_sources()
        elif not works and not is_host_down and self.spider.has_own_home and self._state.may_search(self.now):
            works = await self._search_replacement()
        await self._handle_gaps()
        self._check_reach()
        await self._save_state(works=works)
        if self._state.unread or await self._is_turn_of_pages():
            counts.pause_s = 0.0  # the next crawl goes on with this one's work

    async def _is_turn_of_pages(self) -> bool:
        if not self._state.page_turns or self._state.unread or self.run.again:
            return False
        return bool(await self.run.due(self.spider.name, 1))

    async def _use_turn_of_pages(self) -> None:
        state = replace(self._state, page_turns=self._state.page_turns - 1)
        self.run.counts_for(self.spider.name).pause_s = 0.0 if state.page_turns else state.pause_s
        await asyncio.to_thread(state.save, self.run.index, self.spider.name)

    def _with_poll(self, state: DiscoveryState, *, works: bool) -> DiscoveryState:
        poller = self._poller
        began = state.unread_since if poller.is_continuing else self.now
        if not poller.is_continuing:
            state = replace(state, page_turns=0)
        is_whole = works and poller.has_read_all
        state = state.with_poll(self.now, works=works)
        is_out_of_time = self.run.is_out_of_time(self.spider.name)
        return state.with_part_of_poll(began if is_whole else None, poller.unread, is_out_of_time=is_out_of_time)

    def _check_reach(self) -> None:
        """Say once that a raised limit won't bring the older pages, because a crawl stops at those that it knows."""
        reach = {"listing_depth": self._poller.reader.max_pages, "max_age_days": self.spider.max_age_days}
        if raised := [name for name, value in reach.items() if value > self._state.reach.get(name, value)]:
            command = f"aggregator crawl {shlex.quote(self.spider.name)} --since DAY"
            notice = f"raising {' and '.join(raised)} doesn't fetch all older pages; get them with `{command}`"
            self.run.counts_for(self.spider.name).notice = notice
        self._state = replace(self._state, reach=reach)

    async def _handle_gaps(self) -> None:
        """Search the sitemaps for the stories that a feed has dropped unread, and record a gap that stays."""
        reader = self._poller.reader
        unfilled = reader.results.unfilled
        if unfilled and not self.spider.sitemaps and self._poller.is_outlet:
            feed = unfilled[0]
            activity = self._poller.activity.get(feed)
            await self._fill_gap(reader.gap_start(feed), activity.section if activity else "")
        without_retry = set(unfilled) - reader.results.gaps.keys()  # the next poll tries the others' pages again
        if without_retry and self._state.worked and not self._poller.has_read_sitemap:
            start = self._state.worked
            if self._state.all_worked:  # these feeds may have failed since then, while other sources worked
                feed_start = min(reader.gap_start(feed) or start for feed in without_retry)
                start = min(start, max(self._state.all_worked, feed_start))
            self._state = self._state.with_unfilled_gap(start, self.now)

    async def _check_quiet_sources(self) -> None:
        """Compare the sources that have gone quiet with the others, and look for a successor if all have."""
        quiet = {url: activity for url, activity in self._poller.activity.items() if activity.is_quiet(self.now)}
        if len(quiet) < len(self._poller.activity):
            overdue = [url for url, activity in quiet.items() if activity.is_quiet(self.now, REPORT_FACTOR)]
            stale = f"{self._describe_silence(overdue[0])}, while its other sources have" if overdue else ""
            self._state = replace(self._state, successor=None, undated={}, stale=stale)
            return
        latest_url = max(quiet, key=lambda url: quiet[url].newest)
        if self._state.successor:
            await self._poller.poll_all([self._state.successor], is_successor=True)
        is_all_quiet = all(activity.is_quiet(self.now) for activity in self._poller.activity.values())
        is_comparable = self._poller.is_outlet and (quiet[latest_url].section or not _SELECTION.search(latest_url))
        if is_all_quiet and is_comparable and not self._state.has_searched_today(self.now):
            await self._search_successor(quiet[latest_url])
        if self._state.successor:
            stale = f"{self._describe_silence(latest_url)}; new ones are taken from {self._state.successor.url}"
            self._state = replace(self._state, stale=stale)

    def _describe_silence(self, url: str) -> str:
        return f"{url} has listed no new story since {self._poller.activity[url].newest:%Y-%m-%d}"

    async def _search_successor(self, quiet: SourceActivity) -> None:
        """Start polling the first other source that has stories which the quiet ones missed."""
        self._state = replace(self._state, sought=self.now)
        for candidate in dict.fromkeys((*await self._poller.find_sources(), Source("listing", self.spider.home_url))):
            source = replace(candidate, section=quiet.section)
            if source.url not in self._poller.activity and await self._has_missed_stories(source, quiet.newest):
                log.warning("found a source to replace the quiet ones site=%s %s", self.spider.name, source.url)
                self._state = replace(self._state, successor=source, undated={})
                poll = await self._try_source(source)
                if source.kind == "feed" and min(poll.dates, default=self.now) > quiet.newest:
                    await self._fill_gap(quiet.newest, quiet.section)
                return

    async def _has_missed_stories(self, source: Source, since: datetime) -> bool:
        """Read a source on trial, and return whether it lists unknown stories that were published after *since*.

        Undated stories count if they have appeared since the source was last read.
        """
        recorder = LinkRecorder(self.spider, self.run, self.now, dry_run=True)
        reader = SourceReader(self.spider, self._poller.fetcher, recorder, self._state)
        await reader.read(source, is_trial=True, scope=self._poller.scope_for(source, is_successor=True))
        links = [story.link for story in recorder.found.values() if story.record.first_seen == self.now]
        missed = sum(since + OVERLAP < link.published < self.now - OVERLAP for link in links if link.published)
        undated = [hash_link(link) for link in links if link.published is None][:MAX_UNDATED_LINKS]
        if source.url in self._state.undated:
            missed += len(set(undated).difference(self._state.undated[source.url]))
        elif source.kind != "sitemap" and (undated or source.kind == "listing"):
            self._state = replace(self._state, undated={**self._state.undated, source.url: tuple(undated)})
        return missed >= (1 if source.kind == "feed" else 2)  # a sitemap or listing may show an old page that changed

    async def _search_replacement(self) -> bool:
        """Search the home page and robots.txt for a working source, and remember it. Returns whether there is one."""
        self._state = replace(self._state, sought=self.now, found=())
        for source in await self._poller.find_sources():
            if (await self._try_source(source)).stories:
                log.warning("found a source to replace the failing ones site=%s %s", self.spider.name, source.url)
                self._state = replace(self._state, found=(source,), successor=None, stale="")
                return True
        return False

    async def _fill_gap(self, since: datetime | None, section: str = "") -> None:
        """Search the sitemaps for the stories that a feed dropped between two polls."""
        for url in candidates.find_sitemaps(await self._poller.fetch_robots(), self.spider.home_url):
            if (await self._try_source(Source("sitemap", url, section), since)).stories:
                return

    async def _try_source(self, source: Source, since: datetime | None = None) -> SourcePoll:
        return await self._poller.poll(source, is_trial=True, since=since, is_successor=source == self._state.successor)

    async def _save_state(self, *, works: bool) -> None:
        sources = (*self.spider.sources, *self._state.found, self._state.successor)
        urls_in_use = {source.url for source in sources if source}
        seen = {feed: items for feed, items in self._state.seen.items() if feed in urls_in_use}
        activity = {url: value for url, value in self._state.activity.items() if url in urls_in_use}
        state = self._state.with_next_pause(self.now, self._poller.reader.results.has_gap)
        state = replace(
            self._with_poll(state, works=works),
            domains=tuple(sorted(self.spider.moved_to)),
            seen=seen | hash_feed_items(self._poller.reader.results.feed_links),
            gaps={feed: start for feed, start in self._poller.reader.results.gaps.items() if feed in urls_in_use},
            activity=activity | self._poller.activity,
        )
        self._state = state
        self.run.counts_for(self.spider.name).pause_s = state.pause_s
        await asyncio.to_thread(state.save, self.run.index, self.spider.name)
