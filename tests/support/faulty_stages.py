"""Reading stages that misbehave when a page contains a keyword. Worker processes import them by name."""

import os
import time
from dataclasses import replace

from aggregator.drops import Listing
from aggregator.model import Story, TaggedPerson
from aggregator.reading import Reading
from aggregator.stage import ReadStage


class FaultyStage(ReadStage):
    """Obeys HANG, CRASH, FAIL or DROP in a page. Otherwise returns its text, titled with the end of its URL."""

    def process(self, reading: Reading) -> Story:
        text = reading.tree.text_content()
        if "HANG" in text:
            time.sleep(3600)  # longer than any limit: the pool has to kill the worker
        if "CRASH" in text:
            os._exit(7)
        if "FAIL" in text:
            raise ZeroDivisionError("on purpose")
        if "DROP" in text:
            raise Listing("on purpose")
        title = reading.page.url.rpartition("/")[2]
        return replace(reading.story, title=title, body=text, text_hash=f"hash of {text.strip()}")


class FaultyRetagStage(FaultyStage):
    """Obeys FAIL or CRASH in a stored story's title. Otherwise tags it with one person, whose id is the title."""

    def retag(self, story: Story) -> Story:
        if "FAIL" in story.title:
            raise ZeroDivisionError("on purpose")
        if "CRASH" in story.title:
            os._exit(7)
        return replace(story, people=(TaggedPerson(story.title, story.title, "about", 1.0),))
