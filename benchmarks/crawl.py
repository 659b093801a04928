"""The whole line on real pages: `python -m benchmarks.crawl [--repeats N] [--pages N] [--copies N] [--no-peers]`.

Serves the labelled pages as outlets on loopback and crawls them with the real spiders into both backends. Prints the
account of every page, the scores of what was read, and speed, CPU and memory beside bare trafilatura, a minimal
Scrapy spider with trafilatura in two processes (the yardstick), and news-please. A run counts from its start to its
end.
Exits 1 if a floor fell.
"""

import argparse
import json
import os
import statistics
import tempfile
from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path

from benchmarks.crawl_checks import account, extraction_scores, parity
from benchmarks.crawl_setup import CrawlSetup
from benchmarks.environments import python_with
from benchmarks.outlets import FEED, OutletServer
from benchmarks.resources import ResourceUsage
from benchmarks.results import Results
from benchmarks.stalls import FILE_VARIABLE
from benchmarks.tagging_scores import GOSSIP, Labelled, figures
from tests.elasticsearch_server.session import server

NEWS_PLEASE = "news-please==1.6.16"
Costs = dict[str, list[tuple[int, ResourceUsage]]]  # by system: pages, and what they cost, of each repeat


def crawls(
    bench: CrawlSetup, served: OutletServer, elastic: str, options: argparse.Namespace
) -> tuple[Costs, list[dict[str, str]]]:
    """Crawls of ours and of the peers, in turn; and the settings of our last crawl of each backend."""
    costs: Costs = defaultdict(list)
    for number in range(options.repeats):
        last = []
        for backend, index in (
            ("embedded", f"embedded:{bench.folder / f'embedded-{number}'}"),
            ("elasticsearch", f"{elastic}/line{number}-{os.getpid()}"),
        ):
            environment = bench.environment(served, f"{backend}-{number}", index)
            last.append(environment)
            first = bench.crawl(environment)
            account(bench, f"first crawl, {backend}", first)
            late = stalls(bench, backend, environment)
            costs[f"line, {backend}"].append((bench.count, first))
            costs[f"line again, {backend}"].append((bench.count, bench.crawl(environment)))
            bench.results.record(
                f"event loop, {backend}: late by {late:.0f} ms at p99", **{f"stall_p99_ms_{backend}": late}
            )
        costs["yardstick"].append((bench.count, bench.yardstick(served, number)))
        costs["bare trafilatura"].append((bench.count, bench.bare()))
        if not options.no_peers:
            costs["news-please"].append((bench.count, bench.news_please(served, python_with(NEWS_PLEASE))))
    return costs, last


def stalls(bench: CrawlSetup, backend: str, environment: Mapping[str, str]) -> float:
    """The 99th percentile of how late the event loop was, in ms."""
    late = sorted(json.loads(Path(environment[FILE_VARIABLE]).read_text()))
    return float(late[int(len(late) * 0.99)])


def speeds(bench: CrawlSetup, costs: Costs) -> None:
    """The table of speeds, and the ratios."""
    rates, cpu, peaks = {}, {}, {}
    pairs = list(zip(costs["line, embedded"], costs["yardstick"], strict=True))
    paces = [yardstick.wall_s / ours.wall_s for (_, ours), (_, yardstick) in pairs]
    print(f"each turn, embedded: {', '.join(f'{pace:.2f}' for pace in sorted(paces))} x the yardstick's pages/s")
    for name, runs in costs.items():
        rates[name] = statistics.median(count / cost.wall_s for count, cost in runs)
        cpu[name] = statistics.median(cost.cpu_s / count * 1000 for count, cost in runs)
        peaks[name] = max(cost.peak_bytes for _, cost in runs) / 2**20
        print(f"{name:26s} {rates[name]:7.1f} pages/s {cpu[name]:7.1f} CPU ms/page {peaks[name]:6.0f} MiB at the peak")
    ours = ("line, embedded", "line, elasticsearch")
    for name in ours:
        kind = name.removeprefix("line, ")
        rate_ratio, cpu_ratio = rates[name] / rates["yardstick"], cpu[name] / cpu["yardstick"]
        bench.results.record(
            f"{name}: {rate_ratio:.2f} x the yardstick's pages/s, {cpu_ratio:.2f} x its CPU a page",
            **{f"rate_ratio_{kind}": rate_ratio, f"cpu_ratio_{kind}": cpu_ratio, f"peak_mib_{kind}": peaks[name]},
        )
    if "news-please" in rates:
        ratio = rates["line, embedded"] / rates["news-please"]
        bench.results.record(f"line, embedded: {ratio:.1f} x news-please's pages/s", news_please_ratio=ratio)


def fetched_again(bench: CrawlSetup, served: OutletServer, costs: Costs) -> None:
    """How many story bodies the second crawls asked for."""
    again = [cost for name, runs in costs.items() if name.startswith("line again") for _, cost in runs]
    bodies = sum(
        1
        for at, _, path, status in served.requests
        if status == 200 and not path.startswith(FEED) and any(cost.start_time <= at <= cost.end_time for cost in again)
    )
    bench.results.record(f"second crawls: {bodies} story bodies fetched", refetched=bodies)


def main() -> None:
    """Run it all."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--repeats", type=int, default=3, help="crawls beside the yardstick; medians are compared")
    parser.add_argument("--pages", type=int, default=1500, help="different pages; the 265 that are scored come first")
    parser.add_argument("--copies", type=int, default=1, help="how often each page is served; scores use the first")
    parser.add_argument("--no-peers", action="store_true", help="without news-please, which wants its own environment")
    options = parser.parse_args()
    results = Results()
    with tempfile.TemporaryDirectory() as folder:
        bench = CrawlSetup(Path(folder), options.pages, options.copies, results)
        with server(lasting=True) as elastic:
            with OutletServer(bench.sites) as served:
                bench.write_spiders(served)
                costs, environments = crawls(bench, served, elastic, options)
            fetched_again(bench, served, costs)
            parity(bench, environments)
        extraction_scores(bench, bench.ours(environments[0], "export", "--format", "jsonl"))
        stories = Labelled(GOSSIP, bench.folder)
        scores = stories.scores(bench.ours(environments[0], "people", "tag", stdin=stories.lines))
        results.record(
            f"people, P R F1: {', '.join(f'{n} {k} {s}' for (n, k), s in scores.items())}", **figures(scores)
        )
        speeds(bench, costs)
    results.check_floors("line")


if __name__ == "__main__":
    main()
