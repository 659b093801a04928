"""`aggregator search --queries`: runs many queries against the index, or against the stories in a file."""

import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import BinaryIO

from aggregator.cli.arguments.context import make_context
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal.output import print_lines, print_message
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Search, open_index
from aggregator.people import Tagger
from aggregator.search import SearchRequest
from aggregator.search.batch import index_stories, read_queries
from aggregator.search.context import SearchContext
from aggregator.search.results import SortOrder
from aggregator.utils import jsonlines
from aggregator.utils.counts import pluralize

STDIN = "-"


def run_queries(
    config: Config, stories_file: str | None, queries_file: str, search: Search, order: SortOrder | None = None
) -> None:
    """Print {qid, ids} for each line {qid, query}, best match first. An invalid line or query gets an `error`.

    Raises BadInput if a file cannot be read.
    """
    with _open_context(config, stories_file) as context, _open_input(queries_file, "--queries") as file:
        for request in read_queries(jsonlines.load(file)):
            if request.error:
                print_lines([jsonlines.dump({"qid": request.qid, "ids": [], "error": request.error})])
                continue
            try:
                question = SearchRequest(request.query, search).sorted_by(order or search.sort)
                hits = context.searcher.find(question).response.hits
            except BadInput as error:
                print_lines([jsonlines.dump({"qid": request.qid, "ids": [], "error": str(error)})])
                continue
            print_lines([jsonlines.dump({"qid": request.qid, "ids": [hit.story.id for hit in hits]})])


@contextmanager
def _open_context(config: Config, stories_file: str | None) -> Iterator[SearchContext]:
    """Open a search context on the project's index or, if a file is given, on a temporary index of its stories."""
    if stories_file is None:
        with open_project_index(config) as index:
            yield make_context(config, index)
        return
    with (
        tempfile.TemporaryDirectory() as folder,
        _open_input(stories_file, "--from-jsonl") as file,
        closing(open_index(f"embedded:{Path(folder) / 'index'}")) as index,
    ):
        context = make_context(config, index)
        count, errors = index_stories(index, jsonlines.load(file), Tagger(context.gazetteer))
        for error in errors:
            print_message(f"skipped: {error}")
        print_message(pluralize(count, "story", "stories", separator=""))
        yield context


def _open_input(name: str, option: str) -> BinaryIO:
    if name == STDIN:
        return sys.stdin.buffer
    try:
        return Path(name).open("rb")
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", None) or error
        raise BadInput(f"{option} {name!r} cannot be read ({reason}); expected a JSON Lines file") from error
