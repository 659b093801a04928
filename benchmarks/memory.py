"""The memory of a crawl with more pages: `python -m benchmarks.memory [--pages N] [--copies N] [--backend NAME ...]`.

Crawls the labelled pages into an empty index, and then that many marked copies of each into another one. Prints the
most memory that all processes had together, and how much more it was with the copies. Exits 1 if a floor fell.
"""

import argparse
import os
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

from benchmarks.bench import Bench
from benchmarks.outlets import Served
from benchmarks.results import Results
from tests.elasticsearch_server.session import server


def peak_mib(pages: int, copies: int, index: str) -> float:
    """The peak of one crawl. index: its address; if it is empty, the stories go to a new folder."""
    with tempfile.TemporaryDirectory() as folder:
        bench = Bench(Path(folder), pages, copies, Results())
        with Served(bench.sites) as served:
            bench.write_spiders(served)
            cost = bench.crawl(bench.environment(served, "crawl", index or f"embedded:{folder}/index"))
        print(f"{bench.count} pages: {cost.peak_bytes / 2**20:.0f} MiB at the peak, {cost.wall_s:.0f} s", flush=True)
        return cost.peak_bytes / 2**20


def main() -> None:
    """Run it."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--pages", type=int, default=1500, help="different pages")
    parser.add_argument("--copies", type=int, default=7, help="how often each page is served in the second crawl")
    parser.add_argument("--backend", choices=("embedded", "elasticsearch"), action="append")
    options = parser.parse_args()
    results = Results()
    with ExitStack() as stack:
        for name in options.backend or ["embedded"]:
            elastic = stack.enter_context(server(lasting=True)) if name == "elasticsearch" else ""
            few, many = (
                peak_mib(options.pages, copies, elastic and f"{elastic}/memory{copies}-{os.getpid()}")
                for copies in (1, options.copies)
            )
            results.tell(
                f"{name}: {many / few:.2f} x the memory for {options.copies} x the pages",
                **{f"{name}_mib": max(few, many), f"{name}_growth": many / few},
            )
    fallen = results.fallen("memory")
    print("\n".join(("fallen below the floor:", *fallen)) if fallen else "all floors hold")
    sys.exit(bool(fallen))


if __name__ == "__main__":
    main()
