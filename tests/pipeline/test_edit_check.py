"""A story counts as edited only if the same stages extract different texts from its two pages."""

import asyncio
import shutil
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import time_machine

from aggregator.archive.compaction import compact
from aggregator.archive.runs import ArchiveWriter
from aggregator.index import Index
from aggregator.model import Page, Story
from aggregator.pipeline.edit_check import EditChecker
from aggregator.pipeline.item import Item
from aggregator.revisions.marks import story_marks
from settings import READ_STAGES
from tests.exchange import STORY
from tests.index.stories import story
from tests.pipeline.house import House
from tests.spiders.paper import Paper

URL = "https://news.example/boat"
START = datetime(2026, 11, 5, 10, tzinfo=UTC)
SOLD, BOUGHT = "Mara Quill sold a boat.", "Mara Quill bought 2 boats."


def with_footer(text: str) -> str:
    return f"{text} Follow Daily Tattle for 10 more stories."


class Reader:
    """Stands in for the worker pool. extract: turns the text of a page into the body of its story."""

    def __init__(self, extract: Callable[[str], str]) -> None:
        self._extract = extract

    async def read(self, page: Page) -> Story:
        return with_body(
            story("boat", "A boat", fetched=page.fetched, first_seen=page.fetched),
            self._extract(page.body.decode()),
        )


def with_body(extracted: Story, body: str) -> Story:
    return replace(extracted, body=body, text_hash=body)


class Project:
    """An index and an archive, into which each call is one run."""

    def __init__(self, index: Index, archive: Path) -> None:
        self.index = index
        self.archive = archive
        self.pages: list[Page] = []

    def crawl(self, text: str, extract: Callable[[str], str] = str, pipeline: Callable[[str], str] = str) -> Story:
        page = Page(URL, text.encode(), "tattle", START + timedelta(hours=len(self.pages)))
        with time_machine.travel(page.fetched, tick=False), ArchiveWriter(self.archive) as writer:
            writer.write(replace(page, url="https://news.example/other", body=b"Otto Vane cooks."))
            writer.write(page)
        self.pages.append(page)
        return self.replay([page], extract, pipeline)

    def replay(
        self, pages: list[Page], extract: Callable[[str], str] = str, pipeline: Callable[[str], str] = str
    ) -> Story:
        reader = Reader(extract)
        checker = EditChecker(self.index, reader, self.archive)

        async def process(page: Page) -> None:
            extracted = await reader.read(page)
            item = replace(Item.of(page), story=with_body(extracted, pipeline(extracted.body)))
            self.index.put([await checker.check(item)])

        async def process_all() -> None:
            await asyncio.gather(*map(process, pages))

        asyncio.run(process_all())
        return self.index.get(["boat"])[0]

    def add_false_mark(self) -> None:
        """What an earlier release stored when its extraction changed between two fetches of one page."""
        self.crawl(SOLD, with_footer)
        stored = self.crawl(SOLD, with_footer)
        (marked,) = self.index.put([with_body(stored, SOLD)])
        assert list(story_marks(marked)) == ["silent"]


@pytest.fixture
def project(index: Index, tmp_path: Path) -> Project:
    return Project(index, tmp_path / "archive")


def texts(stored: Story) -> list[str]:
    return [version.body for version in (*stored.revisions, stored)]


def test_a_changed_extraction_replaces_the_text_without_an_edit(project: Project) -> None:
    project.crawl(SOLD, with_footer)
    project.crawl(SOLD, with_footer)
    stored = project.crawl(SOLD)
    assert texts(stored) == [SOLD]
    assert stored.edits == ()


def test_a_real_edit_during_an_upgrade_shows_only_what_the_outlet_changed(project: Project) -> None:
    project.crawl(SOLD, with_footer)
    stored = project.crawl(BOUGHT)
    assert texts(stored) == [SOLD, BOUGHT]
    assert list(story_marks(stored)) == ["silent"]


def test_an_earlier_real_edit_survives_an_upgrade(project: Project) -> None:
    project.crawl(SOLD, with_footer)
    project.crawl(BOUGHT, with_footer)
    assert texts(project.crawl(BOUGHT)) == [SOLD, BOUGHT]


