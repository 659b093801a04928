"""Loads the real news of `newsroom` into a version's project, and measures how many searches its server answers."""

import gzip
import json
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from functools import partial
from urllib.parse import quote

import psutil

from benchmarks.changes import Version
from benchmarks.labelled import locate, write_jsonl
from benchmarks.scale.client import fetch_page
from tests.support.ports import find_free_ports

READERS = 8
TIMED_SEARCHES = 64
WARM_UP_SEARCHES = 32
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


def list_searches(version: Version) -> list[str]:
    """Return the paths of the search pages for people, the most covered first."""
    stories = map(json.loads, filter(None, version.run("export", "--format", "jsonl").split("\n")))
    counts = Counter(person["name"] for story in stories for person in story["people"])
    return [f"/search?q={quote(name)}" for name in sorted(counts, key=lambda name: (-counts[name], name))]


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
