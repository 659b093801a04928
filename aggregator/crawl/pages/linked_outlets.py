"""Follows a feed's links to other outlets, and credits each story to the outlet that published it."""

from functools import cached_property

from aggregator.crawl.discovery.entries import has_slug
from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.platforms import outlet_domain
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.specs.loading import scan_sites
from aggregator.errors import BLOCKED_STATUSES
from aggregator.fetch.failures import Offline, RobotsForbidden
from aggregator.model import Page, PageRecord
from aggregator.pipeline import error_pages
from aggregator.pipeline.archive.foreign_pages import SiteFinder
from aggregator.pipeline.workers.pool import ReaderPool
from aggregator.utils.urls import story_id


class OtherOutlets:
    """What a site does with stories outside its own domains. A site with `allowed_domains` has none."""

    def __init__(self, site: Site) -> None:
        self._site = site

    def is_expected(self, page: Page) -> bool:
        """Return whether the page is on this site, or on the other outlet's site that a feed linked to."""
        is_linked = not self._site.allowed_domains and outlet_domain(page.url) == outlet_domain(page.requested)
        return is_linked or self._site.is_ours(page.url)

    async def is_redirect_to_story(self, pool: ReaderPool, page: Page, record: PageRecord) -> bool:
        """Return whether a link, such as a short or a tracking link, has led to its story on another outlet's site."""
        is_own_story = self._site.is_ours(page.requested) and has_slug(page.requested)
        if self._site.allowed_domains or is_own_story:
            return False
        if page.status in BLOCKED_STATUSES:
            return has_slug(page.url)
        story = await error_pages.recover_story(pool, page)
        return story is not None and record.story in (None, story.id, story_id(record.url))

    def is_out_of_reach(self, link: Link, failed_url: str, reason: str) -> bool:
        """Return whether to give up on a failed page on another domain than its feed, and store only its headline."""
        if not link.title or link.headline is None or reason == Offline.reason:
            return False
        if link.is_external or link.source_home:
            return True
        is_elsewhere = bool(link.feed_url) and outlet_domain(failed_url) != outlet_domain(link.feed_url)
        return is_elsewhere and reason == RobotsForbidden.reason

    def credit(self, url: str, link: Link | None) -> str:
        """Return the site that the story at this URL is credited to, or an empty string for this site.

        That is the project's site in whose scope the URL is, or else the outlet's domain.
        """
        if link and link.source_home and not has_slug(url) and outlet_domain(url) == outlet_domain(link.url):
            url = link.source_home  # the link of a news search has not led to the outlet
        if self._site.is_ours(url):
            return ""
        return self._finder.find(url) or outlet_domain(url)

    @cached_property
    def _finder(self) -> SiteFinder:
        spiders = scan_sites(self._site.config.spider_modules).spiders
        return SiteFinder(spiders[name] for name in sorted(spiders))
