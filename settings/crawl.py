"""Which sites are crawled, politeness and download limits."""

BOT_NAME = "celebrity-aggregator"  # The name of the Scrapy project. To tell sites who you are, set `CONTACT`.
SPIDER_MODULES = ["aggregator.spiders"]  # Modules that contain spiders. `aggregator init` adds `spiders`.
NEWSPIDER_MODULE = "aggregator.spiders"  # Where `scrapy genspider` writes. `aggregator init` sets it to `spiders`.
ADDONS = {"aggregator.fetch.addon.Fetch": 100}  # Scrapy add-ons. Keep this one: it checks and limits every request.
# URL or email address in the User-Agent header, so that site owners can contact you. Set your own: without
# one, `crawl` and `people sync` warn, and Wikidata may allow fewer requests.
CONTACT = ""
# Hosts (`host:port`) that may have a private or loopback address. All other such addresses are blocked.
ALLOWED_PRIVATE_HOSTS: tuple[str, ...] = ()
# A trusted HTTP proxy for crawling, as `http://HOST:PORT`. It must block private addresses itself.
PROXY = ""

ROBOTSTXT_OBEY = True  # Whether to obey robots.txt, including Crawl-delay.
CONCURRENT_REQUESTS = 8  # Maximum concurrent requests to one site, across all its hosts.
CONCURRENT_REQUESTS_PER_DOMAIN = 2  # Maximum concurrent requests to one host and port.
DOWNLOAD_DELAY = 1.0  # Minimum delay between requests to one host and port, in seconds.
AUTOTHROTTLE_ENABLED = True  # Whether to slow down when a site responds slowly.
AUTOTHROTTLE_START_DELAY = 2.0  # Initial delay between requests, in seconds.
DOWNLOAD_TIMEOUT = 30.0  # Timeout for a complete response, in seconds.
# Maximum response size in bytes, both before and after decompression. Also applies to files given to `aggregator read`.
DOWNLOAD_MAXSIZE = 8 * 1024 * 1024
REDIRECT_MAX_TIMES = 10  # Maximum number of redirects to follow for one request.
RETRY_TIMES = 2  # Maximum number of retries, in addition to the first attempt.
# The longest Retry-After that a crawl waits for, in seconds. If a host asks for a longer pause, crawls skip that host
# until the pause is over, but for a day at most.
RETRY_AFTER_MAX_S = 120.0
CRAWL_DELAY_MAX_S = 30.0  # With a longer Crawl-delay, in seconds, a site's crawl ends after CRAWL_LIMIT_S.

MAX_STORIES_PER_CRAWL = 200  # Maximum pages to request from one site in one crawl, newest first.
LISTING_DEPTH = 3  # Number of pages to follow in a paginated listing.
# Hours after publication at which a story is fetched again, to see whether it was edited or removed.
RECHECK_AGES_H = (1.0, 6.0, 24.0, 72.0)
MAX_FAILURES = 6  # Consecutive failures after which a page is no longer requested.

LOG_LEVEL = "WARNING"  # Minimum level to log: `DEBUG`, `INFO`, `WARNING` or `ERROR`.
