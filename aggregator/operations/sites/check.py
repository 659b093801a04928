"""Checks a site by fetching its sources (feeds, sitemaps, listings) and one story."""

import asyncio
from collections.abc import Callable, Iterator, Sequence
from dataclasses import astuple, dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import partial
from urllib.parse import urljoin
from zoneinfo import ZoneInfo

from aggregator.config import Config
from aggregator.crawl.discovery import sitemaps
from aggregator.crawl.discovery.article import page_from_feed
from aggregator.crawl.discovery.feed_keys import find_feed_keys
from aggregator.crawl.discovery.limits import OnLimit, describe_size_limit
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.pages.item_editing import run_item_editor
from aggregator.crawl.pages.single_fetch import FetchPage, PageChallenged, PageUnavailable, run_visits
from aggregator.drops import Consent, Drop, EmptyPage, LoginWall, NoText
from aggregator.errors import BLOCKED_STATUSES, NOT_REQUESTED, AggregatorError
from aggregator.fetch.content_signals import TDM_FILE, file_reserves_mining
from aggregator.fetch.failures import CrawlerBlocked, RobotsForbidden, TlsFailed, TooLarge
from aggregator.fetch.reasons import failure_reason
from aggregator.model import Page, Story
from aggregator.operations.sites.sources import extract_links
from aggregator.pipeline.archive.saved_check import Recording
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.extraction.script_pages import needs_javascript
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.spider_values.collecting import collect_values
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.site_status import SiteState, site_state
from aggregator.reading.headline import needs_headline_story
from aggregator.utils.counts import pluralize
from aggregator.utils.urls import strip_trackers

MAX_TRIES = 3  # links to try until one yields a story
REQUIRED_FIELDS = ("title", "published", "body")  # the check fails if the story lacks one of these
FIELDS = ("title", "authors", "published", "body", "image", "section", "language", "people")
FORBIDDEN_BY_ROBOTS = "the host's robots.txt forbids it, and the crawler obeys that"
BAD_CERTIFICATE = (
    "its certificate cannot be verified, or the TLS handshake failed (tls). The certificate may have expired, be meant "
    "for another host, or lack an intermediate certificate, which some browsers add by themselves"
)
NOT_A_STORY = "its only link is not a story on this site"
NEEDS_BROWSER = "needs JavaScript, so set needs_browser = True in the spider:"
CHALLENGE_ADVICE = "check again later. While it lasts, crawls store headlines only"
# Why a page is unavailable or dropped if its site blocks crawlers. A crawl then stores the headline.
BLOCKED = frozenset({*map(failure_reason, BLOCKED_STATUSES), CrawlerBlocked.reason, Consent.reason, LoginWall.reason})


@dataclass(frozen=True, slots=True)
class Finding:
    """One line of a check's report.

    field: what was checked: a URL with its kind ("feed https://..."), "story", or a field of the story.
    detail: what was found, if anything. problem: what is wrong; empty if nothing is.
    """

    field: str
    detail: str = ""
    problem: str = ""


@dataclass(slots=True)
class SiteCheck:
    """The findings for a site, in the order of the requests. story: the sample story, which is not stored.

    reserves_mining: whether the tdmrep.json of the story's host reserves text and data mining; None if not known.
    counts: the sources and the pages that were tried, counted as in a crawl.
    limits: a line for each limit that has cut a source.
    """

    site: str
    findings: list[Finding] = field(default_factory=list)
    story: Story | None = None
    reserves_mining: bool | None = None
    counts: CrawlCounts = field(default_factory=CrawlCounts)
    limits: list[str] = field(default_factory=list)

    @property
    def state(self) -> SiteState:
        """What a crawl would give."""
        return site_state(self.counts) or SiteState("no sources", has_sources=False)

    @property
    def problems(self) -> list[Finding]:
        """The findings that make the check fail."""
        return [finding for finding in self.findings if finding.problem and _is_required(finding)]

    @property
    def is_good(self) -> bool:
        """Whether every source had links, and a story or a headline story with all required fields was extracted."""
        return self.story is not None and not self.problems


