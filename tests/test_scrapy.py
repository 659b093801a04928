"""Scrapy's commands and settings work in a user's project, with the checkout installed in editable mode."""

import csv
import json
import os
import pty
import signal
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree
import zipfile
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import closing, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from hatchling.build import build_editable

from aggregator.crawl.schedule.crawl_leases import CrawlLeases
from aggregator.crawl.schedule.job import crawl_job_name
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.demo.outlets import DemoOutlets
from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from aggregator.model import Page, Story
from aggregator.pipeline.archive.runs import ArchiveWriter
from tests.support import forked
from tests.support.articles import make_article_html
from tests.support.demo_client import YESTERDAY_NOON
from tests.support.virtualenv import VirtualEnv
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parent.parent
SPIDERS = '''"""A user's spiders."""

import scrapy

from aggregator.spiders.base import NewsSpider


class Glimmer(NewsSpider):
    """An invented outlet."""

    name = "glimmer"
    feeds = ("{glimmer}",)


class Few(Glimmer):
    """The same outlet, limited to three stories."""

    name = "few"
    custom_settings = {{"MAX_STORIES_PER_CRAWL": 3}}


class Plain(scrapy.Spider):
    """An ordinary Scrapy spider."""

    name = "plain"
    start_urls = ["{glimmer}"]

    def parse(self, response):
        yield {{"title": "a feed", "tags": ["one", "two"]}}
'''
STAMP = """
from dataclasses import replace

from aggregator.stage import ReadStage


class Stamp(ReadStage):
    def process(self, reading):
        return replace(reading.story, title="From the egg")
"""


@pytest.fixture(scope="module")
def outlets() -> Iterator[DemoOutlets]:
    """The demo's outlets."""
    with DemoOutlets(YESTERDAY_NOON) as outlets:
        yield outlets


class UserProject:
    """A user's project beside an installed checkout."""

    def __init__(self, folder: Path, environment: VirtualEnv, outlets: DemoOutlets) -> None:
        self.folder, self.outlets, self._environment = folder, outlets, environment
        self._settings = {
            "ALLOWED_PRIVATE_HOSTS": outlets.addresses["glimmer"],
            "DOWNLOAD_DELAY": "0",
            "AUTOTHROTTLE_ENABLED": "no",
            "READ_PROCESSES": "1",
        }

    def run(self, *command: str, index: str = "index", **settings: str) -> str:
        """Run a command of the virtual environment in the project's folder, and return its output."""
        values = self._settings | {"INDEX": f"embedded:{index}"} | settings
        return self._environment.run(*command, cwd=self.folder, **values)

    def scrapy(self, *arguments: str, index: str = "index", **settings: str) -> str:
        """Run Scrapy in a forked process, which is faster than `run`, and return its output."""
        result = forked.run(arguments, self.folder, self.variables(index, settings), program="scrapy")
        assert result.returncode == 0, result.stderr
        return result.stdout

    def finish(self, program, *arguments, index, **settings):
        """Run `scrapy` or `aggregator` in a forked process, and return its result, whatever its exit status."""
        return forked.run(arguments, self.folder, self.variables(index, settings), program=program)

    def read_terminal(self, program, *arguments, index):
        """Run a command whose stderr is a terminal, and return the lines that it printed there."""
        reading_end, writing_end = pty.openpty()
        with open(writing_end, "wb") as terminal, open(os.devnull, "wb") as devnull:
            variables = self.variables(index, {})
            process = forked.ForkedProcess(arguments, self.folder, variables, devnull, terminal, program=program)
            process.wait(WAIT_LIMIT_S)
            os.set_blocking(reading_end, False)
            output = b""
            with suppress(BlockingIOError):
                while True:
                    output += os.read(reading_end, 4096)
        os.close(reading_end)
        return output.decode().splitlines()

    def start(self, *arguments: str, index: str, **settings: str) -> forked.ForkedProcess:
        """Start Scrapy in the background."""
        with open(os.devnull, "wb") as devnull:
            variables = self.variables(index, settings)
            return forked.ForkedProcess(arguments, self.folder, variables, devnull, devnull, program="scrapy")

    def variables(self, index: str, settings: Mapping[str, str]) -> dict[str, str]:
        values = self._settings | {"INDEX": f"embedded:{index}"} | settings
        inherited = {
            name: value for name, value in os.environ.items() if not name.startswith(("AGGREGATOR_", "SCRAPY_"))
        }
        return inherited | {f"AGGREGATOR_{name}": value for name, value in values.items()}

    def stories(self, index: str) -> dict[str, Story]:
        """Return the stories in an index of the project, by id."""
        with closing(open_index(f"embedded:{self.folder / index}")) as project_index:
            return {story.id: story for story in project_index.scan(Everything())}


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory, outlets: DemoOutlets) -> UserProject:
    """A new project with three custom spiders."""
    folder, environment = tmp_path_factory.mktemp("own"), VirtualEnv(tmp_path_factory.mktemp("environment") / "venv")
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(ROOT)
        wheel = build_editable(str(folder))
    environment.install(str(folder / wheel))
    (folder / wheel).unlink()
    environment.run("aggregator", "init", str(folder), cwd=ROOT)
    source = SPIDERS.format(glimmer=outlets.url("glimmer", "/feed/"))
    (folder / "spiders" / "mine.py").write_text(source, encoding="utf-8")
    return UserProject(folder, environment, outlets)


