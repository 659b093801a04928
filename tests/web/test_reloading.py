import logging
import os
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer, IndexUnavailable
from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.changes.operations import Reject
from aggregator.people.gazetteer.journal import Journal
from aggregator.service.context import AppContext
from aggregator.web.reloading import ContextReloader
from tests.support.web import make_app, make_web_gazetteer


class Files:
    """Who is known, as if read from the files; how often they were read."""

    def __init__(self) -> None:
        self.gazetteer = make_web_gazetteer()
        self.reads = 0
        self.fault = ""

    def load(self, _: Path) -> Gazetteer:
        self.reads += 1
        if self.fault:
            raise BadGazetteer(self.fault)
        return self.gazetteer


@pytest.fixture
def files() -> Files:
    return Files()


@pytest.fixture
def own(tmp_path: Path) -> Path:
    """PEOPLE_FILE, with nobody in it."""
    own = tmp_path / "people.toml"
    own.write_text("")
    return own


@pytest.fixture
def desks(stocked: Index, own: Path, files: Files) -> ContextReloader:
    desk: AppContext = make_app(stocked, people_file=own).state.reloader.current
    return ContextReloader(desk, files.load)


def test_the_desk_stays_while_nobody_changes_who_is_known(desks: ContextReloader, files: Files) -> None:
    first = desks.current
    assert not desks.is_stale()
    assert desks.reload() is first
    assert files.reads == 0


@pytest.mark.usefixtures("small_gazetteer")
def test_a_line_of_the_journal_makes_another_desk_once(desks: ContextReloader, own: Path, files: Files) -> None:
    first = desks.current
    assert first.cache.get_or_set("question", 60, lambda: "old") == "old"
    files.gazetteer = replace(make_web_gazetteer(), rejected=frozenset({"beacon hill"}))
    Journal(own).write(Reject("Beacon Hill"))
    assert desks.is_stale()
    second = desks.reload()
    assert second is desks.current
    assert second is not first
    assert desks.is_stale() is False
    assert second.gazetteer.rejected == {"beacon hill"}
    assert second.cache.get_or_set("question", 60, lambda: "new") == "new"
    assert desks.reload() is second
    assert files.reads == 1


def test_a_change_of_the_own_people_that_keeps_their_size_is_seen(desks: ContextReloader, own: Path) -> None:
    before = own.stat()
    os.utime(own, ns=(before.st_atime_ns, before.st_mtime_ns + 1))
    assert desks.is_stale()
    desks.reload()
    own.unlink()
    assert desks.is_stale()


def test_people_that_cannot_be_read_leave_the_desk_as_it_was(
    desks: ContextReloader, own: Path, files: Files, caplog: pytest.LogCaptureFixture
) -> None:
    first, files.fault = desks.current, "people.toml: torn"
    own.write_text("[[")
    with caplog.at_level(logging.WARNING):
        assert desks.reload() is first
        assert desks.reload() is first
    assert [record.getMessage() for record in caplog.records] == [
        "could not reload the gazetteer; using the previous one: people.toml: torn"
    ]
    files.fault = ""
    own.write_text("")
    assert desks.reload() is not first


def test_a_desk_that_was_not_made_ready_is_made_again(
    desks: ContextReloader, own: Path, stocked: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    first = desks.current
    own.write_text("# other\n")
    with monkeypatch.context() as patch:
        patch.setattr(AppContext, "prepare", lambda _: (_ for _ in ()).throw(IndexUnavailable("away")))
        with pytest.raises(IndexUnavailable):
            desks.reload()
    assert desks.current is first
    assert desks.is_stale()
    assert desks.reload() is not first
