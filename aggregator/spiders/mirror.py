"""The Mirror."""

from aggregator.spiders.base import NewsSpider


class Mirror(NewsSpider):
    """The Mirror: celebrity, television and royal news of the UK tabloid. English, UK."""

    name = "mirror"
    feeds = (
        "https://www.mirror.co.uk/3am/?service=rss",
        "https://www.mirror.co.uk/tv/tv-news/?service=rss",
        "https://www.mirror.co.uk/news/royals/?service=rss",
    )
    sections = ("3am", "celebs", "tv", "royals")
    country = "GB"
