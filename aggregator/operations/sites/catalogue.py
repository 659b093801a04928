"""Lists the sites of a project from the attributes of their spiders."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from aggregator.config import Config, project
from aggregator.crawl.discovery.credentials import strip_credentials
from aggregator.crawl.schedule.disabled_sites import load_disabled
from aggregator.pipeline.specs import Spec, disabled_by_default, load_working_specs
from aggregator.pipeline.spider_modules import load_working_spiders, scan_spiders
from aggregator.search.sites import has_only_feed_title, has_only_site_id, name_from_docstring
from aggregator.utils.store.entries import KeyValueStore

if TYPE_CHECKING:
    from aggregator.spiders.base import NewsSpider


@dataclass(frozen=True, slots=True)
class SiteInfo:
    """A site as `aggregator sites list` shows it. Its URLs have no passwords.

    title: the first paragraph of the spider's docstring.
    verified: the date of its last successful check; None if there was none.
    closed_since: the month in which the outlet stopped publishing; empty if it still publishes.
    outlet: the outlet's exact name, as feed readers show it; empty if the spider doesn't set it.
    disabled_because: why it is disabled until the user enables it; usually empty.
    """

    name: str
    title: str
    language: str
    country: str
    feeds: tuple[str, ...]
    sitemaps: tuple[str, ...]
    listings: tuple[str, ...]
    verified: str | None
    closed_since: str = ""
    outlet: str = ""
    disabled_because: str = ""


def list_sites(modules: Sequence[str], verified_dates: Mapping[str, str]) -> tuple[SiteInfo, ...]:
    """The news sites in *modules* (SPIDER_MODULES), sorted by name.

    verified_dates: the date of the user's last successful check, by site.
    A site whose file is broken is logged and left out.
    """
    specs = load_working_specs(modules)
    return tuple(_site_info(spec, verified_dates) for _, spec in sorted(specs.items()) if spec.is_news)


def find_open_sites(config: Config, store: KeyValueStore | None = None) -> frozenset[str]:
    """The names of the project's sites that are not closed, including those whose files are broken.

    store: if given, disabled sites are left out.
    """
    project.activate()
    specs = load_working_specs(config.spider_modules)
    broken = scan_spiders(config.spider_modules).faults
    disabled = load_disabled(store, disabled_by_default(specs)) if store else frozenset()
    return frozenset(name for name, spec in specs.items() if not spec.closed_since).union(broken) - disabled


def load_news_spiders(modules: Sequence[str]) -> "dict[str, type[NewsSpider]]":
    """The NewsSpider classes in *modules*, by name. If two have the same name, the later one wins.

    A site whose file is broken is logged and left out.
    """
    from aggregator.spiders.base import NewsSpider  # imports Scrapy

    return {name: spider for name, spider in load_working_spiders(modules).items() if issubclass(spider, NewsSpider)}


def outlet_names(modules: Sequence[str]) -> dict[str, str]:
    """The display name of each outlet, by site: the spider's docstring up to the colon.

    It is empty if the docstring has only the title of an imported feed, or the site's id.
    """
    names = {}
    for site, spider in load_news_spiders(modules).items():
        is_unnamed = has_only_feed_title(spider) or has_only_site_id(spider)
        names[site] = "" if is_unnamed else name_from_docstring(spider.__doc__ or site)
    return names


def _site_info(spec: Spec, verified_dates: Mapping[str, str]) -> SiteInfo:
    last_verified = max(filter(None, (spec.verified, verified_dates.get(spec.name))), default=None)
    return SiteInfo(
        spec.name,
        spec.title,
        spec.language,
        spec.country,
        tuple(map(strip_credentials, spec.feeds)),
        tuple(map(strip_credentials, spec.sitemaps)),
        tuple(map(strip_credentials, spec.listings)),
        last_verified,
        spec.closed_since,
        spec.outlet,
        spec.disabled_because,
    )
