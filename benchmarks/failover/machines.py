"""A beat and two Celery workers as processes. Each has its own archive, as it would on a machine of its own."""

import json
import os
import subprocess
import sys
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import Path

import psutil

from benchmarks.failover.news import InventedOutlet

ROOT = Path(__file__).parents[2]
BEAT = "beat"
WORKERS = ("worker0", "worker1")
DELAY_S = 1.5
SHARDS = 3  # with one, a search could not have a partial result
SETTINGS = {
    "AUTOTHROTTLE_ENABLED": "false",
    "DOWNLOAD_DELAY": str(DELAY_S),
    "DOWNLOAD_TIMEOUT": "300",  # an outlet keeps a crawl waiting until the master is killed
    "INDEX_REPLICAS": "1",
    "INDEX_SHARDS": str(SHARDS),
    "JOBS": json.dumps({"alerts": "10s"}),
    "PACE_MIN": "10s",
    "READ_PROCESSES": "1",
    "RECHECK_AGES_H": "9000",
    "SPIDER_MODULES": "failover_sites",
}
SPIDER = '''from aggregator.spiders.base import NewsSpider


class Spider(NewsSpider):
    """An invented outlet."""

    name = "{name}"
    feeds = ("http://{address}/feed",)
    every = "20s"
'''


class Machines:
    """Starts and kills the processes. Call `close` to end them all.

    folder: for the spiders, the archives and the logs. people: names for the gazetteer. settings: extra settings.
    """

    def __init__(
        self, folder: Path, outlets: Sequence[InventedOutlet], people: Collection[str], **settings: str
    ) -> None:
        self._folder = folder
        self._running: dict[str, psutil.Popen] = {}
        package = folder / SETTINGS["SPIDER_MODULES"]
        package.mkdir()
        (package / "__init__.py").touch()
        for outlet in outlets:
            (package / f"{outlet.name}.py").write_text(SPIDER.format(name=outlet.name, address=outlet.address))
        (folder / "people.toml").write_text("".join(f'[[person]]\nname = "{name}"\n' for name in sorted(people)))
        settings |= {
            **SETTINGS,
            "ALLOWED_PRIVATE_HOSTS": ",".join(outlet.address for outlet in outlets),
            "PEOPLE_FILE": str(folder / "people.toml"),
        }
        self._environment = {
            **{name: value for name, value in os.environ.items() if not name.startswith(("AGGREGATOR_", "SCRAPY_"))},
            **{f"AGGREGATOR_{name}": value for name, value in settings.items()},
            "PYTHONPATH": f"{folder}{os.pathsep}{ROOT}",
        }

    def start(self) -> None:
        """Start the processes that are not running."""
        for name in {BEAT, *WORKERS} - self._running.keys():
            command = ["beat"] if name == BEAT else ["worker", "--name", f"{name}@%h"]
            environment = {**self._environment, "AGGREGATOR_ARCHIVE_DIR": str(self._folder / name)}
            with (self._folder / f"{name}.log").open("ab") as log:
                self._running[name] = psutil.Popen(
                    [sys.executable, "-m", "aggregator", *command],
                    cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                )  # fmt: skip

    def find_worker(self, pid: int) -> str | None:
        """Return the name of the worker that a process belongs to."""
        for name, worker in self._running.items():
            with suppress(psutil.NoSuchProcess):
                if any(job.pid == pid for job in worker.children(recursive=True)):
                    return name
        return None

    def kill(self, name: str) -> None:
        """Kill a process with all its jobs, as a power failure would."""
        main = self._running.pop(name)
        main.suspend()  # or it might start another job
        for process in (*main.children(recursive=True), main):
            with suppress(psutil.NoSuchProcess):
                process.kill()
        main.wait()

    def close(self) -> None:
        """Kill all processes."""
        for name in tuple(self._running):
            self.kill(name)
