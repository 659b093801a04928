"""Stored stories are tagged again after an upgrade and after a change of the project's people."""

from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index, Search, open_index
from aggregator.index.retag_queue import list_tasks
from aggregator.model import Claim, Evidence, Mention, Story, TaggedPerson
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add, Retire
from aggregator.people.gazetteer.journal import Journal
from aggregator.pipeline.reprocess import retag_job
from aggregator.pipeline.reprocess.reanalysis import Reanalyser
from aggregator.pipeline.reprocess.retag import RetagStats
from aggregator.pipeline.reprocess.retag_job import QueueRetagger
from aggregator.query.nodes import Exact
from aggregator.reading import Reading
from aggregator.schedule.people_changes import queue_people_changes
from aggregator.schedule.timing.plan import Plan
from aggregator.stage import ReadStage
from aggregator.store.lease import LeaseManager
from aggregator.watch import Watch, store
from aggregator.watch.checks import check_watches
from tests import newsroom
from tests.index.conftest import BACKENDS, addressed
from tests.index.old_schemas import downgrade_to_last_release

NOW = newsroom.NOON + timedelta(hours=1)
STAGES = ("pipelines.people.People", "pipelines.claims.Claims")
SHIPPED_FILES = {
    "cast": "id,name,aliases,occupations,born,qid,fame,links\nivo-rell,Ivo Rell,,actor,1965,,1,\n",
    "merged": "old_id,id\n",
    "couples": "name,people\n",
    "groups": "id,name,aliases,kind,members\n",
    "not_people": "name,kind\n",
}
WRONG = replace(
    newsroom.story("wrong", title="Tavian Lindqvist is late for the ferry", body="", people=(newsroom.TAVIAN,)),
    mentions=(Mention("tavian-brightwater", "title", 0, 6, "Tavian", "first name", 0.6),),
    evidence=Evidence("denial", "Tavian Lindqvist is late for the ferry"),
    main_claim=Claim("denied", "spokesperson", "spokesperson"),
)
MISSED = newsroom.story("missed", title="Odalys Merrowick opens a bakery", body="", people=())
BAKER = newsroom.story("baker", title="A loaf wins a prize", body="Bram Osterley baked it at night.", people=())
OWN_TAG = TaggedPerson("the-ferryman", "The Ferryman", "about", 1.0)


class FerryStage(ReadStage):
    """A project's own stage that has no `retag`."""

    def process(self, reading: Reading) -> Story:
        return replace(reading.story, main_claim=Claim("opinion", "none"), evidence=None, section="changed")


class PageStage(ReadStage):
    def process(self, reading: Reading) -> Story:
        raise KeyError("this stage needs the page")


