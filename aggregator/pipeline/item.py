"""A page on its way through the line."""

from dataclasses import dataclass, replace
from typing import Self

from aggregator import deflate
from aggregator.model import Page, PageRecord, Story
from aggregator.text.urls import canonical


@dataclass(frozen=True, slots=True)
class Item:
    """record: what the page log will say of the page. story: None until the page is read."""

    page: Page
    record: PageRecord
    story: Story | None = None

    @classmethod
    def of(cls, page: Page, known: PageRecord | None = None) -> Self:
        """The item of a page that was just fetched, or comes from the archive.

        known: its earlier record, if there was one.
        """
        key = canonical(page.requested or page.url)
        asked = page.requested or page.url
        address = asked if asked != key else ""
        record = known or PageRecord(url=key, site=page.site, first_seen=page.fetched, address=address)
        headers = page.headers
        received = replace(
            record,
            checked=page.fetched,
            first_seen=min(record.first_seen, page.fetched),
            etag=headers.get("etag"),
            last_modified=headers.get("last-modified"),
            content_hash=f"{deflate.crc32(page.body):08x}",  # 0.02 ms; SHA-256 takes ten times as long
            listed=page.listed or record.listed,
            failures=0,
            dead=None,
        )
        return cls(page, received)

    @property
    def read(self) -> Story:
        """The story. Raises ValueError before the page is read."""
        if self.story is None:
            raise ValueError(f"{self.page.url!r} was not read; put pipelines.read.Read before this stage")
        return self.story
