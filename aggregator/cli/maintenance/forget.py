"""`aggregator forget`."""

import getpass
import re
import shlex
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Annotated

import typer
from rich.console import Console

from aggregator.cli import exit_status
from aggregator.cli.arguments.options import Yes
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal import log
from aggregator.cli.terminal.formatting import format_day, format_time, pluralize
from aggregator.cli.terminal.output import ask_confirmation, print_lines, print_message
from aggregator.cli.terminal.scan_progress import show_scans
from aggregator.config import Config
from aggregator.crawl.launch import site_names
from aggregator.crawl.specs.project_sites import list_site_domains
from aggregator.errors import AggregatorError, BadInput
from aggregator.index import Index
from aggregator.index.query.nodes import Exact
from aggregator.index.query.visibility import including_hidden
from aggregator.index.takedowns import Takedown, find_earlier_try, find_in_force, lift_takedown, load_takedowns
from aggregator.index.unfinished_takedowns import delete_unfinished
from aggregator.operations.takedown.forget import TakedownResult, take_down
from aggregator.operations.takedown.recording import with_sources
from aggregator.operations.takedown.requested import discard_requested, load_requested
from aggregator.operations.takedown.unfinished import format_finishing_command, list_abandoned, list_unfinished
from aggregator.pipeline.takedowns.target import unblock_pages
from aggregator.utils import urls
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize

_SEPARATOR = re.compile(r"\s+|,(?=\s|http|$)", re.IGNORECASE)  # any other comma is a part of a URL


def forget_stories(
    targets: Annotated[
        list[str] | None, typer.Argument(metavar="URL|SITE", help="Any URL of each story, or the name of one site.")
    ] = None,
    reason: Annotated[str, typer.Option("--reason", "-r", metavar="TEXT", help="A comment for the takedown log.")] = "",
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show what would be deleted, without deleting.")] = False,
    undo: Annotated[bool, typer.Option("--undo", help="Allow crawling again. Deleted data is not restored.")] = False,
    list_takedowns: Annotated[
        bool, typer.Option("--list", help="List all takedowns with date, user and reason.")
    ] = False,
    yes: Yes = False,
) -> None:
    """Permanently delete stories or a whole site, and block them.

    The stories and their revisions are deleted from the index, the page log, the archive and the stored digests. Later
    crawls and replays skip them. The command asks for confirmation; without a terminal, pass --yes. If it has
    never found anything under a URL, it still blocks the URL, but exits with status 3. So it does if a file that
    `digest --out` wrote outside DIGEST_DIR still has the story.

    Several URLs take little longer than one, and each becomes a takedown of its own. One argument may be a pasted list.

    Examples:

        aggregator forget https://news.example/2026/11/a-story --reason "request of 3 November" --dry-run

        aggregator forget https://news.example/one https://news.example/two --reason "letter of 5 November"

        aggregator forget tattle --reason "contract ended" --yes

        aggregator forget --list
    """
    config = Config.load()
    log.start(Console(stderr=True), config.log_level)
    with open_project_index(config) as index:
        if list_takedowns:
            _print_takedowns(index, Clock.of(config.timezone))
            return
        targets = _split_targets(index, targets or (), undo=undo)
        if not targets:
            raise BadInput("nothing to forget; pass a URL, the name of a site, or --list")
        takedowns = _make_takedowns(config, index, targets, reason)
        if undo:
            _undo_takedowns(index, takedowns)
            return
        if not dry_run:
            _confirm(index, takedowns, assume_yes=yes)
        result = _apply_takedowns(config, index, takedowns, dry_run)
    _print_result(config, takedowns, result, dry_run)
    if result.busy_files:
        names = ", ".join(path.name for path in result.busy_files)
        raise AggregatorError(f"a running crawl still has its pages in {names}; repeat this when the crawl has ended")
    if (result.not_found or result.outside_files) and not dry_run:
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def _split_targets(index: Index, arguments: Sequence[str], *, undo: bool) -> list[str]:
    """Return the URLs or the site in the arguments, each of which may be a pasted list.

    A takedown that is to be lifted or finished is taken as it is on record, even if it ends with a comma.
    """
    recorded = {takedown.what for takedown in (load_takedowns(index) if undo else list_unfinished(index))}
    targets: list[str] = []
    for argument in arguments:
        parts = [part for part in _SEPARATOR.split(argument) if part]
        is_name_with_spaces = len(parts) > 1 and "/" not in argument
        targets += [argument] if argument in recorded or is_name_with_spaces else parts
    return targets


def _confirm(index: Index, takedowns: Sequence[Takedown], *, assume_yes: bool) -> None:
    ask_confirmation(f"permanently delete {', '.join(takedown.what for takedown in takedowns)}?", assume_yes)
    for takedown in takedowns:
        if find_earlier_try(index, takedown):
            kept = "date and user" if takedown.reason else "date, user and reason"
            print_message(f"repeating the takedown of {takedown.what}, which keeps its {kept}")


def _apply_takedowns(config: Config, index: Index, takedowns: Sequence[Takedown], dry_run: bool) -> TakedownResult:
    sites = list_site_domains(config) if takedowns[0].is_site else ()
    with show_scans(Console(stderr=True), "looking for the stories and pages", index) as status:
        return take_down(
            config,
            index,
            *takedowns,
            dry_run=dry_run,
            progress=status.describe,
            project_sites=sites,
            track=status.track,
            on_index_cleaned=_print_index_cleaned,
        )


