"""A recheck reuses the stored analysis only where analysing again would give the same story."""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Correction, Page, Story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.extraction.reuse import AnalysedStory, analysis_version
from aggregator.reading import Reading
from aggregator.revisions.corrections import with_corrections
from aggregator.stage import ReadStage
from settings import READ_STAGES
from tests.support.exchange import STORY_HTML
from tests.support.mock_site import MockSite
from tests.support.project import Project

FIRST_FETCH = datetime(2026, 11, 20, 10, tzinfo=UTC)
PAGE = Page("https://news.example/2026/11/20/bakery", STORY_HTML.encode(), "herald", FIRST_FETCH)
TEASER = '</article><aside><a href="/2026/11/21/boat">Otto Vane sells his boat</a></aside>'
NOTICE = "Correction: An earlier version of this story misstated her age."
CHANGES = {
    "body": ("two hundred", "three hundred"),
    "punctuation": ("on Friday.", "on Friday!"),
    "title": ("opens a bakery", "closes a bakery"),
    "author": ("Orrin Blythe", "Zelda Quarrymoor"),
    "date": ("2026-11-20T09:30", "2026-11-19T09:30"),
    "notice": ("</article>", f"<p>{NOTICE}</p></article>"),
    "notice outside the body": ("</article>", f'</article><aside class="correction">{NOTICE}</aside>'),
}
LOGGING_STAGE = """
from aggregator.stage import ReadStage


class Log(ReadStage):
    computes = ("keys",)

    def process(self, reading):
        with (self.config.archive_dir.parent / "analysed.txt").open("a") as file:
            file.write("x")
        return reading.story
"""
LABEL_PIPELINE = """
from itemadapter import ItemAdapter


class Label:
    def process_item(self, item):
        ItemAdapter(item)["publisher"] = f"fetched {item.page.fetched.timestamp()}"
        return item
"""


class CountingStage(ReadStage):
    computes = ("keys",)
    calls = 0

    def process(self, reading: Reading) -> Story:
        self.calls += 1
        return reading.story


class UndeclaredStage(CountingStage):
    """Like a user's subclass of a shipped stage."""


@pytest.fixture
def config(tmp_path: Path) -> Config:
    return Config.load().model_copy(update={"people_file": tmp_path / "people.toml"})


@pytest.fixture
def counter(config: Config) -> CountingStage:
    return CountingStage(config)


@pytest.fixture
def pipeline(config: Config, counter: CountingStage) -> ReadPipeline:
    return ReadPipeline([*ReadPipeline.of(config).stages, counter], "version 1")


def read_first(pipeline: ReadPipeline) -> AnalysedStory:
    reading = pipeline.read(PAGE)
    return AnalysedStory(reading.story, reading.analysis_checksum)


def make_rechecked_page(old: str = "</article>", new: str = TEASER) -> Page:
    return replace(PAGE, body=STORY_HTML.replace(old, new).encode(), fetched=FIRST_FETCH + timedelta(hours=1))


def test_a_recheck_with_new_teasers_skips_the_analysis(
    pipeline: ReadPipeline, counter: CountingStage, index: Index
) -> None:
    first = read_first(pipeline)
    index.put([first.story])
    [stored] = index.get([first.story.id])
    assert stored is not None
    story = pipeline.read(make_rechecked_page(), replace(first, story=stored)).story
    assert counter.calls == 1
    assert story == pipeline.read(make_rechecked_page()).story


@pytest.mark.parametrize("change", CHANGES)
def test_a_changed_story_is_analysed_again(pipeline: ReadPipeline, counter: CountingStage, change: str) -> None:
    page = make_rechecked_page(*CHANGES[change])
    story = pipeline.read(page, read_first(pipeline)).story
    assert counter.calls == 2
    assert story == pipeline.read(page).story


def test_stored_fields_that_were_edited_are_not_reused(pipeline: ReadPipeline) -> None:
    first = read_first(pipeline)
    edited = replace(first, story=replace(first.story, keys=(1,)))
    assert pipeline.read(make_rechecked_page(), edited).story.keys == first.story.keys


def test_a_correction_survives_a_reused_analysis(pipeline: ReadPipeline, counter: CountingStage, index: Index) -> None:
    first = read_first(pipeline)
    assert first.story.names
    correction = Correction("1", "remove-person", name=first.story.names[0].name)
    [corrected] = index.put([with_corrections(first.story, [correction])])
    [stored] = index.put([pipeline.read(make_rechecked_page(), replace(first, story=corrected)).story])
    assert counter.calls == 1
    assert stored.names == first.story.names[1:]
    assert stored.uncorrected == corrected.uncorrected


def test_another_version_analyses_again(pipeline: ReadPipeline, counter: CountingStage) -> None:
    ReadPipeline(pipeline.stages, "version 2").read(make_rechecked_page(), read_first(pipeline))
    assert counter.calls == 2


@pytest.mark.usefixtures("small_gazetteer")
def test_a_new_person_is_tagged_at_the_next_recheck(config: Config) -> None:
    first = read_first(ReadPipeline.of(config))
    config.people_file.write_text('[[person]]\nname = "Wilma Castellane"\n')
    story = ReadPipeline.of(config).read(make_rechecked_page(), first).story
    assert [person.name for person in story.people] == ["Wilma Castellane"]


def test_the_version_depends_on_the_settings(config: Config) -> None:
    assert analysis_version(config, []) != analysis_version(config.model_copy(update={"duplicate_min_words": 9}), [])


@pytest.mark.parametrize("position", [1, 4, 8])
def test_a_stage_without_its_own_declaration_always_runs(config: Config, pipeline: ReadPipeline, position: int) -> None:
    undeclared_stage = UndeclaredStage(config)
    extended = ReadPipeline([*pipeline.stages[:position], undeclared_stage, *pipeline.stages[position:]], "version 1")
    extended.read(make_rechecked_page(), read_first(extended))
    assert undeclared_stage.calls == 2


def test_crawls_skip_a_stage_until_its_file_changes_and_always_run_pipelines(project: Project, site: MockSite) -> None:
    url = site.url("/story/bakery")
    site.put("/story/bakery", STORY_HTML, has_validators=False)
    project.add_site("daily", feeds=(site.add_feed("/feed", "/story/bakery"),))
    (project.folder / "log_stage.py").write_text(LOGGING_STAGE)
    (project.folder / "label.py").write_text(LABEL_PIPELINE)
    pipelines = {"pipelines.archive.Archive": 1, "pipelines.read.Read": 2, "label.Label": 3, "pipelines.index.Index": 4}
    settings = {"READ_STAGES": ",".join((*READ_STAGES, "log_stage.Log")), "ITEM_PIPELINES": json.dumps(pipelines)}
    analysis_log = project.folder / "analysed.txt"
    project.crawl(**settings)

    site.put("/story/bakery", STORY_HTML.replace("</article>", TEASER), has_validators=False)
    project.make_due(url)
    project.crawl(**settings)
    stored = project.stories()[url]
    assert analysis_log.read_text() == "x"
    assert stored.publisher == f"fetched {stored.fetches[1].at.timestamp()}"

    (project.folder / "log_stage.py").write_text(LOGGING_STAGE.replace('"x"', '"new"'))
    project.make_due(url)
    project.crawl(**settings)
    assert analysis_log.read_text() == "xnew"
