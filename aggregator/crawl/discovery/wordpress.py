"""What is special about WordPress: its list of posts in the REST API, and how its feeds are paged."""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from w3lib.url import add_or_replace_parameter, url_query_parameter

from aggregator.crawl.discovery.limits import OnLimit, ignore_limit
from aggregator.crawl.discovery.links import Link, UnreadableSource, absolute_url
from aggregator.crawl.discovery.raw_entries import entry_checksum, id_checksum
from aggregator.crawl.discovery.timestamps import parse_timestamp
from aggregator.model import Headline
from aggregator.reading import jsonld

API_RELATION = "https://api.w.org/"
POSTS_ROUTE = "wp/v2/posts"
MAX_POSTS = 100  # the most that the API returns at once
_FEED_URL = re.compile(r"/feed(?:/(?:rss2?|atom))?/?(?:\?|$)|[?&]feed=")
_GENERATOR = re.compile(rb"<generator[^<]*wordpress", re.IGNORECASE)


def find_posts_url(page: Any, url: str) -> str | None:
    """Return the URL of the list of posts in WordPress's API, or None if the page was not made by WordPress.

    Some sites remove the link to the API, so a /wp-content/ URL on the page also counts as a sign.
    """
    root = page.xpath("string(//link[@rel=$relation]/@href)", relation=API_RELATION)
    if not root and page.xpath("//*[contains(@src, '/wp-content/') or contains(@href, '/wp-content/')]"):
        root = "/wp-json/"
    return absolute_url(f"{root.rstrip('/')}/{POSTS_ROUTE}", url) if root else None


def parse_posts(text: str, url: str, on_limit: OnLimit = ignore_limit) -> Iterator[Link]:
    """Yield a link for each story in the list of posts from WordPress's API. Raises UnreadableSource."""
    try:
        posts = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise UnreadableSource(f"{url!r} is not a list of WordPress posts ({type(error).__name__})") from error
    if len(posts) > MAX_POSTS:
        on_limit(f"only the first {MAX_POSTS} of its {len(posts):,} posts are read, which is the limit for WordPress")
    for post in posts[:MAX_POSTS]:
        if isinstance(post, dict) and (story_url := absolute_url(str(post.get("link") or ""), url)):
            title = jsonld.plain_text(_rendered(post, "title"))
            published = parse_timestamp(str(post.get("date_gmt") or post.get("date") or ""))
            image = str(post.get("jetpack_featured_media_url") or "")
            checksum = entry_checksum(json.dumps(post))
            feed_id = id_checksum(_rendered(post, "guid"))  # the same as in the site's RSS feed
            summary = _rendered(post, "excerpt")
            headline = Headline(title, summary, published, image=image, checksum=checksum, feed_id=feed_id)
            yield Link(story_url, published, title, headline, _rendered(post, "content"))


def older_page_url(body: bytes, url: str) -> str | None:
    """Return the URL of the next page of what looks like a WordPress feed or list of posts, or else None.

    The URL has to be built, because neither links to its next page.
    """
    if POSTS_ROUTE in url.replace("%2F", "/"):
        parameter = "page"
    elif _FEED_URL.search(url) or _GENERATOR.search(body):
        parameter = "paged"
    else:
        return None
    number = url_query_parameter(url, parameter) or "1"
    return add_or_replace_parameter(url, parameter, str(int(number) + 1)) if number.isdecimal() else None


def _rendered(post: Mapping[str, Any], field: str) -> str:
    value = post.get(field)
    return str(value.get("rendered") or "") if isinstance(value, dict) else ""