def test_the_older_page_is_found_in_a_compacted_archive(project: Project) -> None:
    project.crawl(SOLD)
    project.crawl(BOUGHT)
    compact(project.archive, START + timedelta(days=5))
    assert texts(project.crawl(SOLD)) == [SOLD, BOUGHT, SOLD]


def test_without_the_older_page_no_edit_is_claimed(project: Project) -> None:
    project.crawl(SOLD)
    shutil.rmtree(project.archive)
    assert texts(project.crawl(BOUGHT)) == [BOUGHT]


def test_a_crawl_keeps_an_earlier_edit_whose_pages_are_gone(project: Project) -> None:
    project.crawl(SOLD)
    project.crawl(BOUGHT)
    shutil.rmtree(project.archive)
    assert texts(project.crawl(BOUGHT, with_footer)) == [SOLD, with_footer(BOUGHT)]


def test_a_teaser_does_not_replace_a_text_whose_page_is_gone(project: Project) -> None:
    project.crawl(SOLD * 40)
    shutil.rmtree(project.archive)
    assert texts(project.crawl(SOLD)) == [SOLD * 40]


@pytest.mark.parametrize(("before", "after"), [(str, with_footer), (with_footer, str), (str.upper, with_footer)])
def test_a_changed_item_pipeline_is_no_edit(project: Project, before: Callable, after: Callable) -> None:
    project.crawl(SOLD, pipeline=before)
    assert texts(project.crawl(SOLD, pipeline=after)) == [after(SOLD)]


def test_a_real_edit_is_found_behind_an_item_pipeline(project: Project) -> None:
    project.crawl(SOLD, pipeline=with_footer)
    assert texts(project.crawl(BOUGHT, pipeline=with_footer)) == [with_footer(SOLD), with_footer(BOUGHT)]


@pytest.mark.parametrize("replayed", [[0, 1], [1, 0], [0], [1]])
def test_a_replay_removes_a_false_mark(project: Project, replayed: list[int]) -> None:
    project.add_false_mark()
    assert texts(project.replay([project.pages[number] for number in replayed])) == [SOLD]


def test_a_replay_removes_a_false_mark_whose_older_page_is_gone(project: Project) -> None:
    project.add_false_mark()
    min(project.archive.glob("done/*")).unlink()
    assert texts(project.replay(project.pages[1:])) == [SOLD]


@pytest.mark.parametrize("step", [1, -1])
def test_a_replay_with_other_stages_keeps_a_real_edit(project: Project, step: int) -> None:
    for text in (SOLD, SOLD, BOUGHT, BOUGHT):
        project.crawl(text, with_footer)
    assert texts(project.replay(project.pages[::step])) == [SOLD, BOUGHT]


def test_replaying_an_older_page_does_not_undo_an_edit_whose_page_is_gone(project: Project) -> None:
    project.crawl(SOLD)
    project.crawl(BOUGHT)
    max(project.archive.glob("done/*")).unlink()
    assert texts(project.replay(project.pages[:1])) == [SOLD, BOUGHT]


STAGE = """
from dataclasses import replace

from aggregator.stage import ReadStage


class Shout(ReadStage):
    def process(self, reading):
        return replace(reading.story, title="BREAKING: " + reading.story.title, text_hash="shouted")
"""


def test_a_crawl_with_a_new_stage_does_not_accuse_the_outlet(house: House, paper: Paper) -> None:
    url = paper.url("/story/island")
    paper.put("/story/island", STORY, has_validators=False)
    house.site("daily", feeds=(paper.feed("/feed", "/story/island"),))
    house.crawl()
    (house.folder / "shout.py").write_text(STAGE)
    house.make_due(url)
    counts = house.crawl(READ_STAGES=",".join((*READ_STAGES, "shout.Shout"))).account["daily"]
    stored = house.stories()[url]
    assert stored.title.startswith("BREAKING: ")
    assert stored.revision == 1
    assert counts["changed"] == 0
