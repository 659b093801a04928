"""Tells the sources of one section from those of the whole paper, when a site is added by a section's page."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Self

from aggregator.crawl.discovery.activity import is_in_section
from aggregator.crawl.discovery.scope import common_folders, names_section, section_of
from aggregator.utils.urls import canonical, is_story_like


@dataclass(frozen=True, slots=True)
class SectionPage:
    """name: the section that its URL names. story_urls: the canonical URLs of the stories that it links to."""

    name: str
    story_urls: frozenset[str] = frozenset()

    @classmethod
    def from_page(cls, url: str, story_urls: Iterable[str] = ()) -> Self | None:
        """Return the section of a page, or None if it stands for the whole site, as the home page or a story does."""
        page = cls(section_of(url), frozenset(map(canonical, story_urls)) - {canonical(url)})
        if not page.name or (is_story_like(url) and not page.has_own_folder):
            return None
        return page

    @classmethod
    def from_redirect(cls, url: str, final_url: str, story_urls: Collection[str]) -> Self | None:
        """Return the section that a requested page stands for after redirects, or None if it is not a section's page.

        The requested URL decides whether a section is meant. The final one may have the section's new name.
        """
        if cls.from_page(url, story_urls) is None:
            return None
        return cls.from_page(final_url, story_urls) or cls(section_of(url))

    @property
    def has_own_folder(self) -> bool:
        """Whether the page links to stories that have the section's name in their URLs."""
        return any(is_in_section(url, self.name) for url in self.story_urls)

    @property
    def folders(self) -> tuple[str, ...]:
        """The path segments by which the section's stories are recognised in a source of the whole paper."""
        if self.has_own_folder:
            return (self.name,)
        return tuple(filter(names_section, common_folders(self.story_urls))) or (self.name,)

    def is_own_feed(self, url: str, story_urls: Collection[str]) -> bool:
        """Return whether a feed with these stories is the section's own, and so needs no filter.

        It is if it has the section's name. One with another name must share most stories with the page.
        """
        name = section_of(url)
        if name in ("", self.name):
            return bool(name)
        shared = self.story_urls.intersection(map(canonical, story_urls))
        return 2 * len(shared) > min(len(story_urls), len(self.story_urls))
