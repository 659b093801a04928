"""A story counts as edited only if the same stages extract different texts from its two pages."""

import asyncio
import shutil
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest
import time_machine

from aggregator.index import Index
from aggregator.model import Page, Story
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.runs import ArchiveWriter
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.rechecks.edit_check import EditChecker
from aggregator.revisions.marks import story_marks
from settings import READ_STAGES
from tests.support.exchange import STORY_HTML
from tests.support.mock_site import MockResponse, MockSite
from tests.support.project import Project
from tests.support.stories import make_story

URL = "https://news.example/boat"
START = datetime(2026, 11, 5, 10, tzinfo=UTC)
SOLD, BOUGHT = "Mara Quill sold a boat.", "Mara Quill bought 2 boats."


def with_footer(text: str) -> str:
    return f"{text} Follow Daily Tattle for 10 more stories."


class FakeReader:
    """Stands in for the worker pool. extract: turns the text of a page into the body of its story."""

    def __init__(self, extract: Callable[[str], str]) -> None:
        self._extract = extract

    async def read(self, page: Page) -> Story:
        return with_body(
            make_story("boat", "A boat", fetched=page.fetched, first_seen=page.fetched),
            self._extract(page.body.decode()),
        )

    async def prints_deleted_text(self, page: Page, earlier_body: str, body: str) -> bool:
        return False  # these pages print nothing but their text


def with_body(extracted: Story, body: str) -> Story:
    return replace(extracted, body=body, text_hash=body)


class Scenario:
    """An index and an archive. Each call of `crawl` or `replay` is one run."""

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
        reader = FakeReader(extract)
        checker = EditChecker(self.index, reader, self.archive, lambda story, topics: None)

        async def process(page: Page) -> None:
            extracted = await reader.read(page)
            item = replace(Item.of(page), story=with_body(extracted, pipeline(extracted.body)))
            self.index.put([await checker.check(item)])

        async def process_all() -> None:
            await asyncio.gather(*map(process, pages))

        asyncio.run(process_all())
        return self.index.get(["boat"])[0]

    def add_false_mark(self) -> None:
        """Store the false edit that an earlier release recorded when extraction changed between two fetches."""
        self.crawl(SOLD, with_footer)
        stored = self.crawl(SOLD, with_footer)
        (marked,) = self.index.put([with_body(stored, SOLD)])
        assert list(story_marks(marked)) == ["silent"]


@pytest.fixture
def scenario(index: Index, tmp_path: Path) -> Scenario:
    return Scenario(index, tmp_path / "archive")


def list_texts(stored: Story) -> list[str]:
    return [version.body for version in (*stored.revisions, stored)]


def list_kinds(stored: Story) -> list[str]:
    return [edit.kind for edit in stored.edits]


def test_a_changed_extraction_replaces_the_text_without_an_edit(scenario: Scenario) -> None:
    scenario.crawl(SOLD, with_footer)
    scenario.crawl(SOLD, with_footer)
    stored = scenario.crawl(SOLD)
    assert list_texts(stored) == [SOLD]
    assert stored.edits == ()


def test_a_real_edit_during_an_upgrade_shows_only_the_outlets_changes(scenario: Scenario) -> None:
    scenario.crawl(SOLD, with_footer)
    stored = scenario.crawl(BOUGHT)
    assert list_texts(stored) == [SOLD, BOUGHT]
    assert list(story_marks(stored)) == ["silent"]


def test_an_earlier_real_edit_survives_an_upgrade(scenario: Scenario) -> None:
    scenario.crawl(SOLD, with_footer)
    scenario.crawl(BOUGHT, with_footer)
    assert list_texts(scenario.crawl(BOUGHT)) == [SOLD, BOUGHT]


@pytest.mark.parametrize("pack", [False, True])
def test_the_older_page_is_found_in_a_compacted_archive(scenario: Scenario, pack: bool) -> None:
    scenario.crawl(SOLD)
    scenario.crawl(BOUGHT)
    compact(scenario.archive, START + timedelta(days=5), pack=pack)
    stored = scenario.crawl(SOLD)
    assert list_texts(stored) == [SOLD, BOUGHT, SOLD]
    assert "unverified" not in list_kinds(stored)


def test_without_the_older_page_its_text_is_kept_but_no_silent_edit_is_claimed(scenario: Scenario) -> None:
    scenario.crawl(SOLD)
    shutil.rmtree(scenario.archive)
    for stored in (scenario.crawl(BOUGHT), scenario.crawl(BOUGHT), scenario.replay(scenario.pages[1:])):
        assert list_texts(stored) == [SOLD, BOUGHT]
        assert list_kinds(stored) == ["unverified"]
        assert list(story_marks(stored)) == []


@pytest.mark.parametrize(("later", "kinds"), [(BOUGHT, ["silent"]), (SOLD, [])])
@pytest.mark.parametrize("page_numbers", [[0, 1], [0], [1]])
def test_a_replay_decides_an_unverified_edit_when_the_older_page_is_back(
    scenario: Scenario, tmp_path: Path, later: str, kinds: list[str], page_numbers: list[int]
) -> None:
    scenario.crawl(SOLD, with_footer)
    scenario.archive.rename(tmp_path / "elsewhere")
    assert list_kinds(scenario.crawl(later)) == ["unverified"]
    shutil.copytree(tmp_path / "elsewhere", scenario.archive, dirs_exist_ok=True)
    assert list_kinds(scenario.replay([scenario.pages[number] for number in page_numbers])) == kinds


def test_a_crawl_keeps_an_earlier_edit_whose_pages_are_gone(scenario: Scenario) -> None:
    scenario.crawl(SOLD)
    scenario.crawl(BOUGHT)
    shutil.rmtree(scenario.archive)
    stored = scenario.crawl(BOUGHT, with_footer)
    assert list_texts(stored) == [SOLD, BOUGHT, with_footer(BOUGHT)]
    assert list_kinds(stored) == ["silent", "unverified"]


