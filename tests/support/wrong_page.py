"""The stories of an invented singer whose nickname is also that of a radio host."""

from dataclasses import replace
from datetime import timedelta

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.query.nodes import Exact
from aggregator.model import Story
from aggregator.operations.jobs.retag import QueueRetagger
from aggregator.people.tagger import tagger
from tests.support.newsroom import NOON, ODALYS, make_full_story

NICKNAME = "Merry Odalys"
HOST_TITLES = {"Merry Odalys quits her breakfast show", "A radio station is fined"}
SINGER_TITLES = {"Merry Odalys sells out the harbour hall", "Odalys Merrowick opens a bakery"}
_TEXTS = (  # title, body and extra text
    ("Merry Odalys quits her breakfast show", "The host left on Monday. Odalys had been there for years.", ""),
    ("A radio station is fined", "The regulator objected to a prank.", "Listeners blamed Merry Odalys for it."),
    ("Merry Odalys sells out the harbour hall", "Odalys Merrowick sang for three hours on Friday.", ""),
    ("Odalys Merrowick opens a bakery", "She bakes at night, and Merrowick's bread is gone by nine.", ""),
)


def make_tagged_story(config: Config, number: int, title: str, body: str, extra_text: str = "") -> Story:
    """Return a story with the tags that a crawl would give it. A higher number makes it older."""
    published = NOON - timedelta(minutes=number)
    story = make_full_story(f"story-{number}", title=title, body=body, extra_text=extra_text, published=published)
    tagging = tagger(config.people_file).tag_story(story)
    return replace(story, people=tagging.people, mentions=tagging.mentions, names=tagging.names)


def add_wrong_page(index: Index, config: Config) -> list[Story]:
    """Store two stories about the host, and two about the singer."""
    stories = [make_tagged_story(config, number, *texts) for number, texts in enumerate(_TEXTS)]
    index.put(stories)
    run_retag(index, config)
    return stories


def run_retag(index: Index, config: Config) -> None:
    """Do the work of the job `retag`."""
    index.refresh()
    retagger = QueueRetagger(index, config)
    while retagger.run_batch(NOON):
        index.refresh()
    index.refresh()


def list_titles(index: Index) -> set[str]:
    """Return the titles of the stories that are tagged with the singer."""
    return {story.title for story in index.scan(Exact("celebrity", ODALYS.id))}
