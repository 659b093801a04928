"""`aggregator people words`."""

from typing import Annotated

import typer

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.options import Lines, Whom
from aggregator.cli.terminal.output import console, data, note
from aggregator.config import Config
from aggregator.model import to_dict
from aggregator.text import jsonlines
from aggregator.text.printable import sanitize

MAX_LIMIT = 100  # words


def words(
    whom: Whom,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Words at most.")] = 20,
    form: Lines = "table",
) -> None:
    """Show the words that are more frequent in somebody's newest stories than in those of everybody.

    Examples:

        aggregator people words kim kardashian
    """
    from aggregator.cli.arguments.opened import opened
    from aggregator.index.queries.nodes import Exact, any_of
    from aggregator.search.analytics.terms import background, terms

    config = Config.load()
    names = Names(config)
    ids = names.wanted_ids(" ".join(whom))
    with opened(config) as index:
        found = terms(index, any_of(Exact("celebrity", slug) for slug in ids), background(index), limit)
    if form != "table":
        data(f"{jsonlines.dump(to_dict(one))}\n" for one in found)
        return
    for one in found:
        console().print(f"{sanitize(one.text)} ({one.stories})", markup=False, highlight=False)
    if not found:
        note("too few stories for a word to be typical of them")
