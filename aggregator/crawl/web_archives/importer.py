"""Sends the pages in another program's WARC and WACZ files through the pipeline, one file at a time."""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from io import BufferedReader, FileIO, RawIOBase
from pathlib import Path
from typing import Any

from aggregator.config import Config, project
from aggregator.crawl.specs.loading import scan_sites
from aggregator.errors import BadInput
from aggregator.fetch.download import DEFAULT_RETRIES, FileDownload, RetryPolicy
from aggregator.model import Page
from aggregator.pipeline.archive.foreign import DamagedArchive, ForeignReader, ScanCounts
from aggregator.pipeline.archive.foreign_pages import SiteFinder, decode_body
from aggregator.pipeline.reprocess.replay import CONCURRENT_PAGES, Replay
from aggregator.pipeline.run import Run
from aggregator.pipeline.stats.counts import CrawlCounts

log = logging.getLogger(__name__)
READ_BYTES = 1 << 20
MAX_BATCH_BYTES = 16 << 20


@dataclass(slots=True)
class ArchiveReport:
    """The progress and the result of importing one file.

    source: its path or URL.
    scan: what it contains.
    site_counts: what became of its pages, by site.
    damage: why it could not be read to its end, or "" if it could.
    """

    source: str
    scan: ScanCounts = field(default_factory=ScanCounts)
    site_counts: dict[str, CrawlCounts] = field(default_factory=lambda: defaultdict(CrawlCounts))
    damage: str = ""


class ArchiveImporter:
    """Imports WARC and WACZ files as history.

    run_class: opens the run of each file.
    sites: keep only the pages of these sites. By default, those of all the project's sites are kept.
    any_site: keep the other pages too, with their domain as the site.
    on_start: gets the report of a file before it is read. Another thread may then watch it change.
    retries: how often and how long a download is retried.
    """

    def __init__(
        self,
        config: Config,
        run_class: type[Run],
        sites: Sequence[str] = (),
        *,
        any_site: bool = False,
        on_start: Callable[[ArchiveReport], None] = lambda report: None,
        retries: RetryPolicy = DEFAULT_RETRIES,
    ) -> None:
        project.activate()
        spiders = scan_sites(config.spider_modules, on_fault="raise").spiders
        self._config = config
        self._run_class = run_class
        chosen_spiders = [spiders[name] for name in sites or spiders]
        self._finder = SiteFinder(chosen_spiders, any_site=any_site)
        self._on_start = on_start
        self._retries = retries
        for name in sites:
            _warn_of_implied_sections(spiders[name])

    def import_archive(self, source: str) -> ArchiveReport:
        """Import the file at a path or URL. Its pages are indexed when this returns.

        Raises BadInput, DownloadFailed, ForbiddenAddress, and the errors that stop a run.
        """
        config = self._config
        reader = ForeignReader(self._finder.find, config.download_maxsize, config.archive_dir)
        with self._open(source) as file, self._run_class(config, is_crawl=False) as run, asyncio.Runner() as runner:
            report = ArchiveReport(source, reader.counts, run.site_counts)
            self._on_start(report)
            replay = Replay(run, scan_sites(config.spider_modules).spiders)
            try:
                for pages in self._read_batches(reader.read(file), report):
                    runner.run(_import_pages(replay, pages))
                    if run.error:
                        raise run.error
            finally:
                runner.run(replay.close())
        return report

    @contextmanager
    def _open(self, source: str) -> Iterator[BufferedReader]:
        raw: RawIOBase
        try:
            if is_url(source):
                raw = FileDownload(source, self._config, self._retries)
            else:
                path = Path(source).expanduser()
                raw = FileIO(path)
        except OSError as error:
            raise BadInput(f"{source!r} cannot be read ({error.strerror}); check the path") from error
        file: BufferedReader = BufferedReader(raw, READ_BYTES)
        with file:
            yield file

    def _read_batches(self, pages: Iterator[Page], report: ArchiveReport) -> Iterator[list[Page]]:
        """Yield the decoded pages in batches. If the file is damaged, stop there and note the damage in the report."""
        batch: list[Page] = []
        size_bytes = 0
        try:
            for page in pages:
                decoded = decode_body(page, self._config.download_maxsize)
                batch.append(decoded)
                size_bytes += len(decoded.body)
                if len(batch) == CONCURRENT_PAGES or size_bytes > MAX_BATCH_BYTES:
                    yield batch
                    batch, size_bytes = [], 0
        except DamagedArchive as error:
            report.damage = str(error)
        yield batch


def is_url(source: str) -> bool:
    """Return whether an argument is a URL rather than a path."""
    return "://" in source


def _warn_of_implied_sections(spider_class: type) -> None:
    """Warn if a site is one section of an outlet, because its pages are then recognised by that name in their URLs.

    The stories in a section's feed need not have the name in their URLs, and then none of them is imported.
    """
    spider: Any = object.__new__(spider_class)  # `url_scope` needs an instance, but not what `__init__` does
    if hasattr(spider, "url_scope") and spider.url_scope.sections:
        folders = " or ".join(f"/{section}/" for section in sorted(spider.url_scope.sections))
        advice = "if its stories are elsewhere, set `scope` in its spec"
        log.warning("%s is one section, so only URLs with %s are imported; %s", spider.name, folders, advice)


async def _import_pages(replay: Replay, pages: Sequence[Page]) -> None:
    """Send the pages that have no stored story through the pipeline, and count the others as not due.

    A stored story is left alone, because another text of it would look like an edit and cause an alert.
    """
    new_items = []
    for item in await replay.to_items(pages):
        if item.record.story:
            counts = replay.run.counts_for(item.page.site)
            counts.discovered += 1
            counts.not_due += 1
        else:
            new_items.append(item)
    await replay.process_items(new_items)
