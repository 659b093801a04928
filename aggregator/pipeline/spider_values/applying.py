"""Puts a spider's values into the story that the read stages extract from its page."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from aggregator.custom_fields import with_custom
from aggregator.model import Story
from aggregator.pipeline.items.raw_values import RAW
from aggregator.pipeline.items.story_edits import edit_story
from aggregator.reading.extract import text_hash
from aggregator.reading.language import choose_language


def apply_values(story: Story, values: Mapping[str, Any]) -> Story:
    """Return the story with these values, and with the fields that depend on them brought up to date."""
    story = with_custom(story, values.get("custom"), story.custom)
    edits = {name: value for name, value in values.items() if name not in ("custom", RAW)}
    if not edits:
        return story
    edited = edit_story(story, edits)
    if "authors" in edits and "author_urls" not in edits:
        urls = {author: url for author, url in edited.author_urls.items() if author in edited.authors}
        edited = replace(edited, author_urls=urls)
    if edited.body != story.body:
        language = edits.get("language") or choose_language(story.language, f"{edited.title}\n{edited.body}")
        edited = replace(edited, body_doubt="", language=language)
    if (edited.title, edited.body) != (story.title, story.body):
        edited = replace(edited, text_hash=text_hash(edited.title, edited.body))
    return edited
