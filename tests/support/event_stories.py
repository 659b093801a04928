"""Stories of several outlets about one event."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from aggregator.model import Story
from tests.support.newsroom import NOON, ODALYS, make_full_story

PLAIN_HEADLINE = "Odalys Merrowick is expecting her first child"
SUMMARY_SENTENCE = "The singer, 35, told listeners of a radio show that she is expecting a child in May."


def make_event_stories(*titles: str, **fields: Any) -> list[Story]:
    """Return a story for each title, an hour apart and each from its own outlet."""
    stories = []
    for number, title in enumerate(titles):
        at = NOON + timedelta(hours=number)
        story = make_full_story(
            f"s{number}", site=f"outlet{number}", title=title, published=at, fetched=at, people=[ODALYS]
        )
        stories.append(replace(story, **fields))
    return stories
