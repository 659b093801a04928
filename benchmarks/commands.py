"""Commands on a large index: `python -m benchmarks.commands [--stories 200000] [--index DIR] [COMMAND ...]`.

Fills an embedded index with invented stories (`benchmarks/corpus.py`), a thousand per day. Runs each command in its own
process, with the clock set to the end of the last day, and prints its CPU time and peak memory. Also times `/metrics`.
--index keeps the index in DIR for reuse. Exits with status 1 if a figure is worse than its limit in floors.toml.
"""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import closing
from pathlib import Path

from aggregator.index import open_index
from aggregator.operations.metrics import MetricsExporter
from benchmarks.corpus import fill, time_of
from benchmarks.results import Results

ROOT = Path(__file__).parent.parent
SHORT_COMMANDS = (
    "search wedding",
    "clusters list",
    "trending",
    "stats",
    "quality",
    "health",
    "doctor",
    "digest --out -",
)
COMMANDS = (*SHORT_COMMANDS, "export --out /dev/null", "backup {}", "index rebuild")
REPEATS = 3  # of a short command; the fastest counts, because the first may have to fill a cache
_SET_CLOCK = """
import os, resource, sys
sys.modules["pytest"] = None  # time_machine would import it, which takes a third of the time of a short command
import time_machine
from datetime import datetime
from aggregator.cli import main
time_machine.travel(datetime.fromisoformat(sys.argv[1])).start()
sys.argv = ["aggregator", *sys.argv[2:]]
"""
_MEASURED_CALL = """
try:
    main()
finally:
    usage = resource.getrusage(resource.RUSAGE_SELF)
    from benchmarks.resources import read_own_peak_bytes
    os.write(2, f"{usage.ru_utime + usage.ru_stime} {read_own_peak_bytes() >> 20}".encode())
"""
RUNNER_SCRIPT = _SET_CLOCK + "main()"
MEASURING_SCRIPT = _SET_CLOCK + _MEASURED_CALL  # it imports from benchmarks/, so it runs only in the checkout


def measure_command(results: Results, command: str, folder: Path, scratch: Path, count: int) -> None:
    """Run a command, and report its CPU time and peak memory."""
    now = time_of(count)
    locations = {"INDEX": f"embedded:{folder}", "ARCHIVE_DIR": scratch / "archive", "DIGEST_DIR": scratch / "digests"}
    environment = {**os.environ, **{f"AGGREGATOR_{name}": str(value) for name, value in locations.items()}}
    arguments = [sys.executable, "-c", MEASURING_SCRIPT, now.isoformat(), *command.format(scratch / "backups").split()]
    repeats = REPEATS if command in SHORT_COMMANDS else 1
    seconds, megabytes = min(_run_once(command, arguments, environment) for _ in range(repeats))
    name = command.partition(" -")[0].partition(" {")[0].replace(" ", "_")
    results.record(
        f"  {name:14s} {seconds:6.2f} s of CPU, {megabytes:4.0f} MB", **{f"{name}_s": seconds, f"{name}_mb": megabytes}
    )


def _run_once(command: str, arguments: Sequence[str], environment: Mapping[str, str]) -> tuple[float, float]:
    """Returns CPU seconds and peak megabytes."""
    process = subprocess.run(arguments, cwd=ROOT, env=environment, capture_output=True, text=True)
    if process.returncode not in (0, 3):
        sys.exit(f"{command} exited with status {process.returncode}: {process.stderr[-500:]}")
    seconds, megabytes = map(float, process.stderr.split()[-2:])
    return seconds, megabytes


def measure_metrics(results: Results, folder: Path) -> None:
    """Report the CPU time of one response to /metrics."""
    with closing(open_index(f"embedded:{folder}")) as index:
        exporter = MetricsExporter(index, folder / "nothing")
        start = time.process_time()
        exporter.text()
        elapsed_ms = 1000 * (time.process_time() - start)
    results.record(f"  {'/metrics':14s} {elapsed_ms:6.0f} ms of CPU", metrics_ms=elapsed_ms)


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commands", nargs="*", metavar="COMMAND", default=COMMANDS)
    parser.add_argument("--stories", type=int, default=200_000)
    parser.add_argument("--index", type=Path)
    options = parser.parse_args()
    results = Results()
    with tempfile.TemporaryDirectory() as scratch:
        folder = (options.index or Path(scratch) / "index").absolute()
        fill(f"embedded:{folder}", options.stories)
        print(f"{options.stories:,} stories")
        measure_metrics(results, folder)
        for command in options.commands:
            measure_command(results, command, folder, Path(scratch), options.stories)
    results.check_floors("commands")


if __name__ == "__main__":
    main()
