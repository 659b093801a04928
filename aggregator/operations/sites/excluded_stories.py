"""Finds the stored stories that a site's spec excludes by now, outside a crawl."""

from collections.abc import Iterator

from aggregator.config import Config, project
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.crawl.pages.excluded_pages import ExcludedPages
from aggregator.crawl.specs.loading import scan_sites
from aggregator.errors import AggregatorError, BadInput, BadSetting, describe_error
from aggregator.index import Index
from aggregator.model import Story


def find_excluded_stories(config: Config, index: Index, site: str) -> Iterator[Story]:
    """Return the visible stories that the site's crawls count as excluded. Raises BadInput and BadSetting."""
    spider_class = _load_spider_class(config, site)
    try:
        spider = spider_class()
        spider.config = config
        spider.moved_to.update(DiscoveryState.load(index, site, spider.sources).domains)
        return ExcludedPages(spider, index).find_stories()
    except AggregatorError:
        raise
    except Exception as error:  # a project's spider may raise anything
        raise BadInput(f"The spider {site} fails outside a crawl ({describe_error(error)}); use --query") from error


def _load_spider_class(config: Config, site: str) -> type[Site]:
    project.activate()
    scan = scan_sites(config.spider_modules, on_fault="ignore")
    if site in scan.faults:
        raise BadSetting(scan.faults[site])
    if site not in scan.spiders:
        raise BadInput(f"There is no site {site[:80]!r}; `aggregator sites` lists their names")
    if site not in scan.news_spiders:
        raise BadInput(f"{site} is a plain Scrapy spider, which has no `deny` or `allow`; use --query")
    return scan.news_spiders[site]
