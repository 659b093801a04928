"""The cost of a day of crawling: `python -m benchmarks.day [--crawls N] [--pages N] [--cron] [--no-peers]`.

Ten outlets on loopback publish real pages over 20 crawls. Each page is rechecked in the four crawls after its first,
with other advertisements and teasers. One page in 20 is edited, one in 40 gets a correction notice, and one in 40 is
removed. The minimal spider requests the same pages, and extracts all of them. Exits with status 1 if a result
misses its floor.
"""

import argparse
import os
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack, closing
from dataclasses import replace
from datetime import UTC, datetime
from itertools import islice
from pathlib import Path
from urllib.parse import quote, urlsplit

import psutil

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.model import Story
from aggregator.schedule.forking import ForkServer
from aggregator.text.urls import canonical
from benchmarks import labelled
from benchmarks.crawl_setup import ROOT, SETS
from benchmarks.day_outlets import DUE_FEED, LATEST_FEED, ChangingOutlet, PublishedPage
from benchmarks.resources import measure_command
from benchmarks.results import Results

SITES = 10
RECHECKS = 4
CRAWL_LIMIT_S = 600
CHANGES = ("edit", "notice", "edit", "removal")  # in turn
PAGES_PER_CHANGE = 10
PHRASE = re.compile(r"(?<= )(?:[a-z]+ ){4}")
SCRIPT = re.compile(rb"<script\b.*?</script>", re.S | re.I)
PARAGRAPH = re.compile(rb"<p\b.*?</p>", re.S)
TAG = re.compile(rb"<[^>]*>")
ADDED_WORD = "supposedly "
NOTICE = b"<p>Correction: An earlier version of this story misstated the year.</p>"


class Day:
    """The outlets, the index, and the changes that the crawls must find."""

    def __init__(self, folder: Path, outlets: Sequence[ChangingOutlet]) -> None:
        self._folder = folder
        self._outlets = outlets
        self._index_url = f"embedded:{folder / 'index'}"
        self._changes: dict[str, str] = {}  # by URL
        self._published_count = 0

    def write_spiders(self) -> None:
        """Write a spider for each outlet."""
        package = self._folder / "day_sites"
        package.mkdir()
        (package / "__init__.py").touch()
        for number, outlet in enumerate(self._outlets):
            (package / f"outlet{number}.py").write_text(
                f"from aggregator.spiders.base import NewsSpider\n\n\nclass Outlet{number}(NewsSpider):\n"
                f'    name = "outlet{number}"\n    feeds = ("{outlet.url(LATEST_FEED)}",)\n'
            )

    def advance(self, crawl: int) -> None:
        """Publish and change pages. Hours don't pass here, so the rechecks are made due in the page log."""
        with closing(open_index(self._index_url)) as index:
            for outlet in self._outlets:
                outlet.crawl = crawl
                outlet.due = [page for page in outlet.pages.values() if 0 <= crawl - page.crawl <= RECHECKS]
                records = index.get_pages([canonical(outlet.url(page.path)) for page in outlet.due])
                index.put_pages([replace(record, next_due=datetime.now(UTC)) for record in records if record])
                for page in outlet.due:
                    if crawl == page.crawl:
                        self._published_count += 1
                    else:
                        self._change_if_due(index, outlet.url(page.path), page, recheck=crawl - page.crawl)

    def _change_if_due(self, index: Index, url: str, page: PublishedPage, recheck: int) -> None:
        count = len(self._changes)
        change = CHANGES[count % len(CHANGES)]
        due_recheck = RECHECKS if change == "removal" else count % RECHECKS + 1
        if recheck != due_recheck or url in self._changes or (count + 1) * PAGES_PER_CHANGE > self._published_count:
            return
        story = _stored_story(index, url)
        if story and _apply_change(page, story, change):
            self._changes[url] = change

    def environment(self) -> dict[str, str]:
        """The settings of the crawls."""
        return {
            "PYTHONPATH": f"{self._folder}{os.pathsep}{ROOT}",
            "AGGREGATOR_SPIDER_MODULES": "day_sites",
            "AGGREGATOR_ALLOWED_PRIVATE_HOSTS": ",".join(outlet.address for outlet in self._outlets),
            "AGGREGATOR_CONTACT": "https://benchmark.example/",
            "AGGREGATOR_DOWNLOAD_DELAY": "0",
            "AGGREGATOR_AUTOTHROTTLE_ENABLED": "false",
            "AGGREGATOR_INDEX": self._index_url,
            "AGGREGATOR_ARCHIVE_DIR": str(self._folder / "archive"),
        }

    def crawl_forked(self, server: ForkServer) -> float:
        """Crawl as the scheduler does. Returns the CPU seconds of the crawl, of the server and of its start."""
        before_s = _descendants_cpu_s()
        with tempfile.TemporaryFile() as output:
            status = server.start(["crawl", "--format", "json"], output).wait(CRAWL_LIMIT_S)
        self._check_crawl("aggregator", status, output="")
        return _descendants_cpu_s() - before_s

    def crawl(self) -> float:
        """Crawl as cron does, with a new interpreter. Returns the CPU seconds."""
        return self._measure(["aggregator", "crawl"])

    def crawl_with_minimal_spider(self) -> float:
        """The CPU seconds of the minimal spider."""
        feeds = [outlet.url(DUE_FEED) for outlet in self._outlets]
        return self._measure(["benchmarks.peers.baseline", str(self._folder / "baseline.jsonl"), *feeds])

    def _measure(self, arguments: Sequence[str]) -> float:
        cost = measure_command([sys.executable, "-m", *arguments], cwd=ROOT)
        self._check_crawl(arguments[0], cost.status, cost.output)
        return cost.cpu_s

    def _check_crawl(self, program: str, status: int, output: str) -> None:
        missing = sum(max(len(outlet.due) - outlet.requests, 0) for outlet in self._outlets)
        if status or missing:
            sys.exit(f"{program}: exit status {status}, {missing} pages not requested\n{output[-3000:]}")
        for outlet in self._outlets:
            outlet.requests = 0

    def check_changes(self, results: Results) -> None:
        """Compare the changes that the index shows with those that were made."""
        urls = [outlet.url(path) for outlet in self._outlets for path in outlet.pages]
        with closing(open_index(self._index_url)) as index:
            found = {url: _shown_change(story) for url in urls if (story := _stored_story(index, url))}
        missed = [url for url, change in self._changes.items() if found.get(url) != change]
        false = [url for url, change in found.items() if change and url not in self._changes]
        counts = ", ".join(f"{change} {count}" for change, count in Counter(self._changes.values()).items())
        results.record(f"{len(found)} stories; changes: {counts}")
        results.record(f"missed changes: {len(missed)} {' '.join(missed)}", missed_changes=len(missed))
        results.record(f"false changes: {len(false)} {' '.join(false)}", false_changes=len(false))


