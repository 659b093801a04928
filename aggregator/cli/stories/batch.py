"""`aggregator search --queries`: runs many queries against the index, or against the stories in a file."""

import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import BinaryIO

from aggregator.cli.arguments.names import PersonLookup
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.arguments.selection import make_query_lookup
from aggregator.cli.terminal.output import print_lines, print_message
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index, Search, open_index
from aggregator.people import Tagger
from aggregator.search import Searcher, SearchRequest
from aggregator.search.batch import index_stories, read_queries
from aggregator.search.results import SortOrder
from aggregator.utils import jsonlines
from aggregator.utils.counts import pluralize
from aggregator.utils.days import Clock

STDIN = "-"


def run_queries(
    config: Config, stories_file: str | None, queries_file: str, search: Search, order: SortOrder | None = None
) -> None:
    """Print {qid, ids} for each line {qid, query}, best match first. An invalid line or query gets an `error`.

    Raises BadInput if a file cannot be read.
    """
    names, clock = PersonLookup(config), Clock.of(config.timezone)
    with _open_target_index(config, names, stories_file) as index, _open_input(queries_file, "--queries") as file:
        searcher = Searcher(index, lambda: names.gazetteer, make_query_lookup(names, clock), clock.now)
        for request in read_queries(jsonlines.load(file)):
            if request.error:
                print_lines([jsonlines.dump({"qid": request.qid, "ids": [], "error": request.error})])
                continue
            try:
                question = SearchRequest(request.query, search).sorted_by(order or search.sort)
                hits = searcher.find(question).response.hits
            except BadInput as error:
                print_lines([jsonlines.dump({"qid": request.qid, "ids": [], "error": str(error)})])
                continue
            print_lines([jsonlines.dump({"qid": request.qid, "ids": [hit.story.id for hit in hits]})])


@contextmanager
def _open_target_index(config: Config, names: PersonLookup, stories_file: str | None) -> Iterator[Index]:
    """The project's index or, if a file is given, a temporary index of its stories."""
    if stories_file is None:
        with open_project_index(config) as index:
            yield index
        return
    with (
        tempfile.TemporaryDirectory() as folder,
        _open_input(stories_file, "--from-jsonl") as file,
        closing(open_index(f"embedded:{Path(folder) / 'index'}")) as index,
    ):
        count, errors = index_stories(index, jsonlines.load(file), Tagger(names.gazetteer))
        for error in errors:
            print_message(f"skipped: {error}")
        print_message(pluralize(count, "story", "stories", separator=""))
        yield index


def _open_input(name: str, option: str) -> BinaryIO:
    if name == STDIN:
        return sys.stdin.buffer
    try:
        return Path(name).open("rb")
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", None) or error
        raise BadInput(f"{option} {name!r} cannot be read ({reason}); expected a JSON Lines file") from error
