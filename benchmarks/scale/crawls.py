"""Times `aggregator crawl` of a site with one new story, from the start of the process to its end."""

import sys
import tempfile
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from aggregator.index import open_index
from aggregator.model import Story
from benchmarks.corpus import Corpus
from benchmarks.crawl_setup import ROOT
from benchmarks.outlets import OutletServer
from benchmarks.resources import ResourceUsage, measure_command

TIMED_CRAWLS = 3
# The clock is set to the day of the story, because a large corpus ends in the future.
PROGRAM = """import runpy, time_machine
with time_machine.travel({now}):
    runpy.run_module("aggregator", run_name="__main__")
"""
SPIDER = """from aggregator.spiders.base import NewsSpider


class Outlet(NewsSpider):
    name = "outlet"
    feeds = {feeds}
"""


def time_crawls(addresses: Sequence[str]) -> list[tuple[ResourceUsage, ...]]:
    """Return the cost of each crawl, for each index."""
    turns = [[_crawl_next_story(address) for address in addresses] for _ in range(TIMED_CRAWLS + 1)]
    return list(zip(*turns[1:], strict=True))  # the first crawl builds the window file


def _crawl_next_story(address: str) -> ResourceUsage:
    with closing(open_index(address)) as index:
        (story,) = Corpus().stories(1, index.counts().stories)
    with tempfile.TemporaryDirectory() as folder:
        page = Path(folder, "page.html")
        page.write_text(_render(story), "utf-8")
        with OutletServer({"outlet": {f"/news/the-story-{story.id}": str(page)}}) as outlets:
            Path(folder, "outlet.py").write_text(SPIDER.format(feeds=tuple(outlets.feeds("outlet"))))
            environment = {
                "PYTHONPATH": folder,
                "PYTHONDONTWRITEBYTECODE": "",  # otherwise each crawl may compile all modules again
                "AGGREGATOR_SPIDER_MODULES": "outlet",
                "AGGREGATOR_ALLOWED_PRIVATE_HOSTS": outlets.addresses["outlet"],
                "AGGREGATOR_DOWNLOAD_DELAY": "0",
                "AGGREGATOR_AUTOTHROTTLE_ENABLED": "false",
                "AGGREGATOR_ARCHIVE_DIR": f"{folder}/archive",
                "AGGREGATOR_INDEX": address,
            }
            program = PROGRAM.format(now=story.time.timestamp())
            usage = measure_command([sys.executable, "-c", program, "crawl", "--format", "json"], environment, ROOT)
    if usage.status or '"new": 1' not in usage.output:
        sys.exit(f"the crawl did not store its story:\n{usage.output[-3000:]}")
    return usage


def _render(story: Story) -> str:
    paragraphs = "".join(f"<p>{paragraph}</p>" for paragraph in story.body.split("\n\n"))
    return (
        f'<html lang="en"><head><title>{story.title}</title><meta property="og:type" content="article">'
        f'<meta property="article:published_time" content="{story.time.isoformat()}"></head>'
        f"<body><article><h1>{story.title}</h1>{paragraphs}</article></body></html>"
    )
