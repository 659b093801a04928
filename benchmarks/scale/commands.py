"""Times commands on an index of the invented year: crawls, backfills, takedowns and the check of health."""

import os
import re
import subprocess
import sys
import time
from collections.abc import Generator
from contextlib import ExitStack, closing
from datetime import datetime
from pathlib import Path
from socket import send_fds, socketpair
from tempfile import TemporaryDirectory, TemporaryFile
from uuid import uuid4

from aggregator.crawl.schedule.forking import ForkedCommand
from aggregator.index import open_index
from aggregator.model import Story
from benchmarks.backfill import ALLOCATOR_VARIABLES
from benchmarks.corpus import STORIES_PER_DAY, time_of
from benchmarks.resources import ResourceUsage, measure_command
from benchmarks.scale.news import FIRST_LIVE_STORY, YearCorpus, next_number
from tests.support.archive_site import ArchiveSite, Post
from tests.support.project import ROOT, Project

BACKFILL_PAGES, BACKFILL_PAGES_PER_DAY = 200, 20
CRAWL_TIMEOUT_S = 600
PROGRAM = """import runpy, time_machine
with time_machine.travel({now}):
    runpy.run_module("{module}", run_name="__main__")
"""


class FurtherSite:
    """A new site on loopback, in a project that knows the invented people. Its clock is at the index's next story."""

    def __init__(self, address: str, stack: ExitStack) -> None:
        self.name = f"outlet{uuid4().hex[:8]}"  # a kept index remembers the sites of earlier runs
        self._news = YearCorpus()
        with closing(open_index(address)) as index:
            self._first_number = next_number(index)
        self._site = stack.enter_context(ArchiveSite())
        self._project = Project(Path(stack.enter_context(TemporaryDirectory())), self._site.address)
        self._people_file = self._news.write_people(self._project.folder)
        self._environment = self._project.environment(
            CONTACT="desk@paper.example",
            INDEX=address,
            PEOPLE_FILE=str(self._people_file),
            DIGEST_DIR=str(self._project.folder / "digests"),
        )
        self._environment |= ALLOCATOR_VARIABLES
        self._environment["PYTHONDONTWRITEBYTECODE"] = ""  # otherwise each command may compile all modules again

    def time_crawls(self, count: int) -> Generator[float]:
        """Yield the seconds of each crawl of one new story, in a process that the scheduler's fork server starts."""
        self._project.add_site(self.name, feeds=(self._site.url("/feed"),))
        command = self._python_command("aggregator.crawl.schedule.fork_server", time_of(self._first_number + count))
        command += [str(self._people_file), "aggregator.index.elastic.index"]
        requests, server_end = socketpair()
        environment = os.environ | self._environment
        with server_end, subprocess.Popen(command, stdin=server_end.fileno(), env=environment, cwd=ROOT), requests:
            for story in self._news.stories(count, self._first_number):
                self._site.put_feed("/feed", [self._publish(story)])
                connection, job_end = socketpair()
                with job_end, TemporaryFile() as output:
                    started_s = time.perf_counter()
                    send_fds(requests, [b"\n"], [job_end.fileno(), output.fileno()])
                    ForkedCommand(connection, ["crawl", "--format", "json"]).wait(CRAWL_TIMEOUT_S)
                    elapsed_s = time.perf_counter() - started_s
                    output.seek(0)
                    _require_output("crawl", output.read().decode(), '"new": 1,')
                yield elapsed_s

    def backfill(self) -> ResourceUsage:
        """Fetch the site's own reports on the events of the last days of history. A further call adds others."""
        step = STORIES_PER_DAY // BACKFILL_PAGES_PER_DAY
        earlier_calls = len(self._site.posts) // BACKFILL_PAGES
        numbers = range(FIRST_LIVE_STORY - step * BACKFILL_PAGES + earlier_calls, FIRST_LIVE_STORY, step)
        for story in self._news.retell(numbers, f"{self.name} {earlier_calls}"):
            self._publish(story)
        self._project.add_site(self.name, sitemaps=(self._site.put_sitemap("/sitemap.xml", self._site.posts),))
        return self.run("crawl", "--since", "2000-01-01", "--format", "json", expected=f'"new": {BACKFILL_PAGES},')

    def forget_story(self) -> ResourceUsage:
        """Take down the first story that the site has published."""
        return self.run("forget", self._site.url(self._site.posts[0].path), "--yes", expected="deleted: 1 story")

    def forget_others(self) -> ResourceUsage:
        """Take down the site, after `forget_story`."""
        return self.run("forget", self.name, "--yes", expected=f"deleted: {len(self._site.posts) - 1} stories")

    def run(self, *arguments: str, expected: str) -> ResourceUsage:
        """Run a command in a new process. Raises RuntimeError unless it prints the expected pattern."""
        command = self._python_command("aggregator", time_of(self._first_number))
        usage = measure_command([*command, *arguments], self._environment, ROOT)
        _require_output(arguments[0], usage.output, expected)
        return usage

    def _python_command(self, module: str, now: datetime) -> list[str]:
        return [sys.executable, "-c", PROGRAM.format(now=now.timestamp(), module=module)]

    def _publish(self, story: Story) -> Post:
        post = Post(f"/news/the-story-{story.id}", story.title, story.time)
        self._site.put(post.path, _render(story))
        self._site.posts.append(post)
        return post


def _require_output(command: str, output: str, expected: str) -> None:
    if not re.search(expected, output):
        raise RuntimeError(f"`aggregator {command}` did not print {expected!r}, but:\n{output[-3000:]}")


def _render(story: Story) -> str:
    paragraphs = "".join(f"<p>{paragraph}</p>" for paragraph in story.body.split("\n\n"))
    return (
        f'<html lang="en"><head><title>{story.title}</title><meta property="og:type" content="article">'
        f'<meta property="article:published_time" content="{story.time.isoformat()}"></head>'
        f"<body><article><h1>{story.title}</h1>{paragraphs}</article></body></html>"
    )
