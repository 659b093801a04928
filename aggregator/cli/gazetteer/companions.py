"""`aggregator people with`."""

from typing import Annotated

import typer

from aggregator.cli.arguments.context import make_context
from aggregator.cli.arguments.names import PersonLookup
from aggregator.cli.arguments.options import ListFormat, PersonName, Since, Until
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.arguments.selection import parse_date_range
from aggregator.cli.gazetteer.edit import apply_change
from aggregator.cli.terminal.formatting import add_row, format_day, make_table, pluralize
from aggregator.cli.terminal.output import print_lines, print_message, stdout_console
from aggregator.config import Config
from aggregator.people.gazetteer.changes.operations import AddCompanions
from aggregator.search.analytics.companions import Companion, CompanionReport, find_companions, frequent_companions
from aggregator.search.context import SearchContext
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.counts import sparkline

MAX_LIMIT = 200


def list_companions(
    name_words: PersonName,
    since: Since = None,
    until: Until = None,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Maximum number of people.")] = 20,
    output_format: ListFormat = "table",
    save_links: Annotated[
        bool, typer.Option("--note", help="Remember frequent companions, to resolve ambiguous names.")
    ] = False,
) -> None:
    """List the people who appear in the same stories as a person, most frequent first.

    Duplicates are not counted. --note remembers everybody who appears in at least five of the person's
    stories, and in at least a tenth of them. If several people have the same name, these companions then help to decide
    which one a story means.

    Examples:

        aggregator people with "Kim Kardashian" --since "2 weeks ago"

        aggregator people with kim-kardashian --format jsonl --limit 100

        aggregator people with "Michelle Williams" --note
    """
    config = Config.load()
    names = PersonLookup(config)
    name = " ".join(name_words)
    people = names.require_people(name)
    with open_project_index(config) as index:
        context = make_context(config, index, names.gazetteer)
        clock = context.now()
        result = find_companions(index, names.require_ids(name), clock, parse_date_range(since, until, clock), limit)
    if output_format != "table":
        print_lines(jsonlines.dump(_to_json(companion, result, context)) for companion in result.companions)
    elif result.companions:
        _print_table(result, context)
    subjects = " and ".join(person.name for person in people)
    print_message(f"{pluralize(result.stories, 'story', 'stories')} with {subjects}")
    if save_links:
        _save_links(names.require_one(name).id, result, context)


def _save_links(person_id: str, result: CompanionReport, context: SearchContext) -> None:
    frequent = tuple(other_id for other_id in frequent_companions(result) if other_id in context.gazetteer.entries)
    if frequent:
        apply_change(AddCompanions(person_id, frequent), "seen together")
    else:
        print_message("nobody appears with this person often enough to be recorded")


def _to_json(companion: Companion, result: CompanionReport, context: SearchContext) -> dict[str, object]:
    counts_by_period = dict(zip(result.periods.names, companion.over, strict=True))
    return {
        "id": companion.id,
        "name": context.person_name(companion.id),
        **to_dict(companion),
        "over": counts_by_period,
    }


def _print_table(result: CompanionReport, context: SearchContext) -> None:
    clock = context.now()
    table = make_table("person", "stories", "share", "earliest", "latest", "trend", "")
    for companion in result.companions:
        add_row(
            table,
            context.person_name(companion.id),
            str(companion.stories),
            f"{companion.share:.0%}",
            format_day(companion.first, clock),
            format_day(companion.last, clock),
            companion.trend,
            sparkline(companion.over),
        )
    stdout_console().print(table)
