"""A backup of Elasticsearch has the stories, and a restore fills an index that has none."""

import json
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any

import pytest

from aggregator.config import Config, project
from aggregator.errors import IndexUnavailable
from aggregator.index import Index, copying, open_index
from aggregator.index.corrections import add_correction
from aggregator.index.elastic.stories import ElasticStories
from aggregator.index.embedded.snapshot_file import SnapshotFile
from aggregator.index.lost_stories import find_loss
from aggregator.index.post_checksums import post_checksums
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import TAKEDOWNS, Takedown, save_takedown
from aggregator.model import Correction, PageRecord, Story
from aggregator.operations.backup import BackupResult, RestoredStories, create_backup, restore, verify_backup
from aggregator.operations.backup.kept_stories import apply_saved_decisions
from aggregator.operations.backup.server_index import restore_index
from aggregator.serialization import to_dict
from tests.support.backends import clear_server_index, put_and_group, request_json, temporary_server_index
from tests.support.backups import NOW, make_config_in
from tests.support.cli import run_in_subprocess
from tests.support.durations import DAY
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body
from tests.support.waiting import WAIT_LIMIT_S

on_server = pytest.mark.elasticsearch


def make_stories(*names: str) -> list[Story]:
    return [make_full_story(name, title=f"News of {name}", body=unique_body(name)) for name in names]


@pytest.fixture(scope="module")
def address(elasticsearch: str) -> Iterator[str]:
    with temporary_server_index(elasticsearch) as address:
        yield address


@pytest.fixture
def server(address: str) -> Iterator[Index]:
    with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        yield index
    clear_server_index(address)


def restore_to(address: str, backup: BackupResult, folder: Path) -> RestoredStories | None:
    config = make_config_in(folder).model_copy(update={"index": address, "index_timeout_s": WAIT_LIMIT_S})
    return restore(backup.path, verify_backup(backup.path), config)


def list_stories(index: Index) -> list[Story]:
    index.refresh()
    return list(index.scan(ALL_STORED))


def after_the_scan(server: Any, write: Callable[[], object]) -> None:
    """Let another process write when a backup has read the stories."""
    scan = server.scan_stored

    def scan_and_write() -> Iterator[Story]:
        yield from scan()
        write()

    server.scan_stored = scan_and_write


@on_server
def test_a_restore_gives_the_same_export_with_an_imported_a_hidden_and_a_taken_down_story(
    elasticsearch: str, tmp_path: Path
) -> None:
    def run(folder: Path, *arguments: str) -> str:
        result = run_in_subprocess(folder, *arguments, INDEX=address, INDEX_TIMEOUT_S=str(WAIT_LIMIT_S))
        assert result.returncode == 0, result.stderr
        return result.stdout

    old, new = tmp_path / "old", tmp_path / "new"
    new.mkdir()
    urls = {name: f"https://tattle.example/news/{name}" for name in ("ferry", "hidden", "gone")}
    rows = [{"url": url, "title": name, "body": unique_body(name), "published": str(NOW)} for name, url in urls.items()]
    (tmp_path / "rows.jsonl").write_text("\n".join(map(json.dumps, rows)))
    project.write(old)
    with temporary_server_index(elasticsearch) as address:
        run(old, "index", "add", "../rows.jsonl")
        run(old, "correct", urls["hidden"], "--hide")
        run(old, "forget", urls["gone"], "--yes")
        backup = old / run(old, "backup", "../backups").strip()
        export, takedowns = run(old, "export"), run(old, "forget", "--list")
        run(old, "correct", urls["hidden"], "--show")
        export_with_hidden = run(old, "export")
    assert [path.name for path in (backup / "index").iterdir()] == ["record.sqlite"]
    assert (len(export.splitlines()), len(export_with_hidden.splitlines())) == (1, 2)

    with temporary_server_index(elasticsearch) as address:
        run(new, "restore", "../backups")
        assert (run(new, "export"), run(new, "forget", "--list")) == (export, takedowns)
        run(new, "correct", urls["hidden"], "--show")
        assert run(new, "export") == export_with_hidden


