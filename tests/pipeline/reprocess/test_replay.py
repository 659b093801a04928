"""Replaying archived pages into the index, without a crawl."""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from pathlib import Path

import pytest
from scrapy.exceptions import DropItem

from aggregator.config import Config
from aggregator.errors import ArchiveFull, BadSetting, IndexUnavailable
from aggregator.index import open_index
from aggregator.model import Page, Story
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE
from aggregator.pipeline.run import Run
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.runs import ProjectRun, replay
from aggregator.serialization import to_dict
from aggregator.stage import Item
from aggregator.utils.file_locks import try_lock
from pipelines.archive import Archive as ArchiveStage
from tests.support.archive_runs import write_past_run
from tests.support.archived_pages import (
    FETCHED,
    list_stored_stories,
    make_archived_page,
    make_long_text,
    make_replay_config,
    write_unfinished_file,
)
from tests.support.warc_files import make_http_response, make_warc_gz, make_warc_record


@pytest.fixture
def config(tmp_path: Path) -> Config:
    return make_replay_config(tmp_path)


def replay_files(config: Config, *paths: Path) -> Mapping[str, CrawlCounts]:
    return replay(config, paths)


def test_the_file_of_a_killed_run_is_indexed_and_moved_to_done(config: Config) -> None:
    path = write_unfinished_file(
        config, make_archived_page("a", "one two three"), make_archived_page("b", "four five six")
    )
    counts = replay_files(config, path)["news"]
    assert counts.fetched == 2
    assert counts.new == 2
    assert counts.pending == 0
    assert {story.title for story in list_stored_stories(config)} == {"a", "b"}
    assert runs.unfinished_files(config.archive_dir) == ()
    assert len(runs.list_files(config.archive_dir, DONE)) == 1


def test_the_page_log_records_the_outcome_of_each_page(config: Config) -> None:
    replay_files(
        config,
        write_unfinished_file(
            config,
            make_archived_page("a", "one two three"),
            make_archived_page("b", "DROP"),
            make_archived_page("c", "FAIL"),
        ),
    )
    index = open_index(config.index)
    records = index.get_pages([f"https://news.example/{name}" for name in "abc"])
    index.close()
    assert [record.outcome for record in records if record] == ["new", "listing", "quarantined"]
    assert records[0] is not None
    assert records[0].etag == '"a"'
    assert records[0].checked == FETCHED
    assert records[0].next_due == FETCHED + timedelta(hours=config.recheck_ages_h[0])


def test_replaying_everything_again_changes_nothing(config: Config) -> None:
    texts = [
        make_archived_page("a", "one two three"),
        make_archived_page("b", "one two three", minutes=1),
        make_archived_page("a", "news at last", minutes=9),
    ]
    replay_files(config, write_unfinished_file(config, *texts))
    before = [to_dict(story) for story in list_stored_stories(config)]
    counts = replay_files(config, *runs.list_files(config.archive_dir, DONE))["news"]
    assert [to_dict(story) for story in list_stored_stories(config)] == before
    assert counts.pending == 0


def test_a_packed_day_gives_the_stories_of_its_separate_runs(config: Config, tmp_path: Path) -> None:
    """Six missing pages are an outage in their own run, but would be removals among all the pages of the day."""
    for minutes, count, status in ((0, 60, 200), (60, 6, 410), (120, 1, 200), (180, 2, 410)):
        pages = (make_archived_page(f"s{n}", f"{n} at {minutes}", minutes=minutes, status=status) for n in range(count))
        write_past_run(config.archive_dir, *pages)
    replay_files(config, *runs.list_files(config.archive_dir, DONE))
    assert compact(config.archive_dir, FETCHED + timedelta(days=9), pack=True) == (4, 1)
    rebuilt = config.model_copy(update={"index": f"embedded:{tmp_path / 'rebuilt'}"})
    replay_files(rebuilt, *runs.list_files(config.archive_dir, DONE))
    stories = {story.id: story for story in list_stored_stories(rebuilt)}
    assert stories == {story.id: story for story in list_stored_stories(config)}
    assert sum(bool(story.absences) for story in stories.values()) == 2


