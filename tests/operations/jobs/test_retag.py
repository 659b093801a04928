"""Stored stories are tagged again after an upgrade and after a change of the project's people."""

from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.crawl.schedule.people_changes import queue_people_changes
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index import Index, Search, open_index, retag_queue
from aggregator.index.query.nodes import Exact
from aggregator.index.retag_queue import list_tasks
from aggregator.model import Claim, Evidence, Mention, Story, TaggedPerson
from aggregator.operations.jobs import retag
from aggregator.operations.jobs.retag import QueueRetagger
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add, Retire
from aggregator.people.gazetteer.journal import Journal
from aggregator.pipeline.reprocess.reanalysis import Reanalyser
from aggregator.pipeline.reprocess.retag import RetagStats
from aggregator.reading import Reading
from aggregator.stage import ReadStage
from aggregator.utils.store.lease import LeaseManager
from aggregator.watch import Watch, store
from aggregator.watch.checks import check_watches
from tests.support.backends import BACKENDS, temporary_index
from tests.support.newsroom import NOON, PEOPLE, TAVIAN, make_full_story
from tests.support.old_schemas import downgrade_to_last_release

NOW = NOON + timedelta(hours=1)
STAGES = ("pipelines.people.People", "pipelines.claims.Claims")
SHIPPED_FILES = {
    "cast": "id,name,aliases,occupations,born,qid,fame,links\nivo-rell,Ivo Rell,,actor,1965,,1,\n",
    "merged": "old_id,id\n",
    "couples": "name,people\n",
    "groups": "id,name,aliases,kind,members\n",
    "not_people": "name,kind\n",
}
WRONGLY_TAGGED = replace(
    make_full_story("wrong", title="Tavian Lindqvist is late for the ferry", body="", people=(TAVIAN,)),
    mentions=(Mention("tavian-brightwater", "title", 0, 6, "Tavian", "first name", 0.6),),
    evidence=Evidence("denial", "Tavian Lindqvist is late for the ferry"),
    main_claim=Claim("denied", "spokesperson", "spokesperson"),
)
UNTAGGED = make_full_story("missed", title="Odalys Merrowick opens a bakery", body="", people=())
BAKER = make_full_story("baker", title="A loaf wins a prize", body="Bram Osterley baked it at night.", people=())
CUSTOM_TAG = TaggedPerson("the-ferryman", "The Ferryman", "about", 1.0)


class FerryStage(ReadStage):
    """A project's own stage that has no `retag`."""

    def process(self, reading: Reading) -> Story:
        return replace(reading.story, main_claim=Claim("opinion", "none"), evidence=None, section="changed")


class PageStage(ReadStage):
    def process(self, reading: Reading) -> Story:
        raise KeyError("this stage needs the page")


