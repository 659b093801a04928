"""Rosters come from the journal, so that a change to one needs no new cache of the people."""

import pytest

from aggregator.people import load
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import Add, ChangeRoster, Import
from aggregator.people.gazetteer.changes.record import append_entry
from aggregator.people.gazetteer.journal import ChangeRefused, Journal

pytestmark = pytest.mark.usefixtures("small_gazetteer")
NAMES = ("Hetty Quorn", "Ott Vanewood", "Zora Ambrosius")
IDS = ("hetty-quorn", "ott-vanewood", "zora-ambrosius")


@pytest.fixture
def people_file(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    path = tmp_path / "people.toml"
    for name in NAMES:
        Journal(path).write(Add(name))
    return path


def forbid_parsing(monkeypatch):
    monkeypatch.setattr(loading, "load_draft", lambda *_: pytest.fail("all people were parsed"))


def test_changing_a_roster_and_undoing_that_parses_nobody(people_file, monkeypatch):
    load(people_file)
    forbid_parsing(monkeypatch)
    Journal(people_file, load=load).write(ChangeRoster("Clients", IDS))
    assert load(people_file).rosters["clients"].members == IDS
    Journal(people_file, load=load).undo()
    assert not load(people_file).rosters


def test_a_roster_of_shipped_people_uses_the_shipped_cache_and_stays_in_its_project(tmp_path, monkeypatch):
    member = next(iter(load().entries))
    forbid_parsing(monkeypatch)
    Journal(tmp_path / "people.toml", load=load).write(ChangeRoster("Clients", (member,)))
    assert load(tmp_path / "people.toml").rosters["clients"].members == (member,)
    assert not load().rosters


def test_the_cache_has_no_roster_and_is_closed_to_other_users(people_file):
    Journal(people_file).write(ChangeRoster("Secret clients", IDS))
    cache_file = load(people_file).derived.cache_file
    assert b"Secret clients" not in cache_file.read_bytes()
    assert not cache_file.stat().st_mode & 0o007


def test_an_unknown_member_is_refused(people_file):
    with pytest.raises(ChangeRefused, match="nobody-at-all"):
        Journal(people_file).write(ChangeRoster("Clients", ("nobody-at-all",)))


def test_the_rosters_are_the_same_with_and_without_the_cache(people_file, rng):
    journal = Journal(people_file)
    for _ in range(10):
        change = ChangeRoster(rng.choice(["Stage", "Music"]), tuple(rng.sample(IDS, 2)), (rng.choice(IDS),))
        operation = rng.choice([change, Import("missing.jsonl", "clients.csv", roster=change)])
        append_entry(journal.path, journal.read().create_entry(operation, "", None))
        assert load(people_file).rosters == loading.load(people_file).rosters