@on_server
def test_a_story_that_is_crawled_during_the_backup_is_not_in_its_page_log_alone(
    server: Index, config: Config, tmp_path: Path
) -> None:
    early, late = make_stories("early", "late")
    put_and_group(server, [early])
    after_the_scan(server, lambda: (server.put([late]), server.put_pages([PageRecord(late.url, late.site, NOW)])))
    backup = create_backup(server, config, tmp_path / "backups", NOW)
    with closing(SnapshotFile(backup.path / "index/record.sqlite")) as snapshot:
        assert [story.id for story in snapshot.scan_stored()] == [early.id]
        assert list(snapshot.scan_pages(None)) == []


@on_server
def test_a_takedown_during_the_backup_leaves_no_text_in_it(server: Index, config: Config, tmp_path: Path) -> None:
    stays, named, edition = put_and_group(server, make_stories("stays", "zanzibar", "quixotic"))

    def take_down() -> None:
        save_takedown(server, Takedown(named.canonical_url, False, NOW, "ada"))
        server.delete([edition.id])

    after_the_scan(server, take_down)
    backup = create_backup(server, config, tmp_path / "backups", NOW)
    saved = (backup.path / "index/record.sqlite").read_bytes()
    assert [story.id for story in (stays, named, edition) if story.title.encode() in saved] == [stays.id]


@on_server
def test_stories_that_wait_to_be_grouped_are_grouped_by_the_restore(
    server: Index, address: str, config: Config, tmp_path: Path
) -> None:
    server.put([make_full_story(), make_full_story("copy", site="harbourpost")])
    backup = create_backup(server, config, tmp_path / "backups", NOW)
    assert server.counts().duplicates == 0  # a key that may only read is enough
    clear_server_index(address)
    restore_to(address, backup, tmp_path / "new")
    assert server.counts().duplicates == 1


