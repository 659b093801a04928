"""Runs workers and a beat as real processes that crawl mock sites, with a shared clock that can jump forward."""

import os
import signal
import struct
import subprocess
import time
from collections.abc import Callable, Mapping
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import Event
from types import TracebackType
from typing import Self

import settings
from aggregator.config import Config
from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.beat import KEY
from aggregator.crawl.schedule.job import CRAWL
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.errors import IndexUnavailable
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.utils.store.lease import active_leases
from tests.support.forked import ForkedProcess
from tests.support.publishing_sites import PublishingSite, PublishingSites
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parents[2]
SITECUSTOMIZE_DIR = ROOT / "tests" / "crawl" / "schedule" / "shared_clock"
START = datetime(2026, 11, 23, 5, tzinfo=UTC)  # a Monday
QUEUE_LOST_AFTER_S = 15.0  # assume that the queue was lost if no queued job starts for this long
POLL_S = 0.2
DELAY_S = 0.25  # between two requests to a site; long enough to measure on a busy machine
STEP = timedelta(days=1)  # how far the clock jumps past the next due job


class SharedClock:
    """The clock of all processes: real time plus an offset that is stored in a file. It starts at START."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._offset_s = START.timestamp() - time.time()
        self._write()

    def __call__(self) -> datetime:
        """Return the current time."""
        return datetime.fromtimestamp(time.time() + self._offset_s, UTC)

    def jump_to(self, moment: datetime) -> None:
        """Move the clock of all processes forward."""
        self._offset_s += max(0.0, (moment - self()).total_seconds())
        self._write()

    def _write(self) -> None:
        if not self.path.exists():
            self.path.write_bytes(bytes(8))
        with self.path.open("r+b") as file:  # write in place, because other processes have mapped the file
            file.write(struct.pack("d", self._offset_s))


class WorkerCluster:
    """A context manager that stops its processes on exit. *index* and *broker* are the values of INDEX and BROKER."""

    def __init__(self, folder: Path, mock_sites: PublishingSites, clock: SharedClock, index: str, broker: str) -> None:
        self.folder = folder
        self.mock_sites = mock_sites
        self.clock = clock
        self.processes: dict[str, ForkedProcess] = {}
        self.restarts = 0
        self._address = index
        self._environment = self._make_environment(index, broker)
        self._write_spiders()
        config = Config.load(
            {**_get_project_settings(), "JOBS": {}, "CRAWLS_A_DAY": 1.0, "PACE_MIN": "2h", "PACE_MAX": "1d"}
        )
        self._plan = Plan(config, {site.name: "" for site in mock_sites.sites})

    def start(self, name: str, *options: str) -> None:
        """Start the command `beat`, `run` or `serve`. Any other name starts a worker with that name."""
        command = [name, *options] if name in ("beat", "run", "serve") else ["worker", "--name", f"{name}@%h"]
        with (self.folder / f"{name}.log").open("ab") as log:
            self.processes[name] = ForkedProcess(command, ROOT, self._environment, log, log)

    def kill_and_restart(self, name: str) -> None:
        """Kill a process with SIGKILL and start it again."""
        self.processes[name].kill()
        self.processes[name].wait()
        self.restarts += 1
        self.start(name)

    def run_until(self, until: datetime, inject_fault: Callable[[int], None] = lambda request_count: None) -> None:
        """Advance the clock to *until*, and further until every story is indexed.

        inject_fault: called repeatedly with the number of requests so far.
        """
        index = open_index(self._address)
        try:
            while True:
                self._wait_until_idle(index, inject_fault)
                now = self.clock()
                if now >= until and self.find_missing_urls(index) == set():
                    return
                assert now < until + timedelta(days=10), f"missing: {self.find_missing_urls(index)}"
                self.clock.jump_to(max(now, min(job.due for job in self._plan.jobs(index, now))) + STEP)
        finally:
            index.close()

    def find_missing_urls(self, index: Index) -> set[str]:
        """Return the URLs of the stories that are not in the index."""
        expected = set.union(*(site.urls() for site in self.mock_sites.sites))
        return expected - {story.url for story in index.scan(Everything())}

    def read_logs(self) -> str:
        """Return the output of all processes."""
        return "\n".join(path.read_text(encoding="utf-8") for path in sorted(self.folder.glob("*.log")))

    def count_requests(self) -> int:
        """Return the number of requests to all sites."""
        return sum(len(site.requests) for site in self.mock_sites.sites)

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        for process in self.processes.values():
            process.send_signal(signal.SIGTERM)
        for process in self.processes.values():
            try:
                process.wait(40)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()

    def _wait_until_idle(self, index: Index, inject_fault: Callable[[int], None]) -> None:
        """Wait until no job is due, queued or running. If the queue was lost, jump to when its jobs expire."""
        last_count, since = -1, time.monotonic()
        while True:
            inject_fault(self.count_requests())
            if self.count_requests() != last_count:
                last_count, since = self.count_requests(), time.monotonic()
            idle_s = time.monotonic() - since
            try:
                now = self.clock()
                running = [key for key in active_leases(index, now) if key != KEY]
                queued = queue.queued_jobs(index, now)
                due = [job for job in self._plan.jobs(index, now) if job.due <= now and job.name.startswith(CRAWL)]
            except IndexUnavailable:
                assert idle_s < WAIT_LIMIT_S, self.read_logs()[-3000:]
                continue
            if not (running or queued or due):
                return
            if queued and not running and idle_s > QUEUE_LOST_AFTER_S:
                self.clock.jump_to(now + queue.EXPIRY)
            assert idle_s < WAIT_LIMIT_S, self.read_logs()[-3000:]
            Event().wait(POLL_S)

    def _make_environment(self, index: str, broker: str) -> Mapping[str, str]:
        inherited = {
            name: value for name, value in os.environ.items() if not name.startswith(("AGGREGATOR_", "SCRAPY_"))
        }
        values = {
            "SPIDER_MODULES": "mock_spiders",
            "ALLOWED_PRIVATE_HOSTS": ",".join(site.address for site in self.mock_sites.sites),
            "DOWNLOAD_DELAY": str(DELAY_S),
            "CONCURRENT_REQUESTS_PER_DOMAIN": "1",
            "AUTOTHROTTLE_ENABLED": "false",
            "READ_STAGES": "tests.support.faulty_stages.FaultyStage,pipelines.dedupe.Dedupe",
            "READ_PROCESSES": "1",
            "RECHECK_AGES_H": "9000",
            "CRAWLS_A_DAY": "1",
            "PACE_MIN": "2h",
            "PACE_MAX": "1d",
            "CRAWLS_AT_ONCE": "1",
            "JOBS": "{}",
            "INDEX": index,
            "INDEX_TIMEOUT_S": "2",
            "ARCHIVE_DIR": str(self.folder / "archive"),
            "BROKER": broker,
        }
        overrides = {f"AGGREGATOR_{name}": value for name, value in values.items()}
        path = os.pathsep.join(map(str, (SITECUSTOMIZE_DIR, self.folder, ROOT)))
        return {**inherited, **overrides, "PYTHONPATH": path, "SHARED_CLOCK": str(self.clock.path)}

    def _write_spiders(self) -> None:
        package = self.folder / "mock_spiders"
        package.mkdir()
        (package / "__init__.py").touch()
        for site in self.mock_sites.sites:
            (package / f"{site.name}.py").write_text(
                f"from aggregator.spiders.base import NewsSpider\n\n\nclass {site.name.title()}(NewsSpider):\n"
                f'    """A mock site."""\n\n    name = "{site.name}"\n    feeds = ("http://{site.address}/feed",)\n'
            )


def find_overlapping_crawls(site: PublishingSite) -> list[tuple[str, str]]:
    """Return the pairs of user agents whose crawls of the site overlapped in time."""
    spans = sorted(
        (requests[0].started_s, max(request.finished_s for request in requests), agent)
        for agent, requests in site.requests_by_process().items()
    )
    return [
        (before[2], after[2])
        for position, before in enumerate(spans)
        for after in spans[position + 1 :]
        if after[0] < before[1]
    ]


def _get_project_settings() -> Mapping[str, object]:
    return {name: value for name, value in vars(settings).items() if name.isupper()}
