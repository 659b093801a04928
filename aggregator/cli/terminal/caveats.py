"""Formats the caveats of a headline for the terminal."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from rich.text import Text

from aggregator.cli.terminal.formatting import format_time
from aggregator.search.ranking.caveats import Caveats, format_caveat
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize


def format_caveats(
    caveats: Caveats, outlets: Mapping[str, str], clock: Clock, *, with_marks: bool = True
) -> Iterator[Text]:
    """Yield a line for each caveat. outlets: the project's own names, by site."""
    if with_marks and caveats.warnings:
        yield Text(", ".join(caveats.warnings), "bold red")
    for quote in caveats.quotes:
        outlet = sanitize(outlets.get(quote.site, quote.outlet))
        when = f"{quote.at:%Y-%m-%d}" if quote.is_day else format_time(quote.at, clock)
        yield Text(format_caveat(replace(quote, outlet=outlet), when))
