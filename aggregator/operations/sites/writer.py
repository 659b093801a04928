"""Writes the specs for `sites add` and `sites import`: a new one, or more sources in that of a known outlet."""

import stat
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from aggregator.config import project
from aggregator.crawl.discovery.candidates import SourceCandidates
from aggregator.crawl.discovery.credentials import strip_credentials
from aggregator.crawl.discovery.platforms import is_shared, outlet_domain
from aggregator.crawl.discovery.scope import outlet_host
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.specs.loading import scan_sites
from aggregator.operations.sites import spec
from aggregator.operations.sites.extension import (
    SOURCE_KINDS,
    Additions,
    add_to_spec,
    extend_spider,
    is_same_outlet,
    plan_additions,
    sites_by_endpoint,
    sites_by_source,
)
from aggregator.operations.sites.opml import Subscription, endpoint_key, feed_key, group_by_site
from aggregator.utils.files import save


@dataclass(frozen=True, slots=True)
class SpecChange:
    """path, source: the site's spec; None and empty if it needed no change. notes: sentences for the user."""

    site: str
    path: Path | None = None
    source: str = ""
    notes: tuple[str, ...] = ()


def load_sites(modules: Sequence[str]) -> dict[str, Site]:
    """Return an instance of each news spider in SPIDER_MODULES, by name and sorted. Raises BadSetting.

    The instances have neither arguments nor a crawler.
    """
    scan = scan_sites(modules, on_fault="raise")  # a site whose file is broken must not be added a second time
    return {name: spider.__new__(spider) for name, spider in sorted(scan.news_spiders.items())}


class SiteWriter:
    """sites: those that the project has. dry_run: return the changes, and write nothing. Methods raise BadInput."""

    def __init__(self, sites: Mapping[str, Site], *, dry_run: bool = False) -> None:
        self._sites = sites
        self._used_names = set(sites)
        self._folder = spec.spiders_directory(project.home())
        self._dry_run = dry_run

    def add(
        self,
        name: str,
        sources: SourceCandidates,
        same_outlet: Sequence[Site],
        language: str | None = None,
        country: str = spec.DEFAULT_COUNTRY,
    ) -> SpecChange:
        """Extend the first site of *same_outlet* that can take these sources, or else create the site *name*."""
        known = sites_by_source(self._sites.values())
        main_url = (*sources.feeds, *sources.sitemaps, *sources.listings)[0]
        owner = known.get(feed_key(main_url))
        if owner and not sources.sections:
            return SpecChange(owner.name, notes=(f"the site {owner.name} already has {strip_credentials(main_url)}",))
        if extension := _choose_extension(same_outlet, sources):
            return self._extend(*extension)
        return self._create(name, sources, language or spec.DEFAULT_LANGUAGE, country)

    def import_feeds(self, subscriptions: Iterable[Subscription]) -> Iterator[SpecChange]:
        """Add each feed to the site of its outlet, and create a site for each other outlet."""
        by_site: dict[str, list[Subscription]] = defaultdict(list)
        others = []
        sites_by_domain: dict[str, list[Site]] = defaultdict(list)  # a list may have thousands of feeds
        for site in self._sites.values():
            for domain in {outlet_domain(f"https://{host}") for host in site.url_scope.hosts}:
                sites_by_domain[domain].append(site)
        by_endpoint = sites_by_endpoint(self._sites.values())
        for subscription in subscriptions:
            url = subscription.home or subscription.feed
            same_outlet = [site for site in sites_by_domain[outlet_domain(url)] if is_same_outlet(site, url)]
            if owner := by_endpoint.get(endpoint_key(subscription.feed)):
                same_outlet = [owner]
            if extension := _choose_extension(same_outlet, _to_sources([subscription])):
                by_site[extension[0].name].append(subscription)
            else:
                others.append(subscription)
        for name, group in by_site.items():
            if extension := _choose_extension([self._sites[name]], _to_sources(group)):
                yield self._extend(*extension)
            else:
                others += group
        for outlet_feeds in group_by_site(others):
            sources, first = _to_sources(outlet_feeds), outlet_feeds[0]
            yield self._create(spec.site_name_from_title(sources.title, first.home or first.feed), sources)

    def _create(
        self,
        name: str,
        sources: SourceCandidates,
        language: str = spec.DEFAULT_LANGUAGE,
        country: str = spec.DEFAULT_COUNTRY,
    ) -> SpecChange:
        name = spec.unused_name(name, self._used_names)
        self._used_names.add(name)
        source = spec.generate_spider(name, sources, language, country)
        if further_feeds := sources.feeds[spec.MAX_SOURCES :]:
            source = add_to_spec(source, spec.class_name(name), "feeds", further_feeds)
        path = None if self._dry_run else spec.write_spider(self._folder, name, source)
        return SpecChange(name, path, source)

    def _extend(self, site: Site, additions: Additions) -> SpecChange:
        if not additions:
            return SpecChange(site.name, notes=(f"the site {site.name} already has these sources",))
        path, source = extend_spider(type(site), additions, self._folder)
        if not self._dry_run:
            _save_keeping_mode(path, source)
        return SpecChange(site.name, path, source, tuple(_describe_extension(site, additions)))


def _choose_extension(sites: Iterable[Site], sources: SourceCandidates) -> tuple[Site, Additions] | None:
    """Return the one of an outlet's sites that needs the fewest changes to take the sources, with those changes.

    A site that already has the sources' host is preferred. The result is None if no site can take them.
    """
    plans = [(site, additions) for site in sites if (additions := plan_additions(site, sources)) is not None]
    host = outlet_host(sources.home or (*sources.feeds, *sources.sitemaps, *sources.listings)[0])
    return min(plans, key=lambda plan: (host not in plan[0].url_scope.hosts, len(plan[1])), default=None)


def _to_sources(subscriptions: Sequence[Subscription]) -> SourceCandidates:
    first = subscriptions[0]
    feeds = tuple(subscription.feed for subscription in subscriptions)
    is_hosted_elsewhere = any(outlet_domain(feed) != outlet_domain(first.home) for feed in feeds)
    title = strip_credentials(first.title)  # feed readers use the URL if a feed has no title
    home = first.home if is_hosted_elsewhere else ""
    is_account = is_shared(first.home or first.feed)  # its pages declare the name of the platform
    return SourceCandidates(feeds=feeds, title=title, home=home, is_feed_title=first.is_feed_title and not is_account)


def _describe_extension(site: Site, additions: Additions) -> Iterator[str]:
    for kind in SOURCE_KINDS:
        for url in additions.get(kind, ()):
            yield f"the outlet is already the site {site.name}, which gets {strip_credentials(url)}"
    if site.sections:
        yield f"{site.name} takes only these sections: {', '.join((*site.sections, *additions.get('sections', ())))}"
    if site.closed_since:
        yield f'{site.name} is not crawled; to change that, set closed_since = "" in its spec'


def _save_keeping_mode(path: Path, source: str) -> None:
    """Write a spec's source code to a file, keeping the file's permissions if it exists.

    A spec may hold a password, and be readable only by its owner.
    """
    mode = stat.S_IMODE(path.stat().st_mode) if path.exists() else None
    save(path, [source])
    if mode is not None:
        path.chmod(mode)
