"""Checks a site by fetching its sources (feeds, sitemaps, listings) and one story. Finds the sources of a new site."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from urllib.parse import urljoin

from aggregator.config import Config
from aggregator.drops import Consent, Drop, EmptyPage, LoginWall, NoText
from aggregator.errors import BLOCKED_STATUSES, NOT_REQUESTED, AggregatorError
from aggregator.fetch.content_signals import TDM_FILE, file_reserves_mining
from aggregator.fetch.failures import CrawlerBlocked, RobotsForbidden
from aggregator.fetch.reasons import failure_reason
from aggregator.model import HEADLINE, Page, Story
from aggregator.pipeline.read_stages import ReadPipeline
from aggregator.pipeline.script_pages import needs_javascript
from aggregator.sites.section import SectionPage
from aggregator.sites.sources import extract_links, is_feed
from aggregator.spiders.base import NewsSpider
from aggregator.spiders.discovery.candidates import SourceCandidates, default_candidates, discover
from aggregator.spiders.discovery.credentials import strip_credentials
from aggregator.spiders.discovery.feeds import new_feed_url
from aggregator.spiders.discovery.links import Link
from aggregator.spiders.discovery.scope import section_of
from aggregator.spiders.discovery.sitemaps import reading_order
from aggregator.spiders.support.visit import FetchPage, PageChallenged, PageUnavailable, run_visits
from aggregator.text.urls import canonical, strip_trackers

MAX_TRIES = 3  # links to try until one yields a story
MAX_ROBOTS_BYTES = 512 * 1024
REQUIRED_FIELDS = ("title", "published", "body")  # the check fails if the story lacks one of these
FIELDS = ("title", "authors", "published", "body", "image", "section", "language", "people")
FORBIDDEN_BY_ROBOTS = "the host's robots.txt forbids it, and the crawler obeys that"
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
    """

    site: str
    findings: list[Finding] = field(default_factory=list)
    story: Story | None = None
    reserves_mining: bool | None = None

    @property
    def has_headlines_only(self) -> bool:
        """Whether the site blocks its pages, so that the sample is a headline story."""
        return self.story is not None and self.story.kind == HEADLINE

    @property
    def is_good(self) -> bool:
        """Whether every source had links, and a story or a headline story with all required fields was extracted."""
        if self.story is None:
            return False
        return not any(finding.problem and _is_required(finding) for finding in self.findings)


@dataclass(slots=True)
class SiteInspection:
    """The sources of a new site that had links to stories, and the check of these sources and of one story."""

    sources: SourceCandidates
    check: SiteCheck


def check_sites(config: Config, sites: Sequence[type[NewsSpider]]) -> tuple[SiteCheck, ...]:
    """Fetch the sources and one story of each site.

    Blocks and runs Scrapy, so a process can call it only once and cannot also crawl.
    """
    pipeline = ReadPipeline.of(config)
    checkers = [_SiteChecker(config, pipeline, site(), SiteCheck(site.name)) for site in sites]
    with_browser = [checker.check for checker in checkers if checker.site.needs_browser]
    run_visits(config, [checker.check for checker in checkers], with_browser)
    return tuple(checker.result for checker in checkers)


def inspect_site(config: Config, url: str) -> SiteInspection:
    """Discover the sources of a new site from its home page, a section page or a feed. Blocks like `check_sites`.

    Raises BadUrl if *url* is invalid. Failed requests are reported in the findings.
    """
    canonical(url)  # raises BadUrl
    checker = _SiteChecker(
        config, ReadPipeline.of(config), NewsSpider(name="new", listings=(url,)), SiteCheck(strip_credentials(url))
    )
    run_visits(config, [checker.inspect])
    found, with_password = checker.sources, checker.site.with_password
    sources = replace(
        found,
        feeds=tuple(map(with_password, found.feeds)),
        sitemaps=tuple(map(with_password, found.sitemaps)),
        listings=tuple(map(with_password, found.listings)),
    )
    return SiteInspection(sources, checker.result)