@pytest.fixture
def config(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Config:
    """Settings with a built-in gazetteer of one person, because the real one takes seconds to reload."""
    shipped = tmp_path / "shipped"
    shipped.mkdir()
    for name, text in SHIPPED_FILES.items():
        (shipped / f"{name}.csv").write_text(text, encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", shipped)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    people = tmp_path / "invented.toml"
    people.write_text(PEOPLE, encoding="utf-8")
    return Config.load().model_copy(update={"people_file": people, "read_stages": STAGES, "jobs": {}})


@pytest.fixture(params=BACKENDS)
def upgraded_index(request: pytest.FixtureRequest, tmp_path: Path, config: Config) -> Iterator[Index]:
    """An index that an earlier version has filled."""
    with temporary_index(request, tmp_path) as address:
        with closing(open_index(address)) as index:
            queue_people_changes(index, config, NOW)
            run_queue(index, config)
            index.put([WRONGLY_TAGGED, UNTAGGED, BAKER])
            index.refresh()
        downgrade_to_last_release(address)
        with closing(open_index(address)) as index:
            yield index


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        retag_queue.record_version_if_new(index)
        index.put([WRONGLY_TAGGED, UNTAGGED, BAKER])
        index.refresh()
        yield index


@pytest.fixture
def empty_config(config: Config, tmp_path: Path) -> Config:
    """Settings of a project that has no people file yet."""
    return config.model_copy(update={"people_file": tmp_path / "people.toml"})


def run_queue(index: Index, config: Config) -> RetagStats:
    retagger = QueueRetagger(index, config)
    while retagger.run_batch(NOW):
        pass
    index.refresh()
    return retagger.stats


def list_tagged_ids(index: Index, person: str) -> list[str]:
    return [hit.story.id for hit in index.search(Search(Exact("celebrity", person))).hits]


def list_due_jobs(index: Index, config: Config) -> Sequence[str]:
    return [job.name for job in Plan(config, {}).due(index, NOW)]


def test_an_upgrade_replaces_tags_and_claims_and_nothing_else(upgraded_index: Index, config: Config) -> None:
    (before,) = upgraded_index.get([WRONGLY_TAGGED.id])
    assert list_due_jobs(upgraded_index, config) == ["retag"]
    run_queue(upgraded_index, config)
    (after,) = upgraded_index.get([WRONGLY_TAGGED.id])
    assert before is not None
    assert after is not None
    assert after == replace(
        before, people=(), mentions=(), evidence=None, main_claim=after.main_claim, names=after.names
    )
    assert list_tagged_ids(upgraded_index, "odalys-merrowick") == [UNTAGGED.id]
    assert list_due_jobs(upgraded_index, config) == []


def test_a_second_retagger_resumes_where_the_first_stopped(
    upgraded_index: Index, config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(retag, "BATCH_SIZE", 1)
    QueueRetagger(upgraded_index, config).run_batch(NOW)
    assert run_queue(upgraded_index, config).read == 2


def test_an_upgrade_sends_no_new_alert_and_loses_none_that_was_due(upgraded_index: Index, config: Config) -> None:
    since = NOON - timedelta(hours=1)
    store.add_watch(upgraded_index, Watch("tag", "celebrity:odalys-merrowick", ("feed",), since))
    store.add_watch(upgraded_index, Watch("word", "bakery", ("feed",), since))
    run_queue(upgraded_index, config)
    assert check_watches(upgraded_index, config, NOW, ["tag"]).told == 0
    assert check_watches(upgraded_index, config, NOW, ["word"]).told == 1


def test_a_new_index_has_nothing_to_do(index: Index, empty_config: Config) -> None:
    empty_config.people_file.write_text("# Only a comment.\n")
    assert list_due_jobs(index, empty_config) == []


def test_adding_a_person_updates_only_their_stories_and_so_does_an_undo(index: Index, empty_config: Config) -> None:
    journal = Journal(empty_config.people_file)
    journal.write(Add("Bram Osterley", occupations=("baker",)))
    assert list_due_jobs(index, empty_config) == ["retag"]
    assert run_queue(index, empty_config) == RetagStats(read=1, changed=1)
    assert list_tagged_ids(index, "bram-osterley") == [BAKER.id]
    journal.undo()
    run_queue(index, empty_config)
    assert list_tagged_ids(index, "bram-osterley") == []


def test_editing_the_people_file_updates_the_stories(index: Index, config: Config, empty_config: Config) -> None:
    run_queue(index, config)
    assert list_tagged_ids(index, "odalys-merrowick") == [UNTAGGED.id]
    run_queue(index, empty_config)
    assert list_tagged_ids(index, "odalys-merrowick") == []


def test_a_change_during_a_crawl_is_applied_again_after_it(index: Index, config: Config) -> None:
    LeaseManager(index, now=lambda: NOW).acquire("crawl quaystreet")
    run_queue(index, config)
    assert [queued.task.not_before for queued in list_tasks(index)] == [NOW + timedelta(seconds=config.crawl_limit_s)]


def test_a_retired_person_keeps_their_stories(config: Config, empty_config: Config) -> None:
    stored = Reanalyser(config).analyse(UNTAGGED)
    empty_config.people_file.write_text(PEOPLE)
    Journal(empty_config.people_file).write(Retire("odalys-merrowick"))
    assert Reanalyser(empty_config).analyse(stored).people == stored.people != ()


def test_a_tag_that_the_tagger_did_not_give_is_kept(config: Config) -> None:
    assert Reanalyser(config).analyse(replace(WRONGLY_TAGGED, people=(*WRONGLY_TAGGED.people, CUSTOM_TAG))).people == (
        CUSTOM_TAG,
    )


def test_a_tag_that_a_stage_has_removed_does_not_return(config: Config) -> None:
    reanalyser = Reanalyser(config)
    assert reanalyser.analyse(replace(reanalyser.analyse(UNTAGGED), people=())).people == ()


def test_a_custom_stage_without_retag_changes_the_claim_but_no_other_field(config: Config) -> None:
    stages = (*STAGES, f"{__name__}.PageStage", f"{__name__}.FerryStage")
    story = Reanalyser(config.model_copy(update={"read_stages": stages})).analyse(WRONGLY_TAGGED)
    assert story.people == ()
    assert story.main_claim == Claim("opinion", "none")
    assert story.section is None


def test_the_new_tags_are_searchable_when_the_job_ends(upgraded_index: Index, config: Config) -> None:
    assert list_tagged_ids(upgraded_index, "odalys-merrowick") == []
    retag.retag_job()(upgraded_index, config, NOW)
    assert list_tagged_ids(upgraded_index, "odalys-merrowick") == [UNTAGGED.id]


def test_a_new_version_gives_back_the_story_that_had_a_persons_own_job(
    index: Index, empty_config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    Journal(empty_config.people_file).write(Add("Juno Brackwater"))
    run_queue(index, empty_config)
    story = make_full_story("job", title="Architect Juno Brackwater dies at 60", body="", people=())
    index.put([story])
    index.refresh()
    monkeypatch.setattr(retag_queue, "__version__", "99.0.0")
    run_queue(index, empty_config)
    assert list_tagged_ids(index, "juno-brackwater") == [story.id]


def test_a_new_version_tags_all_stories_again_once(
    index: Index, config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    run_queue(index, config)
    monkeypatch.setattr(retag_queue, "__version__", "99.0.0")
    assert run_queue(index, config).read == 3
    assert run_queue(index, config).read == 0


def test_a_new_korean_name_is_found_in_its_other_spellings(index: Index, empty_config: Config) -> None:
    story = make_full_story("raon", title="Pyo Ra-on opens a bakery", body="", people=())
    index.put([story])
    index.refresh()
    empty_config.people_file.write_text('[[person]]\nname = "Pyo Raon"\noccupations = ["singer"]\n', encoding="utf-8")
    run_queue(index, empty_config)
    assert list_tagged_ids(index, "pyo-raon") == [story.id]


@pytest.mark.parametrize(
    ("version", "is_unfinished", "expected"),
    [
        ("0.19.0", False, set()),
        ("0.12.0", False, set()),
        ("0.10.0", False, {"duplicates"}),
        ("0.9.0", False, {"duplicates", "promotions"}),
        ("0.8.0", False, {"duplicates", "promotions", "summaries", "dates"}),
        (None, False, {"duplicates", "promotions", "summaries", "dates"}),
        ("0.19.0", True, {"duplicates", "promotions", "summaries", "dates"}),
    ],
)
def test_an_upgrade_runs_the_repairs_that_the_old_version_needs(
    index, config, monkeypatch, version, is_unfinished, expected
):
    repairs = set()
    monkeypatch.setattr(QueueRetagger, "_remove_placeholder_dates", lambda *_: repairs.add("dates"))
    monkeypatch.setattr(QueueRetagger, "_restore_summaries", lambda *_: repairs.add("summaries"))
    monkeypatch.setattr(QueueRetagger, "_free_false_duplicates", lambda *_: repairs.add("duplicates"))
    monkeypatch.setattr(retag, "free_false_promotions", lambda *_: repairs.add("promotions") or 0)
    assert retag_queue.TAGGING_VERSION.delete(index, retag_queue.VERSION_KEY)
    if version:
        retag_queue.TAGGING_VERSION.add(index, retag_queue.VERSION_KEY, version)
    if is_unfinished:
        retag_queue.add_task(index, retag_queue.UPGRADE, retag_queue.RetagTask(upgraded_from="0.8.0"))
    assert run_queue(index, config).read >= 3
    assert repairs == expected
