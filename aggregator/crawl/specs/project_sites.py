"""Names the sites whose stories the takedown of another site must spare."""

from aggregator.config import Config, project
from aggregator.crawl.specs.loading import scan_sites
from aggregator.utils.urls import find_domain


def list_site_domains(config: Config) -> dict[str, frozenset[str]]:
    """Return the project's sites by name, each with the domains that it declares. A broken file declares none."""
    project.activate()
    scan = scan_sites(config.spider_modules, on_fault="ignore")
    domains = {name: _declared_domains(spider) for name, spider in scan.spiders.items()}
    return dict.fromkeys(scan.faults, frozenset[str]()) | domains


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
