"""Loads stories into a project, and serves it on loopback with the clock set to the day of the news."""

import json
import os
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import ProxyHandler, build_opener

from aggregator.demo.ports import free_port
from benchmarks.scorers.rows import StoryRow

COMMAND = (sys.executable, "-m", "aggregator")
TIMEOUT_S = 60
LIBRARY_FOLDERS = ("lib/*", "lib", "lib64", "local/lib")  # below /usr

SearchApi = Callable[..., Mapping[str, Any]]
"""Takes the parameters of /api/v1/search as keywords, and returns its response."""


class SearchStoryRow(StoryRow):
    """A story to search. set: the name of the collection that it belongs to."""

    set: str
    author: str | None = None


class SearchProject:
    """A project whose commands start at the time *now*, and ignore the caller's settings."""

    def __init__(self, folder: Path, now: datetime) -> None:
        self._folder = folder
        self._environment = _build_environment(now)

    def build(self, stories: Sequence[SearchStoryRow]) -> None:
        """Create the project with these stories, unless an earlier run has done so."""
        marker = self._folder / "built"
        if marker.exists():
            return
        if self._folder.exists():
            sys.exit(f"{self._folder} is not a finished project of this scorer. Delete it, or choose another --keep.")
        sites = _read_sites()
        names = sorted({sites[story.site] for story in stories if story.site in sites})
        self._run(["init", str(self._folder), *(f"--site={name}" for name in names)], self._folder.parent)
        lines = []
        for story in stories:
            record = story.to_record()
            record["site"] = sites.get(story.site, story.site)
            record["authors"] = [story.author] if story.author else []
            lines.append(json.dumps(record) + "\n")
        self._run(["index", "add", "-"], self._folder, "".join(lines))
        # Grouping indexes a story again, and its replaced copy counts in BM25's statistics until tantivy's next merge.
        # How many copies an import leaves depends on timing, and that reorders results whose scores are close.
        self._run(["index", "rebuild"], self._folder)
        marker.touch()

    @contextmanager
    def serve(self, port: int = 0) -> Iterator[SearchApi]:
        """Run the web server, and yield a function that searches. port: 0 for any free one."""
        port = port or free_port()
        command = [*COMMAND, "serve", "--port", str(port)]
        log_file = self._folder / "serve.log"
        with log_file.open("w") as log:
            server = subprocess.Popen(
                command, cwd=self._folder, env=self._environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        try:
            deadline = time.monotonic() + TIMEOUT_S
            while not _is_ready(port):
                if server.poll() is not None or time.monotonic() > deadline:
                    sys.exit(f"The server of {self._folder.name} did not start:\n{log_file.read_text()[-1000:]}")
                time.sleep(0.2)
            yield partial(_search, port)
        finally:
            server.terminate()
            server.wait()

    def _run(self, arguments: Sequence[str], folder: Path, stdin: str = "") -> None:
        command = [*COMMAND, *arguments]
        process = subprocess.run(
            command, cwd=folder, env=self._environment, input=stdin, text=True, capture_output=True, check=False
        )
        if process.returncode:
            output = process.stdout[-1000:] + process.stderr[-1000:]
            sys.exit(f"Could not build the project {self._folder.name}:\n{output}")


def _read_sites() -> dict[str, str]:
    """Return the names of shipped sites by domain."""
    lines = Path(__file__).with_name("sites.txt").read_text(encoding="utf-8").splitlines()
    return dict(line.split() for line in lines if not line.startswith("#"))


def _build_environment(now: datetime) -> dict[str, str]:
    own_settings = ("AGGREGATOR_", "SCRAPY_SETTINGS_MODULE")
    environment = {name: value for name, value in os.environ.items() if not name.startswith(own_settings)}
    return environment | {
        "AGGREGATOR_WEB_RATE": "1000",
        "TZ": "UTC",
        "LD_PRELOAD": str(_find_libfaketime()),
        "FAKETIME": f"@{now.astimezone(UTC):%Y-%m-%d %H:%M:%S}",
        "DONT_FAKE_MONOTONIC": "1",
        "FAKETIME_FORCE_MONOTONIC_FIX": "0",  # with that fix, Python needs much more CPU time
    }


def _find_libfaketime() -> Path:
    for folder in LIBRARY_FOLDERS:
        for path in Path("/usr").glob(f"{folder}/faketime/libfaketimeMT.so.1"):
            return path
    sys.exit("Could not find libfaketime, which sets the program's clock. On Debian, run: apt-get install libfaketime")


def _is_ready(port: int) -> bool:
    try:
        _fetch_results(port, {"limit": 1})
    except OSError:
        return False
    return True


def _search(port: int, **parameters: object) -> Mapping[str, Any]:
    try:
        return _fetch_results(port, parameters)
    except OSError as error:
        reason = error.read().decode() if isinstance(error, HTTPError) else error
        sys.exit(f"The search for {parameters['q']!r} failed: {reason}")


def _fetch_results(port: int, parameters: Mapping[str, object]) -> Mapping[str, Any]:
    url = f"http://127.0.0.1:{port}/api/v1/search?{urlencode(parameters)}"
    without_proxy = build_opener(ProxyHandler({}))
    with without_proxy.open(url, timeout=TIMEOUT_S) as response:
        return dict(json.load(response))
