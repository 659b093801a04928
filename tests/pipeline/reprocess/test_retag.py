"""Tagging stored stories again after the gazetteer has changed, on every backend."""

import shutil
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.errors import BadSetting
from aggregator.index import Search, open_index
from aggregator.index.query.nodes import Everything, Exact
from aggregator.model import Story
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add, Merge
from aggregator.people.gazetteer.journal import Journal
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.reprocess import retag
from aggregator.pipeline.reprocess.retag import RetagStats, retag_index
from tests.support.backends import BACKENDS, temporary_index
from tests.support.newsroom import PEOPLE, make_full_story
from tests.support.small_gazetteer_stage import get_gazetteer_dir

STALE = (
    make_full_story("stale", people=()),
    make_full_story("other", title="A bakery opens", body="Bram Osterley cut the ribbon in the harbour.", people=()),
    make_full_story("nobody", title="A lamp is lit", body="Nobody came to see the lamp.", people=()),
)


@pytest.fixture(params=BACKENDS)
def config(
    request: pytest.FixtureRequest, tmp_path: Path, small_gazetteer_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Config]:
    """A project with two invented people and three untagged stories."""
    people = tmp_path / "people.toml"
    people.write_text(PEOPLE, encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", shutil.copytree(small_gazetteer_dir, get_gazetteer_dir(people)))
    with temporary_index(request, tmp_path) as address:
        index = open_index(address)
        index.put(STALE)
        index.close()
        stages = ("tests.support.small_gazetteer_stage.SmallGazetteerPeople",)
        update = {"index": address, "people_file": people, "read_stages": stages, "read_processes": 1}
        yield Config.load().model_copy(update=update)


def load_stories(config: Config) -> dict[str, Story]:
    """Return the stories by the last segment of their URL."""
    index = open_index(config.index)
    index.refresh()
    try:
        return {story.url.rpartition("/")[2]: story for story in index.scan(Everything())}
    finally:
        index.close()


def test_all_stories_are_retagged_and_only_changed_ones_are_written(config: Config) -> None:
    before = load_stories(config)
    assert retag_index(config) == RetagStats(read=3, changed=2)
    after = load_stories(config)
    assert {person.id for person in after["stale"].people} == {"odalys-merrowick", "tavian-brightwater"}
    assert after["stale"].mentions[0].text == "Odalys Merrowick"
    assert after["stale"] == ReadPipeline.of(config).retag(before["stale"])  # all that the stages find is stored
    assert replace(after["stale"], people=(), mentions=()) == before["stale"]
    assert [name.name for name in after["other"].names] == ["Bram Osterley"]
    assert replace(after["other"], names=()) == before["other"]
    assert after["nobody"] == before["nobody"]
    assert retag_index(config) == RetagStats(read=3, changed=0)


def test_a_gazetteer_change_and_its_undo_both_reach_the_stories(config: Config) -> None:
    retag_index(config)
    journal = Journal(config.people_file)
    journal.write(Add("Bram Osterley", occupations=("baker",)))
    journal.write(Merge("tavian-brightwater", "odalys-merrowick"))
    assert retag_index(config).changed == 2
    index = open_index(config.index)
    assert index.search(Search(Exact("celebrity", "bram-osterley"))).total == 1
    assert index.search(Search(Exact("celebrity", "tavian-brightwater"))).total == 0
    index.close()
    journal.undo()
    assert retag_index(config).changed == 1
    assert {person.id for person in load_stories(config)["stale"].people} == {"odalys-merrowick", "tavian-brightwater"}


def test_writes_by_a_concurrent_crawl_are_not_overwritten(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(retag, "BATCH_SIZE", 1)
    progress: list[str] = []

    def simulate_crawl(stats: RetagStats) -> None:
        """After the first story is retagged, change the text of every story and add a new one."""
        if stats.read == 1:
            index = open_index(config.index)
            updates = [
                replace(story, fetched=story.fetched.replace(hour=20), body=f"New. {story.body}") for story in STALE
            ]
            index.put([*updates, make_full_story("fresh")])
            index.close()
        progress.append(f"{stats.read}")

    assert retag_index(config, simulate_crawl).read == 3
    assert progress == ["1", "2", "3"]
    stories = load_stories(config)
    assert len(stories) == 4
    for name in ("stale", "other", "nobody"):
        assert stories[name].body.startswith("New. "), name
    assert stories["stale"].revision in (1, 2)


def test_a_story_that_fails_does_not_stop_the_others(config: Config) -> None:
    index = open_index(config.index)
    index.put([make_full_story("bad", title="FAIL", people=()), make_full_story("worse", title="CRASH", people=())])
    index.close()
    faulty_config = config.model_copy(update={"read_stages": ("tests.support.faulty_stages.FaultyRetagStage",)})
    assert retag_index(faulty_config) == RetagStats(read=5, changed=3, failed=2)
    assert [person.id for person in load_stories(config)["nobody"].people] == ["A lamp is lit"]
    assert load_stories(config)["bad"].people == ()


def test_a_stage_that_needs_the_page_changes_nothing(config: Config) -> None:
    page_config = config.model_copy(update={"read_stages": ("pipelines.extract.Extract", "pipelines.date.Date")})
    assert retag_index(page_config) == RetagStats(read=3, changed=0)


def test_an_invalid_people_file_raises_bad_setting(config: Config) -> None:
    config.people_file.write_text("[[person\n", encoding="utf-8")
    with pytest.raises(BadSetting, match=r"people\.toml"):
        retag_index(config)
