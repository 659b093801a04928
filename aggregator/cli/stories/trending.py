"""`aggregator trending`."""

from collections.abc import Iterable
from datetime import timedelta
from functools import partial
from typing import Annotated

import typer

from aggregator.cli.arguments.context import make_context
from aggregator.cli.arguments.options import ListFormat
from aggregator.cli.arguments.project_index import empty_index_hint, open_project_index
from aggregator.cli.terminal.formatting import add_row, make_table
from aggregator.cli.terminal.output import print_lines, print_message, stdout_console
from aggregator.config import Config
from aggregator.people.facts import is_listed
from aggregator.search.analytics.trending import Trending, find_trending
from aggregator.search.context import SearchContext
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines

MAX_LIMIT = 100  # the analysis compares no more celebrities than this


def show_trending(
    until: Annotated[
        str, typer.Option("--until", metavar="DATE", help="End of the recent period. A date includes the whole day.")
    ] = "now",
    hours: Annotated[int, typer.Option(min=1, max=24 * 31, help="Length of the recent period, in hours.")] = 24,
    days: Annotated[
        int,
        typer.Option(
            min=1, max=366, help="Length of the earlier period that the recent one is compared with, in days."
        ),
    ] = 28,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Maximum number of people.")] = 20,
    output_format: ListFormat = "table",
) -> None:
    """List celebrities who are in the news more than usual.

    The number of stories about a person in the last hours is compared with their usual number in the days before.
    Passing mentions and duplicates are not counted. Minors and private people are left out.

    Examples:

        aggregator trending

        aggregator trending --hours 168 --days 84 --format jsonl
    """
    config = Config.load()
    with open_project_index(config) as index:
        context = make_context(config, index)
        clock = context.now()
        window, past = timedelta(hours=hours), timedelta(days=days)
        may_list = partial(is_listed, context.gazetteer, today=clock.now.date())
        trends = find_trending(index, clock.until(until), limit, window, past, is_listed=may_list)
        if not trends:
            print_message(empty_index_hint(index, config) or "nobody is in the news more than usual")
            return
    if output_format == "table":
        _print_table(trends, context)
    else:
        print_lines(jsonlines.dump(_to_json(trend, context)) for trend in trends)


def _to_json(trend: Trending, context: SearchContext) -> dict[str, object]:
    return {"id": trend.id, "name": context.person_name(trend.id), **to_dict(trend), "lift": trend.lift}


def _print_table(trends: Iterable[Trending], context: SearchContext) -> None:
    table = make_table("person", "stories", "expected", "ratio", "surprise")
    for trend in trends:
        figures = (f"{figure:.1f}" for figure in (trend.expected, trend.lift, trend.surprise))
        add_row(table, context.person_name(trend.id), str(trend.stories), *figures)
    stdout_console().print(table)
