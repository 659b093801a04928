"""`aggregator archive`."""

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from contextlib import closing
from functools import partial
from typing import Annotated

import typer
from rich.console import Console
from rich.live import Live
from rich.text import Text

from aggregator.cli import exit_status
from aggregator.cli.arguments.options import Verbose
from aggregator.cli.terminal import log, progress
from aggregator.cli.terminal.formatting import format_size, pluralize
from aggregator.cli.terminal.output import print_message
from aggregator.config import Config
from aggregator.crawl.launch import select_sites, site_names
from aggregator.crawl.web_archives.cc_news import RETRIES, SERVER, CcNewsPeriod
from aggregator.crawl.web_archives.importer import ArchiveImporter, ArchiveReport
from aggregator.errors import BadInput, ForbiddenAddress
from aggregator.fetch.download import DEFAULT_RETRIES, DownloadFailed
from aggregator.index import Index, open_configured_index
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.runs import ProjectRun
from aggregator.utils.printable import sanitize

MAX_LISTED_SITES = 30
OTHER_SITES = "(others)"

app = typer.Typer(name="archive", no_args_is_help=True, help="Import past stories from web archives.")


@app.command("import")
def import_archives(
    sources: Annotated[
        list[str] | None,
        typer.Argument(metavar="[FILE|URL]...", help="WARC or WACZ files, which any program may have written."),
    ] = None,
    cc_news: Annotated[
        str | None,
        typer.Option(
            "--cc-news",
            metavar="PERIOD",
            help="Import Common Crawl's news of a month (YYYY-MM), a day (YYYY-MM-DD) or a range (FIRST..LAST).",
        ),
    ] = None,
    sites: Annotated[
        list[str] | None, typer.Option("--site", metavar="NAME", help="Keep only this site. Can be repeated.")
    ] = None,
    any_site: Annotated[
        bool, typer.Option("--any-site", help="Keep the pages of all sites, and not only those of the project's sites.")
    ] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only say how much --cc-news would download.")] = False,
    mirror: Annotated[str, typer.Option(metavar="URL", help="The server from which --cc-news downloads.")] = SERVER,
    verbose: Verbose = False,
) -> None:
    """Index the stories in WARC and WACZ files, or in a period of CC-NEWS.

    The pages go through the normal pipeline. Their stories can be searched, but they never cause an alert or appear in
    a digest.

    CC-NEWS is Common Crawl's archive of news. --cc-news starts with its newest file. If the import is interrupted, the
    same command continues with the file that it was reading. Exits with status 3 if a file could not be read to its
    end.

    Examples:

        aggregator archive import crawl.warc.gz browser.wacz

        aggregator archive import --cc-news 2026-11 --dry-run

        aggregator archive import --cc-news 2026-11-20..2026-12-05
    """
    if bool(sources) == bool(cc_news):
        raise BadInput("give either WARC or WACZ files, or --cc-news YYYY-MM")
    if sites and any_site:
        raise BadInput("--site and --any-site are mutually exclusive; use one of them")
    if dry_run and not cc_news:
        raise BadInput("--dry-run only applies to --cc-news")
    config = Config.load()
    console = Console(stderr=True)
    log.start(console, "INFO" if verbose else config.log_level)
    names = select_sites(config, sites) if sites else site_names(config)
    display = _ImportDisplay(console)
    retries = RETRIES if cc_news else DEFAULT_RETRIES
    importer = ArchiveImporter(config, ProjectRun, names, any_site=any_site, on_start=display.watch, retries=retries)
    if cc_news:
        period = CcNewsPeriod(config, cc_news, ("*",) if any_site else names, mirror)
        _import_period(period, partial(open_configured_index, config), importer, display, dry_run=dry_run)
    else:
        _import_files(sources or (), importer, display)
    display.print_summary()
    if display.failures:
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def _import_files(sources: Sequence[str], importer: ArchiveImporter, display: _ImportDisplay) -> None:
    for position, source in enumerate(sources, 1):
        try:
            display.run(f"{position}/{len(sources)}", partial(importer.import_archive, source))
        except (BadInput, DownloadFailed, ForbiddenAddress) as error:
            display.failures += 1
            print_message(sanitize(str(error)))


def _import_period(
    period: CcNewsPeriod,
    open_index: Callable[[], Index],
    importer: ArchiveImporter,
    display: _ImportDisplay,
    *,
    dry_run: bool,
) -> None:
    files = period.list_files()
    with closing(open_index()) as index:
        urls = period.remaining(index, files)
    done = len(files) - len(urls)
    if not urls:
        print_message(f"all {pluralize(done, 'file')} of this period are already imported")
        return
    size_bytes = files[urls[0]].estimate_bytes(urls)
    size = f"about {format_size(size_bytes)}" if size_bytes else "of unknown size"
    print_message(
        f"{pluralize(len(urls), 'file')} to download, {size}" + (f"; {done} already imported" if done else "")
    )
    if dry_run:
        return
    for position, url in enumerate(urls, done + 1):
        try:
            display.run(f"{position}/{len(files)}", partial(importer.import_archive, url))
        except DownloadFailed as error:
            raise DownloadFailed(f"{error}, then run the same command to continue with this file") from error
        with closing(open_index()) as index:
            files[url].mark_file_imported(index, url)


class _ImportDisplay:
    """Shows a live line for the current file, a line for each finished one, and the totals."""

    def __init__(self, console: Console) -> None:
        self.failures = 0
        self._console = console
        self._report: ArchiveReport | None = None
        self._totals: dict[str, CrawlCounts] = defaultdict(CrawlCounts)
        self._skipped: Counter[str] = Counter()

    def watch(self, report: ArchiveReport) -> None:
        self._report = report

    def run(self, position: str, import_file: Callable[[], ArchiveReport]) -> None:
        self._report = None
        with Live(console=self._console, get_renderable=lambda: Text(self._describe(position)), transient=True):
            report = import_file()
        if report.damage:
            self.failures += 1
        print_message(self._describe(position))
        self._skipped.update(report.scan.skipped)
        for site, counts in report.site_counts.items():
            self._totals[site].add(counts)

    def print_summary(self) -> None:
        by_size = sorted(self._totals, key=lambda site: self._totals[site].new, reverse=True)
        for site in by_size[MAX_LISTED_SITES:]:
            self._totals[OTHER_SITES].add(self._totals.pop(site))
        if self._totals:
            self._console.print(progress.counts_table(self._totals))
        for line in progress.site_lines(self._totals):
            print_message(line)
        if self._skipped:
            print_message("skipped: " + ", ".join(f"{count} {reason}" for reason, count in self._skipped.most_common()))
        if self._skipped["other site"] and not self._totals:
            print_message("no page belongs to the selected sites; add the site to the project, or use --any-site")

    def _describe(self, position: str) -> str:
        report = self._report
        if report is None:
            return f"{position} opening"
        line = f"{position} {sanitize(report.source.partition('?')[0].rpartition('/')[2])}: "
        if report.damage and not report.scan.size_bytes:
            return line + report.damage
        stories = sum(counts.new + counts.changed + counts.unchanged for counts in tuple(report.site_counts.values()))
        line += f"{format_size(report.scan.size_bytes)} read, {pluralize(report.scan.pages, 'page')}, {stories} indexed"
        return f"{line}; stopped early, because {report.damage}" if report.damage else line
