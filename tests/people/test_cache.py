"""The cache of the gazetteer."""

import gc
import os
import pickle
from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.people import Gazetteer, Tagger, cache, cache_files, load
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add, AddAlias, Reject, Retire
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.matching.spellings import get_spellings
from aggregator.people.tagger import current_gazetteer, tagger

OWN = """
[[person]]
name = "Mara Quillon"
aliases = ["The Quill", "Mara {music}", "Fire; Ice"]
occupations = ["singer"]
born = 1994
links = ["spouse:Otto Vanewood@2014-2022"]

[[person]]
name = "Otto Vanewood"

[[person]]
name = "Marble"
aliases = ["Marble {music}"]
fame = 3

[[couple]]
names = ["Maratto"]
people = ["Mara Quillon", "Otto Vanewood"]

[[group]]
name = "The Inkwells"
kind = "band"
members = ["Mara Quillon", "Otto Vanewood"]
"""
SHIPPED = "al-fenn,Al Fenn,Fenner {film},actor,1970,Q1,2,\n"
STORY = ("Maratto part", "Mara Quillon, Otto Vanewood and The Quill left. Marble sang a song on stage. Quillons sang.")


@pytest.fixture
def own(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A user's own people beside a small shipped gazetteer."""
    data = tmp_path / "data"
    data.mkdir()
    for name in ("couples.csv", "groups.csv", "not_people.csv", "film.csv"):
        with (loading.DATA / name).open(encoding="utf-8") as lines:
            (data / name).write_text(next(lines) + (SHIPPED if name == "film.csv" else ""), "utf-8")
    monkeypatch.setattr(loading, "DATA", data)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setattr(cache_files.project, "home", lambda: tmp_path)
    path = tmp_path / "people.toml"
    path.write_text(OWN, "utf-8")
    loading.load_shipped.cache_clear()
    cache.shipped.cache_clear()
    yield path
    loading.load_shipped.cache_clear()
    cache.shipped.cache_clear()


def cached(own: Path) -> list[Path]:
    return sorted(own.parent.rglob("*.sqlite"))


def test_the_cached_gazetteer_equals_the_original(own: Path) -> None:
    built, from_cache = load(own), load(own)
    assert built is not from_cache
    assert dict(from_cache.entries) == dict(built.entries)
    assert [entry.source for entry in from_cache.entries.values()] == [entry.source for entry in built.entries.values()]
    assert from_cache.couples == built.couples
    assert from_cache.groups == built.groups
    assert from_cache.phrases == built.phrases
    assert get_spellings(from_cache) == get_spellings(built)
    assert from_cache.link("otto-vanewood", "mara-quillon") == built.link("otto-vanewood", "mara-quillon")
    assert from_cache.find("fire; ice") == built.find("fire; ice") != ()
    assert Tagger(from_cache).tag(*STORY) == Tagger(built).tag(*STORY)
    assert pickle.loads(pickle.dumps(Tagger(load(own)))).tag(*STORY) == Tagger(built).tag(*STORY)
    assert "\ud800" not in load(own).entries


def test_a_changed_file_and_a_changed_journal_are_read_again(own: Path) -> None:
    load(own)
    own.write_text(OWN.replace("Otto Vanewood", "Otto Vanewould"), "utf-8")
    assert load(own).find("Otto Vanewould")
    Journal(own).write(Add("Zora Ambrosius"))
    assert load(own).find("Zora Ambrosius")
    assert load(own).entries["zora-ambrosius"].source.startswith("journal entry 1")


@pytest.mark.parametrize("damage", ["half", "letter", "head", "nothing"])
def test_a_damaged_cache_is_rebuilt(own: Path, damage: str) -> None:
    whole = load(own)
    (path,) = cached(own)
    written = path.read_bytes()
    damaged = {
        "half": written[: len(written) // 2],
        "letter": written.replace(b"Quillon", b"Quillin"),
        "head": b"[1]\n" + written,
        "nothing": b"",
    }
    path.write_bytes(damaged[damage])
    assert dict(load(own).entries) == dict(whole.entries)
    assert [b"Quillon" in path.read_bytes() for path in cached(own)] == [True]
    assert dict(load(own).entries) == dict(whole.entries)


def test_without_a_writable_directory_nothing_is_serialized(own: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (own.parent / "cache").write_text("not a directory")
    monkeypatch.setattr(cache, "_write_database", lambda *_: pytest.fail("serialized in vain"))
    assert load(own).find("Mara Quillon")


def test_the_project_has_the_cache_if_the_user_cannot(own: Path) -> None:
    for name in ("cache", "scrapy.cfg", "settings", "pipelines"):
        (own.parent / name).touch()
    load(own)
    assert [path.parent for path in cached(own)] == [own.parent / "var/cache/gazetteer"]


def test_versions_coexist_until_they_are_old_or_too_large(own: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def load_version(number: int) -> Gazetteer:
        own.write_text(f"{OWN}# {number}", "utf-8")
        return load(own)

    load_version(1)
    (first,) = cached(own)
    in_use = load_version(1)
    load_version(2)
    assert len(cached(own)) == 2
    os.utime(first, (0, 0))
    load_version(3)
    assert first not in cached(own)
    assert in_use.find("Mara Quillon")
    monkeypatch.setattr(cache_files, "MAX_TOTAL_BYTES", 1)
    load_version(4)
    assert len(cached(own)) == 1


def test_tagging_leaves_the_garbage_collector_alone(own: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("freeze", "disable"):
        monkeypatch.setattr(gc, name, lambda: pytest.fail("the collector was touched"))
    assert Tagger(load(own)).tag(*STORY).people


def test_shipped_people_have_a_cache_that_all_projects_share(own: Path, tmp_path: Path) -> None:
    own.write_text("# nobody yet", "utf-8")
    built = load(own)
    assert load() is built
    cache.shipped.cache_clear()
    assert load() is not built
    assert dict(load().entries) == dict(built.entries)
    assert [path.parent for path in cached(own)] == [tmp_path / "cache/celebrity-aggregator/gazetteer"]


def test_people_whom_the_journal_changed_are_in_the_cache(own: Path) -> None:
    journal = Journal(own)
    for change in (AddAlias("al-fenn", "The Fenn"), Retire("mara-quillon"), Reject("Beacon Hill")):
        journal.write(change)
    built, from_cache = load(own), load(own)
    assert dict(from_cache.entries) == dict(built.entries)
    assert from_cache.entries["al-fenn"].aliases[-1].source.startswith("journal entry 1")
    assert dict(from_cache.retired) == dict(built.retired) != {}
    assert from_cache.ignored_names == built.ignored_names


def test_people_who_will_change_at_once_leave_no_cache(own: Path) -> None:
    assert load(own, keeps=False).find("The Quill")
    assert not cached(own)
    assert load(own).find("The Quill")
    assert cached(own)


def test_a_check_of_the_people_and_the_tagger_read_them_once(own: Path) -> None:
    assert current_gazetteer(own) is current_gazetteer(own) is tagger(own).gazetteer
