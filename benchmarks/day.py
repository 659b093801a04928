"""The cost of a day in the third week: `python -m benchmarks.day [--index ADDRESS] [--cron | --workers] [--crawls N]`.

The scheduler runs with 20 urgent watches and all default jobs, on an index of 42,000 recent stories that is kept for
the next run. Each of 50 outlets on loopback is crawled hourly, and together they publish 2,000 real pages a day. Each
page is rechecked four times, with other advertisements and teasers, and some are edited, corrected or removed. The
minimal spider requests the same pages, and extracts all of them. Exits with status 1 if a result misses its floor.

Two things can make a run miss a floor:

- The day includes one build of the window file. If another build falls into the measured time, it is scaled to a day
  too, which counts it 24 times in a run of one hour.
- A crawl of one story is compared with the same on an empty index. The two are measured one after the other, so that
  ratio changes with the machine's speed.
"""

import argparse
import os
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from html import escape
from itertools import groupby, islice
from pathlib import Path
from statistics import mean

from aggregator.cli.watches.add import build_watch
from aggregator.config import Config
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.index.retag_queue import TAGGING_VERSION, VERSION_KEY
from aggregator.model import Story
from aggregator.utils.urls import canonical
from aggregator.version import __version__
from aggregator.watch.store import add_watch
from benchmarks import day_index, labelled
from benchmarks.crawl_setup import ROOT, SETS, served_path
from benchmarks.day_index import SITES
from benchmarks.day_outlets import DUE_FEED, LATEST_FEED, ChangingOutlet, PublishedPage
from benchmarks.day_scheduler import PROGRAM, MeasuredScheduler
from benchmarks.resources import measure_command
from benchmarks.results import Results
from tests.redis_server import RedisServer

PAGES_A_DAY = 2_000
RECHECKS = 4
WATCHES = 20
TICKS_AN_HOUR = 12  # alerts are checked every five minutes
JOB_RUNS_A_DAY = {"heat": 144, "health": 24, "digest": 17, "newcomers": 1, "retention": 1, "compaction": 1}
SINGLE_STORIES = 14  # the embedded index merges segments after every seventh
ISO_TIME = re.compile(rb"\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-][\d:]+)?")
CHANGES = ("edit", "notice", "edit", "removal")  # in turn
RECHECKS_PER_CHANGE = 40
PHRASE = re.compile(r"(?<= )(?:[a-z]+ ){4}")
SCRIPT = re.compile(rb"<script\b.*?</script>", re.S | re.I)
PARAGRAPH = re.compile(rb"<p\b.*?</p>", re.S)
TAG = re.compile(rb"<[^>]*>")
ADDED_WORD = "supposedly "
NOTICE = b"<p>Correction: An earlier version of this story misstated the year.</p>"


