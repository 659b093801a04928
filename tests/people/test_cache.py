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
from aggregator.people.matching.name_tables import get_spellings
from aggregator.people.tagger import current_gazetteer, tagger

PEOPLE_TOML = """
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
SHIPPED_ROW = "al-fenn,Al Fenn,Fenner {film},actor,1970,Q1,2,\n"
STORY = ("Maratto part", "Mara Quillon, Otto Vanewood and The Quill left. Marble sang a song on stage. Quillons sang.")


@pytest.fixture
def people_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Return the path of the user's people file, with a small shipped gazetteer and an empty cache."""
    data = tmp_path / "data"
    data.mkdir()
    for name in ("couples.csv", "groups.csv", "not_people.csv", "film.csv"):
        with (loading.DATA / name).open(encoding="utf-8") as lines:
            (data / name).write_text(next(lines) + (SHIPPED_ROW if name == "film.csv" else ""), "utf-8")
    monkeypatch.setattr(loading, "DATA", data)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setattr(cache_files.project, "home", lambda: tmp_path)
    path = tmp_path / "people.toml"
    path.write_text(PEOPLE_TOML, "utf-8")
    loading.load_shipped.cache_clear()
    cache.shipped.cache_clear()
    yield path
    loading.load_shipped.cache_clear()
    cache.shipped.cache_clear()


def list_cache_files(people_file: Path) -> list[Path]:
    return sorted(people_file.parent.rglob("*.sqlite"))


def test_the_cached_gazetteer_equals_the_original(people_file: Path) -> None:
    built, from_cache = load(people_file), load(people_file)
    assert built is not from_cache
    assert dict(from_cache.entries) == dict(built.entries)
    assert [entry.source for entry in from_cache.entries.values()] == [entry.source for entry in built.entries.values()]
    assert from_cache.couples == built.couples
    assert from_cache.groups == built.groups
    assert from_cache.phrases == built.phrases
    assert get_spellings(from_cache) == get_spellings(built)
    assert from_cache.link("otto-vanewood", "mara-quillon") == built.link("otto-vanewood", "mara-quillon")
    assert from_cache.find("fire; ice") == built.find("fire; ice")
    assert built.find("fire; ice")
    assert Tagger(from_cache).tag(*STORY) == Tagger(built).tag(*STORY)
    assert pickle.loads(pickle.dumps(Tagger(load(people_file)))).tag(*STORY) == Tagger(built).tag(*STORY)
    assert "\ud800" not in load(people_file).entries


def test_changing_the_people_file_or_the_journal_invalidates_the_cache(people_file: Path) -> None:
    load(people_file)
    people_file.write_text(PEOPLE_TOML.replace("Otto Vanewood", "Otto Vanewould"), "utf-8")
    assert load(people_file).find("Otto Vanewould")
    Journal(people_file).write(Add("Zora Ambrosius"))
    assert load(people_file).find("Zora Ambrosius")
    assert load(people_file).entries["zora-ambrosius"].source.startswith("journal entry 1")


@pytest.mark.parametrize("damage", ["truncated", "changed letter", "wrong header", "empty"])
def test_a_damaged_cache_is_rebuilt(people_file: Path, damage: str) -> None:
    original = load(people_file)
    (path,) = list_cache_files(people_file)
    content = path.read_bytes()
    damaged = {
        "truncated": content[: len(content) // 2],
        "changed letter": content.replace(b"Quillon", b"Quillin"),
        "wrong header": b"[1]\n" + content,
        "empty": b"",
    }
    path.write_bytes(damaged[damage])
    assert dict(load(people_file).entries) == dict(original.entries)
    (rebuilt,) = list_cache_files(people_file)
    assert b"Quillon" in rebuilt.read_bytes()
    assert dict(load(people_file).entries) == dict(original.entries)


def test_without_a_writable_directory_nothing_is_serialized(people_file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (people_file.parent / "cache").write_text("not a directory")
    monkeypatch.setattr(cache, "_write_database", lambda *_: pytest.fail("serialized in vain"))
    assert load(people_file).find("Mara Quillon")


def test_the_cache_falls_back_to_the_project_directory(people_file: Path) -> None:
    for name in ("cache", "scrapy.cfg", "settings", "pipelines"):
        (people_file.parent / name).touch()
    load(people_file)
    assert [path.parent for path in list_cache_files(people_file)] == [people_file.parent / "var/cache/gazetteer"]


def test_cache_files_are_kept_until_they_are_too_old_or_too_large(
    people_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def load_version(number: int) -> Gazetteer:
        people_file.write_text(f"{PEOPLE_TOML}# {number}", "utf-8")
        return load(people_file)

    load_version(1)
    (first,) = list_cache_files(people_file)
    in_use = load_version(1)
    load_version(2)
    assert len(list_cache_files(people_file)) == 2
    os.utime(first, (0, 0))
    load_version(3)
    assert first not in list_cache_files(people_file)
    assert in_use.find("Mara Quillon")
    monkeypatch.setattr(cache_files, "MAX_TOTAL_BYTES", 1)
    load_version(4)
    assert len(list_cache_files(people_file)) == 1


def test_tagging_leaves_the_garbage_collector_alone(people_file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("freeze", "disable"):
        monkeypatch.setattr(gc, name, lambda: pytest.fail("the collector was touched"))
    assert Tagger(load(people_file)).tag(*STORY).people


def test_shipped_people_have_a_cache_that_all_projects_share(people_file: Path, tmp_path: Path) -> None:
    people_file.write_text("# nobody yet", "utf-8")
    built = load(people_file)
    assert load() is built
    cache.shipped.cache_clear()
    assert load() is not built
    assert dict(load().entries) == dict(built.entries)
    assert [path.parent for path in list_cache_files(people_file)] == [
        tmp_path / "cache/celebrity-aggregator/gazetteer"
    ]


def test_journal_changes_are_included_in_the_cache(people_file: Path) -> None:
    journal = Journal(people_file)
    for change in (AddAlias("al-fenn", "The Fenn"), Retire("mara-quillon"), Reject("Beacon Hill")):
        journal.write(change)
    built, from_cache = load(people_file), load(people_file)
    assert dict(from_cache.entries) == dict(built.entries)
    assert from_cache.entries["al-fenn"].aliases[-1].source.startswith("journal entry 1")
    assert dict(from_cache.retired) == dict(built.retired)
    assert built.retired
    assert from_cache.ignored_names == built.ignored_names


def test_loading_with_keeps_false_writes_no_cache(people_file: Path) -> None:
    assert load(people_file, keeps=False).find("The Quill")
    assert not list_cache_files(people_file)
    assert load(people_file).find("The Quill")
    assert list_cache_files(people_file)


def test_the_check_and_the_tagger_share_one_gazetteer(people_file: Path) -> None:
    gazetteer = current_gazetteer(people_file)
    assert current_gazetteer(people_file) is gazetteer
    assert tagger(people_file).gazetteer is gazetteer
