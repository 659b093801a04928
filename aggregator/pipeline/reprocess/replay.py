"""Sends archived pages through the pipeline again: after a crash or an outage, or when the stages have improved."""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path

from aggregator.archive import runs
from aggregator.archive.runs import DONE
from aggregator.config import Config, project
from aggregator.model import Page
from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.pipeline.item import Item
from aggregator.pipeline.run import Run
from aggregator.pipeline.stage import Stage

CONCURRENT_PAGES = 200  # enough for full index batches, few enough for the memory


def replay(config: Config, paths: Sequence[Path]) -> Mapping[str, CrawlCounts]:
    """Send archive files through the pipeline. Returns the statistics by site.

    Raises the error that stopped the run (ArchiveFull, IndexUnavailable). Unfinished files stay where they are.
    """
    with Run(config, archives=False) as run:
        asyncio.run(Replay(run).replay_files(paths))
    if run.error:
        raise run.error
    return run.tallies


class Replay:
    """Sends archive files through the stages of ITEM_PIPELINES, without Scrapy's engine."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self._stages = _load_stages(run)

    async def replay_files(self, paths: Sequence[Path]) -> None:
        """Replay files, the oldest first. A file moves to `done/` when all its pages are indexed.

        Files that another process is replaying are skipped.
        """
        for path in sorted(paths, key=lambda path: path.name):
            with runs.try_lock(path) as has_lock:
                if has_lock:
                    path = await self._replay_file(path)
            if self.run.error:
                return
            if has_lock:
                await asyncio.to_thread(
                    self.run.gate.clean_archive_file, path
                )  # removes the pages that were taken down

    async def _replay_file(self, path: Path) -> Path:
        """Returns the path of the file, which may have moved."""
        await self._replay_pages(runs.read_pages(path))
        await asyncio.to_thread(self.run.flush_removals)
        if self.run.error or path.parent.name == DONE:
            return path
        return runs.move_to_done(self.run.config.archive_dir, path)

    async def _replay_pages(self, pages: Iterator[Page]) -> None:
        while not self.run.error and (batch := list(islice(pages, CONCURRENT_PAGES))):
            urls = [Item.of(page).record.url for page in batch]
            records = await self.run.get_records(urls)
            items = [Item.of(page, records.get(url)) for page, url in zip(batch, urls, strict=True)]
            await asyncio.gather(*map(self._process, items))

    async def _process(self, item: Item) -> None:
        from scrapy.exceptions import DropItem

        stats = self.run.tally(item.page.site)
        stats.discovered += 1
        stats.fetched += 1
        try:
            for stage in self._stages:
                item = await stage.process_item(item)
        except DropItem:
            return  # the stage has counted it


def _load_stages(run: Run) -> list[Stage]:
    """The `Stage` subclasses in ITEM_PIPELINES, in order. Plain Scrapy pipelines take no part in a replay."""
    priorities = run.config.item_pipelines
    classes = [project.load(path, "ITEM_PIPELINES") for path in sorted(priorities, key=lambda path: priorities[path])]
    return [cls(run) for cls in classes if issubclass(cls, Stage)]