class _SiteChecker:
    def __init__(self, config: Config, pipeline: ReadPipeline, site: NewsSpider, result: SiteCheck) -> None:
        self.config = config
        self.pipeline = pipeline
        self.site = site
        self.result = result
        self.sources = SourceCandidates()
        self._story_links: list[Link] = []
        self._section: SectionPage | None = None  # the page that is inspected, if it is that of one section
        self._forbidden_feeds: list[str] = []

    async def check(self, fetch: FetchPage) -> None:
        fetch = self._with_password(fetch)
        for source in self.site.sources:
            self.result.findings.append(await self._check_source(fetch, source.kind, source.url))
        await self._check_story(fetch)
        if self.result.story and self.site.is_ours(self.result.story.url):
            self.result.reserves_mining = await _reserves_mining(fetch, self.result.story.url)

    async def inspect(self, fetch: FetchPage) -> None:
        """Look for sources on the given page and, if it has none, on the home page. Then extract one story."""
        fetch = self._with_password(fetch)
        url = self.site.sources[0].url
        self._section = SectionPage.from_page(url)
        await self._discover_sources(fetch, url)
        home_url = urljoin(url, "/")
        page_findings = list(self.result.findings)
        only_page_failed = all(finding.field == f"page {url}" for finding in page_findings)
        is_forbidden = any(FORBIDDEN_BY_ROBOTS in finding.problem for finding in page_findings)
        if not self._story_links and home_url != url and only_page_failed and not is_forbidden:
            self.result.findings.clear()
            await self._discover_sources(fetch, home_url)
            if self._story_links:
                self.result.findings.insert(0, Finding(f"page {url}", "no feed found; used the home page instead"))
            else:
                self.result.findings[:] = page_findings
        await self._check_story(fetch)

    def _with_password(self, fetch: FetchPage) -> FetchPage:
        return lambda url: fetch(self.site.with_password(url))

    async def _discover_sources(self, fetch: FetchPage, url: str) -> None:
        try:
            page = await fetch(url)
        except PageUnavailable as error:
            if str(error).startswith("http "):  # the server responds, and may have a feed at a common path
                self.sources = default_candidates(await self._fetch_robots(fetch, url), url)
                await self._keep_working_sources(fetch, url)
            if not self._story_links:
                self.result.findings.append(Finding(f"page {url}", problem=_explain_error(error)))
            return
        content_type = page.headers.get("content-type", "")
        if moved_to := new_feed_url(page.body, page.url):
            self.sources, self._section = SourceCandidates(feeds=(moved_to,)), None
        elif is_feed(page.body, page.url, content_type):
            self.sources, self._section = SourceCandidates(feeds=(page.url,)), None
        else:
            try:
                self.sources = discover(page.body, page.url, await self._fetch_robots(fetch, page.url), content_type)
            except AggregatorError as error:
                self.result.findings.append(Finding(f"page {url}", problem=str(error)))
                return
            if url == self.site.sources[0].url:
                links = extract_links("listing", page.body, page.url, self.config.download_maxsize, content_type)
                self._section = SectionPage.from_redirect(url, page.url, [link.url for link in links])
        await self._keep_working_sources(fetch, url)

    async def _keep_working_sources(self, fetch: FetchPage, page_url: str) -> None:
        """Keep the first feed and the first sitemap that work. Use a listing only if there is neither.

        A section needs only its own feed. If it has none, the paper's sources are limited to its folders.
        """
        sitemaps: tuple[str, ...] = ()
        listings: tuple[str, ...] = ()
        is_fallback = page_url != self.site.sources[0].url  # to the home page
        feeds = await self._find_section_feed(fetch, self._section) if self._section else ()
        if not feeds:
            self.site.sections = self._section.folders if self._section else ()
            feeds = await self._first_working_source(fetch, "feed", self.sources.feeds)
            sitemaps = await self._first_working_source(fetch, "sitemap", self.sources.sitemaps)
        if not feeds and not sitemaps:
            if self._section and self._section.story_urls and not self._section.has_own_folder and not is_fallback:
                self.site.sections = ()  # the section's page is all that tells its stories from others
            listings = await self._first_working_source(fetch, "listing", self.sources.listings)
        urls = feeds + sitemaps + listings
        is_hosted_elsewhere = not all(self.site.is_ours(url) for url in urls)
        home = page_url if is_hosted_elsewhere else ""
        self.sources = SourceCandidates(feeds, sitemaps, listings, self.sources.title, home, self.site.sections)
        if not feeds and self._forbidden_feeds:
            self.result.findings.append(Finding("feed", problem=f"{self._forbidden_feeds[0]}: {FORBIDDEN_BY_ROBOTS}"))
        if not urls:
            subject = f" of the section {self._section.name!r}" if self._section else ""
            problem = f"no feed, sitemap or listing{subject} was found"
            self.result.findings.append(Finding(f"page {self.result.site}", problem=problem))

    async def _find_section_feed(self, fetch: FetchPage, section: SectionPage) -> tuple[str, ...]:
        """A tuple of the feed that lists only this section, or an empty one."""
        self.site.sections = ()
        for url in filter(section_of, self.sources.feeds):
            finding = await self._check_source(fetch, "feed", url)
            if not finding.problem and section.is_own_feed(url, [link.url for link in self._story_links]):
                self.result.findings.append(finding)
                return (url,)
            self._story_links.clear()
        return ()

    async def _first_working_source(self, fetch: FetchPage, kind: str, urls: Sequence[str]) -> tuple[str, ...]:
        """A tuple of the first URL that has story links, or an empty one."""
        for url in urls:
            finding = await self._check_source(fetch, kind, url)
            if not finding.problem:
                self.result.findings.append(finding)
                return (url,)
        return ()

    async def _fetch_robots(self, fetch: FetchPage, url: str) -> str:
        try:
            page = await fetch(urljoin(url, "/robots.txt"))
        except PageUnavailable:
            return ""
        return page.body[:MAX_ROBOTS_BYTES].decode("utf-8", "replace")

    async def _check_source(self, fetch: FetchPage, kind: str, url: str) -> Finding:
        label = f"{kind} {url}"
        try:
            links = await self._fetch_links(fetch, kind, url)
        except AggregatorError as error:
            if kind == "feed" and str(error) == RobotsForbidden.reason:
                self._forbidden_feeds.append(url)
            return Finding(label, problem=_explain_error(error))
        if kind == "feed":
            links = tuple(self.site.resolve_feed_links(links))
        story_links = [link for link in links if self.site.accepts(link)]
        if not story_links:
            return Finding(label, problem=self._explain_no_stories(links))
        self._story_links += story_links
        detail = f"{len(story_links)} links"
        if newest := max((link.published for link in story_links if link.published), default=None):
            detail += f", newest {newest:%Y-%m-%d %H:%M} UTC"
        return Finding(label, detail)

    async def _fetch_links(self, fetch: FetchPage, kind: str, url: str) -> tuple[Link, ...]:
        """The links in a source. For a sitemap index, those in its newest sitemap."""
        page = await fetch(url)
        content_type = page.headers.get("content-type", "")
        links = extract_links(kind, page.body, page.url, self.config.download_maxsize, content_type)
        is_sitemap_index = kind == "sitemap" and links and all(".xml" in link.url for link in links)
        if not is_sitemap_index:
            return links
        groups = reading_order(links)
        page = await fetch(groups[0][0].url if groups else links[0].url)
        return extract_links(kind, page.body, page.url, self.config.download_maxsize, content_type)

    def _explain_no_stories(self, links: Sequence[Link]) -> str:
        if not links:
            return "no links found"
        problem = f"none of its {len(links)} links is a story on this site"
        if any(self.site.is_ours(link.url) for link in links):
            return f"{problem}; check the spider's scope, sections, allow and deny"
        return f"{problem}; check the spider's allowed_domains"

    async def _check_story(self, fetch: FetchPage) -> None:
        problem = "no story link to fetch"
        headline_link, headline_reason = None, ""
        for link in self._story_links[:MAX_TRIES]:
            try:
                page = await self._fetch_story(fetch, link)
                self.result.story = await asyncio.to_thread(self._extract_story, page)
            except PageChallenged:
                problem = f"a bot challenge, which may be temporary, came instead of {link.url}; {CHALLENGE_ADVICE}"
                continue
            except AggregatorError as error:
                reason = error.reason if isinstance(error, Drop) else str(error)
                problem = f"{reason} {link.url}"
                if link.headline and link.title and (reason in BLOCKED or link.is_external or link.source_home):
                    headline_link, headline_reason = link, reason
                continue
            self.result.findings.append(Finding("story", page.url))
            self.result.findings.extend(_check_field(self.result.story, name) for name in FIELDS)
            return
        if headline_link is None or not await self._check_headline(headline_link, headline_reason):
            self.result.findings.append(Finding("story", problem=problem))

    async def _check_headline(self, link: Link, reason: str) -> bool:
        """Take the sample story from the entry of a page that is blocked. Returns whether the entry is enough."""
        try:
            story = self.result.story = await asyncio.to_thread(self._extract_story, self._page_from_entry(link))
        except AggregatorError:
            return False
        self.result.findings.append(Finding("story", f"headlines only, because its pages are blocked ({reason})"))
        self.result.findings.extend(_check_field(story, name) for name in FIELDS if name != "body")
        return True

    def _page_from_entry(self, link: Link) -> Page:
        now = datetime.now(UTC)
        return Page(link.url, b"", self.site.name, now, NOT_REQUESTED, listed=link.published, headline=link.headline)

    async def _fetch_story(self, fetch: FetchPage, link: Link) -> Page:
        """A post or a video is taken from its entry, as in a crawl."""
        listed_date = link.headline.published if link.headline else None
        if link.headline and link.headline.kind:
            return self._page_from_entry(link)
        return replace(await fetch(strip_trackers(link.url)), listed=listed_date)

    def _extract_story(self, page: Page) -> Story:
        try:
            return self.pipeline.read(page).story
        except (EmptyPage, NoText) as drop:
            if needs_javascript(page.body) and not self.site.needs_browser:
                raise PageUnavailable("needs JavaScript, so set needs_browser = True in the spider:") from drop
            raise


async def _reserves_mining(fetch: FetchPage, url: str) -> bool | None:
    try:
        return file_reserves_mining((await fetch(urljoin(url, TDM_FILE))).body)
    except PageUnavailable as error:
        return False if str(error).startswith("http 4") else None


def _explain_error(error: AggregatorError) -> str:
    return FORBIDDEN_BY_ROBOTS if str(error) == RobotsForbidden.reason else str(error)


def _is_required(finding: Finding) -> bool:
    is_source = " " in finding.field  # such as "feed URL"
    return is_source or finding.field in ("story", *REQUIRED_FIELDS)


def _check_field(story: Story, name: str) -> Finding:
    value = getattr(story, name)
    if not value:
        return Finding(name, problem="missing")
    if name == "body":
        return Finding(name, f"{len(value.split())} words")
    if name == "people":
        return Finding(name, ", ".join(person.name for person in value))
    if name == "published":
        date_format = "%Y-%m-%d" if story.published_precision == "day" else "%Y-%m-%d %H:%M UTC"
        return Finding(name, f"{value:{date_format}}, from {story.published_source or 'an unknown source'}")
    if isinstance(value, tuple):
        return Finding(name, ", ".join(value))
    return Finding(name, str(value))
