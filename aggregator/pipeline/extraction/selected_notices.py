"""Keeps a notice that a spider's selector has found in place of the story from putting unrelated stories together."""

from dataclasses import replace

from aggregator.clusters.profiles import profile
from aggregator.model import Story
from aggregator.revisions.substitutes import MAX_CHANCE_SHARE, share_of_known_words

MIN_SAME_TEXT_SHARE = 0.5  # of the words of a selected text that the extracted one has, if both are the story


def ignore_selected_notice(story: Story, extracted_body: str) -> Story:
    """Return the story with another profile if its body has little in common with its headline and the extracted text.

    The body stays, because it is the project's choice.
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
