"""Finds the archived page of a stored story."""

from datetime import datetime
from pathlib import Path

from aggregator.model import Page, Story
from aggregator.pipeline.archive.lookup import find_pages
from aggregator.revisions.page_values import page_url
from aggregator.utils.urls import canonical


def find_story_page(archive_dir: Path, stored: Story, fetched: datetime) -> Page | None:
    """Return the story's archived page from that time, or None."""
    story_urls = {stored.canonical_url, canonical(page_url(stored))}
    other_pages = []
    for page in find_pages(archive_dir, fetched):
        page_urls = {canonical(page.url), canonical(page.requested or page.url)}
        if story_urls & page_urls:
            return page
        other_pages.append(page)
    if len(other_pages) == 1:  # nothing else was fetched at that time, so the story had another URL then
        return other_pages[0]
    return None
