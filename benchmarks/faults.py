"""Data loss under faults: `python -m benchmarks.faults [--faults 200] [--seed 1] [--backend embedded]`.

Each fault is injected into a job in its own process: storing stories, clustering them, a digest, a backup, packing the
archive, or an upgrade of older data. The process is killed, its disk is full or slow, its connections drop, its clock
jumps, or its inverted index is corrupted. Then the job runs again, as after a restart. No acknowledged write may be
lost, nothing may be stored twice, and no result may be empty without an error. Prints each problem with its seed, and
exits with status 1 if there is any.
"""

import argparse
import os
import random
import shutil
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from itertools import cycle, islice
from pathlib import Path

from benchmarks.fault_injection import FaultInjector
from benchmarks.results import Results
from benchmarks.workloads import JOBS, Case, Workload
from tests.elasticsearch_server.session import server
from tests.support.full_disk import can_mount_disk, on_small_disk

FAULTS = ("killed", "full disk", "slow disk", "clock steps", "damaged files")
REMOTE_FAULTS = ("killed", "lost connections", "clock steps")
DISK_VARIABLE = "BENCHMARK_DISK"  # the mount point of the small file system, set for the child process
DISK_SIZE = "96m"


def plan_cases(
    count: int, seed: int, backends: list[str], folder: Path, elastic: str, jobs: Sequence[str] = JOBS
) -> Iterator[Case]:
    """Yield the cases to run, each with its own seed."""
    embedded = [("embedded", job, fault) for job in jobs for fault in FAULTS]
    remote = [("elasticsearch", job, fault) for job in jobs for fault in REMOTE_FAULTS]
    # A fault on Elasticsearch takes ten times as long, so there are fewer.
    combinations = [
        combination for combination in (*embedded, *embedded, *embedded, *remote) if combination[0] in backends
    ]
    for number, (backend, job, fault) in enumerate(islice(cycle(combinations), count)):
        address = f"embedded:{folder / f'index{number}'}" if backend == "embedded" else elastic
        yield Case(number, seed * 10_000 + number, backend, job, fault, address, folder / f"case{number}")


def run_cases(
    results: Results, count: int, seed: int, backends: list[str], folder: Path, jobs: Sequence[str] = JOBS
) -> None:
    """Run all cases and print a summary."""
    counts: Counter[tuple[str, str, str]] = Counter()
    problems: list[str] = []
    started_s = time.monotonic()
    with ExitStack() as stack:
        elastic = stack.enter_context(server()) if "elasticsearch" in backends else ""
        for case in plan_cases(count, seed, backends, folder, f"{elastic}/faults-{os.getpid()}", jobs):
            with FaultInjector(case) as injector:
                workload = Workload(case)
                workload.prepare()
                acknowledged = injector.run(workload.run)
                case_problems = [*workload.find_problems(acknowledged)]
            shutil.rmtree(case.folder)
            counts[case.backend, case.job, case.fault] += 1
            problems += [
                f"seed {case.seed}, {case.backend}, {case.job}, {case.fault}: {problem}" for problem in case_problems
            ]
    for (backend, job, fault), number in sorted(counts.items()):
        print(f"  {number:3d} x {backend}, {job}, {fault}")
    print("\n".join(problems))
    results.record(
        f"{counts.total()} faults in {time.monotonic() - started_s:.0f} s: "
        f"{len(problems)} cases of lost, duplicated or silently missing data",
        faults=counts.total(),
        wrong=len(problems),
    )


def main() -> None:
    """Run the benchmark, on a small separate file system if this machine allows one."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--faults", type=int, default=200)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--backend", choices=("embedded", "elasticsearch"), action="append")
    parser.add_argument("--job", choices=JOBS, action="append")
    options = parser.parse_args()
    small_disk = os.environ.get(DISK_VARIABLE)
    if small_disk is None and can_mount_disk():
        with tempfile.TemporaryDirectory() as folder:
            command = on_small_disk(Path(folder), DISK_SIZE, sys.executable, "-m", "benchmarks.faults", *sys.argv[1:])
            status = os.spawnvpe(os.P_WAIT, command[0], command, {**os.environ, DISK_VARIABLE: folder})
        sys.exit(status)
    results = Results()
    with tempfile.TemporaryDirectory(dir=small_disk) as folder:
        backends = options.backend or ["embedded", "elasticsearch"]
        run_cases(results, options.faults, options.seed, backends, Path(folder), options.job or JOBS)
    results.check_floors("faults")


if __name__ == "__main__":
    random.seed(1)
    main()