def check_sites(
    config: Config,
    sites: Sequence[type[Site]],
    recording: Recording | None = None,
    on_finished: Callable[[SiteCheck], None] = lambda result: None,
) -> tuple[SiteCheck, ...]:
    """Fetch the sources and one story of each site. recording: receives or replays the answers of the sites.

    Blocks and runs Scrapy, so a process can call it only once and cannot also crawl.
    """
    pipeline = ReadPipeline.of(config)
    checkers = [SiteChecker(config, pipeline, site(), SiteCheck(site.name)) for site in sites]
    if recording:
        recording.secrets = find_feed_keys(source.url for checker in checkers for source in checker.site.sources)

    async def visit(checker: SiteChecker, fetch: FetchPage) -> None:
        checker.now = recording.at if recording else checker.now
        await checker.check(fetch)
        if recording:
            _hide_secrets(checker.result, recording.hide_secrets)
        on_finished(checker.result)

    visits = {partial(visit, checker): checker.site for checker in checkers}
    run_visits(config, list(visits), [visit for visit, site in visits.items() if site.needs_browser], recording)
    return tuple(checker.result for checker in checkers)


def _hide_secrets(result: SiteCheck, hide: Callable[[str], str]) -> None:
    """Apply `hide` to the findings and limits of a check, in place, to remove secrets from them.

    What a saved check prints goes into a bug report too.
    """
    result.findings = [Finding(*map(hide, astuple(finding))) for finding in result.findings]
    result.limits = list(map(hide, result.limits))


