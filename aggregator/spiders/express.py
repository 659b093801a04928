"""Daily Express."""

from aggregator.spiders.base import NewsSpider


class Express(NewsSpider):
    """Daily Express: the showbiz, television and royal sections of the UK paper. English, UK."""

    name = "express"
    feeds = (
        "https://www.express.co.uk/posts/rss/79/showbiznews",
        "https://www.express.co.uk/posts/rss/106/royal",
        "https://www.express.co.uk/posts/rss/20/tvradio",
    )
    sections = ("celebrity-news", "showbiz", "tv-radio", "royal")
    country = "GB"