def test_a_teaser_does_not_replace_a_text_whose_page_is_gone(scenario: Scenario) -> None:
    scenario.crawl(SOLD * 40)
    shutil.rmtree(scenario.archive)
    assert list_texts(scenario.crawl(SOLD)) == [SOLD * 40]


@pytest.mark.parametrize(("before", "after"), [(str, with_footer), (with_footer, str), (str.upper, with_footer)])
def test_a_changed_item_pipeline_is_not_an_edit(scenario: Scenario, before: Callable, after: Callable) -> None:
    scenario.crawl(SOLD, pipeline=before)
    assert list_texts(scenario.crawl(SOLD, pipeline=after)) == [after(SOLD)]


def test_a_real_edit_is_found_behind_an_item_pipeline(scenario: Scenario) -> None:
    scenario.crawl(SOLD, pipeline=with_footer)
    assert list_texts(scenario.crawl(BOUGHT, pipeline=with_footer)) == [with_footer(SOLD), with_footer(BOUGHT)]


@pytest.mark.parametrize("page_numbers", [[0, 1], [1, 0], [0], [1]])
def test_a_replay_removes_a_false_mark(scenario: Scenario, page_numbers: list[int]) -> None:
    scenario.add_false_mark()
    assert list_texts(scenario.replay([scenario.pages[number] for number in page_numbers])) == [SOLD]


@pytest.mark.parametrize("extract", [str, with_footer])
@pytest.mark.parametrize("missing", [[0], [1], [0, 1]])
def test_a_replay_keeps_the_edits_whose_pages_are_gone(
    scenario: Scenario, extract: Callable, missing: list[int]
) -> None:
    texts = [SOLD, BOUGHT, "Otto Vane sank 3 boats."]
    for text in texts:
        scenario.crawl(text)
    files = sorted(scenario.archive.glob("done/*"))
    for number in missing:
        files[number].unlink()
    stored = scenario.replay([page for number, page in enumerate(scenario.pages) if number not in missing], extract)
    assert list_texts(stored) == [text if number in missing else extract(text) for number, text in enumerate(texts)]
    assert list_kinds(stored) == ["silent", "silent"]


@pytest.mark.parametrize(("extract", "kind"), [(str, "silent"), (with_footer, "unverified")])
def test_our_own_change_does_not_turn_a_minor_edit_into_a_mark(
    scenario: Scenario, extract: Callable, kind: str
) -> None:
    scenario.crawl(f"{SOLD * 30} It was blue.")
    assert scenario.crawl(f"{SOLD * 30} It was green.").edits[0].is_minor
    min(scenario.archive.glob("done/*")).unlink()
    for _ in range(2):
        stored = scenario.replay(scenario.pages[1:], extract)
        assert list_kinds(stored) == [kind]
        assert list(story_marks(stored)) == []


@pytest.mark.parametrize("step", [1, -1])
def test_a_replay_with_other_stages_keeps_a_real_edit(scenario: Scenario, step: int) -> None:
    for text in (SOLD, SOLD, BOUGHT, BOUGHT):
        scenario.crawl(text, with_footer)
    assert list_texts(scenario.replay(scenario.pages[::step])) == [SOLD, BOUGHT]


def test_replaying_an_older_page_does_not_undo_an_edit_whose_page_is_gone(scenario: Scenario) -> None:
    scenario.crawl(SOLD)
    scenario.crawl(BOUGHT)
    max(scenario.archive.glob("done/*")).unlink()
    assert list_texts(scenario.replay(scenario.pages[:1])) == [SOLD, BOUGHT]


def test_a_story_that_is_taken_to_be_new_is_not_looked_up_and_keeps_its_turn(tmp_path: Path) -> None:
    index = Mock(**{"get.return_value": [None]})
    checker = EditChecker(index, FakeReader(str), tmp_path, lambda story, topics: None)
    order = []

    async def check(id: str, assume_new: bool) -> None:
        item = replace(Item.of(Page(URL, b"", "tattle", START)), story=make_story(id))
        await checker.check(item, assume_new=assume_new)
        order.append(id)

    async def check_all() -> None:
        await asyncio.gather(check("known", False), check("new", True))
        await check("alone", True)

    asyncio.run(check_all())
    assert order == ["known", "new", "alone"]
    index.get.assert_called_once_with(["known"])


STAGE = """
from dataclasses import replace

from aggregator.stage import ReadStage


class Shout(ReadStage):
    def process(self, reading):
        return replace(reading.story, title="BREAKING: " + reading.story.title, text_hash="shouted")
"""


@pytest.mark.parametrize("is_in_page_log", [True, False])
def test_a_crawl_with_a_new_stage_records_no_edit(project: Project, site: MockSite, is_in_page_log: bool) -> None:
    url = site.url("/story/island")
    site.put("/story/island", STORY_HTML, has_validators=False)
    project.add_site("daily", feeds=(site.add_feed("/feed", "/story/island"),))
    project.crawl()
    (project.folder / "shout.py").write_text(STAGE)
    if is_in_page_log:
        project.make_due(url)
    else:
        site.responses["/story/short-link"] = MockResponse(b"", 301, {"Location": url})
        project.add_site("daily", feeds=(site.add_feed("/other-feed", "/story/short-link"),))
    counts = project.crawl(READ_STAGES=",".join((*READ_STAGES, "shout.Shout"))).stats["daily"]
    stored = project.stories()[url]
    assert stored.title.startswith("BREAKING: ")
    assert stored.revision == 1
    assert counts["changed"] == 0