@on_server
def test_an_interrupted_restore_is_resumed(
    server: Index, address: str, config: Config, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    stories = put_and_group(server, make_stories("ferry", "jury", "album"))
    backup = create_backup(server, config, tmp_path / "backups", NOW)
    clear_server_index(address)
    load = ElasticStories.load

    def load_only_the_first(store: ElasticStories, batch: list[Story]) -> None:
        if batch[0].id != stories[0].id:
            raise IndexUnavailable("the server has stopped")
        load(store, batch)

    with monkeypatch.context() as patch:
        patch.setattr(copying, "BATCH_SIZE", 1)
        patch.setattr(ElasticStories, "load", load_only_the_first)
        with pytest.raises(IndexUnavailable):
            restore_to(address, backup, tmp_path / "new")
    assert server.counts().stories == 1
    assert restore_to(address, backup, tmp_path / "new") == RestoredStories(3)
    assert server.get([story.id for story in stories]) == stories
    assert server.list_entries(copying.UNFINISHED_COPY) == ()


@on_server
def test_a_server_that_has_stories_keeps_them_and_gets_only_the_entries(
    server: Index, address: str, config: Config, tmp_path: Path
) -> None:
    stays, deleted = put_and_group(server, make_stories("ferry", "jury"))
    entry = server.put_entry("watch", "mara", {}, None)
    backup = create_backup(server, config, tmp_path / "backups", NOW)
    server.delete([deleted.id])
    server.delete_entry("watch", "mara", entry.version)
    assert restore_to(address, backup, tmp_path / "new") is None
    assert [story.id for story in list_stories(server)] == [stays.id]
    assert server.get_entry("watch", "mara")


@on_server
@pytest.mark.parametrize("with_stories", [True, False])
def test_takedowns_and_corrections_reach_the_stories_that_were_crawled_again_before_the_restore(
    server: Index, address: str, config: Config, tmp_path: Path, with_stories: bool
) -> None:
    stories = stays, hidden, gone, lifted = make_stories("ferry", "jury", "album", "prize")
    put_and_group(server, [stays, hidden])
    add_correction(server, hidden.id, Correction("1", "hide"))
    save_takedown(server, Takedown(gone.canonical_url, False, NOW, "ada"))
    save_takedown(server, Takedown(lifted.canonical_url, False, NOW, "ada", lifted=NOW))
    backup = create_backup(server, config, tmp_path / "backups", NOW, with_stories=with_stories)
    clear_server_index(address)
    put_and_group(server, stories)

    restore_to(address, backup, tmp_path / "new")
    is_hidden = {story.id: story.is_hidden for story in list_stories(server)}
    assert is_hidden == {stays.id: False, hidden.id: True, lifted.id: False}


def test_a_restore_deletes_only_what_a_takedown_covers_that_the_index_has_lost(tmp_path: Path, rng: Random) -> None:
    stories = make_stories(*(f"story{number}" for number in range(12)))
    stories = [replace(story, site=rng.choice(["tattle", "glint", "pier"])) for story in stories]
    taken_down = rng.sample(stories, 3)
    takedowns = [Takedown(story.canonical_url, False, NOW, "ada") for story in taken_down]
    takedowns += [Takedown(site, True, NOW, "ada") for site in ("glint", "pier")]
    saved = {TAKEDOWNS.kind: {takedown.key: to_dict(takedown) for takedown in takedowns}}
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        put_and_group(index, stories)
        save_takedown(index, Takedown("pier", True, NOW, "ada", lifted=NOW))
        apply_saved_decisions(index, saved, ())
        left = {story.id for story in list_stories(index)}
    assert left == {story.id for story in stories if story.site != "glint" and story not in taken_down}


def test_a_restore_deletes_a_taken_down_story_at_its_new_url_and_says_so(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    stays, moved = make_stories("ferry", "jury")
    checksums = tuple(post_checksums(moved))
    takedown = Takedown("https://tattle.example/old/jury", False, moved.fetched - DAY, "ada", checksums=checksums)
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        put_and_group(index, [stays, moved])
        apply_saved_decisions(index, {TAKEDOWNS.kind: {takedown.key: to_dict(takedown)}}, ())
        assert [story.id for story in list_stories(index)] == [stays.id]
    assert "have deleted 1 story" in caplog.text


def test_a_restore_leaves_out_exactly_the_stories_that_were_taken_down_since(tmp_path: Path, rng: Random) -> None:
    stories = make_stories(*(f"story{number}" for number in range(12)))
    stories = [replace(story, site=rng.choice(["tattle", "glint", "pier"])) for story in stories]
    with closing(SnapshotFile(tmp_path / "saved.sqlite")) as snapshot:
        snapshot.load(stories)
    taken_down = rng.sample(stories, 3)
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        save_takedown(index, Takedown("glint", True, NOW, "ada"))
        save_takedown(index, Takedown("pier", True, NOW, "ada", lifted=NOW))
        for story in taken_down:
            save_takedown(index, Takedown(story.canonical_url, False, NOW, "ada"))
        restore_index(tmp_path / "saved.sqlite", "backup", index, tmp_path / "work", lambda _: None)
        restored = {story.id for story in list_stories(index)}
    assert restored == {story.id for story in stories if story.site != "glint" and story not in taken_down}
    assert not (tmp_path / "work").exists()


@on_server
def test_pages_whose_stories_are_newer_than_the_backup_become_due_if_only_the_stories_were_deleted(
    elasticsearch: str, config: Config, tmp_path: Path
) -> None:
    def store(story: Story) -> None:
        put_and_group(index, [story])
        index.put_pages([PageRecord(story.url, story.site, NOW, checked=NOW, story=story.id, etag="1")])

    early, late, expired = make_stories("early", "late", "expired")
    with temporary_server_index(elasticsearch) as address:
        with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
            store(early)
            store(expired)
            index.delete([expired.id])
            backup = create_backup(index, config, tmp_path / "backups", NOW)
            store(late)
        (name,) = request_json(f"{address}/_alias")
        request_json(f"{elasticsearch}/{name}", "DELETE")

        restore_to(address, backup, tmp_path / "new")
        with closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
            assert [story.id for story in list_stories(index)] == [early.id]
            (due,) = index.due_pages(late.site, NOW, 10)
            assert (due.url, due.story, due.etag) == (late.url, None, None)
            assert find_loss(index) is None