def test_an_index_rebuilt_from_the_archive_is_equal(config: Config, tmp_path: Path) -> None:
    first = write_unfinished_file(
        config, *(make_archived_page(f"s{n}", make_long_text(n % 4), minutes=n, site=f"news{n}") for n in range(12))
    )
    updates = [f"{make_long_text(n % 4)} and more" for n in range(12)]  # an unrelated text would count as a placeholder
    second = write_unfinished_file(
        config, *(make_archived_page(f"s{n}", updates[n], minutes=60 + n, site=f"news{n}") for n in range(12))
    )
    replay_files(config, first, second)
    rebuilt = config.model_copy(update={"index": f"embedded:{tmp_path / 'rebuilt'}"})
    replay_files(rebuilt, *runs.list_files(config.archive_dir, DONE))
    assert [to_dict(story) for story in list_stored_stories(rebuilt)] == [
        to_dict(story) for story in list_stored_stories(config)
    ]
    assert any(story.revision == 2 for story in list_stored_stories(rebuilt))
    assert any(story.duplicate_of for story in list_stored_stories(rebuilt))


def test_the_earliest_fetch_is_the_original_in_any_replay_order(config: Config) -> None:
    late = write_unfinished_file(config, make_archived_page("late", make_long_text(1), minutes=30, site="two"))
    replay_files(config, late)
    early = write_unfinished_file(config, make_archived_page("early", make_long_text(1), minutes=10))
    replay_files(config, early)
    by_title = {story.title: story for story in list_stored_stories(config)}
    assert by_title["early"].duplicate_of is None
    assert by_title["late"].duplicate_of == by_title["early"].id


def test_short_texts_are_not_duplicates(config: Config) -> None:
    replay_files(
        config,
        write_unfinished_file(
            config, make_archived_page("a", "too short"), make_archived_page("b", "too short", minutes=1)
        ),
    )
    assert [story.duplicate_of for story in list_stored_stories(config)] == [None, None]


def test_a_story_is_marked_as_removed_in_any_replay_order(config: Config) -> None:
    stories_file = write_unfinished_file(
        config, make_archived_page("a", "one two three"), make_archived_page("b", "four five six")
    )
    gone_file = write_unfinished_file(
        config,
        make_archived_page("a", "lost", minutes=90, status=404),
        make_archived_page("b", "lost", minutes=90, status=404),
    )
    gone_again_file = write_unfinished_file(config, make_archived_page("a", "lost", minutes=150, status=404))
    for path in (gone_again_file, stories_file, gone_file):
        counts = replay_files(config, path)["news"]
        assert counts.pending == 0
    assert counts.dropped == {"gone": 2}
    assert {story.title: story.removed for story in list_stored_stories(config)} == {
        "a": FETCHED + timedelta(minutes=90),
        "b": None,
    }


def test_many_removals_in_one_run_are_treated_as_an_outage(config: Config) -> None:
    names = [f"s{number}" for number in range(9)]
    replay_files(config, write_unfinished_file(config, *(make_archived_page(name, name) for name in names)))
    counts = replay_files(
        config, write_unfinished_file(config, *(make_archived_page(name, "", minutes=90, status=410) for name in names))
    )["news"]
    assert counts.missing_in_outage == 9
    assert counts.dropped["gone"] == 9
    assert [story.removed for story in list_stored_stories(config)] == [None] * 9


def test_a_page_that_crashes_is_quarantined_and_can_be_replayed(config: Config) -> None:
    counts = replay_files(
        config,
        write_unfinished_file(config, make_archived_page("a", "one two three"), make_archived_page("bad", "CRASH")),
    )["news"]
    assert counts.new == 1
    assert counts.quarantined == 1
    (quarantine_file,) = runs.unlocked_files(config.archive_dir, QUARANTINE)
    assert [page.url for page in runs.read_pages(quarantine_file)] == ["https://news.example/bad"]
    fixed_config = config.model_copy(update={"read_stages": ("pipelines.extract.Extract",), "obey_noindex": False})
    second_replay = replay_files(fixed_config, quarantine_file)["news"]
    assert second_replay.dropped.total() + second_replay.new == 1
    assert runs.list_files(config.archive_dir, QUARANTINE) == ()