def test_scrapy_finds_the_spiders_of_the_project_and_not_the_settings_of_the_checkout(project: UserProject) -> None:
    assert {"glimmer", "few", "plain", "tmz"} <= set(project.run("scrapy", "list").split())


def test_whole_stories_are_exported_as_json_lines_csv_and_xml(project: UserProject) -> None:
    files = [part for kind in ("jsonl", "csv", "xml") for part in ("-O", f"stories.{kind}")]
    project.run("scrapy", "crawl", "glimmer", *files, index="exported")
    stored = project.stories("exported")
    assert len(stored) == 10
    lines = [json.loads(line) for line in (project.folder / "stories.jsonl").read_text(encoding="utf-8").splitlines()]
    with (project.folder / "stories.csv").open(encoding="utf-8", newline="") as file:
        rows = list(csv.DictReader(file))
    elements = ElementTree.parse(project.folder / "stories.xml").getroot()
    xml_items: list[dict[str, Any]] = [{field.tag: field.text for field in element} for element in elements]
    for exported in (lines, rows, xml_items):
        assert {item["id"]: item["body"] for item in exported} == {id: story.body for id, story in stored.items()}
    assert "Odessa Quill" in "".join(row["people"] for row in rows)


@pytest.mark.parametrize("command", ["scrapy", "aggregator"])
def test_a_spider_setting_overrides_the_project_setting(project: UserProject, command: str) -> None:
    project.run(command, "crawl", "few", index=command)
    assert len(project.stories(command)) == 3


def test_items_of_a_plain_spider_are_exported_unchanged(project: UserProject) -> None:
    project.scrapy("crawl", "plain", "-O", "plain.jsonl", index="plain")
    assert json.loads((project.folder / "plain.jsonl").read_text()) == {"title": "a feed", "tags": ["one", "two"]}


def test_a_crawl_with_a_jobdir_that_was_stopped_resumes_without_loss(project: UserProject) -> None:
    command = ("crawl", "glimmer", "-s", "JOBDIR=job", "-a", "max_age_days=400")
    before = len(project.outlets.requests("glimmer"))
    crawl = project.start(*command, index="job-index", DOWNLOAD_DELAY="0.4", ARCHIVE_DIR="job-archive")
    while not any(file.stat().st_size for file in project.folder.glob("job-archive/incoming/*")):
        assert crawl.poll() is None
        time.sleep(0.05)
    crawl.send_signal(signal.SIGINT)
    crawl.wait()
    assert 0 < len(project.stories("job-index")) < 10
    project.scrapy(*command, index="job-index", ARCHIVE_DIR="job-archive")
    assert len(project.stories("job-index")) == 10
    request_counts = Counter(request.path for request in project.outlets.requests("glimmer")[before:])
    assert max(times for path, times in request_counts.items() if path.startswith("/celebrity/")) == 1


def test_scrapy_shell_and_parse_work_and_store_nothing(project: UserProject) -> None:
    (page, *_) = (resource.path for resource in project.outlets.resources("glimmer") if "odessa-quill" in resource.path)
    url = project.outlets.url("glimmer", page)
    output = project.scrapy("shell", url, "-c", "f\"{response.status} {response.css('h1::text').get()}\"")
    assert output.startswith("200 ")
    assert "Odessa Quill" in output
    result = project.finish("scrapy", "parse", "--nocolour", "--spider", "glimmer", url, index="parsed")
    assert result.returncode == 0
    assert "'site': 'glimmer'" in result.stdout
    assert "Deprecat" not in result.stderr
    assert not project.stories("parsed")


