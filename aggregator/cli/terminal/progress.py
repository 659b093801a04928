"""The counts of a crawl on the terminal: a live table, and a summary at the end."""

from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from rich import box
from rich.console import Console, RenderableType
from rich.live import Live
from rich.table import Table

from aggregator.drops import NoIndex
from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.operations.site_status import ADVICE, STATUS_TEXTS, SiteStatus, site_status

REFRESHES = 2  # times a second
LEFT = {  # by counts of a tally
    "quarantined": "in quarantine; `aggregator quarantine list` shows them",
    "doubted": "stories gone at once, which looks like an outage: none is marked as removed",
    "mistaken": "sent whole with the status of an error, and stored all the same",
    "moved": "found at another address than before, and stored once, with their history",
    "skipped": "left for the next crawl (MAX_STORIES_PER_CRAWL)",
    "unasked": "not asked for, because the crawl was stopped",
    "pending": "fetched and not indexed yet; nothing is lost, the next crawl does it",
}
COLUMNS = ("discovered", "not\ndue", "fetched", "unchanged", "new", "changed", "dropped", "failed")


@contextmanager
def live(console: Console, tallies: Mapping[str, CrawlCounts]) -> Iterator[None]:
    """Show a table of the counts while the block runs. Shows nothing if the console is no terminal."""
    if not console.is_terminal:
        yield
        return
    with Live(console=console, refresh_per_second=REFRESHES, get_renderable=lambda: table(tallies), transient=True):
        yield


def table(tallies: Mapping[str, CrawlCounts]) -> RenderableType:
    """One row for each site, and a last one with the sums."""
    shown = Table(box=box.SIMPLE, padding=0, show_edge=False, show_footer=len(tallies) > 1)
    total = CrawlCounts()
    for tally in tuple(tallies.values()):
        total.add(tally)
    shown.add_column("site", footer="all", no_wrap=True)
    for column, cell in zip(COLUMNS, _cells(total), strict=True):
        shown.add_column(column, footer=cell, justify="right", min_width=len(cell), overflow="fold")
    for site, tally in sorted(tallies.items()):
        shown.add_row(site, *_cells(tally))
    return shown


def report(console: Console, tallies: Mapping[str, CrawlCounts]) -> None:
    """Print the summary at the end of a crawl."""
    if not tallies:
        console.print("no page in it")
        return
    if len(tallies) > 1 and all(site_status(tally) == "unreachable" for tally in tallies.values()):
        reasons = sum((tally.discovery_failed for tally in tallies.values()), Counter[str]())
        told = f"none of the {len(tallies)} sites answers, and nothing was fetched: {_counted(reasons)}"
        advice = "see that this machine has a network, or set PROXY if it is behind a proxy, then crawl again"
        console.print(f"{told}; {advice}", markup=False, highlight=False)
        return
    console.print(table(tallies))
    for line in summary(tallies):
        console.print(line, markup=False, highlight=False)


def summary(tallies: Mapping[str, CrawlCounts]) -> Iterator[str]:
    """What the table does not show, one sentence a line: why pages were dropped or failed, and what is left to do."""
    yield from (f"{tally.held}; it is left alone" for tally in tallies.values() if tally.held)
    yield from standings(tallies)
    for site, tally in sorted(tallies.items()):
        told = (("dropped", tally.dropped), ("failed", tally.failed), ("headlines only:", tally.headlines))
        yield from (f"{site}: {what} {_counted(reasons)}" for what, reasons in told if reasons)
        if hidden := tally.dropped[NoIndex.reason]:
            asked = "of the dropped pages ask search engines not to index them"
            yield f"{site}: {hidden} {asked}; OBEY_NOINDEX=False keeps them"
        if tally.discovery_failed:
            read = f"; {tally.sources} could" if tally.sources else ""
            yield f"{site}: sources that could not be read: {_counted(tally.discovery_failed)}{read}"
        if tally.discovery_failed["off site"]:
            yield f"{site}: its feed only has stories of another domain; name it in allowed_domains of its spec"
        for name, sentence in LEFT.items():
            if count := getattr(tally, name):
                yield f"{site}: {count} {sentence}"


def standings(tallies: Mapping[str, CrawlCounts]) -> Iterator[str]:
    """How many sites work, and which do not, with what to do about each kind; nothing if all of them work."""
    found: dict[SiteStatus, list[str]] = {}
    for site, tally in sorted(tallies.items()):
        if shown := site_status(tally):
            found.setdefault(shown, []).append(site)
    if found.keys() <= {"works"}:
        return
    if works := found.pop("works", None):
        yield f"{len(works)} of {len(tallies)} sites work"
    for shown, sites in sorted(found.items()):
        yield f"{STATUS_TEXTS[shown].format(since='')}: {', '.join(sites)}; {ADVICE[shown]}"


def _cells(tally: CrawlCounts) -> tuple[str, ...]:
    counts = (tally.discovered, tally.not_due, tally.fetched, tally.unchanged, tally.new, tally.changed)
    return tuple(map(str, (*counts, tally.dropped.total() + tally.quarantined, tally.failed.total())))


def _counted(reasons: Counter[str]) -> str:
    return ", ".join(f"{count} {reason}" for reason, count in sorted(reasons.items()))
