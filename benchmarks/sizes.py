"""What commands cost on a large index: `python -m benchmarks.sizes [--stories 200000] [--index DIR] [COMMAND ...]`.

Invented stories (`benchmarks/corpus.py`), a thousand a day, in an embedded index; each command runs on the evening of
the last day in a process of its own. Prints its CPU time, and the most memory that it had. Also told is how long
`/metrics` takes. --index: keep the index there, and use it again. Exits 1 if a floor fell.
"""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import closing
from datetime import timedelta
from itertools import islice
from pathlib import Path

from aggregator.index import open_index
from aggregator.operations.metrics import MetricsExporter
from benchmarks.corpus import A_DAY, START, Corpus
from benchmarks.results import Results

ROOT = Path(__file__).parent.parent
BATCH = 2_000
SHORT = ("search wedding", "clusters list", "trending", "stats", "quality", "health", "doctor", "digest --out -")
COMMANDS = (*SHORT, "export --out /dev/null", "backup {}", "index rebuild")
STARTS = 3  # of a short command; the quickest counts, because the first one may have to compile or copy something
RUN = """
import os, resource, sys
sys.modules["pytest"] = None  # time_machine would import it, which takes a third of the time of a short command
import time_machine
from datetime import datetime
from aggregator.cli import main
time_machine.travel(datetime.fromisoformat(sys.argv[1])).start()
sys.argv = ["aggregator", *sys.argv[2:]]
try:
    main()
finally:
    used = resource.getrusage(resource.RUSAGE_SELF)
    os.write(2, f"{used.ru_utime + used.ru_stime} {used.ru_maxrss >> 10}".encode())
"""


def fill(folder: Path, count: int) -> None:
    """Have the stories in the index, unless it is there."""
    with closing(open_index(f"embedded:{folder}")) as index:
        stories = Corpus().stories(count)
        while index.counts().stories < count and (batch := list(islice(stories, BATCH))):
            index.load(batch)
        index.refresh()


def cost(results: Results, command: str, folder: Path, scratch: Path, count: int) -> None:
    """Run a command, and tell what it took."""
    now = START + timedelta(days=count / A_DAY)
    places = {"INDEX": f"embedded:{folder}", "ARCHIVE_DIR": scratch / "archive", "DIGEST_DIR": scratch / "digests"}
    environment = {**os.environ, **{f"AGGREGATOR_{name}": str(value) for name, value in places.items()}}
    arguments = [sys.executable, "-c", RUN, now.isoformat(), *command.format(scratch / "backups").split()]
    seconds, megabytes = min(_used(command, arguments, environment) for _ in range(STARTS if command in SHORT else 1))
    name = command.partition(" -")[0].partition(" {")[0].replace(" ", "_")
    results.tell(
        f"  {name:14s} {seconds:6.2f} s of CPU, {megabytes:4.0f} MB", **{f"{name}_s": seconds, f"{name}_mb": megabytes}
    )


def _used(command: str, arguments: Sequence[str], environment: Mapping[str, str]) -> tuple[float, float]:
    """The CPU seconds and the megabytes of one start."""
    ended = subprocess.run(arguments, cwd=ROOT, env=environment, capture_output=True, text=True)
    if ended.returncode not in (0, 3):
        sys.exit(f"{command} ended with {ended.returncode}: {ended.stderr[-500:]}")
    seconds, megabytes = map(float, ended.stderr.split()[-2:])
    return seconds, megabytes


def metrics(results: Results, folder: Path) -> None:
    """Tell how long one answer to a monitor takes."""
    with closing(open_index(f"embedded:{folder}")) as index:
        exposed = MetricsExporter(index, folder / "nothing")
        began = time.process_time()
        exposed.text()
        took = 1000 * (time.process_time() - began)
    results.tell(f"  {'/metrics':14s} {took:6.0f} ms of CPU", metrics_ms=took)


def main() -> None:
    """Run it."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commands", nargs="*", metavar="COMMAND", default=COMMANDS)
    parser.add_argument("--stories", type=int, default=200_000)
    parser.add_argument("--index", type=Path)
    options = parser.parse_args()
    results = Results()
    with tempfile.TemporaryDirectory() as scratch:
        folder = (options.index or Path(scratch) / "index").absolute()
        fill(folder, options.stories)
        print(f"{options.stories:,} stories")
        metrics(results, folder)
        for command in options.commands:
            cost(results, command, folder, Path(scratch), options.stories)
    fallen = results.fallen("sizes")
    print("\n".join(("fallen below the floor:", *fallen)) if fallen else "all floors hold")
    sys.exit(bool(fallen))


if __name__ == "__main__":
    main()
