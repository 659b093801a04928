"""The time of every interface: `python -m benchmarks.interfaces [REVISION]`.

It times each route of the API, public page and tool of MCP that the application has, and the commands that users run
daily. Only pictures are left out, because they come from outlets. The clock stands just after the last story, and the
server's cache is empty. The table begins with the slowest, and has the medians of the rounds:

    CPU ms      without the time of Elasticsearch itself, which is part of the wall time
    index       the HTTP requests to Elasticsearch, or the calls of the embedded index
    growth      for invented stories, the CPU time divided by that with a tenth of them
    new / old   with a REVISION, the ratio of the CPU times, as the median and range of pairs

With a REVISION, it also names the requests whose answers differ. It has no floors, and exits with status 1 if a request
fails or can't be timed.
"""

import argparse
import re
import sys
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import quote

from aggregator.errors import AggregatorError
from benchmarks.changes import Version, prepare_version
from benchmarks.interfaces.catalogue import list_unknown_writes
from benchmarks.interfaces.measuring import Answers, measure_all
from benchmarks.interfaces.projects import INVENTED, NewsSet, TimedProject, open_client
from benchmarks.interfaces.reporting import list_failures, print_differences, print_times, save_answers
from tests.elasticsearch_server.session import server
from tests.support.backends import temporary_server_index

NEWS_SETS = ("trade", "tabloid", INVENTED)
BACKENDS = ("embedded", "elasticsearch")
STORIES = 12_000  # a little more than both real sets together
GROWTH = 10


def measure_news(
    versions: Sequence[Version], news: NewsSet, server_url: str, options: argparse.Namespace
) -> tuple[list[Answers], list[str]]:
    """Return the answers of each version, and what could not be timed. server_url: empty for the embedded index."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory()))
        clients = []
        for number, version in enumerate(versions):
            address = stack.enter_context(temporary_server_index(server_url)) if server_url else ""
            project = TimedProject(replace(version, folder=folder / str(number)), address, news.find_end())
            if options.keep and not server_url:
                project.fill_from(options.keep.absolute() / f"{news.name}-{news.size}-{quote(version.name, '')}", news)
            else:
                project.fill(news)
            clients.append(stack.enter_context(open_client(project)))
        answers = measure_all(clients, options.rounds, options.only)
        unknown = [f"{route}: add it to WRITES in catalogue.py" for route in list_unknown_writes(clients[-1].routes)]
    return answers, [*unknown, *list_failures(answers[-1])]


def report_news(versions: Sequence[Version], name: str, server_url: str, options: argparse.Namespace) -> bool:
    """Measure one set of news on one backend, and print its table. Return whether everything was timed."""
    news, backend = NewsSet(name, options.stories), "elasticsearch" if server_url else "embedded"
    smaller: Answers = {}
    if name == INVENTED:
        (smaller,), _ = measure_news(versions[-1:], news, server_url, options)
        news = NewsSet(name, GROWTH * options.stories)
    (*older, new), failures = measure_news(versions, news, server_url, options)
    old = older[0] if older else {}
    print(f"\n{name}, {news.size if name == INVENTED else len(news.read_rows()):,} stories, {backend}")
    print_times(new, old, smaller)
    if old:
        print_differences(new, old)
    for failure in failures:
        print(f"  not timed: {failure}")
    if options.answers:
        save_answers(new, options.answers / "new" / f"{name}-{backend}")
        if old:
            save_answers(old, options.answers / "old" / f"{name}-{backend}")
    sys.stdout.flush()
    return not failures


def run(options: argparse.Namespace, stack: ExitStack) -> bool:
    """Measure the chosen news on the chosen backends. Return whether everything was timed."""
    folder = Path(stack.enter_context(TemporaryDirectory()))
    versions = [prepare_version(options.revision, folder / "old")] if options.revision else []
    versions.append(prepare_version(options.new, folder / "new"))
    results = []
    for backend in options.backend or BACKENDS:
        server_url = stack.enter_context(server(lasting=True)) if backend == "elasticsearch" else ""
        results += [report_news(versions, name, server_url, options) for name in options.news or NEWS_SETS]
    return all(results)


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("revision", nargs="?", help="an older version to compare with")
    parser.add_argument("--new", metavar="REVISION", help="the version to time; default: the working tree")
    parser.add_argument("--news", choices=NEWS_SETS, action="append", help="by default, all")
    parser.add_argument("--backend", choices=BACKENDS, action="append", help="by default, both")
    parser.add_argument(
        "--stories",
        type=int,
        default=STORIES,
        help=f"at most so many of a real set; as many invented ones, and then {GROWTH} times as many",
    )
    parser.add_argument("--rounds", type=int, default=3, help="after one that warms up")
    parser.add_argument(
        "--only", type=re.compile, default="", metavar="PATTERN", help="time only the requests whose names match"
    )
    parser.add_argument("--answers", type=Path, metavar="DIR", help="save the answers in DIR/new and DIR/old")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the embedded indexes there for the next run")
    options = parser.parse_args()
    if options.rounds < 1 or options.stories < 1:
        parser.error("--rounds and --stories must be at least 1")
    try:
        with ExitStack() as stack:
            is_complete = run(options, stack)
    except AggregatorError as error:
        sys.exit(str(error))
    sys.exit(not is_complete)


if __name__ == "__main__":
    main()