def _print_result(config: Config, takedowns: Sequence[Takedown], result: TakedownResult, dry_run: bool) -> None:
    counts = {"note": result.notes, "page": result.pages, "digest": result.digests, "alert": result.alerts}
    parts = [pluralize(result.stories, "story", "stories"), *(pluralize(count, noun) for noun, count in counts.items())]
    action = "would delete" if dry_run else "deleted"
    print_message(f"{action}: {', '.join(parts)}")
    if result.stories and config.embedded_dir and not dry_run:
        print_message("`aggregator index compact` removes what is left in the index's own files")
    if result.spared:
        _print_spared(result.spared)
    elif result.not_found and not dry_run:
        for url in result.not_found:
            print_message(f"no story was found under {url}, so none was deleted; the URL is blocked all the same")
        print_message("if the story has moved, find its stored URL with `aggregator search WORDS`, and forget that one")
    else:
        is_empty = not result.stories and not any(counts.values()) and not result.outside_files
        for what in [takedown.what for takedown in takedowns] if is_empty else result.not_found:
            print_message(f"nothing is stored for {what}; use `aggregator search WORDS` to find a story's URL")
    if result.copies == 1:
        print_message("1 duplicate at another URL remains; forget it by its own URL")
    elif result.copies:
        print_message(f"{result.copies} duplicates at other URLs remain; forget each by its own URL")
    for file in result.outside_files:
        print_message(f"{str(file.path)!r} is outside DIGEST_DIR, and still has the story")
        print_message(f"  delete that file, or run `{sanitize(file.command)}`; then repeat the takedown")


def _print_index_cleaned(stories: int) -> None:
    if stories:
        print_message(f"{pluralize(stories, 'story has', 'stories have')} left the index")
    print_message("now cleaning alerts, digests and the archive, which can take long; if you interrupt this, repeat it")


def _print_spared(counts_by_site: Mapping[str, int]) -> None:
    total = pluralize(sum(counts_by_site.values()), "story", "stories")
    print_message(f"spared: {total} that another of your sites has published, or that you have also imported")
    print_message("to remove those too, forget each by its URL, or delete and block all stories under its site's name:")
    for site, count in sorted(counts_by_site.items()):
        print_message(f"  aggregator forget {shlex.quote(sanitize(site))}  # has {count:,} of them")


def _undo_takedowns(index: Index, requests: Sequence[Takedown]) -> None:
    """Lift none if one of them is unknown. Two URLs may belong to one takedown."""
    cut_off = load_requested(index)
    withdrawn = [request for request in requests if request.key in cut_off and not find_earlier_try(index, request)]
    in_force = [request for request in requests if request not in withdrawn]
    requests_by_target = {find_in_force(index, request.what).what: request for request in in_force}
    discard_requested(index, [*requests_by_target, *(request.what for request in requests)])
    for request in withdrawn:
        print_message(f"the takedown of {request.what} is withdrawn; it was cut off before it deleted anything")
    for what, request in requests_by_target.items():
        lifted = lift_takedown(index, what, request.at, request.by, request.reason)
        if lifted.is_site:
            delete_unfinished(index, lifted.what)
        unblock_pages(index, lifted)
        print_message(f"{lifted.what} may be crawled again")


def _make_takedowns(config: Config, index: Index, targets: Sequence[str], reason: str) -> list[Takedown]:
    """Check all arguments, and return a takedown for each different one."""
    now, user = datetime.now(UTC), getpass.getuser()
    site = next((target for target in targets if "/" not in target), None)
    if site is None:
        canonical_urls = dict.fromkeys(urls.canonical(urls.join_url("", url) or url) for url in targets)
        return [Takedown(url, False, now, user, sanitize(reason)) for url in canonical_urls]
    if not _site_exists(config, index, site):
        raise BadInput(f"{site!r} is neither a site nor a URL; see `aggregator sites list`")
    if len(targets) > 1:
        raise BadInput(f"{site!r} is a whole site; give either one site, or the URLs of stories")
    return [with_sources(config, index, Takedown(site, True, now, user, sanitize(reason)))]


def _site_exists(config: Config, index: Index, site: str) -> bool:
    """Return whether the site has stories, pages in the page log or a spider, or has been taken down."""
    if any(takedown.is_site and takedown.what == site for takedown in load_takedowns(index)):
        return True
    stories = index.scan(including_hidden(Exact("site", site)))
    if any(True for _ in stories) or any(True for _ in index.scan_pages(site)):
        return True
    return site in site_names(config)


def _print_takedowns(index: Index, clock: Clock) -> None:
    unfinished = {takedown.key: takedown for takedown in list_unfinished(index)}
    finished = [takedown for takedown in load_takedowns(index) if takedown.key not in unfinished]
    takedowns = sorted([*finished, *unfinished.values()], key=lambda takedown: (takedown.at, takedown.what))
    abandoned_keys = {takedown.key for takedown in list_abandoned(index, clock.now)}
    for takedown in takedowns:
        cells = [format_time(takedown.at, clock), takedown.by, takedown.what, takedown.reason]
        if takedown.lifted:
            cells.append(f"(lifted {format_day(takedown.lifted, clock)} by {takedown.lifted_by})")
        elif takedown.key in abandoned_keys:
            cells.append(f"(unfinished; run `{format_finishing_command(takedown)}`)")
        elif takedown.key in unfinished:
            cells.append("(in progress)")
        elif takedown.has_found_nothing:
            cells.append("(only blocked; nothing was found under this URL)")
        print_lines(["  ".join(map(sanitize, cells)).rstrip()])
    if not takedowns:
        print_message("there are no takedowns")
