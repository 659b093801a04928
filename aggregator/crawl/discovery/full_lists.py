"""Finds the old posts in a site's list of all posts, when a page of that list is read for the first time.

A site may have been crawled by its home page long before its link "Archive" is followed. The whole archive is then
unknown, and if its posts have no dates, only their order shows that they are no news.
"""

from collections.abc import Sequence, Set
from dataclasses import dataclass, field


@dataclass(slots=True)
class FullList:
    """The stories in the list of all posts, by canonical URL.

    found_elsewhere: those that this crawl has found before it read the list, for example on the home page.
    urls: those in the list so far, in its order, each with whether its page is read for the first time.
    """

    found_elsewhere: Set[str]
    urls: dict[str, bool] = field(default_factory=dict)

    def add_page(self, urls: Sequence[str], *, is_first_read: bool) -> None:
        """Add the stories of the list's next page."""
        for url in urls:
            self.urls.setdefault(url, is_first_read)

    def find_old_posts(self, new_urls: Set[str]) -> list[str]:
        """Return the unknown posts below the last known one. new_urls: those that no earlier crawl has found."""
        urls = list(self.urls)
        known_positions = [position for position, url in enumerate(urls) if url not in new_urls]
        if not known_positions:
            return []
        # The newest post is known or on the home page, so this list begins with the oldest, or has no order.
        if urls[0] in new_urls and urls[0] not in self.found_elsewhere:
            return []
        below = urls[known_positions[-1] + 1 :]
        # A post that is new on the home page stands below the known one, so that one is pinned, and tells nothing.
        if not self.found_elsewhere.isdisjoint(below):
            return []
        return [url for url in below if self.urls[url]]
