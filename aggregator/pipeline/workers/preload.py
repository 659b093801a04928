"""Importing this module loads everything that the read stages share. Only the fork server imports it.

The workers are forked from that process, so they share its memory and start at once. The gazetteer alone would cost
each of them 0.2 s and 50 MiB.
"""

import gc
from contextlib import suppress
from datetime import UTC, datetime

from aggregator.config import Config, project
from aggregator.model import Page

GC_THRESHOLD = 20_000  # new objects between two collections; with Python's 700, reading takes 1.5 % longer

SAMPLE_PAGE = b"""<!DOCTYPE html><html lang="en"><head><title>Ida Umberquill sings again</title></head><body><article>
<h1>Ida Umberquill sings again</h1><p class="byline">By Zelda Quarrymoor</p><p>Published 3 March 2024</p>
<p>The singer Ida Umberquill, 34, told The Daily Example on Sunday that she will sing again in London next year.</p>
<p>A spokesperson for the singer has denied that she was ill. Her new song is about a long journey by train.</p>
<p>She sang at the Caf\xc3\x83\xc2\xa9 Zinc.</p>
<p>The Caf\xc3\x83\xc2\xa9 Zinc was full.</p>
</article></body></html>"""


def _preload() -> None:
    config = Config.load()
    for path in config.read_stages:
        project.load(path, "READ_STAGES").prepare(config)
    _warm_up()


def _warm_up() -> None:
    """Extract a small page, because tables and patterns are loaded on first use, which takes 0.15 s.

    This does not use READ_STAGES: a user's stage must see real pages only.
    """
    # These import trafilatura and dateparser, which is faster while the garbage collector is paused.
    from aggregator.claims.stage import label_story
    from aggregator.clusters.profile import profile
    from aggregator.reading import Reading
    from aggregator.reading.dates.dates import extract_dates
    from aggregator.reading.extract import extract
    from aggregator.reading.kind.kinds import classify_page

    url = "https://news.example/2024/03/03/sings-again"
    reading = Reading.open(Page(url, SAMPLE_PAGE, "", datetime(2024, 3, 4, tzinfo=UTC)))
    reading.story = extract(reading)
    reading.story = extract_dates(reading)
    classify_page(reading)
    label_story(reading.story)
    profile(reading.story.title, reading.story.body)


gc.disable()  # nothing that is loaded here is garbage
with suppress(Exception):  # a worker reports the same error when it starts
    _preload()
gc.freeze()  # the collector writes to the objects that it visits, which would copy them into each worker
gc.enable()
gc.set_threshold(GC_THRESHOLD, 20, 20)
