"""Checks that `aggregator run` doesn't leak memory: `python -m benchmarks.daemon [--minutes 20]`.

Runs the daemon on ten local sites. Each publishes a story every few seconds and is crawled once a minute, and watches
are checked every minute. Memory (of the daemon, and of all its processes) and metrics are sampled every ten seconds.
The result is the peak memory of the last quarter divided by that of the second quarter, so 1 means no growth.
Exits with status 1 if a result misses its floor.
"""

import argparse
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.error import URLError
from urllib.request import urlopen

import psutil

from aggregator.index import open_index
from benchmarks.results import Results
from tests.support.publishing_sites import PublishingSites, ScheduledStory

ROOT = Path(__file__).parent.parent
SITES = 10
SAMPLE_INTERVAL_S = 10.0
STORY_INTERVAL_S = 6
DRAIN_S = 30


def write_project(folder: Path, publisher: PublishingSites) -> dict[str, str]:
    """Write spiders for the local sites, and return the environment of a project that uses them."""
    package = folder / "daemon_sites"
    package.mkdir()
    (package / "__init__.py").write_text('"""Sites of the benchmark."""\n')
    for site in publisher.sites:
        (package / f"{site.name}.py").write_text(
            f"from aggregator.spiders.base import NewsSpider\n\n\nclass {site.name.title()}(NewsSpider):\n"
            f'    """A local site."""\n\n    name = "{site.name}"\n    feeds = ("http://{site.address}/feed",)\n'
            f'    every = "1m"\n'
        )
    return {
        **os.environ,
        "PYTHONPATH": f"{folder}{os.pathsep}{ROOT}",
        "AGGREGATOR_SPIDER_MODULES": "daemon_sites",
        "AGGREGATOR_ALLOWED_PRIVATE_HOSTS": ",".join(site.address for site in publisher.sites),
        "AGGREGATOR_DOWNLOAD_DELAY": "0.1",
        "AGGREGATOR_AUTOTHROTTLE_ENABLED": "false",
        "AGGREGATOR_INDEX": f"embedded:{folder}/index",
        "AGGREGATOR_ARCHIVE_DIR": f"{folder}/archive",
        "AGGREGATOR_DIGEST_DIR": f"{folder}/digests",
        "AGGREGATOR_JOBS": '{"heat": "2m", "alerts": "1m", "health": "5m", "compaction": "5m"}',
        "AGGREGATOR_PACE_MIN": "1m",
    }


def read_memory_mib(process: psutil.Process) -> tuple[float, float]:
    """Return the proportional memory of the daemon alone, and together with all its children."""
    daemon_memory = process.memory_full_info().pss
    total = daemon_memory
    for child in process.children(recursive=True):
        try:
            total += child.memory_full_info().pss
        except psutil.Error:  # it has exited
            continue
    return daemon_memory / 2**20, total / 2**20


def count_metrics(port: int) -> int:
    """Return the number of metric samples that the daemon serves; 0 if it is not up yet."""
    try:
        with urlopen(f"http://127.0.0.1:{port}/metrics", timeout=10) as response:
            lines = response.read().decode().splitlines()
    except URLError:
        return 0
    return sum(not line.startswith("#") for line in lines)


def sample_memory(process: psutil.Process, port: int, minutes: float) -> list[tuple[float, float]]:
    """Return the memory at each sample. Prints a line every minute."""
    readings, start, minute = [], time.monotonic(), 0
    while (elapsed_s := time.monotonic() - start) < 60 * minutes:
        time.sleep(SAMPLE_INTERVAL_S)
        readings.append(read_memory_mib(process))
        samples = count_metrics(port)
        if elapsed_s // 60 >= minute:
            daemon_memory, total = readings[-1]
            print(
                f"minute {minute:3d}: daemon {daemon_memory:6.1f} MiB, all {total:7.1f} MiB, {samples} samples",
                flush=True,
            )
            minute += 1
    return readings


def compute_growth(readings: Sequence[float]) -> float:
    """Return the peak of the last quarter divided by that of the second."""
    quarter = len(readings) // 4
    return max(readings[-quarter:]) / max(readings[quarter : 2 * quarter])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--minutes", type=float, default=20.0)
    options = parser.parse_args()
    results, start = Results(), datetime.now(UTC) - timedelta(minutes=1)
    with (
        tempfile.TemporaryDirectory() as name,
        PublishingSites(SITES, 1, 1, start, lambda: datetime.now(UTC)) as publisher,
    ):
        for site in publisher.sites:
            numbers = range(int(60 * (options.minutes + 2) / STORY_INTERVAL_S))
            site.stories = [
                ScheduledStory(f"/story/{n}-of-the-site", start + timedelta(seconds=STORY_INTERVAL_S * n))
                for n in numbers
            ]
        folder, port = Path(name), _find_free_port()
        with (folder / "log").open("wb") as log:
            daemon = subprocess.Popen(
                [sys.executable, "-m", "aggregator", "run", "--metrics", str(port)],
                cwd=ROOT, env=write_project(folder, publisher), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
            )  # fmt: skip
        readings = sample_memory(psutil.Process(daemon.pid), port, options.minutes)
        samples, stopped_at = count_metrics(port), time.monotonic()
        daemon.send_signal(signal.SIGTERM)
        status = daemon.wait(4 * DRAIN_S)
        index = open_index(f"embedded:{folder}/index")
        stories = index.counts().stories
        index.close()
    results.record(
        f"{stories} stories, {samples} samples of metrics",
        samples=samples,
        stories_per_minute=stories / options.minutes,
    )
    results.record(f"exited with status {status} after {time.monotonic() - stopped_at:.0f} s", status=status)
    for column, scope in enumerate(("daemon", "all")):
        ratio = compute_growth([reading[column] for reading in readings])
        results.record(
            f"memory in the last quarter relative to the second, {scope}: {ratio:.2f}", **{f"{scope}_growth": ratio}
        )
    results.check_floors("daemon")


def _find_free_port() -> int:
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return int(listener.getsockname()[1])


if __name__ == "__main__":
    main()
