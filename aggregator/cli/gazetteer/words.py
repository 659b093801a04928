"""`aggregator people words`."""

from typing import Annotated

import typer

from aggregator.cli.arguments.names import PersonLookup
from aggregator.cli.arguments.options import ListFormat, PersonName
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal.output import print_lines, print_message
from aggregator.config import Config
from aggregator.index.query.nodes import Exact, any_of
from aggregator.search.analytics.terms import count_background, find_typical_terms
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.printable import sanitize

MAX_LIMIT = 100


def list_typical_words(
    name_words: PersonName,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Maximum number of words.")] = 20,
    output_format: ListFormat = "table",
) -> None:
    """List the words that are unusually frequent in a person's recent stories.

    Examples:

        aggregator people words kim kardashian
    """
    config = Config.load()
    ids = PersonLookup(config).require_ids(" ".join(name_words))
    query = any_of(Exact("celebrity", person_id) for person_id in ids)
    with open_project_index(config) as index:
        words = find_typical_terms(index, query, count_background(index), limit)
    if output_format != "table":
        print_lines(jsonlines.dump(to_dict(word)) for word in words)
    elif words:
        print_lines(f"{sanitize(word.text)} ({word.stories})" for word in words)
    else:
        print_message("too few stories to find typical words")
