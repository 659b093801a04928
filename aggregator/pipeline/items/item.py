"""The Scrapy item that carries a page through the pipeline.

What `item["title"]` gives, and what is stored, depends on the step:

1. In the spider, an item has only the fields of its page: `url`, `site`, `fetched` and `status`. It adds values.
2. When the spider yields it, `collect_values` checks those values, and moves the valid ones to `page.spider_values`.
   They are archived with the page. Empty and invalid values never reach the story, but stay visible until `Read`.
3. Before `Read`, a pipeline sees the fields of the page and the spider's values. Its edits wait until there is a story.
4. `Read` makes the story, in which `page.spider_values` win over what was extracted. A pipeline now sees the story.
5. Each later `Stage` first puts the pipelines' edits into the story (`apply_edits`), and `Index` stores that story.

So a pipeline's edit wins over the spider's value, and that wins over extraction. A replay repeats steps 3 to 5.
With `Item.from_response` and `NewsSpider.edit_item`, pipelines see the checked values. With `Item.of`, they see them as
the spider gave them, even after `Read`, until a later `Stage` replaces the story that they saw (`raw_values.py`).
"""

import re
import zlib
from collections.abc import ItemsView, KeysView, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any, Literal, Self

lazy from scrapy.http import Response

from aggregator.errors import hide_url_passwords
from aggregator.fetch.page_headers import FEED_HEADER, lower_headers
from aggregator.model import HEADLINE, SPIDER, Fetch, Page, PageRecord, Story
from aggregator.pipeline.exporting.exports import story_to_dict
from aggregator.pipeline.items.custom_tracker import CustomTracker
from aggregator.pipeline.items.raw_values import RAW, copy_values, fill_empty_values, read_raw_values
from aggregator.revisions.borrowed_sections import is_section_borrowed
from aggregator.utils.urls import canonical

# HTML allows a page to leave out </body> and </html>. It is then complete if its content has ended.
_CLOSING_TAG = re.compile(rb"</(?:body|html|main)>|</(?:footer|article)>\s*\Z", re.IGNORECASE)
_TAIL_BYTES = 1 << 16  # scripts may follow that tag


@dataclass(slots=True)
class ItemState:
    """What all copies of an item share on their way through the pipelines.

    outcome: None until the page has one. A page is "rejected" if it was dropped, quarantined or could not be stored.
    fields: what spiders and pipelines read and edit, as `item["title"]` or through `ItemAdapter`.
    original: the same fields before the edits, except for `custom` and other added ones.
    source: the story from which they were made, or None if they were made from the page.
    pipeline: the name of the pipeline that received the item last.
    editors: the names of the pipelines that have used the fields, and may thus have edited them.
    custom: tracks the edits of the field `custom`.
    raw_values: the spider's values as it gave them, or None if pipelines are to see the checked ones.
    drop_reason: why the page itself gave no story, if the item has a headline story instead.
    """

    outcome: Literal["indexed", "rejected"] | None = None
    fields: dict[str, Any] = field(default_factory=dict)
    original: dict[str, Any] = field(default_factory=dict)
    source: Story | None = None
    pipeline: str = ""
    editors: set[str] = field(default_factory=set)
    custom: CustomTracker = field(default_factory=CustomTracker)
    raw_values: dict[str, Any] | None = field(default_factory=dict)
    drop_reason: str = ""

    def find_edits(self) -> dict[str, Any]:
        """Return the new value of each original field that was changed. A deleted field has None.

        The edits are found by comparison, so a change inside a list counts, too.
        """
        edits = {}
        for name, original_value in self.original.items():
            value = self.fields.get(name)
            if value != original_value:
                edits[name] = value
        return edits

    def set_unedited(self, values: Mapping[str, Any]) -> None:
        """Give fields these values, which then count as neither added nor changed."""
        self.fields |= values
        self.original |= copy_values(values)

    def load_fields(self, page: Page, story: Story | None) -> None:
        """Make the fields from the story, or else from the page. Pending edits and added fields stay."""
        self.custom.receive(self.fields, story.custom if story else page.spider_values.get("custom", {}))
        if self.fields.get("custom") == {}:
            del self.fields["custom"]
        added = {name: value for name, value in self.fields.items() if name not in self.original}
        edits = self.find_edits()

        original = story_to_dict(story) if story else _page_fields(page)
        if self._is_first_view(story):
            original |= fill_empty_values(self.find_raw_values(page), original if story else {})
        self.original = {name: value for name, value in original.items() if name not in ("custom", RAW)}
        self.fields = copy_values(self.original) | added | edits
        self.source = story

    def find_raw_values(self, page: Page) -> dict[str, Any]:
        """Return the spider's unchecked values. A replay has only those that are archived with the page."""
        return read_raw_values(page) | (self.raw_values or {})

    def _is_first_view(self, story: Story | None) -> bool:
        """Return False once pipelines have seen a story, or it is stored. A headline story has no spider's values."""
        is_headline_story = story is not None and story.kind == HEADLINE
        return self.source is None and self.outcome is None and not is_headline_story


