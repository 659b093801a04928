"""Speed beside an earlier version, on real news: `python -m benchmarks.release_speed REVISION`.

Each figure is the newer version's divided by the older one's, as the median and range of pairs. The parts are:

    readers     the searches a second that eight readers get from a server; only the newer one has --workers
    crawl       the CPU time of a first crawl of `todays-pages`
    people      the CPU time of `people add` together with the next command

It has no floors, because its figures depend on the revision. The part `readers` needs an idle machine.
`benchmarks.interfaces` compares single requests and commands.
"""

import argparse
import sys
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from aggregator.errors import AggregatorError
from benchmarks.changes import Version, prepare_version
from benchmarks.crawl_setup import CrawlSetup
from benchmarks.labelled import locate
from benchmarks.outlets import OutletServer
from benchmarks.release_speed import searches
from benchmarks.resources import children_cpu_s, measure_command
from benchmarks.results import Results, format_spread
from benchmarks.scrapinghub import read_any_pages
from tests.elasticsearch_server.session import server
from tests.support.backends import temporary_server_index

PARTS = ("readers", "crawl", "people")


def compare(name: str, measures: Sequence[Callable[[], float]], pairs: int) -> None:
    """Print the old figure, the new one and their ratio. The versions take turns at going first."""
    old: list[float] = []
    new: list[float] = []
    sides = list(zip((old, new), measures, strict=True))
    for _ in range(pairs):
        for figures, measure in sides:
            figures.append(measure())
        sides.reverse()
    ratios = [after / before for before, after in zip(old, new, strict=True)]
    print(f"{name}: {format_spread(old)} and {format_spread(new)}; ratio {format_spread(ratios)}", flush=True)


def compare_readers(versions: Sequence[Version], pairs: int, workers: int) -> None:
    """Compare the searches a second. Each measurement starts a new server, so that nothing is cached."""
    old, new = versions
    measures = [partial(searches.measure_readers, old), partial(searches.measure_readers, new, f"--workers={workers}")]
    compare(f"searches a second, with --workers {workers}", measures, pairs)


def compare_crawls(versions: Sequence[Version], pairs: int, folder: Path) -> None:
    """Compare the CPU time of a first crawl into the embedded index."""
    pages = read_any_pages(locate("todays-pages"))
    setup = CrawlSetup(folder, len(pages), 1, Results(), pages)

    def crawl(version: Version) -> float:
        with TemporaryDirectory(dir=folder) as data:
            environment = setup.make_environment(outlets, data, f"embedded:{data}/index")
            usage = measure_command([sys.executable, "-m", "aggregator", "crawl"], environment, version.code)
        if usage.status:
            sys.exit(f"the crawl exited with status {usage.status}:\n{usage.output[-3000:]}")
        return usage.cpu_s

    with OutletServer(setup.sites) as outlets:
        setup.write_spiders(outlets)
        for version in versions:
            crawl(version)  # it writes the cache of people
        compare("CPU s of a first crawl", [partial(crawl, version) for version in versions], pairs)


def compare_people(versions: Sequence[Version], pairs: int) -> None:
    """Compare the CPU time of adding a person to a new project, and of finding her."""

    def add_and_find(version: Version) -> float:
        with TemporaryDirectory() as folder:
            fresh = Version(version.name, version.code, Path(folder))
            fresh.create_project(None)
            fresh.run("people", "find", "Adele")  # it writes the cache of the shipped people
            started_s = children_cpu_s()
            fresh.run("people", "add", "Odessa Quill")
            fresh.run("people", "find", "Odessa Quill")
            return children_cpu_s() - started_s

    compare("CPU s of adding a person", [partial(add_and_find, version) for version in versions], pairs)


def run(options: argparse.Namespace, stack: ExitStack) -> None:
    """Measure the chosen parts."""
    parts = options.part or PARTS
    folder = Path(stack.enter_context(TemporaryDirectory()))
    versions = [prepare_version(options.revision, folder / "old"), prepare_version(options.new, folder / "new")]
    if "readers" in parts:
        server_url = stack.enter_context(server(lasting=True)) if options.elasticsearch else ""
        for version in versions:
            index = stack.enter_context(temporary_server_index(server_url)) if server_url else ""
            searches.load_news(version, index)
        compare_readers(versions, options.pairs, options.workers)
    if "crawl" in parts:
        compare_crawls(versions, options.pairs, folder)
    if "people" in parts:
        compare_people(versions, options.pairs)


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("revision", help="the older version, such as the commit of the last release")
    parser.add_argument("--new", metavar="REVISION", help="the newer version; default: the working tree")
    parser.add_argument("--part", choices=PARTS, action="append", help="by default, all")
    parser.add_argument("--pairs", type=int, default=5)
    parser.add_argument("--workers", type=int, default=2)
    parser.add_argument("--elasticsearch", action="store_true", help="search there, and not in the embedded index")
    options = parser.parse_args()
    if options.pairs < 1:
        parser.error("--pairs must be at least 1")
    try:
        with ExitStack() as stack:
            run(options, stack)
    except AggregatorError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
