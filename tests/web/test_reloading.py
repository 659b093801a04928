import logging
import os
import weakref
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.errors import BadGazetteer
from aggregator.index import Index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.changes.operations import Reject
from aggregator.people.gazetteer.journal import Journal
from aggregator.web.context import AppContext
from aggregator.web.reloading import ContextReloader
from tests.support.web import make_app, make_web_gazetteer


class FakeLoader:
    """Stands in for the function that loads the gazetteer, and counts its calls."""

    def __init__(self) -> None:
        self.gazetteer = make_web_gazetteer()
        self.calls = 0
        self.error = ""

    def load(self, _: Path) -> Gazetteer:
        self.calls += 1
        if self.error:
            raise BadGazetteer(self.error)
        return self.gazetteer


@pytest.fixture
def loader() -> FakeLoader:
    return FakeLoader()


@pytest.fixture
def people_file(tmp_path: Path) -> Path:
    """An empty PEOPLE_FILE."""
    people_file = tmp_path / "people.toml"
    people_file.write_text("")
    return people_file


@pytest.fixture
def reloader(sample_index: Index, people_file: Path, loader: FakeLoader) -> ContextReloader:
    context: AppContext = make_app(sample_index, people_file=people_file).state.reloader.current
    return ContextReloader(context, loader.load)


def test_the_context_is_reused_while_the_people_are_unchanged(reloader: ContextReloader, loader: FakeLoader) -> None:
    first = reloader.current
    assert not reloader.is_stale()
    assert reloader.reload() is first
    assert loader.calls == 0


@pytest.mark.usefixtures("small_gazetteer")
def test_a_journal_entry_triggers_a_single_reload(
    reloader: ContextReloader, people_file: Path, loader: FakeLoader
) -> None:
    first = reloader.current
    assert first.cache.get_or_set("question", 60, lambda: "old") == "old"
    loader.gazetteer = replace(make_web_gazetteer(), rejected=frozenset({"beacon hill"}))
    Journal(people_file).write(Reject("Beacon Hill"))
    assert reloader.is_stale()
    second = reloader.reload()
    assert second is reloader.current
    assert second is not first
    assert reloader.is_stale() is False
    assert second.gazetteer.rejected == {"beacon hill"}
    assert second.cache.get_or_set("question", 60, lambda: "new") == "new"
    assert reloader.reload() is second
    assert loader.calls == 1


def test_a_change_of_the_people_file_is_detected_even_at_the_same_size(
    reloader: ContextReloader, people_file: Path
) -> None:
    before = people_file.stat()
    os.utime(people_file, ns=(before.st_atime_ns, before.st_mtime_ns + 1))
    assert reloader.is_stale()
    reloader.reload()
    people_file.unlink()
    assert reloader.is_stale()


def test_an_invalid_people_file_keeps_the_previous_context(
    reloader: ContextReloader, people_file: Path, loader: FakeLoader, caplog: pytest.LogCaptureFixture
) -> None:
    first, loader.error = reloader.current, "people.toml: torn"
    people_file.write_text("[[")
    with caplog.at_level(logging.WARNING):
        assert reloader.reload() is first
        assert reloader.reload() is first
    assert [record.getMessage() for record in caplog.records] == [
        "could not reload the gazetteer; using the previous one: people.toml: torn"
    ]
    loader.error = ""
    people_file.write_text("")
    assert reloader.reload() is not first


def test_a_reload_that_failed_is_retried(
    reloader: ContextReloader, people_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    first = reloader.current
    people_file.write_text("# other\n")
    with monkeypatch.context() as patch:
        patch.setattr("aggregator.web.reloading.ResultCache", Mock(side_effect=MemoryError))
        with pytest.raises(MemoryError):
            reloader.reload()
    assert reloader.current is first
    assert reloader.is_stale()
    assert reloader.reload() is not first


def test_a_reload_frees_the_previous_gazetteer(
    reloader: ContextReloader, people_file: Path, loader: FakeLoader
) -> None:
    references = []
    for text in ("# first", "# second"):
        loader.gazetteer = replace(make_web_gazetteer())
        people_file.write_text(text)
        references.append(weakref.ref(reloader.reload().gazetteer))
    assert [reference() is None for reference in references] == [True, False]


@pytest.mark.usefixtures("small_gazetteer")
def test_a_reload_leaves_the_tables_to_the_requests_that_need_them(
    reloader: ContextReloader, people_file: Path
) -> None:
    reloader = ContextReloader(reloader.current)
    people_file.write_text('[[person]]\nname = "Juno Reloadwater"\n')
    context = reloader.reload()
    derived = context.gazetteer.derived
    assert (derived.cache_file, derived.spellings, derived.bearers) == (None, None, None)
    assert context.suggester.suggest("juno rel")[0].value == "juno-reloadwater"
