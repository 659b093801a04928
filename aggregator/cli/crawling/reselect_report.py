"""Prints what `aggregator replay --reselect` has changed, or would change."""

import json
from collections.abc import Iterator, Mapping
from typing import Any

from aggregator.cli.terminal.output import print_lines, print_message
from aggregator.operations.reselecting.differences import PageDifference
from aggregator.operations.reselecting.reselector import Reselection
from aggregator.utils.counts import pluralize
from aggregator.utils.printable import sanitize

SHOWN_CHARS = 90  # of a value
CONTEXT_CHARS = 20  # of two long values, before they begin to differ


def print_differences(differences: Mapping[str, PageDifference]) -> None:
    """Print each URL, with the old and the new value of each field that differs."""
    for difference in differences.values():
        print_lines(_describe_difference(difference))


def print_reselection(result: Reselection, dry_run: bool) -> None:
    """Print how many pages get new values, and why others don't."""
    action = "would replace" if dry_run else "replaced"
    print_message(f"{action} the spider's values on {result.changed:,} of {_pages(result.pages)}")
    for name, count in sorted(result.empty_fields.items()):
        advice = "if you did not mean that, the site may have had another layout; narrow the period with --since"
        print_message(f"the selectors now give no {sanitize(name)} on {_pages(count)}; {advice}")
    for problem, count in result.problems.most_common():
        print_message(f"on {_pages(count)}, {sanitize(problem)}")
    for obstacle, count in result.obstacles.most_common():
        print_message(f"the old values stay on {_pages(count)}: {sanitize(obstacle)}")
    if result.overruled:
        stories = pluralize(result.overruled, "story was", "stories were")
        print_message(
            f"{stories} fetched again after the period, and that fetch decides; leave out --until to read it too"
        )
    if result.busy:
        print_message(f"a running crawl has old values on {_pages(result.busy)}; repeat this when it has ended")


def _pages(count: int) -> str:
    return pluralize(count, "page")


def _describe_difference(difference: PageDifference) -> Iterator[str]:
    yield sanitize(difference.url)
    if difference.problem:
        yield f"  gives no story any more ({sanitize(difference.problem)}), so its stored story stays as it is"
    for name, values in difference.fields.items():
        old, new = map(_format_value, values)
        start = 0
        if max(len(old), len(new)) > SHOWN_CHARS:
            start = max(_count_common_chars(old, new) - CONTEXT_CHARS, 0)
        yield f"  old {name}: {_shorten(old, start)}"
        yield f"  new {name}: {_shorten(new, start)}"


def _count_common_chars(old: str, new: str) -> int:
    differing = (position for position, (first, second) in enumerate(zip(old, new, strict=False)) if first != second)
    return next(differing, min(len(old), len(new)))


def _format_value(value: Any) -> str:
    if value in (None, "", [], {}):
        return "(none)"
    return sanitize(value if isinstance(value, str) else json.dumps(value, ensure_ascii=False))


def _shorten(text: str, start: int) -> str:
    before = "…" if start else ""
    after = "…" if len(text) > start + SHOWN_CHARS else ""
    return f"{before}{text[start : start + SHOWN_CHARS]}{after}"
