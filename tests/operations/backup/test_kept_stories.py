"""A restore applies the takedowns and corrections that an index has lost, and no others."""

import json
from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.index import open_index
from aggregator.index.audit_log import load_last_correction
from aggregator.index.corrections import add_correction, place_stories
from aggregator.index.embedded.snapshot_file import SnapshotFile
from aggregator.index.post_checksums import edition_checksums, post_checksums
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown, load_takedowns, save_takedown
from aggregator.model import Correction, PageRecord
from aggregator.operations.backup import restoring
from aggregator.operations.backup.kept_stories import apply_saved_decisions
from aggregator.operations.backup.manifest import KEY_VALUES_PATH, BackupFile, Manifest
from aggregator.operations.backup.server_index import restore_index
from tests.support.backends import put_and_group
from tests.support.backups import NOW, make_config_in
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body

FERRY, JURY = (
    replace(make_full_story(name, title=f"News of {name}", body=unique_body(name)), published_precision="minute")
    for name in ("ferry", "jury")
)
OF_JURY = Takedown(JURY.canonical_url, False, NOW, "ada")
AT_OLD_URL = replace(OF_JURY, what="https://quaystreet.example/old/jury")
HIDE = Correction("1", "hide")


@pytest.fixture
def index(tmp_path):
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        yield index


@pytest.fixture
def lost(tmp_path):
    """The index of which the backup was made."""
    with closing(open_index(f"embedded:{tmp_path / 'lost'}")) as index:
        yield index


@pytest.fixture
def snapshot(tmp_path):
    """The index in a backup, with both stories and their pages."""
    with closing(SnapshotFile(tmp_path / "saved.sqlite")) as snapshot:
        snapshot.load([FERRY, JURY])
        snapshot.put_pages([PageRecord(each.canonical_url, each.site, NOW, story=each.id) for each in (FERRY, JURY)])
        yield snapshot


def restore(snapshot, index, folder):
    snapshot.close()
    return restore_index(folder / "saved.sqlite", "backup", index, folder / "work", lambda _: None)


def read_entries(index):
    """Return the key-value store as a backup has it."""
    return {kind: {entry.key: entry.value for entry in index.list_entries(kind)} for kind in index.entry_kinds()}


def apply_takedown(index, lost, takedown):
    save_takedown(lost, takedown)
    apply_saved_decisions(index, read_entries(lost), ())


def find_hidden(index):
    """Return for the id of each stored story whether it is hidden."""
    return {story.id: story.is_hidden for story in index.scan(ALL_STORED)}


@pytest.mark.parametrize(
    "takedown",
    [OF_JURY, Takedown(JURY.site, True, NOW, "ada"), replace(AT_OLD_URL, checksums=tuple(post_checksums(JURY)))],
    ids=["story", "site", "moved"],
)
def test_a_takedown_that_was_lifted_before_the_backup_deletes_nothing(index, lost, takedown):
    put_and_group(index, [FERRY, JURY])
    apply_takedown(index, lost, replace(takedown, lifted=NOW))
    assert find_hidden(index).keys() == {FERRY.id, JURY.id}


@pytest.mark.parametrize("find_checksums", [post_checksums, edition_checksums])
@pytest.mark.parametrize("is_hidden", [False, True])
def test_a_lost_takedown_deletes_its_post_at_another_url(index, lost, find_checksums, is_hidden):
    put_and_group(index, [FERRY, JURY])
    if is_hidden:
        add_correction(index, JURY.id, HIDE)
    apply_takedown(index, lost, replace(AT_OLD_URL, checksums=tuple(find_checksums(JURY))))
    assert find_hidden(index).keys() == {FERRY.id}


def test_a_lost_correction_hides_its_story_again_and_expires_cached_pages(index, lost):
    put_and_group(lost, [JURY])
    add_correction(lost, JURY.id, HIDE)
    put_and_group(index, [FERRY, JURY])
    apply_saved_decisions(index, read_entries(lost), ())
    assert find_hidden(index) == {FERRY.id: False, JURY.id: True}
    assert load_last_correction(index)


def test_a_story_returns_to_the_event_into_which_an_editor_has_moved_it(index, lost):
    ferry, _ = put_and_group(lost, [FERRY, JURY])
    place_stories(lost, {JURY.id: ferry.cluster}, "ada")
    put_and_group(index, [FERRY, JURY])
    apply_saved_decisions(index, read_entries(lost), ())
    assert {story.cluster for story in index.get([FERRY.id, JURY.id])} == {ferry.cluster}


def test_a_backup_without_stories_applies_its_takedowns_and_overwrites_no_entry(index, lost, tmp_path, caplog):
    save_takedown(lost, OF_JURY)
    lost.put_entry("watch", "mara", {"query": "old"}, None)
    index.put_entry("watch", "mara", {"query": "new"}, None)
    put_and_group(index, [FERRY, JURY])
    file = tmp_path / "backup" / KEY_VALUES_PATH
    file.parent.mkdir(parents=True)
    file.write_text(json.dumps(read_entries(lost), default=dict))
    manifest = Manifest(NOW, "0.20.0", "elasticsearch", {KEY_VALUES_PATH: BackupFile(0, "")})

    restoring.restore(tmp_path / "backup", manifest, make_config_in(tmp_path))
    assert find_hidden(index).keys() == {FERRY.id}
    assert "have deleted 1 story" in caplog.text
    assert load_takedowns(index) == (OF_JURY,)
    assert index.get_entry("watch", "mara").value == {"query": "new"}


def test_an_index_with_stories_gets_the_takedowns_of_the_backup_and_none_of_its_stories(index, snapshot, tmp_path):
    save_takedown(snapshot, OF_JURY)
    later = make_full_story("album", body=unique_body("album"))
    put_and_group(index, [JURY, later])
    assert restore(snapshot, index, tmp_path) is None
    assert find_hidden(index).keys() == {later.id}
    assert load_takedowns(index) == (OF_JURY,)


def test_a_takedown_that_was_lifted_since_the_backup_stays_lifted(index, snapshot, tmp_path):
    save_takedown(snapshot, OF_JURY)
    lifted = replace(OF_JURY, lifted=NOW)
    save_takedown(index, lifted)
    put_and_group(index, [JURY])
    restore(snapshot, index, tmp_path)
    assert find_hidden(index).keys() == {JURY.id}
    assert load_takedowns(index) == (lifted,)


def test_a_story_that_was_taken_down_since_the_backup_is_not_in_the_restored_page_log(index, snapshot, tmp_path):
    save_takedown(index, OF_JURY)
    restore(snapshot, index, tmp_path)
    assert [record.story for record in index.scan_pages(None)] == [FERRY.id]


def test_a_story_that_was_hidden_since_the_backup_is_restored_as_hidden(index, snapshot, tmp_path):
    put_and_group(index, [JURY])
    add_correction(index, JURY.id, HIDE)
    index.delete([JURY.id])
    index.refresh()
    restore(snapshot, index, tmp_path)
    assert find_hidden(index) == {FERRY.id: False, JURY.id: True}
