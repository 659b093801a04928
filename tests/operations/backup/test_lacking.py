"""A backup that lacks stories is recognised, and only a whole one is recommended in its place."""

from dataclasses import replace

import pytest

from aggregator.index.completeness import UNFINISHED_COPY
from aggregator.operations.backup import create_backup, find_earlier_whole_backup, lacks_stories
from aggregator.operations.backup.manifest import DATABASE_PATH, list_backups
from aggregator.operations.backup.restoring import find_latest_backup
from tests.support.backups import NOW
from tests.support.durations import DAY


@pytest.fixture
def back_up(index, config, tmp_path):
    return lambda days: create_backup(index, config, tmp_path / "backups", NOW + days * DAY)


def test_the_manifest_and_the_database_each_say_that_a_backup_lacks_stories(index, back_up):
    whole = back_up(0)
    index.put_entry(UNFINISHED_COPY, "embedded:other", {}, None)
    lacking = back_up(1)
    assert not lacks_stories(whole.path, whole.manifest)
    assert lacks_stories(whole.path, lacking.manifest)
    assert lacks_stories(lacking.path, whole.manifest)


def test_the_latest_earlier_backup_with_all_stories_is_recommended(index, back_up):
    first, second, without_stories = back_up(0), back_up(1), back_up(2)
    files = {name: file for name, file in without_stories.manifest.files.items() if name != DATABASE_PATH}
    replace(without_stories.manifest, files=files).write(without_stories.path)
    index.put_entry(UNFINISHED_COPY, "embedded:other", {}, None)
    back_up(3)
    assert find_earlier_whole_backup(back_up(4).path) == second.path
    assert find_earlier_whole_backup(first.path) is None


def test_a_folder_of_backups_stands_for_its_latest_finished_one(back_up):
    first, second, unfinished = back_up(0), back_up(1), back_up(2)
    unfinished.path.rename(unfinished.path.with_suffix(".part"))
    assert list_backups(first.path.parent) == [first.path, second.path]
    assert find_latest_backup(first.path.parent) == second.path
    assert find_latest_backup(first.path) == first.path
