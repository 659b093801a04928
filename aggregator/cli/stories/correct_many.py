"""`aggregator correct --query` and `--excluded`: selects many stories, shows them, and corrects them after asking."""

from collections import Counter
from collections.abc import Sequence
from itertools import islice

import typer

from aggregator.cli import exit_status
from aggregator.cli.arguments.context import make_context
from aggregator.cli.terminal.output import ask_confirmation, print_lines, print_message, spinner
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.audit_log import LoggedChange
from aggregator.index.query.nodes import Exact, Node, all_leaves, wanted_values
from aggregator.operations.corrections.bulk_log import find_unfinished, get_undoing_editor, is_unfinished
from aggregator.operations.corrections.bulk_plans import BulkAction, BulkPlan, PlannedStory, plan_bulk_correction
from aggregator.operations.corrections.corrector import Corrector
from aggregator.search.interpretation.selecting import parse_selection
from aggregator.utils.counts import pluralize
from aggregator.utils.printable import sanitize
lazy from aggregator.operations.sites.excluded_stories import find_excluded_stories  # imports Scrapy

MAX_SHOWN_STORIES = 10  # of each kind, before the question
SYNONYMS_NOTE = "Unlike in a search, the words of the query get no synonyms."


def correct_many(
    corrector: Corrector, action: BulkAction, value: str, *, query: str | None, site: str, dry_run: bool, yes: bool
) -> None:
    """Correct the stories that match *query*, or else those that the spec of *site* excludes."""
    config, index = corrector.config, corrector.index
    source = f"--excluded {site}" if query is None else f"--query {query}"
    unfinished = find_unfinished(index, action, value, source)
    with spinner("finding the stories"):
        index.refresh()
        selection = None if query is None else _parse_query(config, index, query)
        stories = find_excluded_stories(config, index, site) if selection is None else index.scan(selection)
        only_site = selection.value if isinstance(selection, Exact) and selection.field == "site" else ""
        plan = plan_bulk_correction(
            index, stories, action, value, corrector.get_gazetteer, only_site=only_site, is_repeat=bool(unfinished)
        )
    _print_preview(plan, is_complete=dry_run)
    if query is not None:
        print_message(SYNONYMS_NOTE)
    if unfinished:
        print_message(f"This command continues the correction {unfinished.id}, which an earlier run has begun.")
    if dry_run or not (plan.matches or unfinished):
        print_message("Nothing was changed.")
        return
    if plan.matches:
        ask_confirmation(f"{sanitize(plan.describe(is_done=False))}?", yes)
    change = unfinished or corrector.log_bulk(plan, source)
    print_lines([change.id])  # first, so that it is known even if the command is cut off
    with spinner("correcting the stories") as on_progress:
        change = corrector.write_bulk(plan, change, on_progress)
    if editor := get_undoing_editor(change):
        raise BadInput(f"{editor} has undone this correction while it was made; repeat it if you want it")
    exit_if_unfinished(change)
    print_message(f"{sanitize(change.text)}\nTo take it back, run `aggregator correct --undo {change.id}`.")


def exit_if_unfinished(change: LoggedChange) -> None:
    """End the command with status 3 if a correction or its undo has not reached all files of digests."""
    if is_unfinished(change):
        print_message(
            "The stories were changed, but a digest's file could not be rewritten, so this is unfinished. Remove the "
            "cause that the warning names, or delete the file, and repeat the command."
        )
        raise typer.Exit(exit_status.NEEDS_ATTENTION)


def _parse_query(config: Config, index: Index, text: str) -> Node:
    """Return the query that selects the stories. Raises BadInput."""
    query = parse_selection(text, make_context(config, index).query_lookup, index)
    sites = {leaf.value for leaf in all_leaves(query) if isinstance(leaf, Exact) and leaf.field == "site"}
    if unknown := sites.difference(index.sites()):  # a misspelt -site: would spare nothing
        raise BadInput(f"--query names the site {min(unknown)[:80]!r}, which has no stories; see `aggregator stats`")
    for address in wanted_values(query, "url"):
        if address.endswith("/") and "*" not in address:
            print_message(f"note: url:{sanitize(address)} is one page; add a star for all that are beneath it")
    return query


def _print_preview(plan: BulkPlan, *, is_complete: bool) -> None:
    """Print the stories that a plan changes: all of them on stdout if *is_complete*, and else a few on stderr."""
    if not plan.matches and not plan.unchanged_count:
        print_message("No visible story is selected.")
    groups = (
        ("Selected", plan.matches),
        ("Copies of these, which are corrected too", plan.copies),
        ("Other duplicates, which searches leave out with their hidden original", plan.other_duplicates),
    )
    for heading, stories in groups:
        if not stories:
            continue
        print_message(f"{heading}: {_count_by_site(stories)}")
        lines = (f"{sanitize(story.url)}  {sanitize(story.title)}" for story in stories)
        if is_complete:
            print_lines(lines)
            continue
        for line in islice(lines, MAX_SHOWN_STORIES):
            print_message(line)
        if len(stories) > MAX_SHOWN_STORIES:
            print_message(f"and {len(stories) - MAX_SHOWN_STORIES:,} more, which --dry-run lists")
    if plan.unchanged_count:
        print_message(f"Selected, but with nothing to correct: {pluralize(plan.unchanged_count, 'story', 'stories')}")


def _count_by_site(stories: Sequence[PlannedStory]) -> str:
    counts = Counter(story.site for story in stories)
    by_site = ", ".join(f"{sanitize(site)} {count:,}" for site, count in counts.most_common())
    return f"{pluralize(len(stories), 'story', 'stories')} ({by_site})"