class SiteChecker:
    """Fetches the sources and one story of a site, and adds what it finds to *result*."""

    def __init__(self, config: Config, pipeline: ReadPipeline, site: Site, result: SiteCheck) -> None:
        self.config = config
        self.pipeline = pipeline
        self.site = site
        self.result = result
        self.now = datetime.now(UTC)
        self._zone = ZoneInfo(config.timezone)
        self._story_links: list[Link] = []
        self._forbidden_feeds: list[str] = []

    async def check(self, fetch: FetchPage) -> None:
        fetch = self._with_password(fetch)
        for source in self.site.sources:
            self.result.findings.append(await self._check_source(fetch, source.kind, source.url))
        await self._check_story(fetch)
        if self.result.story and self.site.is_ours(self.result.story.url):
            self.result.reserves_mining = await _reserves_mining(fetch, self.result.story.url)

    def _with_password(self, fetch: FetchPage) -> FetchPage:
        return lambda url: fetch(self.site.with_password(url))

    async def _check_source(self, fetch: FetchPage, kind: str, url: str) -> Finding:
        label, counts = f"{kind} {url}", self.result.counts
        limits: list[str] = []
        try:
            links = await self._fetch_links(fetch, kind, url, limits.append)
        except AggregatorError as error:
            if kind == "feed" and str(error) == RobotsForbidden.reason:
                self._forbidden_feeds.append(url)
            counts.discovery_failed[str(error) if isinstance(error, PageUnavailable) else "unreadable"] += 1
            if str(error) == TooLarge.reason:
                return Finding(label, problem=describe_size_limit(self.config.download_maxsize))
            return Finding(label, problem=explain_error(error))
        if kind == "feed":
            links = tuple(self.site.resolve_feed_links(links))
        story_links = [link for link in links if self.site.accepts(link)]
        rejected = len(links) - len(story_links)
        counts.sources += 1
        counts.rejected_links += rejected
        if not story_links:
            return Finding(label, problem="; ".join((self._explain_no_stories(links), *limits)))
        self._story_links += story_links
        detail = pluralize(len(story_links), "link")
        if newest := max((link.published for link in story_links if link.published), default=None):
            detail += f", newest {_format_time(newest, self._zone)}"
        if rejected:
            detail += f"; the spec rejects {rejected} more"
        self.result.limits += (f"{label}: {limit}" for limit in limits)
        return Finding(label, "; ".join((detail, *limits)))

    async def _fetch_links(self, fetch: FetchPage, kind: str, url: str, on_limit: OnLimit) -> tuple[Link, ...]:
        """Fetch a source and return its links. For a sitemap index, return those of its newest sitemap."""
        page = await fetch(url)
        content_type = page.headers.get("content-type", "")
        max_bytes = max(self.config.download_maxsize, sitemaps.MAX_BYTES)
        links = extract_links(kind, page.body, page.url, max_bytes, content_type, on_limit=on_limit)
        is_sitemap_index = kind == "sitemap" and links and all(".xml" in link.url for link in links)
        if not is_sitemap_index:
            return links
        groups = sitemaps.reading_order(links)
        page = await fetch(groups[0][0].url if groups else links[0].url)
        return extract_links(kind, page.body, page.url, max_bytes, content_type, on_limit=on_limit)

    def _explain_no_stories(self, links: Sequence[Link]) -> str:
        if not links:
            return "no links found"
        problem = f"none of its {len(links)} links is a story on this site" if links[1:] else NOT_A_STORY
        if any(self.site.is_ours(link.url) for link in links):
            return f"{problem}; check the spider's scope, sections, allow and deny against {links[0].url}"
        return f"{problem}; check the spider's allowed_domains"

    async def _check_story(self, fetch: FetchPage) -> None:
        problem = "no story link to fetch"
        headline_link, headline_reason = None, ""
        oldest = self.now - timedelta(days=self.site.max_age_days)
        recent = [link for link in self._story_links if (link.published or self.now) >= oldest]
        links = recent or self._story_links  # an old story still shows what is extracted
        counts = self.result.counts if recent else CrawlCounts()  # but a crawl would skip it
        counts.discovered = len(recent)
        for link in ([link for link in links if not _is_post(link)] or links)[:MAX_TRIES]:
            try:
                page = self._with_spider_values(await self._fetch_story(fetch, link))
                self.result.story = await asyncio.to_thread(self._extract_story, page)
            except AggregatorError as error:
                reason = error.reason if isinstance(error, Drop) else str(error)
                problem = f"{reason} {link.url}"
                if isinstance(error, NoText):
                    problem = f"{reason} {error}"
                if reason == TlsFailed.reason:
                    problem = f"{link.url}: {BAD_CERTIFICATE}"
                has_headline = self._count_failure(counts, link, error, reason)
                if isinstance(error, PageChallenged):
                    problem = f"a bot challenge, which may be temporary, came instead of {link.url}; {CHALLENGE_ADVICE}"
                elif has_headline and (reason in BLOCKED or link.is_external or link.source_home):
                    headline_link, headline_reason = link, reason
                continue
            counts.fetched += 1
            counts.new += 1
            counts.feed_posts += _is_post(link)
            self.result.findings.append(Finding("story", page.url))
            self.result.findings.extend(_check_field(self.result.story, name, self._zone) for name in FIELDS)
            self.result.findings.extend(_describe_own_values(page, self.result.story))
            return
        if headline_link is None or not await self._check_headline(headline_link, headline_reason):
            self.result.findings.append(Finding("story", problem=problem))

    def _count_failure(self, counts: CrawlCounts, link: Link, error: AggregatorError, reason: str) -> bool:
        """Count a link that gave no story. Returns whether a crawl would store its headline."""
        drop = error if isinstance(error, Drop) else error.__cause__
        is_hidden = isinstance(drop, Drop) and needs_headline_story(self._page_from_entry(link), drop)
        is_out_of_reach = is_hidden or reason in BLOCKED or link.is_external or link.source_home
        has_headline = bool(link.headline and link.title and is_out_of_reach)
        counts.fetched += has_headline or isinstance(drop, Drop)
        counts.script_pages += reason == NEEDS_BROWSER
        if has_headline:
            counts.headlines[reason] += 1
        elif isinstance(drop, Drop):
            counts.dropped[drop.reason] += 1
        else:
            counts.failed[reason] += 1
        return has_headline

    async def _check_headline(self, link: Link, reason: str) -> bool:
        """Take the sample story from the entry of a page that is blocked. Returns whether the entry is enough."""
        try:
            story = self.result.story = await asyncio.to_thread(self._extract_story, self._page_from_entry(link))
        except AggregatorError:
            return False
        self.result.findings.append(Finding("story", f"headlines only, because the page could not be read ({reason})"))
        self.result.findings.extend(_check_field(story, name, self._zone) for name in FIELDS if name != "body")
        return True

    def _page_from_entry(self, link: Link) -> Page:
        site = self.site.name
        return Page(link.url, b"", site, self.now, NOT_REQUESTED, listed=link.published, headline=link.headline)

    async def _fetch_story(self, fetch: FetchPage, link: Link) -> Page:
        """Return the page of a linked story, either by fetching it or by building it from its feed entry.

        As in a crawl, a post or a video is taken from its entry, and so is the full text of a blocked page.
        """
        if _is_post(link):
            return self._page_from_entry(link)
        from_feed = link.headline and page_from_feed(link.url, self.site.name, self.now, link.headline, link.text)
        if from_feed and self.site.has_whole_feed:
            return from_feed
        try:
            page = await fetch(strip_trackers(link.url))
        except PageUnavailable as error:
            if from_feed and str(error) in BLOCKED:
                return from_feed
            raise
        return replace(page, listed=link.headline.published if link.headline else None)

    def _with_spider_values(self, page: Page) -> Page:
        """Return the page with the values of the site's `edit_item`. Each mistake in them becomes a finding."""

        def report(problem: str) -> None:
            self.result.findings.append(Finding("edit_item", problem=problem))

        item = run_item_editor(self.site.edit_item, Item.of(page), report)
        return collect_values(item, report).page

    def _extract_story(self, page: Page) -> Story:
        try:
            return self.pipeline.read(page).story
        except (EmptyPage, NoText) as drop:
            if needs_javascript(page.body) and not self.site.needs_browser:
                raise PageUnavailable(NEEDS_BROWSER) from drop
            raise