@dataclass(frozen=True, slots=True, repr=False)
class Item:
    """A page on its way through the pipelines.

    record: what will be written to the page log, which is where the index keeps track of fetched URLs.
    story: None until the story has been extracted from the page.

    A pipeline can read and edit the story's fields like those of a dictionary, as in `item["title"]`, and a spider can
    set them. `item["custom"]` is a dictionary for fields of your own. An item is not iterable, because Scrapy would
    take one that a callback returns for a list of results. Use `keys` or `items`.
    """

    page: Page
    record: PageRecord
    story: Story | None = None
    state: ItemState = field(default_factory=ItemState, compare=False, repr=False, kw_only=True)

    @classmethod
    def of(cls, page: Page, known: PageRecord | None = None) -> Self:
        """Return the item for a page that was just fetched, or read from the archive. Its values stay raw.

        known: the page's existing record in the page log, if it has one.
        """
        requested_url = page.requested or page.url
        canonical_url = canonical(requested_url)
        address = requested_url if requested_url != canonical_url else ""
        record = known or PageRecord(url=canonical_url, site=page.site, first_seen=page.fetched, address=address)
        updated = replace(
            record,
            checked=page.fetched,
            first_seen=min(record.first_seen, page.fetched),
            etag=page.headers.get("etag"),
            last_modified=page.headers.get("last-modified"),
            content_hash=f"{zlib.crc32(page.body):08x}",
            listed=page.listed or record.listed,
            failures=0,
            dead=None,
        )
        if page.parts > 1 or page.is_cut:  # a 304 for the first page would say nothing about the others
            updated = replace(updated, etag=None, last_modified=None)
        return cls(page, updated)

    @classmethod
    def from_response(cls, response: Response, site: str = "") -> Self:
        """Return the item for the response that a spider's callback has received.

        site: the site of the story. By default, it is the name of the spider that yields the item.
        """
        redirect_urls = response.request.meta.get("redirect_urls") if response.request else None
        page = Page(
            url=response.url,
            body=response.body,
            site=site,
            fetched=datetime.now(UTC),
            status=response.status,
            headers=lower_headers(response),
            requested=redirect_urls[0] if redirect_urls else "",
        )
        return replace(cls.of(page), state=ItemState(raw_values=None))

    @property
    def is_from_page(self) -> bool:
        """Whether the site has served the page with a status of success. Only then can a spider's values apply."""
        return 200 <= self.page.status < 300 and not self._is_built_from_feed

    @property
    def source(self) -> str:
        """The `Headline.source` of the entry that gave the story its text. It is empty if the page itself did."""
        headline = self.page.headline
        if headline is None:
            return ""
        if self.read.kind == HEADLINE or self._is_built_from_feed:
            return headline.source
        return ""

    @property
    def entry_checksum(self) -> str:
        """The checksum of the feed or sitemap entry that gave the story its text. It is empty if the page did."""
        headline = self.page.headline
        if headline is None:
            return ""
        is_from_entry = self.read.kind in (HEADLINE, headline.kind) or self._is_built_from_feed
        return headline.checksum if is_from_entry else ""

    @property
    def feed_id(self) -> str:
        """The `Headline.feed_id` of the entry that listed the page. It is empty without one."""
        return self.page.headline.feed_id if self.page.headline else ""

    @property
    def _is_built_from_feed(self) -> bool:
        """Whether the page was not fetched, but built from the full text in a feed. A header then names that feed."""
        return FEED_HEADER in self.page.headers

    def to_fetch(self) -> Fetch:
        """Return what the story's history keeps about this response: when it came, and which text it had."""
        story = self.read
        fetch = Fetch(story.fetched, story.text_hash, story.notices, source=self.source, feed_id=self.feed_id)
        fetch = replace(fetch, parts=self.page.parts, is_cut=self.page.is_cut)
        fetch = replace(fetch, part_urls=self.page.part_urls, has_missed_parts=self.page.has_missed_parts)
        if story.kind != HEADLINE and self.page.spider_values.keys() & {"title", "body"}:
            fetch = replace(fetch, source=SPIDER)
        is_closed = story.kind == HEADLINE or _CLOSING_TAG.search(self.page.body[-_TAIL_BYTES:])
        borrowed = story.section if story.section and is_section_borrowed(story) else ""
        return replace(fetch, is_unclosed=not is_closed, entry_checksum=self.entry_checksum, borrowed_section=borrowed)

    @property
    def read(self) -> Story:
        """The story. Raises ValueError if it has not been extracted yet."""
        if self.story is None:
            raise ValueError(f"{self.page.url!r} has not been read yet. Put pipelines.read.Read before this stage")
        return self.story

    def current_fields(self) -> dict[str, Any]:
        """Return the dictionary that pipelines edit: the fields of the story, or of the page if there is none yet.

        All copies of an item share it. It is made on first use, and again when a stage has replaced the story.
        """
        state = self.state
        state.editors.add(state.pipeline)
        if not state.original or state.source is not self.story:
            state.load_fields(self.page, self.story)
        return state.fields

    def __getitem__(self, name: str) -> Any:
        fields = self.current_fields()
        if not isinstance(name, str):  # a `for` loop asks for item[0]
            raise TypeError("an item is not iterable, and the names of its fields are strings; use item.keys()")
        if name == "custom":
            return fields.setdefault(name, {})
        if name not in fields and self.story is None:
            raise KeyError(f"{name!r} is missing, because the page has not been read yet; put the pipeline after Read")
        return fields[name]

    def __setitem__(self, name: str, value: Any) -> None:
        self.current_fields()[name] = value

    def __delitem__(self, name: str) -> None:
        del self.current_fields()[name]

    def __contains__(self, name: object) -> bool:
        return name in self.current_fields()

    def get(self, name: str, default: Any = None) -> Any:
        """Return the value of a field, or *default* if the item has no such field."""
        return self.current_fields().get(name, default)

    def setdefault(self, name: str, default: Any = None) -> Any:
        """Return the value of a field. If the item has no such field, add it with the value *default* first."""
        return self.current_fields().setdefault(name, default)

    def pop(self, name: str, *default: Any) -> Any:
        """Remove a field and return its value, like `dict.pop`."""
        return self.current_fields().pop(name, *default)

    def update(self, values: Mapping[str, Any] | None = None, /, **more_values: Any) -> None:
        """Set several fields at once, like `dict.update`."""
        self.current_fields().update(values or {}, **more_values)

    def keys(self) -> KeysView[str]:
        """Return the names of the fields. This makes `dict(item)` work, too."""
        return self.current_fields().keys()

    def items(self) -> ItemsView[str, Any]:
        """Return the name and the value of each field."""
        return self.current_fields().items()

    def __repr__(self) -> str:
        """Return only the URL and the site, because Scrapy logs items and the log must not have the text of pages."""
        return f"<Item {hide_url_passwords(self.page.url)} of {self.page.site}>"


def _page_fields(page: Page) -> dict[str, Any]:
    """Return the fields that an item has before its story is extracted."""
    fields = {"url": page.url, "site": page.site, "fetched": page.fetched.isoformat(), "status": page.status}
    return {**fields, **page.spider_values}
