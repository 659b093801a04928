"""Renders the pages of a demo outlet from its drafts (the source of its stories) and the templates."""

import hashlib
import math
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import cache

from jinja2 import Environment, PackageLoader, StrictUndefined

from aggregator.demo import date_formats
from aggregator.demo.drafts import Draft

HTML = "text/html; charset=utf-8"
XML = "application/xml; charset=utf-8"
PAGE_SIZE = 6  # stories per listing page; small, so that every listing has several pages


@dataclass(frozen=True, slots=True)
class Resource:
    """The response for one path of an outlet. location: the target of a redirect, otherwise empty."""

    path: str
    body: bytes
    content_type: str
    modified: datetime
    status: int = 200
    location: str = ""

    @property
    def etag(self) -> str:
        """A strong ETag of the body."""
        return f'"{hashlib.sha256(self.body).hexdigest()[:20]}"'


@dataclass(frozen=True, slots=True)
class ListingPage:
    """One page of a listing. previous_path, next_path: empty on the first and the last page."""

    path: str
    number: int
    drafts: tuple[Draft, ...]
    previous_path: str
    next_path: str


@cache
def template_environment() -> Environment:
    """Return the Jinja environment that all outlets share. It escapes all values."""
    environment = Environment(
        loader=PackageLoader("aggregator.demo"),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    environment.filters.update(
        iso=date_formats.iso,
        rfc822=date_formats.rfc822,
        long_date=date_formats.long_date,
        newspaper_time=date_formats.newspaper_time,
        relative_time=date_formats.relative_time,
        spanish_time=date_formats.spanish_time,
    )
    return environment


@dataclass(frozen=True, slots=True)
class OutletRenderer:
    """Renders the responses of one outlet. origin: such as "http://127.0.0.1:8901". drafts: newest first."""

    name: str
    origin: str
    now: datetime
    drafts: tuple[Draft, ...]

    @property
    def last_modified(self) -> datetime:
        """The time of the latest change to any draft."""
        return max(draft.modified for draft in self.drafts)

    def render(self, template: str, **values: object) -> str:
        """Render a template. It can use this object as `outlet`."""
        return template_environment().get_template(template).render(outlet=self, **values)

    def page(self, path: str, template: str, modified: datetime | None = None, **values: object) -> Resource:
        """Render a template as an HTML page in UTF-8, to be served at this path."""
        body = self.render(template, path=path, **values).encode()
        return Resource(path, body, HTML, modified or self.last_modified)

    def xml(self, path: str, template: str, content_type: str = XML, **values: object) -> Resource:
        """Render a template as a feed or a sitemap, to be served at this path."""
        body = self.render(template, path=path, **values).encode()
        return Resource(path, body, content_type, self.last_modified)

    def robots(self, *lines: str) -> Resource:
        """Return a robots.txt with these lines for all user agents."""
        text = "\n".join(("User-agent: *", *lines, ""))
        return Resource("/robots.txt", text.encode(), "text/plain; charset=utf-8", self.last_modified)

    def picture(self, draft: Draft) -> Resource:
        """Return a placeholder SVG image for a story."""
        svg = self.render("picture.svg", draft=draft, hue=draft.number % 360)
        return Resource(f"/media/{draft.slug}.svg", svg.encode(), "image/svg+xml", draft.published)

    def paginate(self, first_path: str, path_template: str) -> Iterator[ListingPage]:
        """Split the outlet's drafts into the pages of a listing, and yield each page.

        path_template: the path of page {number}, from page 2 on.
        """
        page_count = math.ceil(len(self.drafts) / PAGE_SIZE)
        paths = [first_path, *(path_template.format(number=number) for number in range(2, page_count + 1))]
        for index, path in enumerate(paths):
            drafts = self.drafts[index * PAGE_SIZE : (index + 1) * PAGE_SIZE]
            previous_path = paths[index - 1] if index else ""
            next_path = paths[index + 1] if index + 1 < len(paths) else ""
            yield ListingPage(path, index + 1, drafts, previous_path, next_path)

    def related_drafts(self, draft: Draft, count: int) -> tuple[Draft, ...]:
        """Return `count` drafts to link to from a story, in a fixed pseudo-random order.

        Those about other people come first.
        """

        def sort_key(other: Draft) -> tuple[bool, int]:
            shares_a_person = not set(other.hints).isdisjoint(draft.hints)
            return shares_a_person, (other.number * draft.number) % 997

        others = [other for other in self.drafts if other.slug != draft.slug]
        return tuple(sorted(others, key=sort_key)[:count])
