"""`aggregator search --over`: the number of matching stories per hour, day, week or month."""

from collections.abc import Iterator, Sequence
from math import ceil

from aggregator.cli.terminal.formatting import format_time
from aggregator.cli.terminal.output import print_lines, print_message, write_stdout
from aggregator.index import Index, Search
from aggregator.index.query.nodes import Between, Node
from aggregator.search.analytics.timeline import Period, Unit, choose_counted_range, count_over_time
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock

MAX_BAR_WIDTH = 40


def print_histogram(
    index: Index,
    query: Node,
    clock: Clock,
    unit: Unit,
    date_range: Between,
    output_format: str,
    stand_ins: Sequence[str] = (),
) -> None:
    """Print the count for each period, oldest first. Raises BadInput if *date_range* has too many periods."""
    counted = choose_counted_range(index, Search(query, stand_ins=tuple(stand_ins)), clock, unit, query, date_range)
    periods = count_over_time(index, query, clock, unit, counted.between, stand_ins)
    for note in counted.notes:
        print_message(f"note: {note}")
    if output_format == "table":
        print_lines(_bar_chart(periods, unit, clock))
    elif output_format == "csv":
        write_stdout(["start,stories\r\n", *(f"{period.start.isoformat()},{period.stories}\r\n" for period in periods)])
    else:
        print_lines(
            jsonlines.dump({"start": period.start.isoformat(), "stories": period.stories}) for period in periods
        )


def _bar_chart(periods: Sequence[Period], unit: Unit, clock: Clock) -> Iterator[str]:
    largest = max((period.stories for period in periods), default=0) or 1
    time_format = "%Y-%m-%d %H:%M" if unit == "hour" else "%Y-%m-%d"
    for period in periods:
        bar = "█" * ceil(period.stories * MAX_BAR_WIDTH / largest)
        yield f"{format_time(period.start, clock, time_format)} {period.stories:6} {bar}".rstrip()
