"""Shows where `crawl --since` stands: a bar for each site on a terminal, and otherwise a line each minute."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from threading import Event, Thread

from rich.console import Console
from rich.live import Live
from rich.progress_bar import ProgressBar
from rich.table import Table

from aggregator.pipeline.stats.backfill_report import BackfillReport
from aggregator.pipeline.stats.counts import CrawlCounts

LINE_INTERVAL_S = 60.0
BAR_WIDTH = 20


@contextmanager
def show_backfills(console: Console, counts_by_site: Mapping[str, CrawlCounts]) -> Iterator[None]:
    """Show the progress of the sites that are being worked on while the block runs."""
    if console.is_terminal:
        with Live(console=console, get_renderable=lambda: render_bars(counts_by_site), transient=True):
            yield
        return
    has_ended = Event()

    def print_lines() -> None:
        while not has_ended.wait(LINE_INTERVAL_S):
            for site, counts, report in _list_running(counts_by_site):
                console.out(f"{site}: {_describe(counts, report)}", highlight=False)
            if waiting := _describe_waiting(counts_by_site):
                console.out(waiting, highlight=False)

    Thread(target=print_lines, name="progress", daemon=True).start()
    try:
        yield
    finally:
        has_ended.set()


def render_bars(counts_by_site: Mapping[str, CrawlCounts]) -> Table:
    """Return a row for each site. Its bar pulses until a story has given a date."""
    table = Table.grid(padding=(0, 1))
    for site, counts, report in _list_running(counts_by_site):
        share = report.done_share
        bar = ProgressBar(total=1.0, completed=share or 0.0, width=BAR_WIDTH, pulse=share is None)
        table.add_row(site, bar, _describe(counts, report))
    table.caption = _describe_waiting(counts_by_site)
    table.caption_justify = "left"
    return table


def _describe_waiting(counts_by_site: Mapping[str, CrawlCounts]) -> str:
    sites = [site for site, counts in tuple(counts_by_site.items()) if counts.backfill and counts.backfill.is_waiting]
    return f"waiting for their turn: {', '.join(sites)}" if sites else ""


def _list_running(counts_by_site: Mapping[str, CrawlCounts]) -> Iterator[tuple[str, CrawlCounts, BackfillReport]]:
    for site, counts in tuple(counts_by_site.items()):  # a copy, because the crawl adds sites in another thread
        if counts.backfill and counts.backfill.is_running:
            yield site, counts, counts.backfill


def _describe(counts: CrawlCounts, report: BackfillReport) -> str:
    parts = [f"{report.back_to:%B %Y}" if report.back_to else "reading the lists"]
    parts.append(f"{counts.count_stories('new')} new of {counts.discovered} pages")
    if time_left := report.estimate_time_left(datetime.now(UTC)):
        hours, minutes = divmod(time_left // timedelta(minutes=1) + 1, 60)
        parts.append(f"about {hours} h {minutes} min left" if hours else f"about {minutes} min left")
    return ", ".join(parts)