async def _reserves_mining(fetch: FetchPage, url: str) -> bool | None:
    """Read the host's tdmrep.json, or return None if that fails. Crawls don't, so that they make no extra request."""
    try:
        return file_reserves_mining((await fetch(urljoin(url, TDM_FILE))).body)
    except PageUnavailable as error:
        return False if str(error).startswith("http 4") else None


def explain_error(error: AggregatorError) -> str:
    """Return the reason for a failed request, in the words that a finding of the check uses."""
    explanations = {RobotsForbidden.reason: FORBIDDEN_BY_ROBOTS, TlsFailed.reason: BAD_CERTIFICATE}
    return explanations.get(str(error), str(error))


def _is_post(link: Link) -> bool:
    return link.headline is not None and link.headline.is_whole_post


def _is_required(finding: Finding) -> bool:
    is_source = " " in finding.field  # such as "feed URL"
    return is_source or finding.field in ("story", "edit_item", *REQUIRED_FIELDS)


def _format_time(time: datetime, zone: ZoneInfo) -> str:
    """Return the time in *zone*, with the zone's abbreviation."""
    try:
        local_time = time.astimezone(zone)
    except OverflowError:  # a feed may give the last moment of the year 9999
        local_time = time
    return f"{local_time:%Y-%m-%d %H:%M %Z}"


def _describe_own_values(page: Page, story: Story) -> Iterator[Finding]:
    if names := [name for name in page.spider_values if not name.startswith("published_")]:
        yield Finding("edit_item", f"sets {', '.join(names)}")
    if story.custom:
        yield Finding("custom", ", ".join(f"{key}={value}" for key, value in story.custom.items()))


def _check_field(story: Story, name: str, zone: ZoneInfo) -> Finding:
    value = getattr(story, name)
    if not value:
        return Finding(name, problem="missing")
    if name == "body":
        return Finding(name, f"{len(value.split())} words")
    if name == "people":
        return Finding(name, ", ".join(person.name for person in value))
    if name == "published":
        published = f"{value:%Y-%m-%d}" if story.published_precision == "day" else _format_time(value, zone)
        return Finding(name, f"{published}, from {story.published_source or 'an unknown source'}")
    if isinstance(value, tuple):
        return Finding(name, ", ".join(value))
    return Finding(name, str(value))
