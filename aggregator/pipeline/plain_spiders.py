"""Tells a plain Scrapy spider from a `NewsSpider`, which takes its own lease and counts its own pages."""


class NewsSpiderBase:
    """Marks the class of a `NewsSpider` for the layers that cannot import it."""


def is_news_spider(spider_class: type) -> bool:
    """Return whether a class is a `NewsSpider` rather than a plain Scrapy spider."""
    return issubclass(spider_class, NewsSpiderBase)


def is_own_plain_spider(spider_class: type) -> bool:
    """Return whether a class is a user's plain spider, and not the one of `scrapy fetch` or of a site check."""
    is_built_in = spider_class.__module__.startswith("scrapy.")
    return hasattr(spider_class, "name") and not is_built_in and not is_news_spider(spider_class)
