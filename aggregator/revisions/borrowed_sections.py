"""Tells a section that a story's page names from one that is only borrowed, such as a category in the feed.

A feed's entry lists all its categories and tags, often by the alphabet, so the first one says little about the story.
It is good for searching, but it must not make a death a shopping post.
"""

from dataclasses import replace

from aggregator.model import Fetch, Story


def is_section_borrowed(story: Story) -> bool:
    """Return whether the story has a section that its page doesn't name."""
    return bool(story.section) and any(fetch.borrowed_section == story.section for fetch in story.fetches)


def borrow_section(story: Story, section: str | None) -> Story:
    """Give the story a section that its page doesn't name, and note that with its first fetch."""
    story = replace(story, section=section)
    if not section or is_section_borrowed(story):
        return story
    first, *later = story.fetches or (Fetch(story.fetched, story.text_hash, story.notices),)
    return replace(story, fetches=(replace(first, borrowed_section=section), *later))
