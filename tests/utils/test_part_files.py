"""Only our own temporary files are deleted, and only if nothing is writing them."""

import fcntl
import os
from contextlib import ExitStack

from aggregator.utils.files import replace_file, save
from aggregator.utils.part_files import delete_abandoned_parts


def abandon(target):
    """Leave what a killed writer of *target* would."""
    with replace_file(target) as temporary:
        pass
    temporary.touch()
    return temporary


def test_exactly_the_abandoned_files_are_deleted(tmp_path, rng):
    expected = []
    with ExitStack() as writers:
        for number in range(20):
            target = tmp_path / rng.choice(["", "written/a"]) / "".join(rng.choices("aé .[*", k=rng.randint(9, 80)))
            abandon(target)
            live = writers.enter_context(replace_file(target))
            os.utime(live, (0, 0))
            foreign = target.with_name(rng.choice(["{}.part", ".{}.html.part", "{}.0123456789ab.part"]).format(number))
            foreign.touch()
            expected += [live, foreign]
        assert delete_abandoned_parts(tmp_path) == sorted(expected)
        assert sorted(tmp_path.rglob("*.part")) == sorted(expected)


def test_a_link_leads_only_to_the_files_of_its_target(tmp_path):
    abandon(tmp_path / "latest.html")
    other = abandon(tmp_path / "other.html")
    (tmp_path / "digests").mkdir()
    (tmp_path / "digests" / "link.html").symlink_to(tmp_path / "latest.html")
    delete_abandoned_parts(tmp_path / "digests")
    assert [*tmp_path.glob(".*.part")] == [other]


def test_a_writer_starts_again_if_its_file_is_deleted_before_it_is_locked(tmp_path, monkeypatch):
    def delete_first(file, operation):
        patch.undo()
        assert delete_abandoned_parts(tmp_path) == []
        fcntl.flock(file, operation)

    with monkeypatch.context() as patch:
        patch.setattr(fcntl, "flock", delete_first)
        save(tmp_path / "file", ["whole"])
    assert (tmp_path / "file").read_text() == "whole"
