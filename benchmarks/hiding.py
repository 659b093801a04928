"""Cost of hiding a tenth of all stories, and of undoing that: `python -m benchmarks.hiding [--sizes N...]`.

Fills an embedded index with invented stories, and runs `correct --query` on the addresses of every tenth site. Their
copies on other sites are hidden too. The start of a command is measured with `correct --list`, and taken off. Exits
with status 1 if a result misses its floor.
"""

import argparse
import os
import resource
import subprocess
import sys
import tempfile
from contextlib import closing

from aggregator.index import Search, open_index
from benchmarks.corpus import fill
from benchmarks.results import Results

SIZES = (2_000, 20_000)
QUERY = "url:site*7.example/*"


def run_correct(folder: str, address: str, *arguments: str) -> tuple[float, str]:
    """Run `aggregator correct`, and return its CPU time in seconds and its output."""
    command = [sys.executable, "-m", "aggregator", "correct", *arguments]
    environment = {**os.environ, "AGGREGATOR_INDEX": address}
    before_s = read_children_cpu_s()
    output = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=True).stdout
    return read_children_cpu_s() - before_s, output


def read_children_cpu_s() -> float:
    """Return the CPU time of all commands that have ended."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def count_visible(address: str) -> int:
    """Count the stories that are not hidden."""
    with closing(open_index(address)) as index:
        return index.search(Search(limit=0, deduplicated=False)).total


def measure_size(folder: str, address: str, size: int) -> tuple[int, float, float]:
    """Return how many stories were hidden, and the milliseconds of CPU time for each to hide it and to undo that."""
    fill(address, size)
    start_s = min(run_correct(folder, address, "--list")[0] for _ in range(2))
    hide_s, change_id = run_correct(folder, address, "--query", QUERY, "--hide", "--yes")
    hidden = size - count_visible(address)
    undo_s, _ = run_correct(folder, address, "--undo", change_id.strip())
    assert count_visible(address) == size, "the undo has left stories hidden"
    return hidden, 1000 * (hide_s - start_s) / hidden, 1000 * (undo_s - start_s) / hidden


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--sizes", type=int, nargs="+", default=list(SIZES))
    results = Results()
    hide_times_ms, undo_times_ms = [], []
    for size in parser.parse_args().sizes:
        with tempfile.TemporaryDirectory() as folder:
            hidden, hide_ms, undo_ms = measure_size(folder, f"embedded:{folder}/index", size)
        hide_times_ms.append(hide_ms)
        undo_times_ms.append(undo_ms)
        results.record(
            f"{size:,} stories: {hide_ms:.1f} ms of CPU time for each of {hidden:,} hidden ones, {undo_ms:.1f} to undo",
            hide_ms=max(hide_times_ms),
            undo_ms=max(undo_times_ms),
        )
    results.check_floors("hiding")


if __name__ == "__main__":
    main()
