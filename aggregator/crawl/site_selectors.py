"""Loads the selectors of a site outside a crawl, for its archived pages."""

from scrapy.crawler import Crawler

from aggregator.config import Config
from aggregator.crawl.launch import select_sites
from aggregator.crawl.pages.item_editing import ItemEditor
from aggregator.crawl.specs.loading import scan_sites
from aggregator.errors import BadInput, describe_error
from aggregator.pipeline.components.scrapy_settings import scrapy_settings


def load_item_editor(config: Config, site: str) -> ItemEditor:
    """Return the method `edit_item` of a site's spider. Raises UnknownSite, BadSetting and BadInput."""
    select_sites(config, [site])
    spider_class = scan_sites(config.spider_modules).news_spiders.get(site)
    advice = "so its selectors cannot be run on archived pages; crawl the pages again instead"
    if spider_class is None:
        raise BadInput(f"{site} is a plain Scrapy spider, {advice}")
    owner = next(base for base in spider_class.__mro__ if "parse" in vars(base))
    if owner.__module__ != "aggregator.spiders.base":  # `NewsSpider` is in a higher layer, and can't be imported here
        raise BadInput(f"the spider of {site} overrides `parse`, {advice}")
    try:
        spider = spider_class.from_crawler(Crawler(spider_class, scrapy_settings(config)))
    except Exception as error:  # a spider can run any code
        raise BadInput(f"the spider of {site} cannot be created ({describe_error(error)}); fix it first") from error
    return spider.edit_item
