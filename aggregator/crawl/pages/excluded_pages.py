"""Finds the pages in a site's page log that its spec excludes by now, and the stories that came only from them."""

import shlex
from collections.abc import Collection, Iterator
from dataclasses import replace
from itertools import batched

from aggregator.crawl.discovery.platforms import outlet_domain
from aggregator.crawl.discovery.site import Site
from aggregator.index import Index, forwarding
from aggregator.model import PageRecord, Story
from aggregator.utils.counts import pluralize

BATCH_SIZE = 500


class ExcludedPages:
    """Reads the whole page log of a site. It and its methods raise IndexUnavailable.

    listed_urls: the canonical URLs whose links the spec has just accepted.
    """

    def __init__(self, spider: Site, index: Index, listed_urls: Collection[str] = ()) -> None:
        self._site = spider.name
        self._index = index
        self._records: list[PageRecord] = []
        self._accepted_ids: set[str] = set()
        self._rechecked_ids: set[str] = set()  # of the stories with an accepted page that will be fetched again
        for record in index.scan_pages(spider.name):
            if not (record.story or record.next_due):  # such as a feed, which a spider's `is_story` doesn't expect
                continue
            if is_excluded(spider, record, listed_urls):
                self._records.append(record)
            elif record.story:
                self._accepted_ids.add(record.story)
                if record.next_due:
                    self._rechecked_ids.add(record.story)

    def is_new_address(self, record: PageRecord) -> bool:
        """Return whether an accepted story is now rechecked only at this page, as after a move to another section."""
        return record.story in self._accepted_ids and record.story not in self._rechecked_ids

    def end_rechecks(self) -> None:
        """Make none of the pages due again, except new addresses, so that they don't fill the site's backlog.

        A link that was never requested is forgotten instead, so that it is new if the spec accepts it again.
        """
        scheduled = [record for record in self._records if record.next_due and not self.is_new_address(record)]
        for batch in batched(scheduled, BATCH_SIZE):
            self._index.put_pages([replace(record, next_due=None) for record in batch if record.checked])
            self._index.delete_pages([record.url for record in batch if not record.checked])

    def find_stories(self) -> Iterator[Story]:
        """Yield the site's visible stories that have an excluded page and no other."""
        ids = sorted({record.story for record in self._records if record.story})
        if not ids:
            return
        skipped_ids = self._accepted_ids | self._follow_accepted_ids()
        for batch in batched(ids, BATCH_SIZE):
            for story in self._index.get(batch):
                if story and story.id not in skipped_ids and not story.is_hidden and self._is_own(story):
                    skipped_ids.add(story.id)  # several ids lead to a merged story
                    yield story

    def describe(self) -> str:
        """Return a message that counts the stories and names the command for them, or "" if there are none."""
        count = sum(1 for _ in self.find_stories())
        if not count:
            return ""
        command = f"aggregator correct --excluded {shlex.quote(self._site)} --hide --dry-run"
        return f"its spec excludes {pluralize(count, 'stored story', 'stored stories')}; see `{command}`"

    def _follow_accepted_ids(self) -> set[str]:
        """Return the present ids of the accepted pages' stories that have been merged into others."""
        merged_ids: set[str] = set()
        for batch in batched(self._accepted_ids, BATCH_SIZE):
            old_ids = forwarding.FORWARDED_IDS.list_keys(self._index, batch)
            merged_ids.update(story.id for story in self._index.get(old_ids) if story)
        return merged_ids

    def _is_own(self, story: Story) -> bool:
        """Return whether a story is credited to this site or to its URL's domain, and not to another site.

        A story that a feed has linked to may belong to another of the project's sites, whose own spec counts.
        """
        return story.site in (self._site, outlet_domain(story.url))


def is_excluded(spider: Site, record: PageRecord, listed_urls: Collection[str]) -> bool:
    """Return whether the spec excludes the address under which a page is requested.

    A page that is listed now is wanted, even if its link has passed only for a parameter that we don't send.
    """
    return record.url not in listed_urls and spider.excludes(record.request_url)
