"""Serves the labelled pages as local outlets, and measures crawls of them by this project and by other tools."""

import json
import os
import subprocess
import sys
from collections.abc import Mapping, Sequence
from itertools import islice
from pathlib import Path
from urllib.parse import quote, urlsplit

from benchmarks import labelled
from benchmarks.labelled import LabelledPage
from benchmarks.outlets import OutletServer
from benchmarks.resources import ResourceUsage, measure_command
from benchmarks.results import Results
from benchmarks.stalls import FILE_VARIABLE
from tests.support.backends import request_json, temporary_server_index

ROOT = Path(__file__).parent.parent
SITES = 8  # outlets; each gets at most two concurrent requests
SETS = (("extraction",), ("extraction", "extra"), ("extraction", "wcxb"))  # no page is in two of them


def served_path(page: LabelledPage, folder: str) -> str:
    """Return the page's own path beneath a folder, as a client requests it."""
    path = quote(urlsplit(page.url).path, safe="/%") or "/"
    return f"/{folder}{path}".removesuffix(".")  # Scrapy requests "/a/." as "/a/"


class CrawlSetup:
    """Writes the pages to files and runs the measured commands on them.

    Only the pages of the first set are scored. copies: how often each page is served.
    news_pages: these are served instead of the labelled pages, and none of them is scored.
    """

    def __init__(
        self, folder: Path, max_pages: int, copies: int, results: Results, news_pages: Sequence[LabelledPage] = ()
    ) -> None:
        self.folder = folder
        self.results = results
        self.ids: dict[str, str] = {}  # path -> id, for the first copy of each scored page
        self.sites: dict[str, dict[str, str]] = {}
        scored_files = set() if news_pages else {page.file for page in labelled.read_pages(*SETS[0])}
        pages = news_pages or (page for parts in SETS for page in labelled.read_pages(*parts))
        for number, page in enumerate(islice(pages, max_pages)):
            for copy in range(copies):
                self._add_page(page, f"outlet{number % SITES}", copy, is_scored=page.file in scored_files and not copy)
        self.page_count = sum(map(len, self.sites.values()))

    def _add_page(self, page: LabelledPage, site: str, copy: int, *, is_scored: bool) -> None:
        path = served_path(page, f"{page.id}-{copy}")
        file = self.folder / f"{page.id}-{copy}.html"
        file.write_bytes(page.html.replace(b"<p>", b"<p>Copy %d. " % copy, 1) if copy else page.html)
        self.sites.setdefault(site, {})[path] = str(file)
        if is_scored:
            self.ids[path] = page.id

    def write_spiders(self, outlets: OutletServer) -> None:
        """Write a spider for each outlet, as a user would."""
        package = self.folder / "bench_sites"
        package.mkdir()
        (package / "__init__.py").write_text('"""Outlets of the benchmark."""\n')
        for name in outlets.addresses:
            stall_setting = (
                '    custom_settings = {"EXTENSIONS": {"benchmarks.stalls.Stalls": 1}}\n' if name == "outlet0" else ""
            )
            (package / f"{name}.py").write_text(
                f"from aggregator.spiders.base import NewsSpider\n\n\nclass {name.title()}(NewsSpider):\n"
                f'    """Pages of the benchmark."""\n\n    name = "{name}"\n'
                f"    feeds = {tuple(outlets.feeds(name))}\n{stall_setting}"
            )

    def make_environment(self, outlets: OutletServer, name: str, index: str) -> dict[str, str]:
        """Return the environment variables for one crawl."""
        return {
            "PYTHONPATH": f"{self.folder}{os.pathsep}{ROOT}",
            "AGGREGATOR_SPIDER_MODULES": "bench_sites",
            "AGGREGATOR_ALLOWED_PRIVATE_HOSTS": ",".join(outlets.addresses.values()),
            "AGGREGATOR_DOWNLOAD_DELAY": "0",
            "AGGREGATOR_AUTOTHROTTLE_ENABLED": "false",
            "AGGREGATOR_MAX_STORIES_PER_CRAWL": "100000",
            "AGGREGATOR_INDEX": index,
            "AGGREGATOR_ARCHIVE_DIR": str(self.folder / name / "archive"),
            FILE_VARIABLE: str(self.folder / f"{name}-stalls.json"),
        }

    def measure_crawl(self, environment: Mapping[str, str]) -> ResourceUsage:
        """Run `aggregator crawl` and measure it."""
        usage = measure_command([sys.executable, "-m", "aggregator", "crawl", "--format", "json"], environment, ROOT)
        if usage.status:
            sys.exit(f"the crawl exited with status {usage.status}:\n{usage.output[-3000:]}")
        return usage

    def run_command(self, environment: Mapping[str, str], *arguments: str, stdin: str = "") -> str:
        """Run another `aggregator` command and return its output."""
        process = subprocess.run(
            [sys.executable, "-m", "aggregator", *arguments],
            env={**os.environ, **environment},
            cwd=ROOT,
            input=stdin,
            capture_output=True,
            text=True,
        )
        if process.returncode:
            sys.exit(f"{arguments} exited with status {process.returncode}: {process.stderr[-1000:]}")
        return process.stdout

    def measure_baseline(self, outlets: OutletServer, number: int) -> ResourceUsage:
        """Measure the baseline, a minimal Scrapy spider, on the same outlets."""
        output_file = self.folder / f"baseline-{number}.jsonl"
        usage = _measure_spider("benchmarks.peers.baseline", output_file, outlets)
        if len(output_file.read_text().splitlines()) != self.page_count:
            sys.exit(f"the baseline spider lost pages:\n{usage.output[-3000:]}")
        return usage

    def measure_indexing_baseline(self, outlets: OutletServer, server_url: str) -> ResourceUsage:
        """Measure the minimal spider with a pipeline that writes to a new index on this Elasticsearch server."""
        with temporary_server_index(server_url) as address:
            usage = _measure_spider("benchmarks.peers.indexing_baseline", address, outlets)
            stored_count = request_json(f"{address}*/_count")["count"]
        if stored_count != self.page_count:
            sys.exit(f"the baseline spider indexed {stored_count} of {self.page_count} pages:\n{usage.output[-3000:]}")
        return usage

    def measure_trafilatura(self) -> ResourceUsage:
        """Measure trafilatura alone on the same files."""
        tasks = self.folder / "bare.json"
        tasks.write_text(json.dumps({path: file for pages in self.sites.values() for path, file in pages.items()}))
        return measure_command(
            [sys.executable, "-m", "benchmarks.peers.bare", tasks, self.folder / "bare.jsonl"], cwd=ROOT
        )

    def measure_news_please(self, outlets: OutletServer, python: Path) -> ResourceUsage:
        """Measure news-please on the same pages, and say on how many it has failed, because those cost it less."""
        urls = [f"http://{outlets.addresses[site]}{path}" for site, pages in self.sites.items() for path in pages]
        tasks = self.folder / "news-please.json"
        tasks.write_text(json.dumps(urls))
        script = ROOT / "benchmarks" / "peers" / "news_please.py"
        output_file = self.folder / "news-please.jsonl"
        usage = measure_command([python, script, output_file, tasks])
        if usage.status:
            sys.exit(f"news-please exited with status {usage.status}:\n{usage.output[-3000:]}")
        failures = sum("error" in json.loads(line) for line in output_file.read_text().splitlines())
        print(f"news-please: {usage.wall_s:.1f} s, and failed on {failures} of {self.page_count} pages")
        return usage


def _measure_spider(module: str, target: Path | str, outlets: OutletServer) -> ResourceUsage:
    """Measure a minimal spider on the feeds of all outlets. target: where it stores its items."""
    feeds = [feed for site in outlets.addresses for feed in outlets.feeds(site)]
    return measure_command([sys.executable, "-m", module, target, *feeds], cwd=ROOT)
