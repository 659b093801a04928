"""Runs extractors in turn on each page, so that the machine's load affects them equally."""

import json
import os
import select
import subprocess
import sys
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from benchmarks.environments import python_with
from benchmarks.labelled import LabelledPage

ROOT = Path(__file__).parent.parent
SCRIPT = ROOT / "benchmarks" / "peers" / "extractors.py"
OURS = "ours"
BASELINE = "trafilatura"
TIMEOUT_S = 60.0  # per page; a slower extractor is killed and its result counts as empty
THREADS = min(2, os.cpu_count() or 1)
PEERS: Mapping[str, str | None] = {
    "trafilatura": None,  # the version that this project uses
    "precision": None,
    "fast": None,
    "newspaper4k": "newspaper4k==0.9.6",
    "news-please": "news-please==1.6.16",
    "goose3": "goose3==3.1.22",
    "readability": "readability-lxml==0.9",
}
Answer = Mapping[str, Any]


@dataclass(slots=True)
class ExtractorRun:
    """One extractor's results. answers: by page id. slowest_s (CPU time), peak_kib: the maximum over all pages."""

    answers: dict[str, Answer] = field(default_factory=dict)
    cpu_s: float = 0.0
    slowest_s: float = 0.0
    peak_kib: int = 0
    timed_out: int = 0

    def add(self, id: str, answer: Answer | None) -> None:
        """Record an answer. None means a timeout."""
        if answer is None:
            self.timed_out += 1
            self.cpu_s += TIMEOUT_S
            return
        self.answers[id] = answer
        self.cpu_s += answer["cpu_s"]
        self.slowest_s = max(self.slowest_s, answer["cpu_s"])
        self.peak_kib = max(self.peak_kib, answer["peak_kib"])


def run_extractors(pages: Sequence[LabelledPage], names: Sequence[str]) -> dict[str, ExtractorRun]:
    """Run the named extractors on every page. Returns the results by extractor."""
    pythons = {name: _find_python(name) for name in names}
    runs = {name: ExtractorRun() for name in names}
    with ThreadPoolExecutor(THREADS) as pool:
        futures = [pool.submit(_extract_pages, pages[start::THREADS], pythons) for start in range(THREADS)]
    for future in futures:
        for id, name, answer in future.result():
            runs[name].add(id, answer)
    return runs


def _find_python(name: str) -> Path | str:
    requirement = PEERS.get(name)
    return python_with(requirement) if requirement else sys.executable


def _extract_pages(
    pages: Sequence[LabelledPage], pythons: Mapping[str, Path | str]
) -> list[tuple[str, str, Answer | None]]:
    processes = {name: _ExtractorProcess(name, python) for name, python in pythons.items()}
    try:
        return [(page.id, name, process.extract(page)) for page in pages for name, process in processes.items()]
    finally:
        for process in processes.values():
            process.stop()


class _ExtractorProcess:
    """An extractor's process, which is restarted after a timeout or a crash."""

    def __init__(self, name: str, python: Path | str) -> None:
        self._command = [str(python), str(SCRIPT), name]
        self._process = self._start()

    def extract(self, page: LabelledPage) -> Answer | None:
        """Return the extractor's answer for a page; None after a timeout or a crash."""
        assert self._process.stdin
        assert self._process.stdout
        try:
            self._process.stdin.write(json.dumps({"id": page.id, "url": page.url, "file": str(page.file)}) + "\n")
            self._process.stdin.flush()
            if select.select([self._process.stdout], [], [], TIMEOUT_S)[0]:
                answer: Answer = json.loads(self._process.stdout.readline())
                return answer
        except BrokenPipeError, json.JSONDecodeError:  # the process crashed
            pass
        self.stop()
        self._process = self._start()
        return None

    def stop(self) -> None:
        self._process.kill()
        self._process.communicate()

    def _start(self) -> subprocess.Popen[str]:
        return subprocess.Popen(
            self._command,
            cwd=ROOT,
            env={**os.environ, "PYTHONPATH": str(ROOT), "OMP_NUM_THREADS": "1"},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
        )
