"""Finds the stored stories that a site's spec excludes by now, outside a crawl."""

from collections.abc import Iterator

from aggregator.config import Config
from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.crawl.offline_spiders import create_spider
from aggregator.crawl.pages.excluded_pages import ExcludedPages
from aggregator.errors import AggregatorError, BadInput, describe_error
from aggregator.index import Index
from aggregator.model import Story


def find_excluded_stories(config: Config, index: Index, site: str) -> Iterator[Story]:
    """Return the visible stories that the site's crawls count as excluded. Raises BadInput and BadSetting."""
    spider = create_spider(config, site, advice="use --query")
    try:
        spider.moved_to.update(DiscoveryState.load(index, site, spider.sources).domains)
        return ExcludedPages(spider, index).find_stories()
    except AggregatorError:
        raise
    except Exception as error:  # a project's spider may raise anything
        raise BadInput(f"The spider {site} fails outside a crawl ({describe_error(error)}); use --query") from error
