"""Loads what the reading stages share, when this module is imported. The process from which readers are forked does so.

The people alone take 0.2 s and 50 MiB. Without this, every reader would need them again.
"""

import gc
from contextlib import suppress
from datetime import UTC, datetime

YOUNG = 20_000  # new objects before a reader looks for garbage; with Python's 700, reading takes 1.5 % longer

STORY = b"""<!DOCTYPE html><html lang="en"><head><title>Ida Umberquill sings again</title></head><body><article>
<h1>Ida Umberquill sings again</h1><p class="byline">By Zelda Quarrymoor</p><p>Published 3 March 2024</p>
<p>The singer Ida Umberquill, 34, told The Daily Example on Sunday that she will sing again in London next year.</p>
<p>A spokesperson for the singer has denied that she was ill. Her new song is about a long journey by train.</p>
<p>She sang at the Caf\xc3\x83\xc2\xa9 Zinc.</p>
<p>The Caf\xc3\x83\xc2\xa9 Zinc was full.</p>
</article></body></html>"""


def _prepare() -> None:
    from aggregator.config import Config, project

    config = Config.load()
    for path in config.read_stages:
        project.load(path, "READ_STAGES").prepare(config)
    _read_one()


def _read_one() -> None:
    """Read a small page, because tables and patterns are loaded when they are first used: 0.15 s for each reader."""
    from aggregator.claims.judge import main_claim
    from aggregator.clusters.profile import profile
    from aggregator.model import Page
    from aggregator.reading import Reading
    from aggregator.reading.dates.dates import date
    from aggregator.reading.extract import extract
    from aggregator.reading.kind.kinds import kind

    reading = Reading.open(
        Page("https://news.example/2024/03/03/sings-again", STORY, "", datetime(2024, 3, 4, tzinfo=UTC))
    )
    reading.story = extract(reading)
    reading.story = date(reading)
    kind(reading)
    main_claim(reading.story.title, reading.story.body, credits=())
    profile(reading.story.title, reading.story.body)


gc.disable()  # nothing that is loaded here is garbage
with suppress(Exception):  # the error is reported when a page is read
    _prepare()
gc.freeze()  # a collector that looks at shared objects writes to them, and so copies them for its reader
gc.enable()
gc.set_threshold(YOUNG, 20, 20)