def test_cached_pages_are_not_requested_again(project: UserProject) -> None:
    for index in ("first", "second"):
        before = len(project.outlets.requests("glimmer"))
        project.scrapy("crawl", "few", "-s", "HTTPCACHE_ENABLED=1", index=index)
        assert len(project.stories(index)) == 3
    assert len(project.outlets.requests("glimmer")) == before


def write_documented_spider(project):
    """Write the plain spider of docs/scrapy.md, and return the URL that it fetches."""
    document = (ROOT / "docs" / "scrapy.md").read_text(encoding="utf-8")
    (source,) = (block.split("```")[0] for block in document.split("```python\n") if "class Clippings" in block)
    page = next(resource.path for resource in project.outlets.resources("glimmer") if "odessa-quill" in resource.path)
    url = project.outlets.url("glimmer", page)
    file = project.folder / "spiders" / "clippings.py"
    file.write_text(source.replace("https://news.example/celebrity/wedding/", url), encoding="utf-8")
    return url


def test_a_plain_spider_can_send_a_page_to_the_index(project: UserProject) -> None:
    url = write_documented_spider(project)
    project.scrapy("crawl", "clippings", index="clippings")
    assert [story.url for story in project.stories("clippings").values()] == [url]


def test_a_scheduled_plain_spider_is_counted_and_is_not_due_again_at_once(project):
    write_documented_spider(project)
    command = ("aggregator", "crawl", "--due", "--format", "json", "clippings", "plain")
    first = project.finish(*command, index="due")
    assert first.returncode == 0, first.stderr
    counts = json.loads(first.stdout)["clippings"]
    assert [counts[name] for name in ("discovered", "fetched", "new", "pending", "unasked")] == [1, 1, 1, 0, 0]
    assert json.loads(project.finish(*command, index="due").stdout) == {}


def test_a_plain_spider_that_closes_itself_has_finished(project):
    assert project.finish("aggregator", "crawl", "plain", index="closed", CLOSESPIDER_ITEMCOUNT="1").returncode == 0
    with closing(open_index(f"embedded:{project.folder / 'closed'}")) as index:
        record = JobHistory(index).get(crawl_job_name("plain"))
    assert record.ended is not None
    assert record.failures == 0


def test_a_plain_spider_that_another_process_is_crawling_leaves_its_export_alone(project):
    export = project.folder / "held.jsonl"
    export.write_text("being written\n")
    feeds = json.dumps({str(export): {"format": "jsonl", "overwrite": True}})
    with closing(open_index(f"embedded:{project.folder / 'held'}")) as index:
        leases = CrawlLeases(index, on_lost=print)
        leases.start_site("plain")
        result = project.finish("aggregator", "crawl", "plain", index="held", FEEDS=feeds)
        leases.close()
    assert result.returncode == 0, result.stderr
    assert "skipped" in result.stderr
    assert export.read_text() == "being written\n"


def test_a_generated_spider_is_listed_and_a_crawl_says_that_it_yields_nothing(project):
    project.scrapy("genspider", "quay", project.outlets.url("glimmer", "/feed/"))
    assert "quay" in project.scrapy("list").split()
    result = project.finish("aggregator", "crawl", "quay", index="generated")
    assert result.returncode == 3
    assert "quay: its spider yielded no item" in result.stderr


def test_a_second_export_says_why_it_is_empty(project):
    command = ("scrapy", "crawl", "glimmer", "-O", "twice.jsonl")
    assert "aggregator export" not in project.finish(*command, index="twice").stderr
    second = project.finish(*command, index="twice")
    assert (project.folder / "twice.jsonl").read_text() == ""
    assert "exported 0 stories, because it fetched only those that are new" in second.stderr
    assert "`aggregator export --site glimmer --out FILE`" in second.stderr


def test_scrapy_crawl_ends_with_a_summary_only_on_a_terminal(project):
    *_, last_line = project.read_terminal("scrapy", "crawl", "few", index="terminal")
    assert last_line.startswith("few: ")
    assert last_line.endswith(" discovered, 0 not due, 3 fetched, 3 new, 0 changed, 0 failed")
    *_, last_line = project.read_terminal("scrapy", "crawl", "plain", index="terminal")
    assert last_line == "plain: 1 item passed through the pipelines, and no page was indexed"
    assert "discovered" not in project.finish("scrapy", "crawl", "few", index="terminal").stderr