class FailingIndex:
    """Wraps the real index, and becomes unavailable after a number of writes."""

    def __init__(self, config: Config, writes: int) -> None:
        self.real = open_index(config.index)
        self.writes_left = writes

    def put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        self.writes_left -= 1
        if self.writes_left < 0:
            raise IndexUnavailable("the index is away")
        return self.real.put(stories)

    def __getattr__(self, name: str) -> object:
        return getattr(self.real, name)


@pytest.fixture
def unavailable_index(config: Config, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    with monkeypatch.context() as patch:
        patch.setattr("aggregator.pipeline.run.open_configured_index", lambda *_, **__: FailingIndex(config, writes=0))
        yield


def test_the_file_stays_unfinished_if_the_index_is_unavailable(config: Config, unavailable_index: None) -> None:
    path = write_unfinished_file(config, make_archived_page("a", "one two three"))
    with pytest.raises(IndexUnavailable, match="the index is away"):
        replay_files(config, path)
    assert runs.unfinished_files(config.archive_dir) == (path,)
    assert list_stored_stories(config) == []


def test_the_next_replay_finishes_a_file_after_an_index_outage(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as patch:
        patch.setattr("aggregator.pipeline.run.open_configured_index", lambda *_, **__: FailingIndex(config, writes=0))
        path = write_unfinished_file(config, make_archived_page("a", "one two three"))
        with pytest.raises(IndexUnavailable):
            replay_files(config, path)
    replay_files(config, *runs.unfinished_files(config.archive_dir))
    assert [story.title for story in list_stored_stories(config)] == ["a"]


def test_a_full_archive_stops_the_run_before_the_page_is_processed(config: Config) -> None:
    async def process_page(run: Run) -> str:
        try:
            await ArchiveStage(run).process_item(Item.of(make_archived_page("a", "one two three")))
        except DropItem as drop:
            return str(drop)
        return "passed"

    def raise_archive_full(_: Page) -> None:
        raise ArchiveFull("ARCHIVE_DIR: no room; make some")

    with ProjectRun(config) as run:
        assert run._archive is not None
        run._archive.write = raise_archive_full  # type: ignore[method-assign,assignment]
        assert asyncio.run(process_page(run)).startswith("not stored")
        assert isinstance(run.error, ArchiveFull)
    assert runs.list_files(config.archive_dir, INCOMING, DONE) == ()


def test_the_error_names_a_stage_that_cannot_be_imported(config: Config) -> None:
    broken_config = config.model_copy(update={"item_pipelines": {"pipelines.nowhere.Stage": 1}})
    with pytest.raises(BadSetting, match=r"ITEM_PIPELINES: 'pipelines.nowhere.Stage' cannot be imported"):
        replay_files(broken_config, write_unfinished_file(broken_config, make_archived_page("a", "one two three")))


def test_a_file_that_another_process_has_locked_is_skipped(config: Config) -> None:
    path = write_unfinished_file(config, make_archived_page("a", make_long_text(1)))
    with try_lock(path) as is_locked:
        assert is_locked
        assert not replay_files(config, path)
    assert replay_files(config, path)["news"].new == 1
    with try_lock(path) as is_locked:
        assert not is_locked  # it is in done/ by now


def test_the_pages_of_another_programs_archive_get_the_site_of_their_url(config: Config) -> None:
    path = config.archive_dir / INCOMING / "wget.warc.gz"
    path.parent.mkdir(parents=True)
    response = make_http_response(make_archived_page("ferry", make_long_text(1)).body)
    path.write_bytes(make_warc_gz(make_warc_record("response", "https://quay.example/2026/11/a-new-ferry", response)))
    replay_files(config, path)
    assert [(story.site, story.is_history) for story in list_stored_stories(config)] == [("quay.example", True)]
