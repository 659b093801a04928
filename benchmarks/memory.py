"""Memory use as a crawl grows: `python -m benchmarks.memory [--pages N] [--copies N] [--backend NAME ...]`.

Crawls the labelled pages into an empty index, then several marked copies of each page into another. Prints the peak
memory of all processes together, and its growth. Exits with status 1 if a result misses its floor.
"""

import argparse
import os
import tempfile
from contextlib import ExitStack
from pathlib import Path

from benchmarks.crawl_setup import CrawlSetup
from benchmarks.outlets import OutletServer
from benchmarks.results import Results
from tests.elasticsearch_server.session import server


def measure_peak_mib(pages: int, copies: int, index: str) -> float:
    """Return the peak memory of one crawl. index: its address; if empty, a temporary embedded index is used."""
    with tempfile.TemporaryDirectory() as folder:
        setup = CrawlSetup(Path(folder), pages, copies, Results())
        with OutletServer(setup.sites) as outlets:
            setup.write_spiders(outlets)
            usage = setup.measure_crawl(setup.make_environment(outlets, "crawl", index or f"embedded:{folder}/index"))
        print(
            f"{setup.page_count} pages: {usage.peak_bytes / 2**20:.0f} MiB at the peak, {usage.wall_s:.0f} s",
            flush=True,
        )
        return usage.peak_bytes / 2**20


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--pages", type=int, default=1500, help="number of distinct pages")
    parser.add_argument("--copies", type=int, default=7, help="how often each page is served in the second crawl")
    parser.add_argument("--backend", choices=("embedded", "elasticsearch"), action="append")
    options = parser.parse_args()
    results = Results()
    with ExitStack() as stack:
        for name in options.backend or ["embedded"]:
            elastic = stack.enter_context(server(lasting=True)) if name == "elasticsearch" else ""
            small_mib, large_mib = (
                measure_peak_mib(options.pages, copies, elastic and f"{elastic}/memory{copies}-{os.getpid()}")
                for copies in (1, options.copies)
            )
            results.record(
                f"{name}: {large_mib / small_mib:.2f} x the memory for {options.copies} x the pages",
                **{f"{name}_mib": max(small_mib, large_mib), f"{name}_growth": large_mib / small_mib},
            )
    results.check_floors("memory")


if __name__ == "__main__":
    main()
