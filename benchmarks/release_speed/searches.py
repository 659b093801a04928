"""Loads the real news of `newsroom` into a version's project, and measures its search pages."""

import gzip
import json
import resource
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from urllib.parse import quote

import psutil

from benchmarks.changes import Version
from benchmarks.labelled import locate, write_jsonl
from benchmarks.scale.client import fetch_page
from tests.support.ports import find_free_ports

READERS = 8
TIMED_SEARCHES = 64
WARM_UP_SEARCHES = 32
MUCH_COVERED = 8  # people
IDLE_CHECK_S = 0.5
MAX_IDLE_PERCENT = 5


def load_news(version: Version, index: str) -> None:
    """Create the project, and add the stories with their times moved, so that the latest is of today.

    index: an address on Elasticsearch, or an empty string for the embedded index.
    """
    with gzip.open(locate("newsroom", "stories.jsonl.gz"), "rt", encoding="utf-8") as file:
        stories = [json.loads(line) for line in file]
    times = [datetime.fromisoformat(story["published"]) for story in stories]
    shift = datetime.now(UTC).replace(minute=0, second=0, microsecond=0) - max(times)
    rows = (
        {"title": story["title"], "url": story["url"], "body": story["text"], "published": f"{published + shift}"}
        for story, published in zip(stories, times, strict=True)
    )
    version.create_project(None)
    with (version.folder / "project/settings/__init__.py").open("a") as settings:
        settings.write("WEB_RATE = 100_000\n" + (f"INDEX = {index!r}\n" if index else ""))
    version.run("index", "add", str(write_jsonl(version.folder / "stories.jsonl", rows)))
    version.run("job", "retag")  # a server would otherwise run it while it is timed


def list_searches(version: Version, topic: str = "") -> list[str]:
    """Return the paths of the search pages for people, the most covered first. topic: only count its stories."""
    stories = map(json.loads, filter(None, version.run("export", "--format", "jsonl").split("\n")))
    chosen = (story for story in stories if not topic or topic in story["happenings"])
    counts = Counter(person["name"] for story in chosen for person in story["people"])
    return [f"/search?q={quote(name)}" for name in sorted(counts, key=lambda name: (-counts[name], name))]


@contextmanager
def open_timer(version: Version) -> Iterator[Callable[[str], float]]:
    """Yield a function that returns the mean CPU ms for a kind of search, which is "name" or "death"."""
    dead = list_searches(version, "death")[:1]
    paths = {"death": dead * MUCH_COVERED, "name": [path for path in list_searches(version) if path not in dead]}
    script = Path(__file__).with_name("timed_app.py")
    with version.start(str(script), stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:

        def measure(kind: str) -> float:
            assert process.stdout
            print(*paths[kind][:MUCH_COVERED], file=process.stdin, flush=True)
            return float(process.stdout.readline() or sys.exit(f"the searches failed in {version.name}"))

        for kind in paths:
            measure(kind)  # it loads the tables and the templates
        yield measure


def measure_readers(version: Version, *options: str) -> float:
    """Start a server with these options, and return how many searches it answers in a second."""
    paths = list_searches(version)
    port = find_free_ports(1)
    with version.start("-m", "aggregator", "serve", f"--port={port}", *options, stderr=subprocess.PIPE) as server:
        try:
            if not any(line.startswith("serving") for line in server.stderr or ()):
                sys.exit(f"the server of {version.name} did not start")
            _search_all(port, paths[TIMED_SEARCHES:][:WARM_UP_SEARCHES])
            _wait_until_idle(server.pid)
            started_s = time.perf_counter()
            _search_all(port, paths[:TIMED_SEARCHES])
            return TIMED_SEARCHES / (time.perf_counter() - started_s)
        finally:
            server.terminate()


def _search_all(port: int, paths: Sequence[str]) -> None:
    with ThreadPoolExecutor(READERS) as pool:
        list(pool.map(partial(fetch_page, port), paths))


def _wait_until_idle(pid: int) -> None:
    """Wait until all workers have started, and have prepared their pages."""
    server = psutil.Process(pid)
    processes = [server, *server.children()]
    while sum(process.cpu_percent(IDLE_CHECK_S) for process in processes) > MAX_IDLE_PERCENT:
        pass


def children_cpu_s() -> float:
    """Return the CPU time of all commands that have ended."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime
