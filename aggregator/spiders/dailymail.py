"""Daily Mail."""

from aggregator.spiders.base import NewsSpider


class DailyMail(NewsSpider):
    """Daily Mail: showbiz, television and royals; it moved from dailymail.co.uk to dailymail.com. English, UK."""

    name = "dailymail"
    feeds = (
        "https://www.dailymail.com/tvshowbiz/index.rss",
        "https://www.dailymail.com/news/royals/index.rss",
        "https://www.dailymail.com/home/index.rss",  # for /tv/, which has no known feed of its own
    )
    sections = ("tvshowbiz", "tv", "royals")
    allowed_domains = ("dailymail.com", "dailymail.co.uk")
    country = "GB"
