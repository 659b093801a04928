"""Lists the sites of a project from the attributes of their spiders."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from aggregator.config import Config, project
from aggregator.crawl.discovery.credentials import strip_credentials
from aggregator.crawl.schedule.disabled_sites import load_disabled
from aggregator.crawl.specs.loading import Spec, scan_sites
from aggregator.search.sites import has_only_feed_title, has_only_site_id, name_from_docstring
from aggregator.utils.store.entries import KeyValueStore


def list_sites(modules: Sequence[str], verified_dates: Mapping[str, str]) -> tuple[Spec, ...]:
    """Return the specs of the news sites in *modules* (SPIDER_MODULES) as users see them, sorted by name.

    Their URLs have no passwords. A site whose file is broken is logged and left out.
    verified_dates: the date of the user's last successful check, by site.
    """
    specs = scan_sites(modules).specs.values()
    return tuple(_prepare_for_display(spec, verified_dates) for spec in specs if spec.is_news)


def find_open_sites(config: Config, store: KeyValueStore | None = None) -> frozenset[str]:
    """Return the names of the project's sites that are not closed, including those whose files are broken.

    store: if given, disabled sites are left out.
    """
    project.activate()
    scan = scan_sites(config.spider_modules)
    disabled = load_disabled(store, scan.disabled_by_default) if store else frozenset()
    return frozenset((*scan.open_sites, *scan.faults)) - disabled


def outlet_names(modules: Sequence[str]) -> dict[str, str]:
    """Return the display name of each outlet, by site, which is the spider's docstring up to the colon.

    The name is empty if the docstring has only the title of an imported feed, or the site's id.
    """
    names = {}
    for site, spider in scan_sites(modules).news_spiders.items():
        is_unnamed = has_only_feed_title(spider) or has_only_site_id(spider)
        names[site] = "" if is_unnamed else name_from_docstring(spider.__doc__ or site)
    return names


def _prepare_for_display(spec: Spec, verified_dates: Mapping[str, str]) -> Spec:
    """Return the spec without passwords, and with the date of the latest successful check."""
    last_verified = max(filter(None, (spec.verified, verified_dates.get(spec.name))), default=None)
    return replace(
        spec,
        feeds=tuple(map(strip_credentials, spec.feeds)),
        sitemaps=tuple(map(strip_credentials, spec.sitemaps)),
        listings=tuple(map(strip_credentials, spec.listings)),
        verified=last_verified,
    )
