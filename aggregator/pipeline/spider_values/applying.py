"""Puts a spider's values into the story that the read stages extract from its page."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from aggregator.clusters.profiles import profile
from aggregator.custom_fields import with_custom
from aggregator.model import Story
from aggregator.pipeline.items.raw_values import RAW
from aggregator.pipeline.items.story_edits import edit_story
from aggregator.reading.extract import text_hash
from aggregator.reading.language import choose_language
from aggregator.revisions.substitutes import MAX_CHANCE_SHARE, share_of_known_words

MIN_SAME_TEXT_SHARE = 0.5  # of the words of a selected text that the extracted one has, if both are the story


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


def ignore_selected_notice(story: Story, extracted_body: str) -> Story:
    """Return the story with another profile if its body has little in common with its headline and the extracted text.

    Such a body is a notice, which would put unrelated stories together. It stays, because the project chose it.
    """
    if story.profile is None or share_of_known_words(story.body, extracted_body) >= MIN_SAME_TEXT_SHARE:
        return story
    if _fits_headline(story.body, story.title):
        return story
    # A site often has a selector because extraction finds a notice there, and then only the headline is left.
    text = extracted_body if _fits_headline(extracted_body, story.title) else ""
    terms = profile(story.title, text, story.people, story.profile.language)
    return replace(story, profile=replace(terms, site=story.profile.site))


def _fits_headline(text: str, title: str) -> bool:
    return share_of_known_words(title, text) > MAX_CHANCE_SHARE
