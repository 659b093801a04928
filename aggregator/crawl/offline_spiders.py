"""Creates the spider of a site outside a crawl, to apply its rules to stored stories and archived pages."""

from scrapy.crawler import Crawler

from aggregator.config import Config, project
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.launch import select_sites
from aggregator.crawl.pages.item_editing import ItemEditor
from aggregator.crawl.specs.loading import scan_sites
from aggregator.errors import BadInput, BadSetting, describe_error
from aggregator.pipeline.components.scrapy_settings import scrapy_settings


def create_spider(config: Config, site: str, advice: str) -> Site:
    """Create the `NewsSpider` of a site as a crawl would. Raises BadSetting and BadInput.

    advice: what the user can do instead, if the site has no such spider that works.
    """
    project.activate()
    scan = scan_sites(config.spider_modules, on_fault="ignore")
    if site in scan.faults:
        raise BadSetting(scan.faults[site])
    if site not in scan.spiders:
        raise BadInput(f"There is no site {site[:80]!r}; `aggregator sites` lists their names")
    spider_class = scan.news_spiders.get(site)
    if spider_class is None:
        raise BadInput(f"{site} is a plain Scrapy spider, whose rules apply only in a crawl; {advice}")
    try:
        return spider_class.from_crawler(Crawler(spider_class, scrapy_settings(config)))
    except Exception as error:  # a spider can run any code
        raise BadInput(
            f"the spider of {site} cannot be created ({describe_error(error)}); fix it, or {advice}"
        ) from error


def load_item_editor(config: Config, site: str) -> ItemEditor:
    """Return the method `edit_item` of a site's spider. Raises UnknownSite, BadSetting and BadInput."""
    select_sites(config, [site])
    advice = "crawl the pages again"
    spider = create_spider(config, site, advice)
    owner = next(base for base in type(spider).__mro__ if "parse" in vars(base))
    if owner.__module__ != "aggregator.spiders.base":  # `NewsSpider` is in a higher layer, and can't be imported here
        raise BadInput(
            f"the spider of {site} overrides `parse`, so its selectors cannot be run on archived pages; {advice}"
        )
    return spider.edit_item
