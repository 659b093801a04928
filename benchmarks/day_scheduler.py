"""Runs the real scheduler for `benchmarks.day`, and makes its jobs due, because hours don't pass there."""

import subprocess
import sys
import time
from collections.abc import Collection, Iterable
from contextlib import ExitStack, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import psutil

from aggregator.crawl.schedule.job import CRAWL
from aggregator.crawl.schedule.timing.history import JOB_RECORDS, JobHistory, JobRecord
from aggregator.crawl.schedule.timing.plan import RELOAD_S
from aggregator.index import Index
from benchmarks.crawl_setup import ROOT
from benchmarks.resources import measure_command

PROGRAM = (sys.executable, "-m", "aggregator")
POLL_S = 0.5
IDLE_S = 2 * RELOAD_S  # whole periods, so that every run counts the same number of reloads
LIMIT_S = 1_800


class MeasuredScheduler:
    """services: the commands that keep running, such as "run". Without any, jobs are started as from cron."""

    def __init__(
        self, index: Index, jobs: Collection[str], services: Iterable[str], log: Path, stack: ExitStack
    ) -> None:
        self.jobs = jobs
        self.peak_bytes = 0
        self._index = index
        self._log = log
        self._make_due(())
        output = stack.enter_context(log.open("w"))
        self._services = []
        for service in services:
            process = stack.enter_context(subprocess.Popen([*PROGRAM, service], cwd=ROOT, stdout=output, stderr=output))
            stack.callback(process.terminate)
            self._services.append(psutil.Process(process.pid))

    def run(self, *jobs: str) -> float:
        """Have these jobs run, if they are scheduled at all. Returns the CPU seconds of all processes."""
        start, before_s = datetime.now(UTC), self._cpu_s()
        due = [job for job in jobs if job in self.jobs]
        self._make_due(due)
        cron_s = 0.0
        if not self._services:
            for command in sorted({"crawl" if job.startswith(CRAWL) else "job" for job in due}):
                cost = measure_command([*PROGRAM, command, "--due"], cwd=ROOT)
                cron_s += cost.cpu_s
                self.peak_bytes = max(self.peak_bytes, cost.peak_bytes)
        while not all(self._has_run(job, start) for job in due) or self._is_busy():
            if not self._services or (datetime.now(UTC) - start).total_seconds() > LIMIT_S:
                sys.exit(f"not all of {due} have run\n{self._log.read_text()[-3000:]}")
            with suppress(psutil.Error):
                self.peak_bytes = max(self.peak_bytes, sum(each.memory_full_info().pss for each in self._processes()))
            time.sleep(POLL_S)
        return cron_s + self._cpu_s() - before_s

    def measure_idle_share(self) -> float:
        """CPU seconds per second while nothing is due."""
        self._make_due(())
        before_s = self._cpu_s()
        time.sleep(IDLE_S if self._services else 0)
        return (self._cpu_s() - before_s) / IDLE_S

    def _make_due(self, due: Collection[str]) -> None:
        records, now = JobHistory(self._index).all(), datetime.now(UTC)
        for job in self.jobs:
            at = now - timedelta(days=2) if job in due else now
            JOB_RECORDS.put(self._index, job, replace(records.get(job) or JobRecord(at, at, "", 0), began=at, ended=at))

    def _has_run(self, job: str, since: datetime) -> bool:
        record = JobHistory(self._index).get(job)
        if record and record.ended and record.failures:
            sys.exit(f"{job} failed: {record.account}")
        return bool(record and record.ended and record.ended > since)

    def _is_busy(self) -> bool:
        """A crawl groups its stories after it has recorded its end. An idle service has one child, the fork server."""
        with suppress(psutil.NoSuchProcess):
            return any(
                sum(child.status() != psutil.STATUS_ZOMBIE for child in service.children(recursive=True)) > 1
                for service in self._services
            )
        return True

    def _processes(self) -> list[psutil.Process]:
        return [process for service in self._services for process in (service, *service.children(recursive=True))]

    def _cpu_s(self) -> float:
        """With the time of the children that each process has waited for."""
        while True:
            with suppress(psutil.NoSuchProcess):
                return float(sum(sum(process.cpu_times()[:4]) for process in self._processes()))
