"""Lists the domains and the sources of the project's sites, for takedowns and for `doctor`."""

from aggregator.config import Config, project
from aggregator.crawl.specs.loading import scan_sites
from aggregator.utils.urls import find_domain
lazy from aggregator.crawl.discovery.site import Site


def list_site_domains(config: Config) -> dict[str, frozenset[str]]:
    """Return the project's sites by name, each with the domains that it declares. A broken file declares none."""
    project.activate()
    scan = scan_sites(config.spider_modules, on_fault="ignore")
    domains = {name: _declared_domains(spider) for name, spider in scan.spiders.items()}
    return dict.fromkeys(scan.faults, frozenset[str]()) | domains


def list_site_sources(config: Config) -> dict[str, tuple[str, ...]]:
    """Return the URLs of the feeds, sitemaps and listings of each site that can be loaded and is no plain spider."""
    project.activate()
    scan = scan_sites(config.spider_modules, on_fault="ignore")
    return {name: _declared_sources(spider) for name, spider in scan.news_spiders.items()}


def _declared_sources(spider: type[Site]) -> tuple[str, ...]:
    try:
        return tuple(source.url for source in object.__new__(spider).sources)
    except Exception:  # noqa: BLE001 - a project's property may raise anything, and must not stop a takedown
        return ()


def _declared_domains(spider: type) -> frozenset[str]:
    try:
        return _read_domains(spider)
    except Exception:  # noqa: BLE001 - a project's property may raise anything, and must not stop a takedown
        return frozenset()


def _read_domains(spider: type) -> frozenset[str]:
    spec: object = object.__new__(spider)  # `__init__` may need arguments or a crawler
    if domains := getattr(spec, "own_domains", ()):
        return frozenset(domains)
    urls = [f"https://{domain}" for domain in getattr(spec, "allowed_domains", None) or ()]
    urls += getattr(spec, "start_urls", None) or ()
    return frozenset(filter(None, map(find_domain, urls)))