def test_the_log_of_a_failing_pipeline_has_one_traceback_and_no_page(project):
    source = 'class Moody:\n    def process_item(self, item):\n        return item["mood"]\n'
    (project.folder / "pipelines" / "moody.py").write_text(source, encoding="utf-8")
    pipelines = json.dumps({"pipelines.read.Read": 200, "pipelines.moody.Moody": 250})
    command = ("scrapy", "crawl", "few", "-L", "INFO")
    log = project.finish(*command, index="moody", ITEM_PIPELINES=pipelines, ARCHIVE_DIR="moody-archive").stderr
    assert log.count("Traceback") == 1
    assert log.count("quarantined a page: the pipeline pipelines.moody.Moody failed (KeyError: 'mood')") == 3
    assert "<html" not in log


def test_a_scheduled_crawl_fails_if_a_pipeline_forgets_to_return_its_items(project):
    source = "class Forgetful:\n    def process_item(self, item):\n        pass\n"
    (project.folder / "pipelines" / "forgetful.py").write_text(source, encoding="utf-8")
    pipelines = json.dumps({"pipelines.read.Read": 200, "pipelines.forgetful.Forgetful": 250})
    settings = {"ITEM_PIPELINES": pipelines, "ARCHIVE_DIR": "forgetful-archive"}
    result = project.finish("aggregator", "crawl", "--due", "few", index="forgetful", **settings)
    assert result.returncode == 3
    assert "few: the pipeline pipelines.forgetful.Forgetful failed on 3 pages" in result.stderr
    health = project.finish("aggregator", "health", index="forgetful", ARCHIVE_DIR="forgetful-archive")
    assert "a pipeline failed on them" in health.stdout

    project.finish("aggregator", "quarantine", "replay", index="forgetful", ARCHIVE_DIR="forgetful-archive")
    assert len(project.stories("forgetful")) == 3
    assert "quarantine" not in project.finish("aggregator", "health", index="forgetful").stdout


def test_a_scheduled_crawl_fails_if_a_pipeline_keeps_out_the_pages_of_an_interrupted_run(project):
    source = 'class Vague:\n    def process_item(self, item):\n        item["published"] = "x"\n        return item\n'
    (project.folder / "pipelines" / "vague.py").write_text(source, encoding="utf-8")
    command = ("aggregator", "crawl", "--due", "plain")
    assert project.finish(*command, index="vague", ARCHIVE_DIR="vague-archive").returncode == 0
    writer = ArchiveWriter(project.folder / "vague-archive")
    writer.write(Page("https://news.example/bakery", make_article_html("A bakery").encode(), "few", datetime.now(UTC)))
    writer.close(is_done=False)
    pipelines = json.dumps({"pipelines.read.Read": 200, "pipelines.vague.Vague": 250, "pipelines.index.Index": 300})
    result = project.finish(*command, index="vague", ARCHIVE_DIR="vague-archive", ITEM_PIPELINES=pipelines)
    assert result.returncode == 3
    assert "few: the pipeline pipelines.vague.Vague failed on 1 page" in result.stderr


def test_the_workers_use_the_stages_of_an_egg_as_on_scrapyd(project, tmp_path):
    egg = tmp_path / "1.egg"
    with zipfile.ZipFile(egg, "w") as archive:
        for package in ("settings", "pipelines", "spiders"):
            for file in (project.folder / package).glob("*.py"):
                archive.write(file, file.relative_to(project.folder))
        archive.writestr("pipelines/stamp.py", STAMP)
    stages = "pipelines.extract.Extract,pipelines.stamp.Stamp"
    variables = project.variables("from-egg", {"INDEX": f"embedded:{project.folder}/from-egg", "READ_STAGES": stages})
    variables["AGGREGATOR_ARCHIVE_DIR"] = str(tmp_path / "archive")
    variables["SCRAPY_SETTINGS_MODULE"] = "settings"
    runner = f"import sys, scrapy.cmdline; sys.path.insert(0, {str(egg)!r}); scrapy.cmdline.execute()"  # as Scrapyd's
    command = [sys.executable, "-c", runner, "crawl", "few"]
    subprocess.run(command, cwd=tmp_path, env=variables, check=True, timeout=WAIT_LIMIT_S)
    assert [story.title for story in project.stories("from-egg").values()] == ["From the egg"] * 3
