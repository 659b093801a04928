"""A user's project in a temporary folder: sites, settings, an index and an archive. Commands run in real processes."""

import json
import os
import signal
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from aggregator.model import PageRecord, Story
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.runs import INCOMING
from aggregator.utils.urls import canonical
from tests.support.forked import ForkedProcess, make_python_path
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parents[2]
POLL_S = 0.01
LONG_AGO = datetime(2020, 1, 1, tzinfo=UTC)
SITES_PACKAGE = "project_sites"


@dataclass(frozen=True, slots=True)
class CommandResult:
    """The exit status and the output of a finished command."""

    status: int
    out: str
    err: str

    @property
    def stats(self) -> Mapping[str, Mapping[str, Any]]:
        """The counts that a crawl printed, by site."""
        assert self.out, self.err
        return json.loads(self.out)


class RunningCommand:
    """A command in progress. Its output goes to files, because children that outlive it would keep a pipe open."""

    def __init__(
        self, arguments: Sequence[str], environment: Mapping[str, str], folder: Path, file_bytes: int = 0
    ) -> None:
        self._out_path = folder / "out.txt"
        self._err_path = folder / "err.txt"
        with self._out_path.open("wb") as out, self._err_path.open("wb") as err:
            self.process = ForkedProcess(arguments, ROOT, environment, out, err, file_bytes)

    def interrupt(self) -> None:
        """Press Ctrl-C."""
        self.process.send_signal(signal.SIGINT)

    def interrupt_and_poll(self) -> bool:
        """Press Ctrl-C, and return whether the command has exited."""
        self.interrupt()
        return self.process.poll() is not None

    def read_stderr(self) -> str:
        """Return what the command has written to stderr so far."""
        return self._err_path.read_text(encoding="utf-8")

    def wait(self) -> CommandResult:
        """Wait until the command exits. Fail if it printed a traceback."""
        try:
            status = self.process.wait(WAIT_LIMIT_S)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
            raise
        err = self.read_stderr()
        assert "Traceback" not in err, err
        return CommandResult(status, self._out_path.read_text(encoding="utf-8"), err)


class Project:
    """A project in *folder*. hosts: the loopback addresses ("host:port") that it may crawl."""

    def __init__(self, folder: Path, *hosts: str) -> None:
        self.folder = folder
        self.archive = folder / "archive"
        self.index = f"embedded:{folder / 'index'}"
        self.sites_dir = folder / SITES_PACKAGE
        self._hosts = hosts
        self.sites_dir.mkdir()
        (self.sites_dir / "__init__.py").touch()

    def add_site(self, name: str, **spec: object) -> None:
        """Write a spider with these class attributes."""
        lines = "".join(f"    {attribute} = {value!r}\n" for attribute, value in spec.items())
        (self.sites_dir / f"{name}.py").write_text(
            f"from aggregator.spiders.base import NewsSpider\n\n\nclass {name.title()}(NewsSpider):\n"
            f'    """A site on loopback."""\n\n    name = "{name}"\n{lines}',
            encoding="utf-8",
        )

    def start(self, *arguments: str, file_bytes: int = 0, **settings: str) -> RunningCommand:
        """Start a command. file_bytes: a limit on file sizes, to simulate a full disk; 0 for no limit."""
        inherited = {
            name: value for name, value in os.environ.items() if not name.startswith(("AGGREGATOR_", "SCRAPY_"))
        }
        return RunningCommand(arguments, inherited | self.environment(**settings), self.folder, file_bytes)

    def environment(self, **settings: str) -> dict[str, str]:
        """Return the environment variables that make a command use this project."""
        values = {
            "SPIDER_MODULES": SITES_PACKAGE,
            "ALLOWED_PRIVATE_HOSTS": ",".join(self._hosts),
            "DOWNLOAD_DELAY": "0",
            "AUTOTHROTTLE_ENABLED": "false",
            "CONCURRENT_REQUESTS_PER_DOMAIN": "8",
            "READ_PROCESSES": "2",
            "INDEX": self.index,
            "ARCHIVE_DIR": str(self.archive),
            **settings,
        }
        environment = {f"AGGREGATOR_{name}": value for name, value in values.items()}
        environment["PYTHONPATH"] = make_python_path(self.folder)
        return environment

    def run(self, *arguments: str, file_bytes: int = 0, **settings: str) -> CommandResult:
        """Run a command and wait until it exits."""
        return self.start(*arguments, file_bytes=file_bytes, **settings).wait()

    def crawl(self, *sites: str, file_bytes: int = 0, **settings: str) -> CommandResult:
        """Run `aggregator crawl`."""
        return self.run("crawl", "--format", "json", *sites, file_bytes=file_bytes, **settings)

    def stories(self, index_url: str = "") -> dict[str, Story]:
        """Return all stories by canonical URL, from the project's index unless another is given."""
        with closing(open_index(index_url or self.index)) as index:
            return {story.canonical_url: story for story in index.scan(Everything())}

    def page_record(self, url: str) -> PageRecord:
        """Return the page log's record of a URL. Fail if there is none."""
        with closing(open_index(self.index)) as index:
            (record,) = index.get_pages([canonical(url)])
        assert record is not None, url
        return record

    def make_due(self, *urls: str) -> None:
        """Make the next crawl request these pages again."""
        records = [replace(self.page_record(url), next_due=LONG_AGO) for url in urls]
        with closing(open_index(self.index)) as index:
            index.put_pages(records)

    def incoming_urls(self) -> list[str]:
        """Return the URLs of the pages that are archived but not yet indexed."""
        return [page.url for path in runs.list_files(self.archive, INCOMING) for page in runs.read_pages(path)]


def wait_until(condition: Callable[[], object], timeout_s: float = WAIT_LIMIT_S, poll_s: float = POLL_S) -> None:
    """Poll until a running command has made the condition true."""
    deadline = time.monotonic() + timeout_s
    while not condition():
        assert time.monotonic() < deadline, "timed out waiting for the condition"
        time.sleep(poll_s)
