"""`aggregator forget`."""

import getpass
from dataclasses import asdict
from datetime import UTC, datetime
from typing import Annotated

import typer
from rich.console import Console

from aggregator.cli.arguments.opened import opened
from aggregator.cli.terminal import log
from aggregator.cli.terminal.output import confirm, data, doing, note
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.operations.takedown import records
from aggregator.operations.takedown.records import Takedown
from aggregator.text import urls
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize


def forget(
    what: Annotated[
        str | None, typer.Argument(metavar="URL|SITE", help="Any address of a story, or the name of a site.")
    ] = None,
    reason: Annotated[str, typer.Option("--reason", "-r", metavar="TEXT", help="Why; kept with it.")] = "",
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Say what would go, and change nothing.")] = False,
    undo: Annotated[bool, typer.Option("--undo", help="Let it be crawled again; what is gone stays gone.")] = False,
    show: Annotated[bool, typer.Option("--list", help="What was forgotten: when, by whom, why.")] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")] = False,
) -> None:
    """Take a story, or all of a site, out of all that is kept, and keep it away.

    It goes from the index with its revisions, from the page log, from the archive, and from the digests that were
    written; no crawl and no replay takes it in again. It asks first; without a terminal, --yes is needed.

    Examples:

        aggregator forget https://news.example/2026/11/a-story --reason "request of 3 November" --dry-run

        aggregator forget tattle --reason "contract ended" --yes

        aggregator forget --list
    """
    config = Config.load()
    log.start(Console(stderr=True), config.log_level)
    with opened(config) as index:
        if show:
            rows = [_row(one, Clock.of(config.timezone)) for one in records.load_takedowns(index)]
            data(f"{row}\n" for row in rows)
            if not rows:
                note("nothing was forgotten")
            return
        if what is None:
            raise BadInput("what is to be forgotten? give an address, the name of a site, or --list")
        asked = _asked(config, index, what, reason)
        if undo:
            _lift(index, asked)
        else:
            _forget(config, index, asked, dry_run, yes)


def _forget(config: Config, index: Index, asked: Takedown, is_dry: bool, is_agreed: bool) -> None:
    from aggregator.operations.takedown.forget import take_down as taken_out

    if not is_dry:
        confirm(f"forget {asked.what} for ever?", is_agreed)
    with doing("looking through the archive") as progress:
        account = taken_out(config, index, asked, dry_run=is_dry, progress=progress)
    counts = asdict(account)
    copies = counts.pop("copies")
    told = ", ".join(f"{number} {name}" for name, number in counts.items())
    note(f"{'would be taken out' if is_dry else 'taken out'}: {told}")
    if not any(counts.values()):
        note(f"nothing at {asked.what} is stored; if you expected a story, `aggregator search WORDS` shows its address")
    if copies:
        note(f"{copies} copies of it at other addresses stay; forget them by their own")


def _lift(index: Index, asked: Takedown) -> None:
    from aggregator.operations.takedown.target import unblock_pages

    lifted = records.lift_takedown(index, asked.what, asked.at, asked.by, asked.reason)
    unblock_pages(index, lifted)
    note(f"{lifted.what} may be crawled again")


def _asked(config: Config, index: Index, what: str, reason: str) -> Takedown:
    is_site = "/" not in what
    if is_site and not _is_known(config, index, what):
        raise BadInput(f"{what!r} is no site and no address; `aggregator sites list` shows the sites")
    name = what if is_site else urls.canonical(urls.join_url("", what) or what)
    return Takedown(name, is_site, datetime.now(UTC), getpass.getuser(), sanitize(reason))


def _is_known(config: Config, index: Index, site: str) -> bool:
    """Whether this is the name of a site that has stories, is crawled now or was crawled before."""
    from aggregator.index.queries.nodes import Exact
    from aggregator.pipeline.crawl import known_sites

    has_stories = next(iter(index.scan(Exact("site", site))), None) is not None
    return has_stories or any(True for _ in index.noted(site)) or site in known_sites(config)


def _row(one: Takedown, clock: Clock) -> str:
    when = one.at.astimezone(clock.zone)
    lifted = f"  (lifted {one.lifted.astimezone(clock.zone):%Y-%m-%d} by {one.lifted_by})" if one.lifted else ""
    return f"{when:%Y-%m-%d %H:%M}  {sanitize(one.by)}  {sanitize(one.what)}  {sanitize(one.reason)}{sanitize(lifted)}".rstrip()