class Day:
    """The outlets, the index, and the changes that the crawls must find."""

    def __init__(self, folder: Path, index: Index, outlets: Sequence[ChangingOutlet]) -> None:
        self._folder = folder
        self._index = index
        self._outlets = outlets
        self._changes: dict[str, str] = {}  # by URL
        self._recheck_count = 0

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

    def advance(self, outlet: ChangingOutlet) -> None:
        """Publish and change pages. Hours don't pass here, so the rechecks are made due in the page log."""
        outlet.crawl += 1
        outlet.requests = 0
        outlet.due = [page for page in outlet.pages.values() if 0 <= outlet.crawl - page.crawl <= RECHECKS]
        due_urls, now = {canonical(outlet.url(page.path)) for page in outlet.due}, datetime.now(UTC)
        records = filter(None, self._index.get_pages([canonical(outlet.url(path)) for path in outlet.pages]))
        self._index.put_pages([replace(each, next_due=now if each.url in due_urls else None) for each in records])
        for page in outlet.due:
            if page.crawl < outlet.crawl:
                self._recheck_count += 1
                self._change_if_due(outlet.url(page.path), page, recheck=outlet.crawl - page.crawl)

    def _change_if_due(self, url: str, page: PublishedPage, recheck: int) -> None:
        count = len(self._changes)
        change = CHANGES[count % len(CHANGES)]
        due_recheck = RECHECKS if change == "removal" else count % RECHECKS + 1
        if recheck != due_recheck or url in self._changes or count * RECHECKS_PER_CHANGE > self._recheck_count:
            return
        story = _stored_story(self._index, url)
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
            "AGGREGATOR_DIGEST_DIR": str(self._folder / "digests"),
            "AGGREGATOR_ARCHIVE_DIR": str(self._folder / "archive"),
        }

    def crawl_single_story(self, scheduler: MeasuredScheduler, record: Mapping[str, str]) -> float:
        """The CPU seconds of a crawl that finds this story, which follows those in the index, and nothing else."""
        outlet, path, title = self._outlets[-1], f"/news/story-{record['id']}", escape(record["title"])
        paragraphs = "".join(f"<p>{escape(line)}</p>" for line in record["text"].splitlines())
        html = (
            f'<html lang="en"><head><meta charset="utf-8"><title>{title}</title>'
            f'<meta property="article:published_time" content="{datetime.now(UTC).isoformat()}"></head>'
            f"<body><article><h1>{title}</h1>{paragraphs}</article></body></html>"
        )
        outlet.pages[path] = PublishedPage(path, html.encode(), 0)
        cpu_s = scheduler.run(f"crawl outlet{SITES}")
        if not _stored_story(self._index, outlet.url(path)):
            sys.exit(f"the crawl did not store {path}")
        return cpu_s

    def start_morning(self, scheduler: MeasuredScheduler) -> None:
        """Crawl the pages of the hours before, and collect a day's news for the watches. Neither is measured."""
        measure_command([*PROGRAM, "crawl"], cwd=ROOT)
        config, yesterday = Config.load(), datetime.now(UTC) - timedelta(days=1)
        noon_zone = f"Etc/GMT{yesterday.hour - 12:+d}"  # so that the morning message waits
        for person in self._index.top_values(Everything(), "celebrity", WATCHES):
            query = f"celebrity:{person.value}"
            watch = build_watch(config, yesterday, person.value, query, ["feed"], "urgent", "", noon_zone)
            add_watch(self._index, watch)
        scheduler.run("alerts")

    def crawl(self, scheduler: MeasuredScheduler, crawls: int, *, with_peer: bool) -> dict[str, float]:
        """The CPU seconds of "crawls", "alerts" and the "minimal spider", scaled to a day."""
        crawls_s, minimal_s, alerts_s = 0.0, 0.0, []
        for _, numbers in groupby(range(crawls), key=lambda number: number * TICKS_AN_HOUR // SITES):
            outlets = {f"crawl outlet{number % SITES}": self._outlets[number % SITES] for number in numbers}
            for outlet in outlets.values():
                self.advance(outlet)
            crawls_s += scheduler.run(*outlets)
            alerts_s.append(scheduler.run("alerts"))
            for outlet in outlets.values():
                _check_requests("aggregator", outlet)
                minimal_s += self._crawl_with_minimal_spider(outlet) if with_peer else 0.0
            print(f"crawls {crawls_s:.1f} CPU s, alerts {sum(alerts_s):.1f}, the minimal spider {minimal_s:.1f}")
        scale = 24 * SITES / crawls
        return {
            "crawls": scale * crawls_s,
            "alerts": 24 * TICKS_AN_HOUR * mean(alerts_s),
            "minimal spider": scale * minimal_s,
        }

    def _crawl_with_minimal_spider(self, outlet: ChangingOutlet) -> float:
        arguments = ("benchmarks.peers.baseline", str(self._folder / "baseline.jsonl"), outlet.url(DUE_FEED))
        cost = measure_command([sys.executable, "-m", *arguments], cwd=ROOT)
        _check_requests("the minimal spider", outlet)
        return cost.cpu_s

    def check_changes(self, results: Results) -> None:
        """Compare the changes that the index shows with those that were made."""
        urls = [outlet.url(path) for outlet in self._outlets for path in outlet.pages]
        found = {url: _shown_change(story) for url in urls if (story := _stored_story(self._index, url))}
        missed = [url for url, change in self._changes.items() if found.get(url) != change]
        false = [url for url, change in found.items() if change and url not in self._changes]
        counts = ", ".join(f"{change} {count}" for change, count in Counter(self._changes.values()).items())
        results.record(f"{len(found)} stories; changes: {counts}")
        results.record(f"missed changes: {len(missed)} {' '.join(missed)}", missed_changes=len(missed))
        results.record(f"false changes: {len(false)} {' '.join(false)}", false_changes=len(false))


def _check_requests(program: str, outlet: ChangingOutlet) -> None:
    if outlet.requests < len(outlet.due):
        sys.exit(f"{program} requested {outlet.requests} of {len(outlet.due)} pages")
    outlet.requests = 0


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


def _build_outlets(pages_a_day: int, crawls: int) -> list[ChangingOutlet]:
    """Pages get today's date, and start early enough for the first crawls to have all their rechecks.

    One more outlet is for the single stories.
    """
    outlets = [ChangingOutlet(crawl=RECHECKS - 1) for _ in range(SITES + 1)]
    pages = (page for parts in SETS for page in labelled.read_pages(*parts))
    published = (datetime.now(UTC) - timedelta(minutes=10)).isoformat(timespec="seconds").encode()
    for number, page in enumerate(islice(pages, (crawls + RECHECKS * SITES) * pages_a_day // (24 * SITES))):
        path = served_path(page, page.id)
        hour, site = divmod(number * 24 * SITES // pages_a_day, SITES)
        if site < crawls:
            outlets[site].pages[path] = PublishedPage(path, ISO_TIME.sub(published, page.html), hour)
    return outlets


def _reset(index: Index) -> None:
    """Remove what an earlier run has left. The stored stories count as tagged by this version."""
    if not all(re.fullmatch(r"outlet\d+", site) for site in index.sites()):
        sys.exit("--index has stories of other sites; choose a new index")
    records = list(index.scan_pages(None))
    index.delete([record.story for record in records if record.story])
    index.delete_pages([record.url for record in records])
    for kind in set(index.entry_kinds()) - {"threads"}:
        for entry in index.list_entries(kind):
            index.delete_entry(kind, entry.key, entry.version)
    TAGGING_VERSION.add(index, VERSION_KEY, __version__)


@contextmanager
def _start_day(address: str, options: argparse.Namespace) -> Iterator[tuple[Day, MeasuredScheduler]]:
    with tempfile.TemporaryDirectory() as folder, closing(open_index(address)) as index, ExitStack() as stack:
        _reset(index)
        outlets = _build_outlets(options.pages, options.crawls)
        for outlet in outlets:
            stack.callback(stack.enter_context(outlet.start()).shutdown)
        day = Day(Path(folder), index, outlets)
        day.write_spiders()
        os.environ.update(day.environment(), AGGREGATOR_INDEX=address)
        services = [] if options.cron else ["run"]
        if options.workers:
            os.environ["AGGREGATOR_BROKER"] = stack.enter_context(RedisServer(Path(folder, "redis"))).url
            services = ["beat", "worker", "worker"]
        plan = Plan(Config.load(), {f"outlet{number}": "" for number in range(len(outlets))})
        jobs = [job.name for job in plan.jobs(index, datetime.now(UTC))]
        scheduler = MeasuredScheduler(index, jobs, services, Path(folder, "log"), stack)
        scheduler.run("alerts", "health", "retention", "compaction")  # each worker starts its fork server
        yield day, scheduler


def _measure_day(day: Day, scheduler: MeasuredScheduler, options: argparse.Namespace) -> dict[str, float]:
    """The CPU seconds a day of each kind of work."""
    costs = {"waiting": 24 * 3600 * scheduler.measure_idle_share(), "first digest": scheduler.run("digest")}
    day.start_morning(scheduler)
    costs |= day.crawl(scheduler, options.crawls, with_peer=not options.no_peers)
    return costs | {job: runs * scheduler.run(job) for job, runs in JOB_RUNS_A_DAY.items()}


def main() -> None:
    """Measure crawls of one story on an empty and on the filled index, and then the day."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--index", default=f"embedded:{ROOT / 'var' / 'day'}", help="kept, and so is ADDRESS-empty")
    parser.add_argument("--crawls", type=int, default=SITES, help=f"{SITES} are an hour; with 0, only single stories")
    parser.add_argument("--pages", type=int, default=PAGES_A_DAY, help="new pages a day")
    way = parser.add_mutually_exclusive_group()
    way.add_argument("--cron", action="store_true", help="start the due jobs every five minutes, as cron does")
    way.add_argument("--workers", action="store_true", help="two Celery workers and a beat; needs Elasticsearch")
    parser.add_argument("--no-peers", action="store_true", help="without the minimal spider")
    options = parser.parse_args()
    results, prefix = Results(), "cron_" if options.cron else ""
    with closing(open_index(options.index)) as index:
        day_index.ensure_filled(index)
    first, *records = day_index.read_records()[-1 - SINGLE_STORIES :]
    with _start_day(f"{options.index}-empty", options) as (day, scheduler):
        day.crawl_single_story(scheduler, first)
        empty_s = mean(day.crawl_single_story(scheduler, record) for record in records)
    with _start_day(options.index, options) as (day, scheduler):
        first_s = day.crawl_single_story(scheduler, first)  # builds the window file, and counts common words
        filled_s = mean(day.crawl_single_story(scheduler, record) for record in records)
        results.record(
            f"a crawl of one story: {filled_s:.2f} CPU s, {empty_s:.2f} on an empty index, the first {first_s:.0f}",
            **{f"{prefix}story_growth": filled_s / empty_s},
        )
        if options.crawls:
            costs = {**_measure_day(day, scheduler, options), "first crawl": first_s}
            minimal_s = costs.pop("minimal spider")
            parts = ", ".join(f"{name} {cpu_s:.0f}" for name, cpu_s in costs.items())
            results.record(f"a day: {sum(costs.values()):.0f} CPU s ({parts})")
            if minimal_s:
                ratio = sum(costs.values()) / minimal_s
                results.record(f"{ratio:.2f} x the minimal spider's {minimal_s:.0f}", **{f"{prefix}cpu_ratio": ratio})
            day.check_changes(results)
        results.record(f"memory: {scheduler.peak_bytes >> 20} MiB", mib=scheduler.peak_bytes >> 20)
    results.check_floors("day")


if __name__ == "__main__":
    main()