def _descendants_cpu_s() -> float:
    """The CPU seconds of all processes below this one, with those of the children that they have waited for."""
    times = [process.cpu_times() for process in psutil.Process().children(recursive=True)]
    return float(sum(time.user + time.system + time.children_user + time.children_system for time in times))


def _stored_story(index: Index, url: str) -> Story | None:
    [record] = index.get_pages([canonical(url)])
    return index.get([record.story])[0] if record and record.story else None


def _apply_change(page: PublishedPage, story: Story, change: str) -> bool:
    """Change the page at a phrase of the story's body. False if no phrase occurs just once, in a paragraph."""
    html = page.html or b""
    visible_text = TAG.sub(b"\n", b"".join(PARAGRAPH.findall(SCRIPT.sub(b"", html))))
    phrases = (phrase.encode() for phrase in PHRASE.findall(story.body))
    phrase = next((phrase for phrase in phrases if html.count(phrase) == 1 and phrase in visible_text), None)
    if phrase is None:
        return False
    before, _, after = html.partition(phrase)
    if change == "removal":
        page.html = None
    elif change == "edit":
        page.html = before + phrase + ADDED_WORD.encode() + after
    else:
        page.html = before + phrase + after.replace(b"</p>", b"</p>" + NOTICE, 1)
    return page.html != html


def _shown_change(story: Story) -> str:
    if story.removed:
        return "removal"
    if set(story.notices) - set(story.fetches[0].notices):
        return "notice"
    return "edit" if story.edits else ""


def _build_outlets(page_count: int, crawls: int) -> list[ChangingOutlet]:
    """Pages are published evenly over the crawls that leave room for all their rechecks."""
    outlets = [ChangingOutlet() for _ in range(SITES)]
    pages = (page for parts in SETS for page in labelled.read_pages(*parts))
    for number, page in enumerate(islice(pages, page_count)):
        path = f"/{page.id}{quote(urlsplit(page.url).path, safe='/%') or '/'}"
        crawl = number * (crawls - RECHECKS) // page_count
        outlets[number % SITES].pages[path] = PublishedPage(path, page.html, crawl)
    return outlets


def main() -> None:
    """Run the crawls of both programs in turn."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--crawls", type=int, default=20, help=f"more than {RECHECKS}")
    parser.add_argument("--pages", type=int, default=160, help="different pages")
    parser.add_argument("--cron", action="store_true", help="start a new interpreter for each crawl")
    parser.add_argument("--no-peers", action="store_true", help="without the minimal spider")
    options = parser.parse_args()
    if options.crawls <= RECHECKS:
        parser.error(f"--crawls must be more than {RECHECKS}")
    results = Results()
    outlets = _build_outlets(options.pages, options.crawls)
    ours_s = minimal_s = 0.0
    with tempfile.TemporaryDirectory() as folder, ExitStack() as servers:
        for outlet in outlets:
            servers.callback(servers.enter_context(outlet.start()).shutdown)
        day = Day(Path(folder), outlets)
        day.write_spiders()
        os.environ.update(day.environment())
        fork_server = servers.enter_context(closing(ForkServer(Config.load())))
        for crawl in range(options.crawls):
            day.advance(crawl)
            ours_s += day.crawl() if options.cron else day.crawl_forked(fork_server)
            minimal_s += 0.0 if options.no_peers else day.crawl_with_minimal_spider()
            print(f"after crawl {crawl + 1}: {ours_s:.1f} CPU s, the minimal spider {minimal_s:.1f}", flush=True)
        day.check_changes(results)
    if minimal_s:
        ratio = {"cron_cpu_ratio" if options.cron else "cpu_ratio": ours_s / minimal_s}
        results.record(f"a day: {ours_s / minimal_s:.2f} x the minimal spider's CPU", **ratio)
    results.check_floors("day")


if __name__ == "__main__":
    main()
