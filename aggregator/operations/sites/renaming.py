"""Recognises a spider whose `name` was changed. That name is the key of all that is stored about a site."""

from collections import Counter
from itertools import islice

from aggregator.config import Config
from aggregator.crawl.discovery.platforms import is_shared
from aggregator.crawl.schedule.job import CRAWL
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.specs.project_sites import list_site_domains, list_site_sources
from aggregator.index.base import Index
from aggregator.index.takedowns import TakedownCache
from aggregator.utils.urls import find_domain

SAMPLE_PAGES = 200  # of a site's page log; they show which domain it is on


def find_renamed_sites(config: Config, index: Index) -> dict[str, str]:
    """Return the old name of each site that seems to be renamed, by its present name. Raises IndexUnavailable.

    The old site was crawled and has no spider. The present one is on its domain, and was not crawled until the last
    crawl of the old one. Two sites that were crawled side by side only share their domain.
    """
    domains_by_site = list_site_domains(config)
    jobs = JobHistory(index).all()
    crawls = {name.removeprefix(CRAWL): record for name, record in jobs.items() if name.startswith(CRAWL)}
    old_names = {}
    for old_name in sorted(crawls.keys() - domains_by_site.keys()):
        old_domains = _find_main_domain(index, old_name)
        for site, domains in domains_by_site.items():
            is_newer = site not in crawls or crawls[site].since > crawls[old_name].began
            if is_newer and not domains.isdisjoint(old_domains):
                old_names[site] = old_name
    return old_names


def find_blocked_sites(config: Config, index: Index) -> dict[str, str]:
    """Return the name under which each site was taken down, if it has another one now. Raises IndexUnavailable."""
    takedowns = TakedownCache(index)
    old_names = {site: takedowns.find_old_name(site, urls) for site, urls in list_site_sources(config).items()}
    return {site: old_name for site, old_name in old_names.items() if old_name and not takedowns.has(site)}


def _find_main_domain(index: Index, site: str) -> set[str]:
    """Return the domain of most of a site's pages, with and without its port. A platform such as YouTube is none.

    The page log still has the old name after rechecks have moved all the stories to the new one.
    """
    urls = [record.url for record in islice(index.scan_pages(site), SAMPLE_PAGES)]
    counts = Counter(find_domain(url) for url in urls if not is_shared(url))
    if not counts:
        return set()
    ((domain, _),) = counts.most_common(1)
    return {domain, domain.rpartition(":")[0]}