@pytest.fixture
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Config:
    """With a shipped list of one person, because each change of the real one takes seconds to load."""
    shipped = tmp_path / "shipped"
    shipped.mkdir()
    for name, text in SHIPPED_FILES.items():
        (shipped / f"{name}.csv").write_text(text, encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", shipped)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    people = tmp_path / "invented.toml"
    people.write_text(newsroom.PEOPLE, encoding="utf-8")
    return Config.load().model_copy(update={"people_file": people, "read_stages": STAGES, "jobs": {}})


@pytest.fixture(params=BACKENDS)
def upgraded(request: pytest.FixtureRequest, tmp_path: Path, project: Config) -> Iterator[Index]:
    """An index that an earlier version has filled."""
    with addressed(request, tmp_path) as address:
        with closing(open_index(address)) as index:
            queue_people_changes(index, project, NOW)
            run_queue(index, project)
            index.put([WRONG, MISSED, BAKER])
            index.refresh()
        downgrade_to_last_release(address)
        with closing(open_index(address)) as index:
            yield index


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        index.put([WRONG, MISSED, BAKER])
        index.refresh()
        yield index


@pytest.fixture
def editable(project: Config, tmp_path: Path) -> Config:
    """A project that has no people of its own yet."""
    return project.model_copy(update={"people_file": tmp_path / "people.toml"})


def run_queue(index: Index, config: Config) -> RetagStats:
    retagger = QueueRetagger(index, config)
    while retagger.run_batch(NOW):
        pass
    index.refresh()
    return retagger.stats


def tagged_with(index: Index, person: str) -> list[str]:
    return [hit.story.id for hit in index.search(Search(Exact("celebrity", person))).hits]


def due_jobs(index: Index, config: Config) -> Sequence[str]:
    return [job.name for job in Plan(config, {}).due(index, NOW)]


def test_an_upgrade_replaces_tags_and_claims_and_nothing_else(upgraded: Index, project: Config) -> None:
    (before,) = upgraded.get([WRONG.id])
    assert due_jobs(upgraded, project) == ["retag"]
    run_queue(upgraded, project)
    (after,) = upgraded.get([WRONG.id])
    assert before is not None
    assert after is not None
    assert after == replace(
        before, people=(), mentions=(), evidence=None, main_claim=after.main_claim, names=after.names
    )
    assert tagged_with(upgraded, "odalys-merrowick") == [MISSED.id]
    assert due_jobs(upgraded, project) == []


def test_another_process_continues_where_one_has_stopped(
    upgraded: Index, project: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(retag_job, "BATCH_SIZE", 1)
    QueueRetagger(upgraded, project).run_batch(NOW)
    assert run_queue(upgraded, project).read == 2


def test_an_upgrade_sends_no_new_alert_and_loses_none_that_was_due(upgraded: Index, project: Config) -> None:
    since = newsroom.NOON - timedelta(hours=1)
    store.add_watch(upgraded, Watch("tag", "celebrity:odalys-merrowick", ("feed",), since))
    store.add_watch(upgraded, Watch("word", "bakery", ("feed",), since))
    run_queue(upgraded, project)
    assert check_watches(upgraded, project, NOW, ["tag"]).told == 0
    assert check_watches(upgraded, project, NOW, ["word"]).told == 1


def test_a_new_index_has_nothing_to_do(index: Index, editable: Config) -> None:
    editable.people_file.write_text("# Only a comment.\n")
    assert due_jobs(index, editable) == []


def test_adding_a_person_updates_only_their_stories_and_so_does_an_undo(index: Index, editable: Config) -> None:
    journal = Journal(editable.people_file)
    journal.write(Add("Bram Osterley", occupations=("baker",)))
    assert due_jobs(index, editable) == ["retag"]
    assert run_queue(index, editable) == RetagStats(read=1, changed=1)
    assert tagged_with(index, "bram-osterley") == [BAKER.id]
    journal.undo()
    run_queue(index, editable)
    assert tagged_with(index, "bram-osterley") == []


def test_editing_the_people_file_updates_the_stories(index: Index, project: Config, editable: Config) -> None:
    run_queue(index, project)
    assert tagged_with(index, "odalys-merrowick") == [MISSED.id]
    run_queue(index, editable)
    assert tagged_with(index, "odalys-merrowick") == []


def test_a_change_during_a_crawl_is_applied_again_after_it(index: Index, project: Config) -> None:
    LeaseManager(index, now=lambda: NOW).acquire("crawl quaystreet")
    run_queue(index, project)
    assert [queued.task.not_before for queued in list_tasks(index)] == [NOW + timedelta(seconds=project.crawl_limit_s)]


def test_a_retired_person_keeps_their_stories(project: Config, editable: Config) -> None:
    stored = Reanalyser(project).analyse(MISSED)
    editable.people_file.write_text(newsroom.PEOPLE)
    Journal(editable.people_file).write(Retire("odalys-merrowick"))
    assert Reanalyser(editable).analyse(stored).people == stored.people != ()


def test_a_tag_that_the_tagger_did_not_give_is_kept(project: Config) -> None:
    assert Reanalyser(project).analyse(replace(WRONG, people=(*WRONG.people, OWN_TAG))).people == (OWN_TAG,)


def test_a_tag_that_a_stage_has_removed_does_not_return(project: Config) -> None:
    reanalyser = Reanalyser(project)
    assert reanalyser.analyse(replace(reanalyser.analyse(MISSED), people=())).people == ()


def test_an_own_stage_without_retag_still_decides_the_claim_but_no_other_field(project: Config) -> None:
    stages = (*STAGES, f"{__name__}.PageStage", f"{__name__}.FerryStage")
    story = Reanalyser(project.model_copy(update={"read_stages": stages})).analyse(WRONG)
    assert story.people == ()
    assert story.main_claim == Claim("opinion", "none")
    assert story.section is None
